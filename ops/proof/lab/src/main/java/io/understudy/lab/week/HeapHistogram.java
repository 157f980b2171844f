package io.understudy.lab.week;

import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.LabException;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The live objects of a JVM by class.
 *
 * @param text from {@code jcmd GC.class_histogram}
 */
record HeapHistogram(String text) {
  private static final Pattern ROW =
      Pattern.compile("(?m)^ *\\d+: +(?<objects>\\d+) +(?<bytes>\\d+) +(?<name>\\S+)");

  /**
   * A daemon remembers its last 10,000 orders, and IBKR's limits do not let a warm-up place so
   * many. These classes have one object for each of them; the bytes include its texts and its map
   * entry.
   */
  private static final ImmutableMap<String, Integer> BYTES_PER_ORDER =
      ImmutableMap.of(
          ".IdempotencyCache$Entry",
          360,
          ".OrderTally$Seen",
          100,
          ".OrderWatch$Name",
          60,
          ".OpenOrder$Key",
          68);

  HeapHistogram {
    if (!ROW.matcher(text).find()) {
      throw new LabException("jcmd has not counted the heap: " + text);
    }
  }

  /** The serial collector leaves some garbage in place, as fillers. */
  long liveBytes() {
    return sum("bytes", name -> !name.contains("jdk.internal.vm.Filler"));
  }

  long rememberedOrders() {
    return BYTES_PER_ORDER.keySet().stream().mapToLong(this::objects).max().orElseThrow();
  }

  long bytesBesidesOrders() {
    return liveBytes()
        - BYTES_PER_ORDER.entrySet().stream()
            .mapToLong(each -> objects(each.getKey()) * each.getValue())
            .sum();
  }

  private long objects(String simpleName) {
    return sum("objects", name -> name.endsWith(simpleName));
  }

  private long sum(String column, Predicate<String> ofClass) {
    return ROW.matcher(text)
        .results()
        .filter(row -> ofClass.test(row.group("name")))
        .mapToLong(row -> Long.parseLong(row.group(column)))
        .sum();
  }
}
