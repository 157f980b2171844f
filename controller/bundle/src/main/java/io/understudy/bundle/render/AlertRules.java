package io.understudy.bundle.render;

import static com.google.common.base.Preconditions.checkState;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.Alerts.Limits;
import java.math.BigDecimal;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules of a node's Prometheus: the shipped ones, with the cluster's limits and links. */
final class AlertRules {
  private static final Pattern RUNBOOK =
      Pattern.compile("(?m)^( +)runbook_url: (runbooks/alerts/\\w+)\\.md$");
  private static final Pattern DRAWDOWN_LIMITS =
      Pattern.compile("(?m)(?:^ +- \\{record: \"understudy:drawdown_of_limit\".*\n)+");

  /** Up to the empty line after the group. */
  private static final Pattern ORDERS = Pattern.compile("(?ms)^  - name: understudy-orders$.*?^$");

  private static final Pattern DAYS = Pattern.compile("\\b([12])d\\b");
  private static final Pattern HOURS = Pattern.compile("\\b(24|48) hours\\b");

  private AlertRules() {}

  static String of(Place place) {
    Limits limits = place.cluster().alerts().limits();
    String rules = Resource.text("understudy.rules.yml");
    rules = replace(rules, DRAWDOWN_LIMITS, _ -> drawdown(limits.drawdownPercent()));
    rules = replace(rules, ORDERS, group -> orders(group.group(), limits.noOrdersDays()));
    return replace(
        // An Alertmanager of the owner's own would send them.
        place.cluster().alerts().wanted() ? Inhibitors.addTo(rules) : rules,
        RUNBOOK,
        link ->
            "%1$srunbook_url: '%2$s%3$s.html'\n%1$spage_url: '%2$s'"
                .formatted(link.group(1), page(place), link.group(2)));
  }

  private static String drawdown(ImmutableList<BigDecimal> limits) {
    return limits.stream()
        .map(limit -> limit.stripTrailingZeros().toPlainString())
        .map(limit ->
            "      - {record: \"understudy:drawdown_of_limit\", expr: \"understudy:drawdown / %1$s\", labels: {limit: \"%1$s\"}}\n"
                .formatted(limit))
        .collect(joining());
  }

  private static String orders(String group, int days) {
    if (days == 0) {
      return "";
    }
    int more = days - 1;
    String ranges = replace(group, DAYS, found -> (number(found) + more) + "d");
    return more == 0
        ? ranges
        : replace(ranges, HOURS, found -> (number(found) / 24 + more) + " days");
  }

  private static int number(MatchResult found) {
    return Integer.parseInt(found.group(1));
  }

  /**
   * The status page of the node that raises the alert. Its daemon serves that page, so while the
   * daemon is down, another node's is used.
   */
  private static String page(Place place) {
    String own = place.pageOf(place.host());
    return place.otherNodes().stream()
        .findFirst()
        .map(other ->
            "{{ if query `up{job=\"understudy\", node=\"%s\"} == 0` }}%s{{ else }}%s{{ end }}"
                .formatted(place.host().id(), place.pageOf(other), own))
        .orElse(own);
  }

  private static String replace(String text, Pattern pattern, Function<MatchResult, String> by) {
    checkState(pattern.matcher(text).find(), "understudy.rules.yml has no %s", pattern);
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(by.apply(found)));
  }
}
