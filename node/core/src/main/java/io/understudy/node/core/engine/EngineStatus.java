package io.understudy.node.core.engine;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * The result of a probe of the engine on this node.
 *
 * @param detail which part is not as it should be, or why nothing is known; may be empty
 * @param failingService how a service has ended that is being restarted, or was within the last
 *     minute; empty if there is none
 * @param undeclared the places that it can write to, and for which the cluster file has no answer
 * @param undeclaredIsNew false for those that the node had at its upgrade from 0.4.0
 * @param images SERVICE=DIGEST or SERVICE=missing for each image on this node; empty if that is not
 *     known
 * @param project digests of the owner's project on this node; empty if they are not known
 * @param checks only shown: no rule reads them
 */
@Immutable
public record EngineStatus(
    Activity activity,
    Health health,
    String detail,
    Optional<String> failingService,
    Optional<String> images,
    Optional<String> undeclared,
    boolean undeclaredIsNew,
    Optional<String> project,
    Checks checks) {
  public static final EngineStatus UNSEEN = new EngineStatus(Activity.UNKNOWN, Health.UNKNOWN, "");

  public EngineStatus {
    detail = Sentence.cut(detail);
    failingService = failingService.filter(text -> !text.isEmpty()).map(Sentence::cut);
    undeclared = undeclared.filter(text -> !text.isEmpty()).map(Sentence::cut);
    undeclaredIsNew &= undeclared.isPresent();
    images = images.filter(text -> !text.isEmpty()).map(Sentence::cut);
    project = project.filter(text -> !text.isEmpty()).map(Sentence::cut);
  }

  /** One without health checks in Compose. */
  public EngineStatus(
      Activity activity,
      Health health,
      String detail,
      Optional<String> failingService,
      Optional<String> images,
      Optional<String> undeclared,
      Optional<String> project) {
    this(activity, health, detail, failingService, images, undeclared, true, project, Checks.NONE);
  }

  public EngineStatus(Activity activity, Health health, String detail) {
    this(
        activity,
        health,
        detail,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether a service fails, and nothing shows that the others trade. */
  public boolean crashing() {
    return activity == Activity.STARTING && failingService.isPresent();
  }

  /** A service whose image this node lacks. */
  public Optional<String> withoutImage() {
    return images
        .filter(text -> text.contains("=missing"))
        .map(text -> text.replaceFirst(".*?(\\S*)=missing.*", "$1"));
  }

  /** Each place of {@link #undeclared}. */
  public ImmutableList<String> unansweredPlaces() {
    return ImmutableList.copyOf(
        Splitter.on(',').trimResults().omitEmptyStrings().split(undeclared.orElse("")));
  }

  /** Those that alert, and refuse a switchover. */
  public ImmutableList<String> newPlaces() {
    return undeclaredIsNew ? unansweredPlaces() : ImmutableList.of();
  }

  /** The running services, by the result of their health check in Compose. */
  @Immutable
  public record Checks(
      ImmutableList<String> healthy,
      ImmutableList<String> starting,
      ImmutableList<String> unhealthy) {
    public static final Checks NONE = of(List.of(), List.of(), List.of());

    public static Checks of(List<String> healthy, List<String> starting, List<String> unhealthy) {
      return new Checks(
          ImmutableList.copyOf(healthy),
          ImmutableList.copyOf(starting),
          ImmutableList.copyOf(unhealthy));
    }
  }

  /** All units or containers together, whoever started them. */
  public enum Activity {
    /** No process of it exists, and no timer is armed. */
    STOPPED,
    STARTING,
    /** Also while a timer waits, or after a job has ended as it should. */
    RUNNING,
    STOPPING,
    /** Its start has failed, and parts of it may still run. */
    FAILED,
    UNKNOWN
  }

  /** What its health URL says. */
  public enum Health {
    /** No URL is declared. */
    UNCHECKED,
    HEALTHY,
    UNHEALTHY,
    /** Not asked yet, or the engine does not run. */
    UNKNOWN
  }
}
