package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableSortedMap;
import io.understudy.lab.process.LabException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The relay's histogram of how long orders have waited for a copy of the state.
 *
 * @param buckets how many orders have waited at most so many seconds
 */
record OrderWaits(ImmutableSortedMap<Double, Double> buckets, double sumSeconds) {
  private static final String NAME = "understudy_relay_order_wait_seconds";
  private static final Pattern BUCKET = Pattern.compile(NAME + "_bucket\\{.*\\ble=\"([^\"]+)\"");

  static OrderWaits scrape(DebianHost node) {
    String page =
        node.says("curl", "--silent", "--max-time", "20", EngineCluster.page(node, "/metrics"));
    Map<Double, Double> buckets = new TreeMap<>();
    double sum = 0;
    for (String line : page.lines().filter(each -> each.startsWith(NAME)).toList()) {
      double value = Double.parseDouble(line.substring(line.lastIndexOf(' ')));
      Matcher bucket = BUCKET.matcher(line);
      if (bucket.lookingAt()) {
        double bound = Double.parseDouble(bucket.group(1).replace("+Inf", "Infinity"));
        buckets.merge(bound, value, Double::sum);
      } else if (line.startsWith(NAME + "_sum")) {
        sum += value;
      }
    }
    return new OrderWaits(ImmutableSortedMap.copyOf(buckets), sum);
  }

  OrderWaits since(OrderWaits earlier) {
    Map<Double, Double> added = new TreeMap<>(buckets);
    earlier.buckets().forEach((bound, orders) -> added.merge(bound, -orders, Double::sum));
    return new OrderWaits(ImmutableSortedMap.copyOf(added), sumSeconds - earlier.sumSeconds());
  }

  double meanMillis() {
    return 1000 * sumSeconds / count();
  }

  /** The bound of the first bucket that holds this share of the orders. */
  double boundMillis(double share) {
    double orders = share * count();
    return buckets.entrySet().stream()
        .filter(bucket -> bucket.getValue() >= orders)
        .mapToDouble(bucket -> 1000 * bucket.getKey())
        .findFirst()
        .orElseThrow();
  }

  private double count() {
    Double count = buckets.get(Double.POSITIVE_INFINITY);
    if (count == null || count <= 0) {
      throw new LabException(NAME + " has counted no order");
    }
    return count;
  }
}
