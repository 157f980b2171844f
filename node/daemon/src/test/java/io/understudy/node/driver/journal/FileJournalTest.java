package io.understudy.node.driver.journal;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.io.CharStreams;
import io.understudy.node.driver.journal.FileJournal.Limits;
import io.understudy.node.spi.DriverException;
import io.understudy.testing.SystemTier;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileJournalTest {
  private static final Limits LIMITS =
      new Limits(1L << 20, 8L << 20, 10_000, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(20));

  @TempDir private Path parent;

  private Path directory() {
    return parent.resolve("journal");
  }

  private FileJournal journal(Limits limits) throws DriverException {
    return new FileJournal(directory(), limits, JournalFiles::openPrivately);
  }

  @Test
  void aScriptedRunReplaysExactly() throws Exception {
    try (FileJournal journal = journal(LIMITS)) {
      new ScriptedRun(journal).run(100);
    }
    JournalReplay.Result result = JournalReplay.replay(directory(), "test");
    assertThat(result.sentence()).contains("every decision was the same");
    assertThat(result.lives()).isEqualTo(1);
    assertThat(result.passes()).isGreaterThan(20);
  }

  @Test
  void aPassThatSawAndDidNothingLeavesNoLine() throws Exception {
    try (FileJournal journal = journal(LIMITS)) {
      new ScriptedRun(journal).run(100);
    }
    assertThat(lines().lines()).hasSizeLessThan(100);
  }

  @Test
  void onlyTheOwnerMayReadTheJournal() throws Exception {
    try (FileJournal journal = journal(LIMITS)) {
      new ScriptedRun(journal).run(2);
    }
    assertThat(mode(directory())).isEqualTo("rwx------");
    assertThat(mode(directory().resolve("journal.jsonl.gz"))).isEqualTo("rw-------");
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void aDirectoryThatOthersMayEnterIsRefused() throws Exception {
    Files.createDirectory(
        directory(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    assertThatThrownBy(() -> journal(LIMITS))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("chmod 700");
  }

  @Test
  void filesAreBoundedAndEachCanBeReplayedByItself() throws Exception {
    Limits small =
        new Limits(20_000, 30_000, 10_000, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(20));
    try (FileJournal journal = journal(small)) {
      new ScriptedRun(journal).run(3_000);
    }
    ImmutableList<Path> files = JournalFiles.inOrder(directory());
    assertThat(files).hasSizeGreaterThan(3);
    assertThat(files.getFirst().getFileName().toString()).matches("journal\\.\\d+\\.jsonl\\.gz");
    assertThat(files.getLast()).hasFileName("journal.jsonl.gz");
    assertThat(bytes(files)).isLessThan(40_000);
    for (Path file : files) {
      assertThat(JournalReplay.replay(file, "test").sentence())
          .contains("every decision was the same");
    }
    assertThat(JournalReplay.replay(directory(), "test").exact()).isTrue();
  }

  private static long bytes(ImmutableList<Path> files) throws IOException {
    long bytes = 0;
    for (Path file : files) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /** Independent of the number of recorded commands and logins. */
  @Test
  @SystemTier
  void aDayOfNormalUseIsKept() throws Exception {
    Duration watched = Duration.ofMinutes(20);
    Limits limits =
        new Limits(
            1L << 20,
            Long.MAX_VALUE,
            100_000,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofMinutes(10));
    try (FileJournal journal = journal(limits)) {
      new ScriptedRun(journal, new UsedCluster())
          .run(Math.toIntExact(watched.dividedBy(ScriptedRun.STEP)));
    }
    long aDay = bytes(JournalFiles.inOrder(directory())) * Duration.ofDays(1).dividedBy(watched);

    assertThat(aDay).isLessThan(Limits.DEFAULT.bytesMax());
    assertThat(JournalReplay.replay(directory(), "test").sentence())
        .contains("every decision was the same");
  }

  /** Leaves the journal as earlier versions write it. */
  private void writePlainRun() throws Exception {
    Path other = parent.resolve("other");
    try (FileJournal journal = new FileJournal(other)) {
      new ScriptedRun(journal).run(20);
    }
    Files.writeString(
        directory().resolve("journal.jsonl"), text(other.resolve("journal.jsonl.gz")));
  }

  private void run() throws DriverException {
    try (FileJournal journal = journal(LIMITS)) {
      new ScriptedRun(journal).run(20);
    }
  }

  @Test
  void aPlainFileFromBetweenTwoUpgradesIsKept() throws Exception {
    run();
    writePlainRun();
    run();
    assertThat(JournalFiles.inOrder(directory()))
        .map(file -> file.getFileName().toString())
        .containsExactly("journal.2.jsonl.gz", "journal.1.jsonl", "journal.jsonl.gz");
    assertThat(JournalReplay.replay(directory(), "test").sentence())
        .endsWith("3 runs, and every decision was the same");
  }

  @Test
  void theNextLifeContinuesTheSameFile() throws Exception {
    run();
    run();
    assertThat(JournalFiles.inOrder(directory())).hasSize(1);
    assertThat(strictText().lines().filter(line -> line.contains("\"Begin\""))).hasSize(2);
    assertThat(JournalReplay.replay(directory(), "test").sentence())
        .endsWith("2 runs, and every decision was the same");
  }

  /** Fails unless the current file is a complete gzip file. */
  private String strictText() throws IOException {
    try (InputStream text =
        new GZIPInputStream(Files.newInputStream(directory().resolve("journal.jsonl.gz")))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aChangeOfPhaseDoesNotWaitForItsBatch() throws Exception {
    Limits slow =
        new Limits(
            1L << 20, 8L << 20, 10_000, Duration.ofDays(1), Duration.ZERO, Duration.ofSeconds(20));
    try (FileJournal journal = journal(slow)) {
      ScriptedRun run = new ScriptedRun(journal);
      await("the beginning is written").until(() -> lines().contains("Begin"));
      run.run(60);
      await("the change is written").until(() -> lines().contains("\"from\":\"SELF_FENCING\""));
    }
  }

  @Test
  void theNextLifeContinuesBehindAFileThatIsCutAnywhere() throws Exception {
    Path file = append("first");
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThat(text(file)).isSubstringOf("first\n");
      assertThat(text(append("second"))).isEqualTo("second\n");
    }
  }

  private Path append(String line) throws IOException {
    try (JournalFiles files =
        new JournalFiles(parent, 1_000, 100_000, JournalFiles::openPrivately)) {
      files.open();
      files.line(line);
      files.flush();
      return files.current();
    }
  }

  @Test
  void theNextLifeContinuesBehindALineThatACrashCutOff() throws Exception {
    run();
    Path file = directory().resolve("journal.jsonl.gz");
    String text = text(file);
    // A stream that was never finished, and ends within a line.
    ByteArrayOutputStream cut = new ByteArrayOutputStream();
    try (GZIPOutputStream packed = new GZIPOutputStream(cut, /* syncFlush= */ true)) {
      packed.write(text.substring(0, text.length() - 30).getBytes(StandardCharsets.UTF_8));
      packed.flush();
      Files.write(file, cut.toByteArray());
    }
    run();
    JournalReplay.Result result = JournalReplay.replay(directory(), "test");
    assertThat(result.sentence()).contains("same (lines that were cut off: 1)");
    assertThat(result.lives()).isEqualTo(2);
  }

  static String text(Path file) throws IOException {
    try (BufferedReader text = JournalFiles.reader(file)) {
      return CharStreams.toString(text);
    }
  }

  @Test
  void aDiskThatHangsNeverHoldsTheLoopAndReplayGoesOnBehindTheGap() throws Exception {
    CountDownLatch disk = new CountDownLatch(1);
    Limits narrow =
        new Limits(1L << 20, 8L << 20, 4, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(20));
    FileJournal journal =
        new FileJournal(
            directory(),
            narrow,
            file -> {
              awaitUninterruptibly(disk);
              return JournalFiles.openPrivately(file);
            });
    ScriptedRun run = new ScriptedRun(journal);
    run.run(200);
    disk.countDown();
    await("the disk is back").until(() -> Files.exists(directory().resolve("journal.jsonl.gz")));
    await("a pass behind the gap is kept")
        .until(() -> {
          run.run(1);
          return lines().contains("Resume");
        });
    journal.close();
    assertThat(JournalReplay.replay(directory(), "test").sentence())
        .contains("every decision was the same");
  }

  /** What the file holds; nothing while it does not exist, as for a moment between two files. */
  private String lines() throws IOException {
    try {
      return text(directory().resolve("journal.jsonl.gz"));
    } catch (NoSuchFileException _) {
      return "";
    }
  }

  private static void awaitUninterruptibly(CountDownLatch latch) throws IOException {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Test
  void aFullDiskLosesPassesAndIsTriedAgain() throws Exception {
    AtomicBoolean full = new AtomicBoolean();
    AtomicInteger refused = new AtomicInteger();
    FileJournal journal =
        new FileJournal(
            directory(),
            LIMITS,
            file -> new FillingDisk(JournalFiles.openPrivately(file), full, refused));
    ScriptedRun run = new ScriptedRun(journal);
    run.run(50);
    await("the first lines are kept").until(() -> lines().contains("Pass"));
    full.set(true);
    await("the disk is full")
        .until(() -> {
          run.run(1);
          return refused.get() > 1;
        });
    full.set(false);
    await("it is written again")
        .until(() -> {
          run.run(1);
          return lines().contains("Resume");
        });
    journal.close();
    assertThat(JournalReplay.replay(directory(), "test").sentence())
        .contains("every decision was the same");
  }

  /** Takes half of what it is given, then has no space left. */
  private record FillingDisk(SeekableByteChannel file, AtomicBoolean full, AtomicInteger refused)
      implements SeekableByteChannel {
    @Override
    public int write(ByteBuffer bytes) throws IOException {
      if (!full.get()) {
        return file.write(bytes);
      }
      file.write(bytes.limit(bytes.limit() / 2));
      refused.incrementAndGet();
      throw new IOException("No space left on device");
    }

    @Override
    public int read(ByteBuffer bytes) throws IOException {
      return file.read(bytes);
    }

    @Override
    public long position() throws IOException {
      return file.position();
    }

    @Override
    public SeekableByteChannel position(long position) throws IOException {
      file.position(position);
      return this;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public SeekableByteChannel truncate(long size) throws IOException {
      file.truncate(size);
      return this;
    }

    @Override
    public boolean isOpen() {
      return file.isOpen();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
