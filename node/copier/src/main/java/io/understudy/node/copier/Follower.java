package io.understudy.node.copier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Takes another node's changes into this node's copy, until the connection ends or it is stopped.
 */
final class Follower {
  private static final Duration CONNECTING = Duration.ofSeconds(5);

  /** How long a copy from a node without a copier counts as following. */
  private static final Duration FETCHED = Duration.ofSeconds(70);

  final Settings.Node node;

  /** Completes with the first whole copy. */
  final CompletableFuture<Void> copied = new CompletableFuture<>();

  private final Settings settings;
  private final Copy copy;
  private final Socket socket = new Socket();
  private final Thread thread = Thread.ofPlatform().name("follower").unstarted(this::run);
  private volatile long linkedUntil = System.nanoTime();

  Follower(Settings settings, Copy copy, Settings.Node node) {
    this.settings = settings;
    this.copy = copy;
    this.node = node;
  }

  void start() {
    thread.start();
  }

  boolean runs() {
    return thread.isAlive();
  }

  boolean linked() {
    return System.nanoTime() - linkedUntil < 0;
  }

  /** Afterwards it no longer touches the copy. */
  void stop() throws IOException, InterruptedException {
    socket.close();
    thread.join();
  }

  private void run() {
    try (socket) {
      // What would fail at a takeover is reported now.
      for (String folder : settings.folders()) {
        Settings.requireUsable(folder);
      }
      settings.requireRoom(settings.store(), 0);
      socket.bind(new InetSocketAddress(settings.address(), 0));
      socket.connect(
          new InetSocketAddress(node.address(), settings.port()), (int) CONNECTING.toMillis());
      Link link = new Link(socket);
      link.waitAtMost(Link.PING.multipliedBy(8));
      String greeting = new String(link.in.readNBytes(Link.GREETING.length()), ISO_8859_1);
      if (greeting.equals(RsyncCopies.GREETING)) {
        RsyncCopies.fetch(settings, copy, node, () -> !socket.isClosed());
        confirmed(FETCHED);
      } else {
        follow(link);
      }
    } catch (IOException e) {
      linkedUntil = System.nanoTime();
      copied.completeExceptionally(e);
    }
  }

  private void follow(Link link) throws IOException {
    List<String> roots = settings.roots();
    link.out.writeUTF(settings.gateway());
    link.out.writeUTF(node.user() + ":" + Files.readString(node.password()).strip());
    link.out.writeUTF(Note.EMPTY.with("folder", roots).text());
    link.out.flush();
    try {
      link.expectWell(link.in.readUnsignedByte());
      Manifest.of(copy.settle(), roots, () -> !socket.isClosed()).write(link.out);
      link.out.flush();
      take(link, roots);
    } catch (LiveFolders.Emptied e) {
      // The engine may fill that folder again, and its next copy would replace this one.
      SetAside.keep(settings, copy);
      throw e;
    }
  }

  private void take(Link link, List<String> roots) throws IOException {
    Changes.Decoder decoder =
        new Changes.Decoder(
            link.in,
            settings.owners(),
            path -> Settings.isWithin(roots, path),
            settings.bytesMax());
    try (Copy.Intake intake = copy.new Intake()) {
      while (true) {
        int tag = decoder.passTo(intake);
        if (tag == Link.COMMIT) {
          intake.commit(Note.of(link.in.readUTF()));
        } else {
          link.expectWell(tag);
        }
        link.out.writeByte(Link.WELL);
        link.out.flush();
        if (tag == Link.COMMIT && !copied.isDone()) {
          RsyncCopies.forget(settings);
        }
        if (tag == Link.COMMIT || copied.isDone()) {
          confirmed(Link.PING.multipliedBy(4));
        }
        if (tag == Link.COMMIT) {
          intake.apply();
        }
      }
    }
  }

  private void confirmed(Duration time) {
    linkedUntil = System.nanoTime() + time.toNanos();
    copied.complete(null);
  }
}
