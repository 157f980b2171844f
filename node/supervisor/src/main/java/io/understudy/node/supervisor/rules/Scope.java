package io.understudy.node.supervisor.rules;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which files belong to the project's version: what Compose reads, git tracks, a build takes or a
 * service mounts read-only, unless the cluster file says otherwise. A path is "." or begins with
 * "./", and has one character for each byte.
 */
public final class Scope {
  public static final String ROOT = ".";

  /** What Compose, a service or the cluster file does with a path. */
  public enum Use {
    /** Compose reads that file, or follows that link. */
    COMPOSE,
    READ,
    /** A service may write there, so the cluster file must say what it is. */
    WRITE,
    /** The gateway keeps its settings there. */
    GATEWAY,
    /** The gateway reads it, and starts before the state around it is in place. */
    BESIDE_STATE,
    /** By {@code engine.code}. */
    CODE,
    STATE
  }

  /** What becomes of a file. */
  public enum Role {
    /** It belongs to the version. */
    USED,
    /** Nothing uses it. It is copied when it has changed, and neither compared nor removed. */
    SPARE,
    NONE
  }

  public record Place(Use use, String path) {}

  /**
   * A build's context.
   *
   * @param ignored the patterns of its {@code .dockerignore}
   * @param sources those of its Dockerfile
   */
  public record Build(String context, List<String> ignored, List<String> sources) {}

  /**
   * All that another node needs to apply the same rule.
   *
   * @param folder the project's, without links
   * @param home the folder is a user's home, or has one in it
   * @param local the patterns of {@code engine.local}, which are absolute
   * @param tracked the files that git tracks
   */
  public record Definition(
      String folder,
      boolean home,
      List<Place> places,
      List<Build> builds,
      List<String> local,
      List<String> tracked) {}

  private record Context(String folder, PathPatterns ignored, PathPatterns sources) {
    Optional<String> relative(String path) {
      return Optional.of(path)
          .filter(each -> each.startsWith(folder + "/"))
          .map(each -> each.substring(folder.length() + 1));
    }

    boolean ignores(String path) {
      return relative(path).filter(ignored::matches).isPresent();
    }

    boolean takes(String path) {
      return relative(path).filter(sources::matches).isPresent() && !ignores(path);
    }

    boolean names(String path) {
      return relative(path).filter(sources::names).isPresent() && !ignores(path);
    }

    boolean mayTakeBelow(String path) {
      return isWithin(folder, path)
          || relative(path)
              .filter(each -> sources.mayMatchBelow(each) && !ignored.matchesAllBelow(each))
              .isPresent();
    }
  }

  /** What the nearest answer of the cluster file, or else a mount, makes of a path. */
  private enum Area {
    STATE,
    LOCAL,
    GATEWAY,
    /** A service may write there, and the cluster file has no answer. */
    UNANSWERED,
    VERSION,
    OTHER
  }

  private final Definition definition;
  private final Map<String, Set<Use>> uses;
  private final List<Context> contexts;
  private final PathPatterns local;

  /** With the folders above them. */
  private final Set<String> tracked;

  public Scope(Definition definition) {
    this.definition = definition;
    uses =
        definition.places.stream().collect(groupingBy(Place::path, mapping(Place::use, toSet())));
    contexts =
        definition.builds.stream()
            .map(build ->
                new Context(
                    build.context,
                    new PathPatterns(build.ignored),
                    new PathPatterns(build.sources)))
            .toList();
    local = new PathPatterns(definition.local);
    tracked =
        definition.tracked.stream()
            .filter(not(this::isHiddenInHome))
            .flatMap(Scope::upwards)
            .collect(toSet());
  }

  public Definition definition() {
    return definition;
  }

  /** What decides how the project runs. Two nodes agree on this, whichever of them has git. */
  public Scope withoutGit() {
    return new Scope(
        new Definition(
            definition.folder,
            definition.home,
            definition.places,
            definition.builds,
            definition.local,
            List.of()));
  }

  private static boolean isWithin(String inner, String outer) {
    return inner.startsWith(outer)
        && (inner.length() == outer.length() || inner.charAt(outer.length()) == '/');
  }

  /** The path, and each folder above it. */
  public static Stream<String> upwards(String path) {
    return Stream.iterate(
        path,
        each -> !each.isEmpty(),
        each -> each.substring(0, Math.max(0, each.lastIndexOf('/'))));
  }

  public List<String> paths(Use... wanted) {
    return definition.places.stream()
        .filter(place -> List.of(wanted).contains(place.use))
        .map(Place::path)
        .distinct()
        .sorted()
        .toList();
  }

  public boolean is(Use use, String path) {
    return uses.getOrDefault(path, Set.of()).contains(use);
  }

  private Optional<String> nearest(String path, Use... wanted) {
    return upwards(path)
        .filter(each -> Stream.of(wanted).anyMatch(use -> is(use, each)))
        .findFirst();
  }

  private boolean isHiddenInHome(String path) {
    return definition.home && path.contains("/.");
  }

  private boolean isNamedAsLocal(String path) {
    return local.names(PathPatterns.clean(definition.folder + "/" + path));
  }

  /** Whether that use of a folder covers the path. A home folder is never taken whole. */
  private boolean covers(Use use, String folder, String path) {
    boolean isHome = definition.home && folder.equals(ROOT);
    return is(use, folder) && !(isHome && (use == Use.READ || isHiddenInHome(path)));
  }

  private Area areaOf(String path) {
    for (String step : upwards(path).toList()) {
      if (is(Use.STATE, step)) {
        return Area.STATE;
      } else if (is(Use.GATEWAY, step)) {
        return Area.GATEWAY;
      } else if (isNamedAsLocal(step)) {
        return Area.LOCAL;
      } else if (covers(Use.CODE, step, path)) {
        return Area.VERSION;
      }
    }
    if (nearest(path, Use.WRITE).isPresent()) {
      return Area.UNANSWERED;
    }
    return upwards(path).anyMatch(step -> covers(Use.READ, step, path)) ? Area.VERSION : Area.OTHER;
  }

  /** Whether the cluster file says that it moves as state, or stays on each node. */
  public boolean isExcluded(String file) {
    Area area = areaOf(file);
    return (area == Area.STATE || area == Area.LOCAL) && roleOf(file) == Role.NONE;
  }

  /** Whether git tracks that file of the state, or something in that folder. */
  public boolean isTrackedInState(String path) {
    return tracked.contains(path) && areaOf(path) == Area.STATE && roleOf(path) == Role.NONE;
  }

  /** The places that a service can write to, and of which the cluster file says nothing. */
  public List<String> unanswered() {
    return paths(Use.WRITE).stream().filter(path -> areaOf(path) == Area.UNANSWERED).toList();
  }

  public Role roleOf(String file) {
    boolean isTracked = tracked.contains(file);
    if (FileNames.staysOnItsNode(file, isTracked || is(Use.COMPOSE, file) || is(Use.READ, file))) {
      return Role.NONE;
    }
    // A standby needs these before any service has run, whatever folder they lie in.
    if (is(Use.COMPOSE, file) || nearest(file, Use.BESIDE_STATE).isPresent()) {
      return isNamedAsLocal(file) ? Role.NONE : Role.USED;
    }
    return switch (areaOf(file)) {
      case STATE, LOCAL -> Role.NONE;
      case VERSION -> Role.USED;
      case GATEWAY -> isNamedByBuild(file) ? Role.USED : Role.NONE;
      case UNANSWERED -> isTracked || isNamedByBuild(file) ? Role.USED : Role.NONE;
      case OTHER -> {
        if (isTracked || contexts.stream().anyMatch(context -> context.takes(file))) {
          yield Role.USED;
        }
        yield definition.home || isIgnored(file) ? Role.NONE : Role.SPARE;
      }
    };
  }

  private boolean isNamedByBuild(String file) {
    return contextsInWritten(file).anyMatch(context -> context.names(file));
  }

  /** A folder that a service writes to is no source of a build above it. */
  private Stream<Context> contextsInWritten(String path) {
    String written = nearest(path, Use.WRITE, Use.GATEWAY).orElseThrow();
    return contexts.stream().filter(context -> isWithin(context.folder, written));
  }

  private boolean isIgnored(String path) {
    return contexts.stream().anyMatch(context -> context.ignores(path));
  }

  public boolean mayHaveUsedFiles(String folder) {
    if (FileNames.staysOnItsNode(folder, true)) {
      return false;
    }
    if (hasBelow(folder, Use.COMPOSE, Use.BESIDE_STATE)
        || nearest(folder, Use.BESIDE_STATE).isPresent()) {
      return true;
    }
    Predicate<Context> takesBelow = context -> context.mayTakeBelow(folder);
    boolean hasCode = hasBelow(folder, Use.CODE);
    return switch (areaOf(folder)) {
      case STATE, LOCAL -> hasCode;
      case VERSION -> true;
      case GATEWAY -> hasCode || contextsInWritten(folder).anyMatch(takesBelow);
      case UNANSWERED ->
          hasCode || tracked.contains(folder) || contextsInWritten(folder).anyMatch(takesBelow);
      case OTHER ->
          hasCode
              || tracked.contains(folder)
              || hasBelow(folder, Use.READ, Use.WRITE)
              || contexts.stream().anyMatch(takesBelow);
    };
  }

  /** Hidden folders belong to the tools of one machine. */
  public boolean mayHaveSpareFiles(String folder) {
    return !FileNames.staysOnItsNode(folder, true)
        && !definition.home
        && !folder.contains("/.")
        && areaOf(folder) == Area.OTHER
        && !isIgnored(folder);
  }

  private boolean hasBelow(String folder, Use... wanted) {
    return definition.places.stream()
        .anyMatch(
            place -> place.path.startsWith(folder + "/") && List.of(wanted).contains(place.use));
  }
}
