package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.Optional;

/**
 * Whether the disk has room for what the daemon and ZooKeeper write. A ZooKeeper server that cannot
 * write stops, and when a second one stops, the quorum is lost.
 */
final class SpaceCheck implements Check {
  private static final String DIRECTORY = "/var/lib";
  static final ImmutableList<String> COMMAND =
      ImmutableList.of("df", "--block-size=1", "--output=avail", DIRECTORY);

  private static final long MIB = 1L << 20;

  /** As in the alert DiskFilling. */
  private static final long FREE_MIN = 1024 * MIB;

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    if (manifest.coordination().servers().isEmpty()) {
      return ImmutableList.of();
    }
    return ImmutableList.of(
        switch (machine.output(COMMAND)) {
          case Answer.Known<String>(String text) ->
              free(text).map(SpaceCheck::judge).orElseGet(() -> unread(text));
          case Answer.Unknown<String> unknown ->
              Unanswered.command(DIRECTORY, unknown, "coreutils", "df " + DIRECTORY);
        });
  }

  private static Optional<Long> free(String text) {
    return text.lines()
        .flatMap(line -> Optional.ofNullable(Longs.tryParse(line.strip())).stream())
        .findFirst();
  }

  private static Finding judge(long free) {
    return free >= FREE_MIN
        ? Finding.healthy(DIRECTORY, free / MIB + " MiB are free.")
        : new Finding(
            Symptom.DISK_SHORT,
            DIRECTORY,
            "%d MiB are free; the daemon and ZooKeeper need up to %d MiB."
                .formatted(free / MIB, FREE_MIN / MIB),
            "sudo du -xh --max-depth=3 / | sort -h | tail -n 20");
  }

  private static Finding unread(String text) {
    return Unanswered.command(
        DIRECTORY,
        new Answer.Unknown<>(Answer.Cause.FAILED, text.strip()),
        "coreutils",
        "df " + DIRECTORY);
  }
}
