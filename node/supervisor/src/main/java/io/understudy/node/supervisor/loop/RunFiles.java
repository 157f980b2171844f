package io.understudy.node.supervisor.loop;

import io.understudy.node.supervisor.core.RunRecord;
import io.understudy.node.supervisor.core.RunRecordBuilder;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes a {@link RunRecord}. The supervisor of a neighbouring version may read these
 * files, and may have written them.
 *
 * @param invocation names this run of the unit
 */
record RunFiles(RunFolder folder, String agent, String invocation) {
  private static final Pattern MOMENT = Pattern.compile("(?<=^at )\\d{1,18}$", Pattern.MULTILINE);
  private static final Pattern OWNERS_STOP = Pattern.compile("(\\S+) (\\d{1,11})\n");

  private interface Writing {
    void run() throws IOException;
  }

  RunRecord read() {
    Matcher stop = OWNERS_STOP.matcher(HostFiles.read(folder.stopped()).orElse(""));
    return RunRecordBuilder.builder()
        .started(folder.startedAs(agent))
        .isWanted(Files.exists(folder.wanted()))
        .isStarting(Files.exists(folder.starting()))
        .permitsStarts(Files.exists(folder.startPermit()))
        .variables(folder.readVariables())
        .crashed(folder.crashedServices())
        .own(folder.processesIn(folder.process()).stream().findFirst())
        .containers(folder.processesIn(folder.containers()))
        .deadline(momentIn(folder.deadline()))
        .isUnsure(Files.exists(folder.unsure()))
        .isUnconfirmed(Files.exists(folder.unconfirmed()))
        .wasCleared(Files.exists(folder.known()))
        .endedAt(momentIn(folder.known()))
        .ownersStop(
            stop.matches()
                ? Optional.of(
                    new RunRecord.OwnersStop(
                        stop.group(1), Instant.ofEpochSecond(Long.parseLong(stop.group(2)))))
                : Optional.empty())
        .build();
  }

  private static Optional<Duration> momentIn(Path file) {
    return MOMENT
        .matcher(HostFiles.read(file).orElse(""))
        .results()
        .map(MatchResult::group)
        .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
        .findFirst();
  }

  /** Each has the same length. */
  private static String lineOf(Duration moment) {
    String millis = Long.toString(Math.max(0, moment.toMillis()));
    return "at " + "0".repeat(18 - millis.length()) + millis + "\n";
  }

  /**
   * Writes all that has changed, and then fails if a part of that has. A run is wanted only while
   * all that is needed to end it is on record.
   */
  void save(Optional<RunRecord> known, RunRecord next) throws IOException {
    RunRecord last = known.orElseGet(this::read);
    if (last.withDeadline(next.deadline()).equals(next)) {
      writeDeadline(last, next);
      return;
    }
    List<Writing> writings =
        List.of(
            () -> mark(folder.wanted(), last.isWanted(), last.isWanted() && next.isWanted()),
            () -> writePermit(last.permitsStarts(), next.permitsStarts()),
            () -> mark(folder.unsure(), last.isUnsure(), next.isUnsure()),
            () -> mark(folder.unconfirmed(), last.isUnconfirmed(), next.isUnconfirmed()),
            () -> writeDeadline(last, next),
            () ->
                write(
                    folder.variables(),
                    last,
                    next,
                    each -> Optional.of(RunFolder.linesOf(each.variables()))),
            () -> write(folder.crashed(), last, next, RunFiles::crashedText),
            () ->
                write(
                    folder.containers(),
                    last,
                    next,
                    each -> Optional.of(ContainerProcess.print(each.containers()))),
            () -> write(folder.known(), last, next, RunFiles::knownText),
            () -> write(folder.stopped(), last, next, RunFiles::stoppedText),
            () ->
                write(
                    folder.process(),
                    last,
                    next,
                    each -> each.own().map(List::of).map(ContainerProcess::print)),
            () -> writeStarted(last.started(), next.started()),
            () -> mark(folder.starting(), last.isStarting(), next.isStarting()));
    List<IOException> failures = new ArrayList<>();
    for (Writing writing : writings) {
      try {
        writing.run();
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    mark(folder.wanted(), last.isWanted() && next.isWanted(), next.isWanted());
  }

  private static Optional<String> crashedText(RunRecord record) {
    return Optional.of(String.join("\n", record.crashed()) + "\n")
        .filter(_ -> !record.crashed().isEmpty());
  }

  private static Optional<String> knownText(RunRecord record) {
    return Optional.of(record.endedAt().map(RunFiles::lineOf).orElse(""))
        .filter(_ -> record.wasCleared());
  }

  private static Optional<String> stoppedText(RunRecord record) {
    return record
        .ownersStop()
        .map(stop -> stop.subject() + " " + stop.at().getEpochSecond() + "\n");
  }

  private static void write(
      Path file, RunRecord last, RunRecord next, Function<RunRecord, Optional<String>> text)
      throws IOException {
    replace(file, text.apply(last), text.apply(next));
  }

  private static void mark(Path file, boolean last, boolean next) throws IOException {
    replace(file, Optional.of("").filter(_ -> last), Optional.of("").filter(_ -> next));
  }

  private static void replace(Path file, Optional<String> last, Optional<String> next)
      throws IOException {
    if (next.isEmpty() && last.isPresent()) {
      Files.deleteIfExists(file);
    } else if (!next.equals(last)) {
      HostFiles.write(file, next.orElseThrow());
    }
  }

  private void writePermit(boolean last, boolean next) throws IOException {
    if (next && !last) {
      Files.createDirectories(folder.startPermit());
    } else if (last && !next) {
      Files.deleteIfExists(folder.startPermit());
    }
  }

  /** In place, because each renewal of the hold moves it, also while {@code /run} is full. */
  private void writeDeadline(RunRecord last, RunRecord next) throws IOException {
    Optional<String> line = next.deadline().map(RunFiles::lineOf);
    if (last.deadline().isPresent() && line.isPresent()) {
      Files.writeString(
          folder.deadline(), line.get(), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    } else {
      replace(folder.deadline(), last.deadline().map(RunFiles::lineOf), line);
    }
  }

  private void writeStarted(Optional<Declaration> last, Optional<Declaration> next)
      throws IOException {
    if (last.isPresent() == next.isPresent()) {
      return;
    }
    folder.removeSpent();
    if (next.filter(declared -> declared.isGateway() && !declared.units().isEmpty()).isPresent()) {
      Files.createDirectories(folder.spent());
    }
    replace(
        folder.started(),
        last.map(Declaration::text),
        next.map(declared -> declared.text() + "# " + invocation + "\n" + RunFolder.BY_SERVICE));
  }
}
