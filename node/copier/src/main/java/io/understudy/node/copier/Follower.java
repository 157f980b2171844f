package io.understudy.node.copier;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Takes another node's changes into this node's copy, until the connection ends or it is stopped.
 */
final class Follower {
  private static final Duration CONNECTING = Duration.ofSeconds(5);

  /**
   * So long, a copy for which there was no room is not transferred again. It may have shrunk then.
   */
  private static final Duration REFUSAL_KEPT = Duration.ofMinutes(5);

  final Settings.Node node;

  /** It takes the other node's copy once, in place of following its live folders. */
  final boolean fetches;

  /** Completes with the first whole copy. */
  final CompletableFuture<Void> copied = new CompletableFuture<>();

  private final Settings settings;
  private final Copy copy;
  private final Socket socket = new Socket();
  private final Thread thread = Thread.ofPlatform().name("follower").unstarted(this::run);
  private Note refused = Note.EMPTY;
  private long refusedAt;
  private volatile long linkedUntil = System.nanoTime();

  Follower(Settings settings, Copy copy, Settings.Node node, boolean fetches) {
    this.fetches = fetches;
    this.settings = settings;
    this.copy = copy;
    this.node = node;
  }

  /** The former one has been stopped. */
  void startAfter(Optional<Follower> former) {
    refused = former.map(last -> last.refused).orElse(Note.EMPTY);
    refusedAt = former.map(last -> last.refusedAt).orElse(0L);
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
      TakeoverRoom room = new TakeoverRoom(settings);
      room.require(System.nanoTime() - refusedAt < REFUSAL_KEPT.toNanos() ? refused : Note.EMPTY);
      socket.bind(new InetSocketAddress(settings.address(), 0));
      socket.connect(
          new InetSocketAddress(node.address(), settings.port()), (int) CONNECTING.toMillis());
      Link link = new Link(socket);
      link.waitAtMost(Link.PING.multipliedBy(8));
      link.in.skipNBytes(Link.GREETING.length());
      follow(link, room);
    } catch (IOException e) {
      linkedUntil = System.nanoTime();
      copied.completeExceptionally(e);
    }
  }

  private void follow(Link link, TakeoverRoom room) throws IOException {
    List<String> roots = settings.roots();
    link.out.writeUTF(settings.gateway());
    link.out.writeUTF(node.user() + ":" + Files.readString(node.password()).strip());
    link.out.writeUTF(
        Note.EMPTY
            .with("folder", roots)
            .with("except", settings.exclusions().patterns)
            .with("wants", fetches ? "copy" : "live")
            .with("asks", "needs")
            .text());
    link.out.flush();
    Optional<Needs> needs = Optional.empty();
    try {
      int tag = link.in.readUnsignedByte();
      if (tag == Link.NEEDS) {
        needs = Optional.of(new Needs(Note.of(link.in.readUTF())));
        tag = link.in.readUnsignedByte();
      }
      link.expectWell(tag);
      Tree tree = copy.settle();
      Manifest.of(tree, roots, () -> !socket.isClosed()).write(link.out, settings.owners());
      link.out.flush();
      take(link, roots, tree, room);
    } catch (LiveFolders.Emptied e) {
      // The engine may fill that folder again, and its next copy would replace this one.
      SetAside.keep(settings, copy.settle(), copy.note());
      throw e;
    } catch (IOException e) {
      // This node's own obstacle comes first: a switchover would not overcome it.
      room.require(copy.note());
      if (needs.isPresent() && HeavyFiles.isOverrun(e)) {
        needs.orElseThrow().requireOwners(settings.owners());
        room.requireWithTransfer(needs.orElseThrow().note());
      }
      throw e;
    }
  }

  private void take(Link link, List<String> roots, Tree tree, TakeoverRoom room)
      throws IOException {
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
          Note next = Note.of(link.in.readUTF());
          if (mayLackWrites(next)) {
            SetAside.keep(settings, tree, copy.note());
          }
          refused = next;
          refusedAt = System.nanoTime();
          room.require(next);
          refused = Note.EMPTY;
          intake.commit(next);
        } else {
          link.expectWell(tag);
          room.require(copied.isDone() ? copy.note() : Note.EMPTY);
        }
        link.out.writeByte(Link.WELL);
        link.out.flush();
        if (tag == Link.COMMIT && !copied.isDone()) {
          RsyncCopies.forget(settings);
        }
        if (tag == Link.COMMIT || copied.isDone()) {
          confirmed();
        }
        if (tag == Link.COMMIT) {
          intake.apply();
        }
      }
    }
  }

  /** Whether that state went through a reboot after this node had made its copy. */
  private boolean mayLackWrites(Note next) {
    return next.number("lost") != copy.note().number("lost")
        && Stamp.in(copy.note()).filter(own -> own.epoch() <= next.number("lost")).isPresent();
  }

  private void confirmed() {
    linkedUntil = System.nanoTime() + Link.PING.multipliedBy(4).toNanos();
    copied.complete(null);
  }
}
