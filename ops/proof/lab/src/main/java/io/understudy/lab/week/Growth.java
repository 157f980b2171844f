package io.understudy.lab.week;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The samples of a long run after its warm-up, and whether they keep their limits. One thread. */
final class Growth {
  /** A level is the least of so many samples, since one may catch a connection or a trial. */
  private static final int LEVEL_SAMPLES = 2;

  private static final String ROW = "%-40s %-20s %8s %8s  %-8s %8s %8s";
  private static final String PEAK = "peak resident memory, MB";

  private record Key(Resource resource, String subject) {}

  private record Sample(Duration at, long value) {}

  private record Peak(String subject, long value, long limit) {}

  private final List<Peak> peaks = new ArrayList<>();
  private final Map<Key, List<Sample>> series =
      new TreeMap<>(Comparator.comparing(Key::resource).thenComparing(Key::subject));

  /**
   * @param subject a process in one role
   */
  void add(String subject, Duration at, Map<Resource, Long> used) {
    used.forEach((resource, value) ->
        series
            .computeIfAbsent(new Key(resource, subject), _ -> new ArrayList<>())
            .add(new Sample(at, value)));
  }

  /** The most memory that a process has ever had, and the limit of its unit, in MB. */
  void addPeak(String subject, long value, long limit) {
    peaks.add(new Peak(subject, value, limit));
  }

  /** One sentence for each limit that was exceeded. */
  ImmutableList<String> findings() {
    ImmutableList.Builder<String> findings = ImmutableList.builder();
    series.forEach((key, samples) -> {
      Resource resource = key.resource();
      long judged = judged(resource, samples);
      if (judged > resource.limit) {
        findings.add(
            "%s of %s, %s: %d (expected: at most %d)"
                .formatted(
                    resource.label, key.subject(), resource.bound.label, judged, resource.limit));
      }
    });
    for (Peak peak : peaks) {
      if (peak.value() > peak.limit()) {
        findings.add(
            "%s of %s: %d (its unit allows %d)"
                .formatted(PEAK, peak.subject(), peak.value(), peak.limit()));
      }
    }
    return findings.build();
  }

  ImmutableList<String> table() {
    ImmutableList.Builder<String> rows = ImmutableList.builder();
    rows.add(ROW.formatted("figure", "process", "first", "last", "judged", "", "limit"));
    series.forEach((key, samples) ->
        rows.add(
            ROW.formatted(
                key.resource().label,
                key.subject(),
                samples.getFirst().value(),
                samples.getLast().value(),
                key.resource().bound.label,
                judged(key.resource(), samples),
                key.resource().limit)));
    for (Peak peak : peaks) {
      rows.add(
          ROW.formatted(
              PEAK,
              peak.subject(),
              "",
              "",
              Resource.Bound.TOTAL.label,
              peak.value(),
              peak.limit()));
    }
    return rows.build();
  }

  private static long judged(Resource resource, List<Sample> samples) {
    checkState(samples.size() >= 2 * LEVEL_SAMPLES, "too few samples of %s", resource);
    Sample first = samples.getFirst();
    Sample last = samples.getLast();
    return switch (resource.bound) {
      case LEVEL -> level(samples.reversed()) - level(samples);
      case TOTAL -> samples.stream().mapToLong(Sample::value).max().orElseThrow();
      case HOURLY ->
          Duration.ofHours(last.value() - first.value()).dividedBy(last.at().minus(first.at()));
    };
  }

  private static long level(List<Sample> samples) {
    return samples.stream().limit(LEVEL_SAMPLES).mapToLong(Sample::value).min().orElseThrow();
  }
}
