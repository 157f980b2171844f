package io.understudy.node.driver.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalReplayTest {
  @TempDir private Path parent;
  private Path file;

  @BeforeEach
  void record() throws Exception {
    Path directory = parent.resolve("journal");
    try (FileJournal journal = new FileJournal(directory)) {
      new ScriptedRun(journal).run(60);
    }
    // Plain, as in a support archive.
    file = directory.resolve("journal.jsonl");
    Path packed = directory.resolve("journal.jsonl.gz");
    Files.writeString(file, FileJournalTest.text(packed));
    Files.delete(packed);
  }

  private void change(int line, UnaryOperator<String> edit) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(line - 1, edit.apply(lines.get(line - 1)));
    Files.write(file, lines);
  }

  private int lineWith(String text) throws IOException {
    ImmutableList<String> lines = ImmutableList.copyOf(Files.readAllLines(file));
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains(text)) {
        return i + 1;
      }
    }
    throw new AssertionError("no line with " + text);
  }

  @Test
  void aChangedEffectIsFoundInItsLine() throws Exception {
    int line = lineWith("RenewLease");
    change(line, text -> text.replace("\"peerAddress\":\"a:1\"", "\"peerAddress\":\"a:2\""));
    assertThat(JournalReplay.replay(file, "test").sentence())
        .startsWith(file + ", line " + line + ": effect ")
        .contains("differs: the journal has RenewLease", "the core decides RenewLease");
  }

  @Test
  void aChangedTransitionIsFoundInItsLine() throws Exception {
    int line = lineWith("\"from\":\"SELF_FENCING\"");
    change(line, text -> text.replace("\"to\":\"STANDBY\"", "\"to\":\"SERVING\""));
    assertThat(JournalReplay.replay(file, "test").sentence())
        .contains("line " + line + ": transition 1 differs");
  }

  @Test
  void aMissingLineIsFound() throws Exception {
    int line = lineWith("GatewayProbed");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.remove(line - 1);
    Files.write(file, lines);
    assertThat(JournalReplay.replay(file, "test").exact()).isFalse();
  }

  @Test
  void aSpoiltLineInTheMiddleIsFound() throws Exception {
    change(5, text -> text.substring(0, text.length() / 2));
    assertThat(JournalReplay.replay(file, "test").sentence())
        .startsWith(file + ", line 5: cannot be read: not JSON");
  }

  @Test
  void aLastLineThatWasCutOffIsTolerated() throws Exception {
    String text = Files.readString(file);
    Files.writeString(file, text.substring(0, text.length() - 10));
    JournalReplay.Result result = JournalReplay.replay(file, "test");
    assertThat(result.exact()).isTrue();
    assertThat(result.cutOff()).isEqualTo(1);
  }

  @Test
  void aPassThatABugEndedIsTriedAgain() throws Exception {
    Path directory = parent.resolve("failed");
    try (FileJournal journal = new FileJournal(directory)) {
      ScriptedRun run = new ScriptedRun(journal);
      run.run(20);
      run.fail(new IllegalStateException("a bug that is mended by now"));
    }
    assertThat(FileJournalTest.text(directory.resolve("journal.jsonl.gz")))
        .contains("\"type\":\"Failure\"", "a bug that is mended by now");
    assertThat(JournalReplay.replay(directory, "test").exact()).isTrue();
  }

  /** Turns the run into one of the version "old", whose passes have a field that is gone. */
  private List<String> ofOldVersion() throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.replace("\"version\":\"test\"", "\"version\":\"old\""))
        .map(line -> line.replace("\"unchanged\":", "\"gone\":"))
        .toList();
  }

  @Test
  void linesOfAnotherVersionAreNotTakenForCutOff() throws Exception {
    Files.write(file, ofOldVersion());
    JournalReplay.Result result = JournalReplay.replay(file, "test");
    assertThat(result.exact()).isFalse();
    assertThat(result.sentence())
        .startsWith(file + ", line 2: version old wrote this run, so replay it with that version");
  }

  @Test
  void theVersionIsNamedAlsoIfItsSettingsCannotBeRead() throws Exception {
    Files.write(file, ofOldVersion());
    change(1, text -> text.replace("\"peerAddress\":", "\"gone\":"));
    assertThat(JournalReplay.replay(file, "test").sentence())
        .contains("line 1: version old wrote this run");
  }

  @Test
  void anotherVersionMayDecideTheSameOrDifferently() throws Exception {
    assertThat(JournalReplay.replay(file, "next").exact()).isTrue();
    int line = lineWith("RenewLease");
    change(line, text -> text.replace("\"peerAddress\":\"a:1\"", "\"peerAddress\":\"a:2\""));
    assertThat(JournalReplay.replay(file, "next").sentence())
        .contains("line " + line + ": version test wrote this run", "differs");
  }

  @Test
  void theRunAfterAnUpgradeIsStillReplayed() throws Exception {
    long passes = JournalReplay.replay(file, "test").passes();
    List<String> old = ofOldVersion();
    Files.write(file, old);
    try (FileJournal journal = new FileJournal(parent.resolve("journal"))) {
      new ScriptedRun(journal).run(60);
    }
    Path directory = parent.resolve("journal");
    Files.writeString(
        parent.resolve("both.jsonl"),
        FileJournalTest.text(directory.resolve("journal.1.jsonl"))
            + FileJournalTest.text(directory.resolve("journal.jsonl.gz")));
    file = parent.resolve("both.jsonl");
    assertThat(JournalReplay.replay(directory, "test").sentence())
        .contains("version old wrote this run")
        .endsWith(
            "In the " + passes + " passes that version test wrote, every decision was the same");

    int line = old.size() + lineWith("RenewLease");
    change(line, text -> text.replace("\"peerAddress\":\"a:1\"", "\"peerAddress\":\"a:2\""));
    assertThat(JournalReplay.replay(file, "test").sentence())
        .contains("line " + line + ": effect ");
  }

  @Test
  void aJournalThatIsNotThereCannotBeReplayed() {
    assertThatThrownBy(() -> JournalReplay.replay(parent.resolve("missing.jsonl"), "test"))
        .isInstanceOf(NoSuchFileException.class);
  }
}
