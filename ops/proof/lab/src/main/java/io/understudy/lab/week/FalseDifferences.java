package io.understudy.lab.week;

import io.understudy.lab.process.LabException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Knows which differences the lab has caused, and fails at any other.
 *
 * <p>A report outlives its cause: a comparison may be under way, or a new leader may have older
 * books. So a cause expires only while a leader serves and reports no difference. One thread.
 */
final class FalseDifferences {
  private static final Duration AFTER_ADOPTION = Duration.ofSeconds(30);

  /** A request for a list may hang for so long. */
  private static final Duration AFTER_HIDING = Duration.ofSeconds(60);

  private final Set<String> unadopted = new HashSet<>();
  private final Set<String> judged = new HashSet<>();

  /** By instrument and by login, the value of {@code agreed} at which the cause expires. */
  private final Map<String, Duration> adopted = new HashMap<>();

  private final Map<Instant, Duration> hidden = new HashMap<>();
  private Duration agreed = Duration.ZERO;

  /** The id of a difference begins with it. */
  static String instrument(String id) {
    return id.substring(0, id.lastIndexOf('-'));
  }

  void plant(String instrument) {
    unadopted.add(instrument);
  }

  void adopt(String instrument) {
    unadopted.remove(instrument);
    adopted.put(instrument, agreed.plus(AFTER_ADOPTION));
  }

  /** A fault keeps fills from the session of that login, so any traded stock may differ in it. */
  void hideFills(Instant login) {
    hidden.put(login, agreed.plus(AFTER_HIDING));
  }

  void agreeFor(Duration time) {
    agreed = agreed.plus(time);
  }

  /** Judges a difference that the session of that login reports, unless it was reported before. */
  void judge(String id, Instant login) {
    String instrument = instrument(id);
    boolean traded =
        Programs.STOCKS.values().stream().map(String::valueOf).anyMatch(instrument::equals);
    boolean caused =
        unadopted.contains(instrument)
            || holds(adopted, instrument)
            || (traded && holds(hidden, login));
    if (judged.add(id) && !caused) {
      throw new LabException(
          "The leader reports the difference %s, which was not planted (the books lack changes of %s)"
              .formatted(id, unadopted));
    }
  }

  private <T> boolean holds(Map<T, Duration> causes, T key) {
    return agreed.compareTo(causes.getOrDefault(key, Duration.ZERO)) < 0;
  }
}
