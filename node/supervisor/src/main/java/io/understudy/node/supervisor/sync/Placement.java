package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Scope;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The right to write, which one step has at a time. It puts a change in place as a whole or not at
 * all. Before the first write it records what undoes all of them, in lines that 0.4.0 reads too:
 *
 * <pre>
 * folder PATH, kept PATH   the project's folder, and that of its former files
 * former NAME, added NAME
 * access NAME ACCESS       what it had before its repair; versions up to 0.4.0 leave the repair
 * image NAME [ID]          what had that name before
 * holding PATH [JSON]      the {@link Holding} before
 * </pre>
 */
final class Placement implements Closeable {
  private static final Duration LOCK_MAX = Duration.ofSeconds(30);

  /**
   * What changes in the project.
   *
   * @param files the files and folders to take from that tree
   * @param images the id that each name gets
   */
  record Change(
      Tree from,
      List<String> files,
      List<String> removed,
      Map<String, String> images,
      Optional<Protection> protection) {}

  /** Checks and records the new version. If it fails, the change is undone. */
  interface Conclusion {
    void run() throws HostException, IOException;
  }

  final Store store;

  private final Declaration declared;
  private final FileChannel lock;
  private final ProgramRunner runner = new ProgramRunner();
  private final Transfers transfers = new Transfers(runner);
  private final Images images = new Images(runner);

  private Placement(Declaration declared) throws HostException, IOException {
    this.declared = declared;
    store = Store.of(declared);
    lock = store.lock("placing", LOCK_MAX);
  }

  /** Waits for other steps and their programs, and undoes what one has left half done. */
  static Placement begin(Declaration declared) throws HostException, IOException {
    Placement placement = new Placement(declared);
    try {
      Command drain = Command.of("flock", "" + placement.store.writersLock(), "true");
      if (!placement.runner.run(drain.within(LOCK_MAX)).succeeded()) {
        throw new HostException("a program of another run still writes to " + declared.folder());
      }
      placement.undo();
      return placement;
    } catch (HostException | IOException e) {
      placement.close();
      throw e;
    }
  }

  /** Ends what a crash has left between two versions, or waits for a run that is just there. */
  static void settle(Declaration declared) throws HostException, IOException {
    if (Files.exists(Store.of(declared).placing())) {
      begin(declared).close();
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  /** Fails if a new file would take the place of a folder in which other files stay. */
  static void requireRoom(Tree project, List<String> added, List<String> removed)
      throws HostException, IOException {
    Set<String> leaving = Set.copyOf(removed);
    for (Entry inWay : inWayOf(project, added)) {
      if (!inWay.isFolder() && !leaving.contains(inWay.name())) {
        throw new HostException(
            inWay.path()
                + " lies in a folder that the new version has as a file or link (move it away)");
      }
    }
  }

  /** The folders with these names, and all in them. */
  private static List<Entry> inWayOf(Tree project, Collection<String> files) throws IOException {
    List<Entry> found = new ArrayList<>();
    for (String name : files) {
      if (isFolder(project, name)) {
        found.addAll(project.walk(name, _ -> true, Tree.Limit.NONE).orElseThrow());
      }
    }
    return found;
  }

  private static boolean isFolder(Tree tree, String name) {
    return tree.find(name).filter(Entry::isFolder).isPresent() && tree.leadsTo(name);
  }

  /**
   * Returns the folder of the former files, if there were any.
   *
   * @param mayRun the operator has agreed although the project runs here
   */
  Optional<Path> carryOut(Change change, boolean mayRun, Conclusion conclusion)
      throws HostException, IOException {
    Tree project = Tree.at(declared.folder());
    NavigableSet<String> incoming = new TreeSet<>();
    change.files.stream().flatMap(Scope::upwards).forEach(incoming::add);
    incoming.removeIf(name -> isFolder(change.from, name) && isFolder(project, name));
    NavigableSet<String> removed = new TreeSet<>(change.removed);
    inWayOf(project, incoming).stream()
        .filter(Entry::isFolder)
        .map(Entry::name)
        .forEach(removed::add);

    Tree aside = store.newAside();
    List<String> former = recordUndo(project, aside, incoming, removed, change);
    try {
      // A start writes its own file before it checks for the record, so one sees the other.
      if (!mayRun && CopyPlan.isWanted(declared)) {
        Files.delete(store.placing());
        aside.delete();
        throw new HostException("it has begun to lead since the plan was made");
      }
      if (change.protection.isPresent()) {
        change.protection.get().repair();
      }
      for (String name : removed.descendingSet()) {
        Files.deleteIfExists(project.pathOf(name));
      }
      transfers.copy(store, change.from, project, incoming);
      for (Map.Entry<String, String> image : change.images.entrySet()) {
        if (!docker("tag", image.getValue(), image.getKey()).succeeded()) {
          throw new HostException("the image " + image.getKey() + " could not be put in place");
        }
      }
      conclusion.run();
    } catch (HostException | IOException e) {
      undo();
      throw e;
    }
    finish(project);
    if (former.isEmpty()) {
      aside.delete();
      return Optional.empty();
    }
    store.pruneAside(aside);
    return Optional.of(aside.root());
  }

  private Outcome docker(String... arguments) {
    return runner.run(Transfers.writing(store, Docker.command(arguments).within(Command.LONG)));
  }

  /** Returns what it has put aside. */
  private List<String> recordUndo(
      Tree project, Tree aside, Set<String> incoming, Set<String> removed, Change change)
      throws HostException, IOException {
    Lines undo = new Lines();
    undo.add("folder", Lines.bytesOf("" + project.root()));
    undo.add("kept", Lines.bytesOf("" + aside.root()));
    NavigableSet<String> touched = new TreeSet<>(incoming);
    touched.addAll(removed);
    for (String name : touched.descendingSet()) {
      Optional<Entry> own = project.find(name).filter(_ -> project.leadsTo(name));
      // What takes a folder's place must go before that folder can return.
      if (own.filter(Entry::isFileOrLink).isEmpty() || isFolder(change.from, name)) {
        undo.add("added", name);
      }
      own.filter(each -> each.isFileOrLink() || each.isFolder())
          .ifPresent(_ -> undo.add("former", name));
    }
    for (String name : change.protection.map(each -> each.changes.keySet()).orElse(Set.of())) {
      project.find(name).ifPresent(entry -> undo.add("access", name, "" + entry.access()));
    }
    change.images.keySet().forEach(image -> undo.add("image", image, images.id(image).orElse("")));
    Path holding = Holding.fileOf(declared);
    undo.add(
        "holding",
        "" + holding,
        Files.exists(holding) ? Files.readString(holding, ISO_8859_1) : "");
    try {
      transfers.copy(store, project, aside, undo.names("former"));
      transfers.flush(aside.root());
    } catch (HostException e) {
      aside.delete();
      throw e;
    }
    Store.write(store.placing(), undo.toBytes());
    transfers.flush(store.folder());
    return undo.names("former");
  }

  private void finish(Tree project) throws HostException, IOException {
    transfers.flush(project.root());
    transfers.flush(store.folder());
    Files.delete(store.placing());
    transfers.flush(store.folder());
  }

  private void undo() throws HostException, IOException {
    Lines undo = Store.read(store.placing());
    if (undo.value("folder").isEmpty()) {
      return;
    }
    Tree project = new Tree(Path.of(Lines.textOf(undo.value("folder").orElseThrow())));
    Tree aside = new Tree(Path.of(Lines.textOf(undo.value("kept").orElseThrow())));
    for (String name : undo.names("added")) {
      try {
        if (project.leadsTo(name)) {
          Files.deleteIfExists(project.pathOf(name));
        }
      } catch (DirectoryNotEmptyException _) {
        // What is in it has not come with the copy.
      }
    }
    transfers.copy(store, aside, project, undo.names("former"));
    for (List<String> repaired : undo.rows("access")) {
      String name = repaired.getFirst();
      if (project.leadsTo(name) && project.find(name).filter(each -> !each.isLink()).isPresent()) {
        Entry.grant(project.pathOf(name), Access.parse(repaired.getLast()));
      }
    }
    for (List<String> holding : undo.rows("holding")) {
      if (holding.getLast().isEmpty()) {
        Files.deleteIfExists(Path.of(holding.getFirst()));
      } else {
        Store.write(Path.of(holding.getFirst()), holding.getLast().getBytes(ISO_8859_1));
      }
    }
    images.requireAnswer();
    for (List<String> image : undo.rows("image")) {
      String name = image.getFirst();
      var _ =
          image.getLast().isEmpty() ? docker("rmi", name) : docker("tag", image.getLast(), name);
    }
    finish(project);
    aside.delete();
  }
}
