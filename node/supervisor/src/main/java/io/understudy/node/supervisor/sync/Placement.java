package io.understudy.node.supervisor.sync;

import static java.util.stream.Collectors.toMap;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Receives another node's version, and puts it in place as a whole or not at all. Before the first
 * change it records what undoes all of them, in lines that 0.4.0 reads too:
 *
 * <pre>
 * folder PATH, kept PATH   the project's folder, and that of its former files
 * former NAME, added NAME
 * access NAME ACCESS       what it had before its repair; versions up to 0.4.0 leave the repair
 * image NAME [ID]          what had that name before
 * </pre>
 */
final class Placement {
  private static final Duration LOCK_MAX = Duration.ofSeconds(30);

  private final Bundle bundle;
  private final Declaration declared;
  private final Store store;
  private final ProgramRunner runner = new ProgramRunner();
  private final Transfers transfers = new Transfers(runner);
  private final Images images = new Images(runner);

  Placement(Bundle bundle, Declaration declared) {
    this.bundle = bundle;
    this.declared = declared;
    store = Store.of(declared);
  }

  // ---- receiving

  void receiveFiles() throws HostException, IOException {
    if (ProgramRunner.find("rsync").isEmpty()) {
      throw new HostException("rsync is not installed (run understudy cluster apply)");
    }
    store.create();
    store.discardReceived();
    Files.createDirectory(store.next().root());
    try {
      transfers.unpack(store.next());
    } catch (HostException e) {
      store.discardReceived();
      throw e;
    }
    Path env = store.next().pathOf(ProjectFiles.ENV);
    if (Files.isRegularFile(env, LinkOption.NOFOLLOW_LINKS)) {
      Files.write(env, ProjectFiles.ownersEnv(env));
    }
  }

  void receiveImage(String image) throws HostException, IOException {
    Lines received = Store.read(store.nextImages());
    try {
      received.add("image", image, images.load(image));
    } catch (HostException e) {
      store.discardReceived();
      throw e;
    }
    Store.write(store.nextImages(), received.toBytes());
  }

  // ---- placing

  /**
   * Returns the folder of the former files, if there were any.
   *
   * @param mayRun the operator has agreed although the project runs here
   */
  Optional<Path> place(Lines offer, boolean mayRun) throws HostException, IOException {
    try (FileChannel _ = store.lock("placing", LOCK_MAX)) {
      undo();
      Lines plan = CopyPlan.of(runner, declared, offer);
      Map<String, String> ids = requireReceived(offer, plan);
      Optional<Protection> protection = Protection.of(runner, declared, offer);
      Tree project = makeFolder(protection);
      NavigableSet<String> incoming = incoming(project, plan);
      Tree aside = store.newAside();
      List<String> former = recordUndo(project, aside, incoming, plan);
      try {
        // A start writes its own file before it checks for the record, so one sees the other.
        if (!mayRun && CopyPlan.isWanted(declared)) {
          Files.delete(store.placing());
          aside.delete();
          throw new HostException("it has begun to lead since the plan was made");
        }
        if (protection.isPresent()) {
          protection.get().repair();
        }
        change(project, incoming, plan.names("Remove"), ids);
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
    } finally {
      store.discardReceived();
    }
  }

  /**
   * Returns the id of each new image, if the store has all that the plan needs as it was offered.
   */
  private Map<String, String> requireReceived(Lines offer, Lines plan)
      throws HostException, IOException {
    HostException changed = new HostException("the project has changed since the plan was made");
    NavigableSet<String> needed = new TreeSet<>(plan.names("Add", "Replace", "Mode"));
    Tree next = store.next();
    for (List<String> file : offer.rows("file")) {
      if (needed.contains(file.getFirst())) {
        Entry received =
            next.find(file.getFirst()).filter(Entry::isFileOrLink).orElseThrow(() -> changed);
        if (!file.equals(
            List.of(received.name(), "" + received.access(), ProjectFiles.digest(received)))) {
          throw changed;
        }
      }
    }
    Map<String, String> ids =
        Store.read(store.nextImages()).rows("image").stream()
            .filter(image -> plan.names("Image").contains(image.getFirst()))
            .collect(toMap(List::getFirst, List::getLast, (_, last) -> last));
    for (String image : plan.names("Image")) {
      String id = Optional.ofNullable(ids.get(image)).orElseThrow(() -> changed);
      if (!offer.rows("image").contains(List.of(image, images.digest(id).orElse("")))) {
        throw changed;
      }
    }
    return ids;
  }

  /** Only for a copy that exposes nothing. */
  private Tree makeFolder(Optional<Protection> protection) throws HostException, IOException {
    Tree project = Tree.at(declared.folder());
    if (protection.isPresent()) {
      if (!protection.get().obstacles.isEmpty()) {
        throw new HostException(protection.get().obstacles.iterator().next());
      }
      protection.get().createProjectFolder();
    } else if (!Files.exists(project.root())) {
      // That offer does not say how private the folders above the project must be.
      throw Offer.tooOld();
    }
    return project;
  }

  /** The files of the plan that have arrived, and the folders that are missing for them. */
  private NavigableSet<String> incoming(Tree project, Lines plan) {
    Tree next = store.next();
    NavigableSet<String> names = new TreeSet<>();
    plan.names(CopyPlan.SENT).stream()
        .filter(name -> next.find(name).isPresent())
        .flatMap(Scope::upwards)
        .forEach(names::add);
    names.removeIf(name -> isFolder(next, name) && isFolder(project, name));
    return names;
  }

  private static boolean isFolder(Tree tree, String name) {
    return tree.find(name).filter(Entry::isFolder).isPresent();
  }

  /** Returns the files that it has put aside. */
  private List<String> recordUndo(
      Tree project, Tree aside, NavigableSet<String> incoming, Lines plan)
      throws HostException, IOException {
    Lines undo = new Lines();
    undo.add("folder", Lines.bytesOf("" + project.root()));
    undo.add("kept", Lines.bytesOf("" + aside.root()));
    NavigableSet<String> touched = new TreeSet<>(incoming);
    touched.addAll(plan.names("Remove"));
    for (String name : touched.descendingSet()) {
      undo.add(
          project.find(name).filter(Entry::isFileOrLink).isPresent() ? "former" : "added", name);
    }
    for (String name : plan.names("Protect")) {
      project.find(name).ifPresent(entry -> undo.add("access", name, "" + entry.access()));
    }
    plan.names("Image").forEach(image -> undo.add("image", image, images.id(image).orElse("")));
    try {
      transfers.copy(project, aside, undo.names("former"));
      transfers.flush(aside.root());
    } catch (HostException e) {
      aside.delete();
      throw e;
    }
    Store.write(store.placing(), undo.toBytes());
    transfers.flush(store.folder());
    return undo.names("former");
  }

  private void change(
      Tree project, NavigableSet<String> incoming, List<String> removed, Map<String, String> ids)
      throws HostException, IOException {
    for (String name : removed) {
      Files.deleteIfExists(project.pathOf(name));
    }
    transfers.copy(store.next(), project, incoming);
    for (Map.Entry<String, String> image : ids.entrySet()) {
      if (!images.docker("tag", image.getValue(), image.getKey()).succeeded()) {
        throw new HostException("the image " + image.getKey() + " could not be put in place");
      }
    }
    try {
      var _ = new Survey(bundle, declared);
    } catch (HostException _) {
      throw new HostException(
          "Compose could not read the new project, which may need a file outside "
              + declared.folder()
              + " or a newer Compose");
    }
  }

  private void finish(Tree project) throws HostException, IOException {
    transfers.flush(project.root());
    Files.delete(store.placing());
    transfers.flush(store.folder());
  }

  /** Makes the repairs that are possible, whichever version of the project this node has. */
  void protect(Lines offer) throws HostException, IOException {
    try (FileChannel _ = store.lock("placing", LOCK_MAX)) {
      undo();
      Protection protection = Protection.of(runner, declared, offer).orElseThrow(Offer::tooOld);
      protection.repair();
      protection.createFoldersAbove(offer.names("settings"));
    }
  }

  // ---- undoing

  /** Ends what a crash has left between two versions, or waits for a run that is just there. */
  void settle() throws HostException, IOException {
    if (Files.exists(store.placing())) {
      try (FileChannel _ = store.lock("placing", LOCK_MAX)) {
        undo();
      }
    }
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
    transfers.copy(aside, project, undo.names("former"));
    for (List<String> repaired : undo.rows("access")) {
      String name = repaired.getFirst();
      if (project.leadsTo(name) && project.find(name).filter(each -> !each.isLink()).isPresent()) {
        Entry.grant(project.pathOf(name), Access.parse(repaired.getLast()));
      }
    }
    images.requireAnswer();
    for (List<String> image : undo.rows("image")) {
      String name = image.getFirst();
      var _ =
          image.getLast().isEmpty()
              ? images.docker("rmi", name)
              : images.docker("tag", image.getLast(), name);
    }
    finish(project);
    aside.delete();
  }
}
