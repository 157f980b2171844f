package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Sha256;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records which files of the version each container has started with, which Compose cannot see.
 * Each change of the project leads to a report, so a start falls between two of these records:
 *
 * <pre>
 * service NAME DIGEST   what that service would start with
 * start START DIGEST    what a container has started with; "?" if that was other files
 * </pre>
 */
final class MountedFiles {
  /** For so long after its start, a container may rewrite its own settings, or their owner. */
  private static final Duration ENTRY_POINT = Duration.ofSeconds(10);

  private final Survey survey;
  private final UncopiedCode uncopied;
  private final List<Entry> entries;

  MountedFiles(Survey survey) throws HostException, IOException {
    this.survey = survey;
    uncopied = UncopiedCode.of(survey);
    entries =
        Stream.of(survey.files.used(), uncopied.inState(), uncopied.outside())
            .flatMap(List::stream)
            .toList();
  }

  /** Renews the record, and returns the services that run with other files than they have now. */
  List<String> outdated(Declaration agent, List<Container> containers) throws IOException {
    Path file = agent.run().resolve("mounted");
    Lines last = Store.read(file);
    Map<String, String> services = last.digests("service");
    Map<String, String> starts = last.digests("start");
    Lines next = new Lines();
    Set<String> outdated = new TreeSet<>();
    for (String service : survey.whole.only(agent::covers).names()) {
      Map<Path, Boolean> mounts = survey.mountsOf(service);
      List<Entry> mounted = within(mounts, entries);
      List<Entry> large = within(mounts, uncopied.large());
      String now = Sha256.of(survey.files.hashes.of(mounted) + stampOf(large));
      next.add("service", service, now);
      for (Container container : containers) {
        if (container.isOf(service) && container.isAlive()) {
          boolean isUntouched =
              Stream.concat(mounted.stream(), large.stream())
                  .noneMatch(touchedSinceStart(container, mounts));
          String started =
              isUntouched
                  ? now
                  : starts.getOrDefault(
                      container.start(), now.equals(services.get(service)) ? now : "?");
          next.add("start", container.start(), started);
          if (!started.equals(now)) {
            outdated.add(service);
          }
        }
      }
    }
    Store.write(file, next.toBytes());
    return List.copyOf(outdated);
  }

  /** The folders in which a change of that service's files would go unnoticed. */
  List<Path> unlistedOf(String service) {
    Set<Path> mounts = survey.mountsOf(service).keySet();
    return uncopied.unlisted().stream()
        .filter(folder ->
            mounts.stream().anyMatch(mount -> mount.startsWith(folder) || folder.startsWith(mount)))
        .toList();
  }

  private static List<Entry> within(Map<Path, Boolean> mounts, List<Entry> entries) {
    return entries.stream()
        .filter(entry -> mounts.keySet().stream().anyMatch(entry.path()::startsWith))
        .toList();
  }

  /** Names, sizes and times stand for the contents. Empty without such files. */
  private static String stampOf(List<Entry> large) {
    return ProjectFiles.filesOf(large).stream()
        .map(file -> file.name() + " " + file.size() + " " + file.changed())
        .reduce("", (stamp, file) -> Sha256.of(stamp + file));
  }

  /** Only what is older than a start is certain to be what it has seen. */
  private static Predicate<Entry> touchedSinceStart(
      Container container, Map<Path, Boolean> mounts) {
    Instant start = container.times().started();
    return entry ->
        mounts.entrySet().stream()
            .filter(mount -> entry.path().startsWith(mount.getKey()))
            .anyMatch(mount ->
                entry.changed().isAfter(mount.getValue() ? start.plus(ENTRY_POINT) : start));
  }
}
