package io.understudy.node.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.hash.Hashing;
import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The browsers that are signed in on this node, by the digests of their cookies. A cookie that is
 * not listed here is void.
 *
 * <p>Sign-ins with the viewer token are saved, so a restart ends none. A browser with a pass signs
 * in again by itself. Any thread; the file is written on a thread of its own.
 */
final class SignIns implements AutoCloseable {
  static final int MAX = 256;
  private static final Logger LOG = LoggerFactory.getLogger(SignIns.class);
  private static final int LINE_BYTES = 65;
  private static final int CLOSE_MAX_SECONDS = 2;

  /** What a browser has signed in with. */
  sealed interface Credential {
    record Token() implements Credential {}

    record Pass(X509Certificate signer) implements Credential {}
  }

  private final Path file;
  private final Map<String, Credential> oldestFirst = new LinkedHashMap<>();

  /** One waiting write is enough, because it saves whatever is true when it runs. */
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().name("page-sign-ins").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  SignIns(Path file) {
    this.file = file;
    try (InputStream saved = Files.newInputStream(file)) {
      new String(saved.readNBytes(MAX * LINE_BYTES), UTF_8)
          .lines()
          .filter(line -> line.matches("[0-9a-f]{64}"))
          .forEach(digest -> oldestFirst.put(digest, new Credential.Token()));
    } catch (NoSuchFileException _) {
      // No viewer has signed in yet.
    } catch (IOException e) {
      LOG.warn("Could not read the viewers' sign-ins file={} cause={}", file, e.toString());
    }
  }

  synchronized Optional<Credential> find(String cookie) {
    return Optional.ofNullable(oldestFirst.get(digest(cookie)));
  }

  /**
   * When the list is full, the credential with the most sign-ins loses its oldest. So a script that
   * signs in again and again cannot sign an operator's phone out.
   */
  synchronized void begin(String cookie, Credential credential) {
    oldestFirst.put(digest(cookie), credential);
    if (oldestFirst.size() > MAX) {
      Multiset<Credential> counts = HashMultiset.create(oldestFirst.values());
      Credential busiest = Multisets.copyHighestCountFirst(counts).iterator().next();
      oldestFirst.values().remove(busiest);
      changed(busiest);
    }
    changed(credential);
  }

  synchronized void end(String cookie) {
    Optional.ofNullable(oldestFirst.remove(digest(cookie))).ifPresent(this::changed);
  }

  private void changed(Credential credential) {
    if (credential instanceof Credential.Token) {
      writer.execute(this::save);
    }
  }

  private synchronized String viewers() {
    return oldestFirst.entrySet().stream()
        .filter(signIn -> signIn.getValue() instanceof Credential.Token)
        .map(signIn -> signIn.getKey() + "\n")
        .collect(Collectors.joining());
  }

  private void save() {
    try {
      AtomicFile.replace(file, viewers(), AtomicFile.PRIVATE);
    } catch (IOException e) {
      LOG.warn("Could not save the viewers' sign-ins file={} cause={}", file, e.toString());
      discardFile();
    }
  }

  /** After a restart, an outdated file would admit a browser that has signed out. */
  private void discardFile() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("Could not remove outdated sign-ins file={} cause={}", file, e.toString());
    }
  }

  private static String digest(String cookie) {
    return Hashing.sha256().hashString(cookie, UTF_8).toString();
  }

  /** Finishes writing; returns within a few seconds. */
  @Override
  public void close() {
    writer.shutdown();
    try {
      var _ = writer.awaitTermination(CLOSE_MAX_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
