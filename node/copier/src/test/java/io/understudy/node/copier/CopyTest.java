package io.understudy.node.copier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CopyTest {
  private static final List<String> ROOTS = List.of("/state");

  @TempDir private Path directory;

  /** Comparisons are cut short, and the copier dies with a batch half written. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theCopyIsAlwaysThatOfTheLastWholeBatch(long seed) throws IOException {
    Random random = new Random(seed);
    Path live = Files.createDirectories(directory.toRealPath().resolve("live/state"));
    Path store = Files.createDirectories(directory.toRealPath().resolve("store"));
    Tree source = new Tree(live.resolve("..").normalize().toString());
    Settings settings =
        new Settings(
            "live",
            store,
            "",
            store,
            store,
            store,
            Settings.MIB,
            Owners.IDS,
            ROOTS,
            Exclusions.NONE,
            List.of(),
            "",
            0,
            store,
            List.of());
    for (int life = 0; life < 3; life++) {
      Copy copy = new Copy(settings);
      Manifest manifest = Manifest.of(copy.settle(), ROOTS, () -> true);
      try (Copy.Intake intake = copy.new Intake()) {
        for (int batch = 0; batch < 6; batch++) {
          for (int round = 0; round < 10; round++) {
            change(live, random);
            manifest.readAll();
            manifest.compare(source, intake, () -> random.nextInt(6) > 0);
          }
          manifest.compare(source, intake, () -> true);
          intake.commit(new Stamp(1, batch, life, false).on(Note.EMPTY));
          if (batch < 5 || random.nextBoolean()) {
            intake.apply();
          }
        }
      }
      byte[] journal = Files.readAllBytes(store.resolve("journal"));
      Files.write(store.resolve("journal"), Arrays.copyOf(journal, 20), StandardOpenOption.APPEND);

      Copy again = new Copy(settings);

      assertThat(Stamp.in(again.note())).contains(new Stamp(1, 5, life, false));
      assertThat(contents(Path.of(again.settle().base(), "state"))).isEqualTo(contents(live));
    }
  }

  private static void change(Path live, Random random) throws IOException {
    Path folder = live.resolve("f" + random.nextInt(3));
    boolean inside = Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) && random.nextInt(4) > 0;
    Path path = inside ? folder.resolve("g" + random.nextInt(2)) : folder;
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
        && (!Files.isRegularFile(path) || random.nextInt(6) == 0)) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    int kind = Files.exists(path) ? 4 : random.nextInt(5);
    if (kind < 2) {
      Files.createDirectory(path);
    } else if (kind == 2) {
      Files.createSymbolicLink(path, Path.of("nowhere" + random.nextInt(2)));
    } else {
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        byte[] bytes = new byte[random.nextInt(20_000)];
        Arrays.fill(bytes, (byte) random.nextInt(3));
        file.setLength(random.nextBoolean() ? file.length() : random.nextInt(200_000));
        file.seek(random.nextInt(150_000));
        file.write(bytes);
      }
    }
  }

  private static Map<String, String> contents(Path root) throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        found.put(
            root.relativize(path).toString(),
            Files.isSymbolicLink(path)
                ? "link to " + Files.readSymbolicLink(path)
                : Files.isDirectory(path)
                    ? "folder"
                    : Arrays.hashCode(Files.readAllBytes(path))
                        + " of "
                        + Files.getLastModifiedTime(path));
      }
    }
    return found;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/shadow",
        "/state2",
        "/state/../etc",
        "/state/..",
        "/state//a",
        "/state/a/",
        "/state/a\0"
      })
  void anotherNodeCanNameNothingOutsideTheFolders(String path) throws IOException {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    new Changes.Encoder(new DataOutputStream(sent), Owners.IDS).remove(path);
    Changes.Decoder decoder =
        new Changes.Decoder(
            new DataInputStream(new ByteArrayInputStream(sent.toByteArray())),
            Owners.IDS,
            named -> Settings.isWithin(ROOTS, named),
            1);

    assertThatThrownBy(() -> decoder.passTo(Changes.IGNORED)).hasMessageContaining("not a part of");
  }
}
