package io.understudy.node.api;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.understudy.node.spi.Monitoring.Alert;
import io.understudy.node.spi.Monitoring.Matcher;
import io.understudy.node.spi.Monitoring.Silence;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What an operator has named, and the matchers that hide no more than that. Pure.
 *
 * <p>If the alert fires, each of its instances gets a silence of its own, up to its severity.
 * Otherwise, one silence covers its mildest form everywhere.
 *
 * @param options the values that the operator gave for the labels {@code gateway} and {@code node}
 */
record SilenceScope(String alert, ImmutableMap<String, String> options) {
  /** The labels that tell the instances of an alert apart. */
  private static final ImmutableSet<String> INSTANCE =
      ImmutableSet.of(
          "gateway",
          "node",
          "peer",
          "account",
          "limit",
          "certificate",
          "subject",
          "job",
          "integration");

  private static final int INSTANCES_MAX = 20;

  /** From the mildest. */
  private enum Severity {
    INFO(new Matcher("severity", "critical|warning", /* regex= */ true, /* equal= */ false)),
    WARNING(new Matcher("severity", "critical", /* regex= */ false, /* equal= */ false)),
    CRITICAL;

    private final ImmutableList<Matcher> noGraver;

    Severity(Matcher... noGraver) {
      this.noGraver = ImmutableList.copyOf(noGraver);
    }

    /** Alertmanager routes an unknown severity as a warning. */
    static Severity of(String label) {
      return switch (label) {
        case "critical" -> CRITICAL;
        case "info" -> INFO;
        default -> WARNING;
      };
    }

    Severity graver(Severity other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /** An option also covers an alert without that label, as {@code --gateway} does NodeDown. */
  boolean covers(Alert other) {
    return other.name().equals(alert)
        && options.entrySet().stream()
            .allMatch(option ->
                other.label(option.getKey()).isEmpty()
                    || other.label(option.getKey()).equals(option.getValue()));
  }

  /**
   * The matchers of each silence.
   *
   * @param severities those of the alert's rules
   */
  ImmutableSet<ImmutableSet<Matcher>> matchers(
      Collection<Alert> firing, Collection<String> severities) {
    Map<ImmutableSet<Matcher>, Severity> instances = new LinkedHashMap<>();
    firing.stream()
        .filter(this::covers)
        .forEach(each ->
            instances.merge(instance(each), Severity.of(each.label("severity")), Severity::graver));
    if (instances.isEmpty()) {
      instances.put(
          ImmutableSet.of(),
          severities.stream().map(Severity::of).sorted().findFirst().orElseThrow());
    }
    return instances.entrySet().stream()
        .limit(INSTANCES_MAX)
        .map(each ->
            Stream.of(named(), each.getKey(), each.getValue().noGraver)
                .flatMap(Collection::stream)
                .collect(toImmutableSet()))
        .collect(toImmutableSet());
  }

  /** Whether the same request has made the earlier silence, and not for another instance. */
  boolean replaces(Silence earlier, ImmutableSet<Matcher> wanted) {
    Set<Matcher> request = Sets.filter(earlier.matchers(), matcher -> !isDerived(matcher));
    return request.equals(named())
        && Maps.difference(instance(earlier.matchers()), instance(wanted))
            .entriesDiffering()
            .isEmpty();
  }

  /** Whether the silence names the alert, and is limited to what the options say. */
  boolean includes(Silence silence) {
    return SilenceMessages.names(silence, alert)
        && options.entrySet().stream()
            .allMatch(option ->
                silence.matchers().contains(orAbsent(option))
                    || silence.matchers().contains(exactly(option)));
  }

  private ImmutableSet<Matcher> named() {
    return Stream.concat(
            Stream.of(SilenceMessages.naming(alert)),
            options.entrySet().stream().map(SilenceScope::orAbsent))
        .collect(toImmutableSet());
  }

  private ImmutableSet<Matcher> instance(Alert firing) {
    return firing.labels().entrySet().stream()
        .filter(label -> INSTANCE.contains(label.getKey()) && !options.containsKey(label.getKey()))
        .map(SilenceScope::exactly)
        .collect(toImmutableSet());
  }

  private static ImmutableMap<String, String> instance(ImmutableSet<Matcher> matchers) {
    ImmutableMap.Builder<String, String> labels = ImmutableMap.builder();
    matchers.stream()
        .filter(SilenceScope::namesInstance)
        .forEach(matcher -> labels.put(matcher.label(), matcher.value()));
    return labels.buildKeepingLast();
  }

  private static boolean isDerived(Matcher matcher) {
    return namesInstance(matcher)
        || Stream.of(Severity.values()).anyMatch(each -> each.noGraver.contains(matcher));
  }

  private static boolean namesInstance(Matcher matcher) {
    return INSTANCE.contains(matcher.label()) && matcher.equal() && !matcher.regex();
  }

  private static Matcher exactly(Map.Entry<String, String> label) {
    return new Matcher(label.getKey(), label.getValue(), /* regex= */ false, /* equal= */ true);
  }

  private static Matcher orAbsent(Map.Entry<String, String> label) {
    return new Matcher(
        label.getKey(), label.getValue() + "|", /* regex= */ true, /* equal= */ true);
  }
}
