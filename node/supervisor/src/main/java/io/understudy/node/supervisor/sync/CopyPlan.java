package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.ComposeProgram;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Version;
import io.understudy.node.supervisor.rules.Merge;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Says what an {@link Offer} would change on this node, which need not have the project. Each line
 * has a tag and one name:
 *
 * <pre>
 * Scope                              this node applies the offer's rule
 * New, Runs                          it has no project yet; the project runs here
 * Serial                             that of the version that it holds
 * Record                             it has not recorded the offered version
 * Add, Replace, Mode, Remove, Folder
 * Spare, Newer                       nothing uses that file, which is missing or outdated here
 * Settings, Image, Pull
 * Tag                                it has kept that image, and only the name must move
 * Differs                            one of these changes how the project runs
 * Keeps                              only this node has changed that file or image
 * Conflict, Skips                    both have changed it; the same for a file that nothing uses
 * Foreign, Lacks, Outside, State     what no copy corrects
 * Rights                             this node has compared who can read the files
 * Protect                            its {@link Protection} changes that
 * Exposed, Open                      a sentence on what it cannot repair in the project; in the state
 * </pre>
 */
final class CopyPlan {
  /** The tags of what is sent as an archive. */
  static final String[] SENT = {"Add", "Replace", "Mode", "Folder", "Spare", "Newer"};

  /** The choice of a rollback, for all that both nodes have changed. */
  private static final String EACH_CONFLICT = "*";

  final Lines lines = new Lines();
  final Protection protection;

  /** The ids of the images to tag, by name. */
  final Map<String, String> keptImages = new TreeMap<>();

  private final ProgramRunner runner;
  private final Declaration declared;
  private final Lines offer;
  private final ProjectFiles files;
  private final Optional<Holding> holding;
  private final Merge merge;
  private final Set<String> taken;
  private final Set<String> kept;

  CopyPlan(ProgramRunner runner, Declaration declared, Lines offer)
      throws HostException, IOException {
    this.runner = runner;
    this.declared = declared;
    this.offer = offer;
    files = new ProjectFiles(declared, Tree.at(declared.folder()), Offer.scopeOf(offer));
    requireCompose();
    Path compose = declared.compose().orElseThrow();
    // A project that was removed as a whole is no change to keep.
    holding = Holding.read(declared).filter(_ -> Files.exists(compose));
    merge = new Merge(Offer.heldBy(offer), holding.map(Holding::version));
    taken = Set.copyOf(offer.names("take"));
    kept = Set.copyOf(offer.names("keep"));
    protection = new Protection(runner, declared, offer);

    addNode(compose);
    addFolders();
    addUsedFiles();
    addSpareFiles();
    addProtection();
    addImages();
    new GatewaySettings(runner).plan(files.tree(), offer, lines);
    UncopiedCode.plan(files, offer, lines);
    offer.names("other").stream()
        .filter(path -> !Files.exists(Path.of(Lines.textOf(path))))
        .forEach(path -> lines.add("Lacks", path));
  }

  /** Whether the node runs the engine or the gateway, or is about to. */
  static boolean isWanted(Declaration declared) {
    return Stream.of(declared.name(), declared.sibling())
        .anyMatch(
            agent -> Files.exists(new RunFolder(declared.run().resolveSibling(agent)).wanted()));
  }

  private void addNode(Path compose) throws HostException {
    // The command line of 0.4.0 refuses a plan without this line.
    lines.add("Scope", "" + compose);
    if (!Files.exists(compose)) {
      lines.add("New", "" + compose);
    }
    if (isWanted(declared) || declared.unadopted().filter(Files::exists).isPresent()) {
      lines.add("Runs", "" + compose);
    }
    holding.ifPresent(held -> lines.add("Serial", "" + held.version().serial()));
    Version offered = Offer.versionOf(offer);
    if (holding.filter(held -> held.version().includes(offered.id())).isEmpty()) {
      lines.add("Record", offered.name());
    }
  }

  private void requireCompose() throws HostException {
    try {
      new Images(runner).requireAnswer();
      if (runner
          .run(ComposeProgram.find(runner).command().with("version").within(Command.LONG))
          .succeeded()) {
        return;
      }
    } catch (HostException _) {
      // The sentence below covers it.
    }
    throw new HostException("Docker with Compose is not installed, or does not answer");
  }

  /** A link that the last version had gives way like any file. */
  private void addFolders() throws HostException {
    Set<String> gone = Set.copyOf(offer.names("gone"));
    for (String name : offer.names("folder")) {
      Optional<Entry> own = files.tree().find(name).filter(_ -> files.tree().leadsTo(name));
      if (own.filter(Entry::isLink).isPresent() && !gone.contains(name)) {
        throw new HostException(
            own.get().path() + " is a symbolic link here, and a folder there (move the link away)");
      }
      if (own.filter(Entry::isFolder).isEmpty()) {
        lines.add("Folder", name);
      }
    }
  }

  private void addProtection() {
    lines.add("Rights", Scope.ROOT);
    protection.changes.keySet().forEach(name -> lines.add("Protect", name));
    protection.obstacles.forEach(sentence -> lines.add("Exposed", Lines.bytesOf(sentence)));
    protection.openState().forEach(sentence -> lines.add("Open", Lines.bytesOf(sentence)));
  }

  private void addUsedFiles() throws HostException, IOException {
    Map<String, String> offered = offer.digests("file");
    Set<String> names = new TreeSet<>(offered.keySet());
    names.addAll(offer.names("gone"));
    ProjectFiles.filesOf(files.used()).forEach(file -> names.add(file.name()));
    Scope running = files.scope().withoutGit();
    for (String name : names) {
      String source = offered.getOrDefault(name, Merge.ABSENT);
      String own = files.digestOf(name);
      if (takes(name, merge.ofFile(name, source, own))) {
        lines.add(own.isEmpty() ? "Add" : source.isEmpty() ? "Remove" : "Replace", name);
        if (running.roleOf(name) == Scope.Role.USED) {
          lines.add("Differs", name);
        }
      }
    }
    for (List<String> file : offer.rows("file")) {
      Optional<Entry> own = files.find(file.getFirst());
      if (own.isPresent()
          && !own.get().access().toString().equals(file.get(1))
          && files.hashes.of(own.get()).equals(file.getLast())) {
        lines.add("Mode", file.getFirst());
      }
    }
    Placement.requireRoom(files.tree(), lines.names("Add"), lines.names("Remove"));
  }

  /** Whether this node gets the source's. Otherwise it adds the line that says why not. */
  private boolean takes(String name, Merge.Change change) {
    if (change == Merge.Change.NONE) {
      return false;
    }
    if (isChosen(taken, name)) {
      return true;
    }
    boolean keeps =
        isChosen(kept, name)
            || change == Merge.Change.TARGET
            || (change == Merge.Change.BOTH && kept.contains(EACH_CONFLICT));
    if (keeps || change == Merge.Change.BOTH) {
      lines.add(keeps ? "Keeps" : "Conflict", name);
      return false;
    }
    return true;
  }

  /** The owner may name a file as the plan does, or by its whole path. */
  static boolean isChosen(Set<String> choices, String name, Declaration declared) {
    String relative = name.replaceFirst("^\\./", "");
    return Stream.of(name, relative, Lines.bytesOf(declared.folder() + "/") + relative)
        .anyMatch(choices::contains);
  }

  private boolean isChosen(Set<String> choices, String name) {
    return isChosen(choices, name, declared);
  }

  /** A job of the host may write such a file on each node, so only a sure change is copied. */
  private void addSpareFiles() throws IOException {
    Tree tree = files.tree();
    for (List<String> file : offer.rows("spare")) {
      String name = file.getFirst();
      if (!tree.leadsTo(name) || isChosen(kept, name)) {
        continue;
      }
      if (tree.find(name).isEmpty()) {
        lines.add("Spare", name);
      } else if (files.find(name).isPresent()) {
        Merge.Change change = merge.ofFile(name, file.getLast(), files.digestOf(name));
        if (change == Merge.Change.SOURCE
            || (change != Merge.Change.NONE && isChosen(taken, name))) {
          lines.add("Newer", name);
        } else if (change == Merge.Change.BOTH || change == Merge.Change.UNKNOWN) {
          lines.add("Skips", name);
        }
      }
    }
  }

  private void addImages() throws HostException {
    Images images = new Images(runner);
    String processor = images.processor();
    boolean isRollback = kept.contains(EACH_CONFLICT);
    boolean foreign = !offer.value("processor").equals(Optional.of(processor));
    for (List<String> image : offer.rows("image")) {
      String name = image.getFirst();
      String own = images.digest(name).orElse(Merge.ABSENT);
      // Only a registry can give an image the digest in its name.
      if (name.contains("@")) {
        if (own.isEmpty()) {
          lines.add("Pull", name);
          lines.add("Differs", name);
        }
      } else if (foreign && !isRollback) {
        lines.add("Foreign", name);
      } else if (foreign) {
        addFormerImage(images, name, own);
      } else if (isRollback
          // The former files must not run with an image that was built since.
          ? !own.equals(image.getLast())
          : takes(name, merge.ofImage(name, processor, image.getLast(), own))) {
        holding.stream()
            .flatMap(held -> held.snapshots().stream())
            .flatMap(snapshot -> snapshot.findImage(images, image.getLast()).stream())
            .findFirst()
            .ifPresent(id -> keptImages.put(name, id));
        lines.add(keptImages.containsKey(name) ? "Tag" : "Image", name);
        lines.add("Differs", name);
      }
    }
  }

  /** A node with another processor has kept its own build of the former version. */
  private void addFormerImage(Images images, String name, String own) {
    String version = offer.value("version").orElse("");
    Optional<Snapshot> former =
        holding
            .map(Holding::former)
            .map(Holding.Former::snapshot)
            .filter(snapshot -> version.startsWith(snapshot.name()));
    Optional<String> digest = former.map(snapshot -> snapshot.images().get(name));
    if (!digest.equals(Optional.of(own))) {
      Optional<String> id = digest.flatMap(each -> former.orElseThrow().findImage(images, each));
      id.ifPresent(found -> keptImages.put(name, found));
      lines.add(id.isPresent() ? "Tag" : "Foreign", name);
    }
  }
}
