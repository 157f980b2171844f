package io.understudy.node.copier;

import io.understudy.node.copier.Linux.Descriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * The state of one gateway's engine on this node. The daemon decides which node has the newest, and
 * sends these requests, one line each:
 *
 * <pre>
 * status                       changes nothing
 * snapshot EPOCH TIME [final]  offers the live folders from now on; TIME in milliseconds since 1970
 * pull NODE                    follows that node from now on; answers once there is a whole copy
 * fetch NODE                   makes this node's copy the same as that node's copy
 * place EPOCH SEQUENCE TIME    puts the copy in the place of the live folders
 * accept                       folders that have lost their files are meant to be empty
 * flush NODE...                answers when these nodes have all that was written before
 * </pre>
 *
 * <p>An answer ends with "end" or "error: SENTENCE". Except after "flush", the lines before say
 * what is on disk: "seen", "live STAMP", "empty", "copy STAMP". After "status", there are also
 * "offers", "rebooted", "emptied FOLDER", "slow SENTENCE", "suspended", "linked NODE..." and
 * "paused MILLISECONDS THOUSANDTHS".
 */
final class Keeper {
  private static final Duration FLUSH_MAX = Duration.ofSeconds(2);
  private static final String REQUESTS =
      "status|accept|snapshot N N( final)?|place N N N|(pull|fetch) [a-z0-9-]+|flush( [a-z0-9-]+)+"
          .replace("N", Stamp.NUMBER);

  final Settings settings;
  private final Copy copy;
  private final LiveFolders live;
  private final Pauses pauses;
  private final HeavyFiles heavy;
  private final Map<String, Feed> feeds = new ConcurrentHashMap<>();
  private volatile Optional<Follower> follower = Optional.empty();
  private Optional<Lending> lending = Optional.empty();

  /** The last pull has failed only because the other node cannot pause its engine for so long. */
  private volatile boolean suspended;

  Keeper(Settings settings) throws IOException {
    this.settings = settings;
    Files.setPosixFilePermissions(
        Files.createDirectories(settings.store()), PosixFilePermissions.fromString("rwx------"));
    // Kept until this process ends.
    Descriptor store = Linux.open(settings.store().toString(), Linux.READ);
    try {
      if (!Placing.lock(store)) {
        throw new IOException("another program uses " + settings.store());
      }
      copy = new Copy(settings);
      RsyncCopies.takeOver(settings, copy);
      live = new LiveFolders(settings);
    } catch (IOException e) {
      store.close();
      throw e;
    }
    pauses = new Pauses(settings.group());
    heavy = new HeavyFiles(System::nanoTime);
  }

  String answer(String request) throws InterruptedException {
    String end = "end\n";
    String seen = "";
    try {
      obey(request);
    } catch (IOException e) {
      end = Copier.error(e);
    }
    try {
      seen = request.startsWith("flush") ? "" : observation(request.equals("status"));
    } catch (IOException e) {
      end = end.equals("end\n") ? Copier.error(e) : end;
    }
    return seen + end;
  }

  private void obey(String request) throws IOException, InterruptedException {
    if (!request.matches(REQUESTS)) {
      throw new IOException("unknown request '" + request + "'");
    }
    List<String> words = List.of(request.split(" ", -1));
    switch (words.getFirst()) {
      case "snapshot" ->
          offer(Long.parseLong(words.get(1)), Long.parseLong(words.get(2)), words.size() > 3);
      case "place" -> place(Long.parseLong(words.get(1)), Long.parseLong(words.get(2)));
      case "pull", "fetch" -> pull(words.get(1), words.getFirst().equals("fetch"));
      case "accept" -> live.acceptEmpty();
      case "flush" -> flush(words.subList(1, words.size()));
      default -> {}
    }
  }

  private synchronized void offer(long epoch, long time, boolean last)
      throws IOException, InterruptedException {
    freeCopy();
    live.offer(epoch, time, last);
    for (Feed feed : feeds.values()) {
      Copier.start(() -> {
        var _ = feed.flush(FLUSH_MAX);
      });
    }
  }

  private synchronized void place(long epoch, long sequence)
      throws IOException, InterruptedException {
    freeCopy();
    stopOffering();
    new Placing(settings, live, copy).place(epoch, sequence);
  }

  private void pull(String node, boolean fetches) throws IOException, InterruptedException {
    Note before = copy.note();
    try {
      Follower following = follow(node, fetches);
      following.copied.get();
      suspended = false;
      // The daemon has heard of a newer copy, and asks again at once if that has not come.
      for (int waits = 0; waits < 10 && copy.note().equals(before) && following.linked(); waits++) {
        Thread.sleep(10);
      }
    } catch (ExecutionException e) {
      suspended = HeavyFiles.isOverrun(e);
      throw new IOException(
          "from node %s: %s"
              .formatted(
                  node, Link.sentence(e.getCause() instanceof IOException cause ? cause : e)),
          e);
    }
  }

  private synchronized Follower follow(String id, boolean fetches)
      throws IOException, InterruptedException {
    Settings.Node node =
        settings.nodes().stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    id + " is not another node in this host's bundle; install the newest bundle"));
    if (follower
        .filter(
            present -> present.node.equals(node) && present.fetches == fetches && present.runs())
        .filter(present -> present.linked() || !present.copied.isDone())
        .isEmpty()) {
      Optional<Follower> former = follower;
      freeCopy();
      stopOffering();
      follower = Optional.of(new Follower(settings, copy, node, fetches));
      follower.orElseThrow().startAfter(former);
    }
    return follower.orElseThrow();
  }

  private void freeCopy() throws IOException, InterruptedException {
    if (lending.isPresent()) {
      lending.orElseThrow().stop();
      lending = Optional.empty();
    }
    if (follower.isPresent()) {
      follower.orElseThrow().stop();
      follower = Optional.empty();
    }
  }

  private void stopOffering() {
    live.withdraw();
    feeds.values().forEach(feed -> feed.end("the state is no longer offered"));
  }

  private void flush(List<String> nodes) throws IOException, InterruptedException {
    long start = System.nanoTime();
    try {
      for (String node : nodes) {
        Feed feed = feeds.get(node);
        if (feed == null || !feed.flush(FLUSH_MAX)) {
          throw new IOException("node " + node + (feed == null ? " does not copy" : " is behind"));
        }
      }
    } finally {
      heavy.recordWait(start);
    }
  }

  private synchronized Lending beginLending(Link link) throws IOException, InterruptedException {
    freeCopy();
    lending = Optional.of(new Lending(link));
    return lending.orElseThrow();
  }

  /** Serves a node that has shown its password, until the connection ends. */
  void feed(String node, Link link) throws IOException, InterruptedException {
    Note request = Note.of(link.in.readUTF());
    List<String> wanted = request.every("folder");
    if (!wanted.containsAll(settings.folders())
        || !request.every("except").containsAll(settings.exclusions().patterns)) {
      throw new IOException(
          "it has other folders or exclusions; install the bundles of one cluster.yaml on both nodes");
    }
    List<String> roots = settings.roots().stream().filter(wanted::contains).toList();
    if (request.one("wants").equals("copy")) {
      beginLending(link).run(settings, copy, roots);
      return;
    }
    Stamp offer = live.requireOffer();
    var _ = live.check();
    if (request.one("asks").equals("needs")) {
      link.announce(Needs.measure(settings));
    }
    heavy.refuseIfSuspended(offer);
    var _ = pauses.prepare();
    link.admit();
    Feed feed = new Feed(settings, live, pauses, heavy, link, roots);
    Optional.ofNullable(feeds.put(node, feed)).ifPresent(old -> old.end("it has connected again"));
    try {
      feed.run();
    } finally {
      feeds.remove(node, feed);
    }
  }

  private String observation(boolean whole) throws IOException {
    boolean placing = Files.exists(live.placing());
    StringBuilder lines = new StringBuilder("seen\n");
    Stamp.in(placing ? Note.EMPTY : live.note())
        .ifPresent(stamp -> lines.append("live ").append(stamp.words()).append('\n'));
    List<String> filled = LiveFolders.filled(settings.folders(), settings.live()::holdsFile);
    lines.append(placing || filled.isEmpty() ? "empty\n" : "");
    Stamp.in(copy.note())
        .ifPresent(stamp -> lines.append("copy ").append(stamp.words()).append('\n'));
    if (whole) {
      lines.append(live.offered() ? "offers\n" : "").append(live.rebooted() ? "rebooted\n" : "");
      if (!placing) {
        live.emptied(filled::contains)
            .ifPresent(folder -> lines.append("emptied ").append(folder).append('\n'));
      }
      heavy
          .slow()
          .filter(_ -> live.offered())
          .ifPresent(slow -> lines.append("slow ").append(Link.printable(slow)).append('\n'));
      lines.append(suspended ? "suspended\n" : "").append("linked");
      Stream.concat(
              feeds.entrySet().stream()
                  .filter(feed -> feed.getValue().linked())
                  .map(Map.Entry::getKey),
              follower.filter(Follower::linked).map(following -> following.node.id()).stream())
          .sorted()
          .forEach(node -> lines.append(' ').append(node));
      lines.append("\npaused ").append(pauses.lately()).append('\n');
    }
    return lines.toString();
  }
}
