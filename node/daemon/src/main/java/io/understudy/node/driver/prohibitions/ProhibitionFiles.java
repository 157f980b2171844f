package io.understudy.node.driver.prohibitions;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.collect.ImmutableList;
import io.understudy.files.AtomicFile;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProhibitionStore;
import io.understudy.node.wire.MalformedMessageException;
import io.understudy.node.wire.StoredRecords;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file in the state directory for each gateway and kind, such as {@code live.halt}. A file
 * exists only while the node knows of such a prohibition. So its name alone says what is forbidden,
 * even if its content is lost.
 *
 * <p>Each file has a spare, made at the start, which takes its place when the disk is full.
 */
public final class ProhibitionFiles implements ProhibitionStore {
  private static final Logger log = LoggerFactory.getLogger(ProhibitionFiles.class);
  private static final int BYTES_MAX = 64 << 10;

  /** One block, which holds a request of the largest size. */
  private static final int SPARE_BYTES = 4 << 10;

  private final NodeId self;
  private final Path directory;
  private final InstantSource clock;

  public ProhibitionFiles(NodeId self, Path stateDirectory, InstantSource clock) {
    this.self = self;
    this.directory = stateDirectory;
    this.clock = clock;
  }

  @Override
  public ImmutableList<Prohibition> load(GatewayId gateway) {
    ImmutableList.Builder<Prohibition> held = ImmutableList.builder();
    for (Prohibition.Kind kind : Prohibition.Kind.values()) {
      Path file = file(gateway, kind);
      if (!Files.notExists(file, NOFOLLOW_LINKS)) {
        held.addAll(read(file, gateway, kind));
      }
      reserve(spare(file));
    }
    return held.build();
  }

  private ImmutableList<Prohibition> read(Path file, GatewayId gateway, Prohibition.Kind kind) {
    try {
      ImmutableList<Prohibition> held = StoredRecords.decodeProhibitions(content(file));
      if (!held.isEmpty()
          && held.stream().allMatch(one -> one.gateway().equals(gateway) && one.kind() == kind)) {
        return held;
      }
    } catch (IOException | MalformedMessageException e) {
      log.debug("Failed to read file={}", file, e);
    }
    String reason =
        "node %s cannot read %s, so it keeps the %s in force: end it with `understudy %s`"
            .formatted(self, file, kind.command(), kind.opposite());
    log.warn("Found a damaged prohibition gateway={} sentence=\"{}\"", gateway, reason);
    // The same file gets the same id in each run, so an operator has to end it only once.
    Instant at = changedAt(file);
    String id = "bad-%s-%s-%x".formatted(self, kind.command(), at.toEpochMilli());
    return ImmutableList.of(
        new Prohibition(gateway, kind, id, self.value(), Sentence.cut(reason), at));
  }

  private static byte[] content(Path file) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
      throw new IOException("not a regular file of at most " + BYTES_MAX + " bytes");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(BYTES_MAX);
    }
  }

  private Instant changedAt(Path file) {
    try {
      return Files.getLastModifiedTime(file, NOFOLLOW_LINKS).toInstant();
    } catch (IOException _) {
      return clock.instant();
    }
  }

  @Override
  public void save(GatewayId gateway, ImmutableList<Prohibition> held) throws DriverException {
    try {
      for (Prohibition.Kind kind : Prohibition.Kind.values()) {
        replace(file(gateway, kind), held.stream().filter(one -> one.kind() == kind).toList());
      }
      AtomicFile.sync(directory);
    } catch (IOException e) {
      throw DriverException.transientError(
          "%s cannot be written (%s): check its free space and its owner"
              .formatted(directory, e.getMessage()),
          e);
    }
  }

  private static void replace(Path file, List<Prohibition> held) throws IOException {
    String draftName = file.getFileName() + ".new";
    if (held.isEmpty()) {
      if (Files.isRegularFile(file, NOFOLLOW_LINKS)
          && Files.notExists(spare(file), NOFOLLOW_LINKS)) {
        // Space that is freed on a full disk does not come back.
        Files.move(file, spare(file), StandardCopyOption.ATOMIC_MOVE);
      }
      Files.deleteIfExists(file);
      Files.deleteIfExists(file.resolveSibling(draftName));
      return;
    }
    byte[] content = StoredRecords.encodeProhibitions(held);
    try (AtomicFile replacement = AtomicFile.begin(file, draftName)) {
      try (OutputStream out = replacement.open()) {
        out.write(content);
      }
      replacement.commit();
    } catch (IOException e) {
      if (Files.notExists(file, NOFOLLOW_LINKS)) {
        if (!Files.isRegularFile(spare(file), NOFOLLOW_LINKS)) {
          throw e;
        }
        Files.move(spare(file), file, StandardCopyOption.ATOMIC_MOVE);
      }
      overwrite(file, content);
    }
  }

  /** Needs no new space. It is not atomic, but a damaged file still forbids. */
  private static void overwrite(Path file, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
      Channels.newOutputStream(channel).write(content);
      channel.truncate(content.length).force(true);
    }
  }

  private static void reserve(Path spare) {
    try {
      if (Files.notExists(spare, NOFOLLOW_LINKS)) {
        Files.createFile(spare);
      }
      overwrite(spare, new byte[SPARE_BYTES]);
    } catch (IOException e) {
      log.warn("Could not reserve space file={} reason=\"{}\"", spare, e.getMessage());
    }
  }

  private static Path spare(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".spare");
  }

  private Path file(GatewayId gateway, Prohibition.Kind kind) {
    return directory.resolve(gateway + "." + kind.command());
  }
}
