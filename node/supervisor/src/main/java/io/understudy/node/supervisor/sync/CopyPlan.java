package io.understudy.node.supervisor.sync;

import static java.util.stream.Collectors.toMap;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.ComposeProgram;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.FileNames;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says what an {@link Offer} would change on this node, which need not have the project. Each line
 * has a tag and one name:
 *
 * <pre>
 * Scope                              this node applies the offer's rule
 * New, Runs                          it has no project yet; the project runs here
 * Add, Replace, Mode, Remove, Folder
 * Spare, Newer                       nothing uses that file, which is missing or older here
 * Settings, Image, Pull
 * Foreign, Lacks, Outside, State     what no copy corrects
 * Rights                             this node has compared who can read the files
 * Protect                            its {@link Protection} changes that
 * Exposed, Open                      a sentence on what it cannot repair in the project; in the state
 * </pre>
 */
final class CopyPlan {
  /** The tags of what is sent as an archive. */
  static final String[] SENT = {"Add", "Replace", "Mode", "Folder", "Spare", "Newer"};

  private final ProgramRunner runner;
  private final Declaration declared;
  private final Lines offer;
  private final Tree tree;
  private final Lines plan = new Lines();

  private CopyPlan(ProgramRunner runner, Declaration declared, Lines offer) {
    this.runner = runner;
    this.declared = declared;
    this.offer = offer;
    tree = Tree.at(declared.folder());
  }

  static Lines of(ProgramRunner runner, Declaration declared, Lines offer)
      throws HostException, IOException {
    return new CopyPlan(runner, declared, offer).make();
  }

  /** Whether the node runs the engine or the gateway, or is about to. */
  static boolean isWanted(Declaration declared) {
    return Stream.of(declared.name(), declared.sibling())
        .anyMatch(
            agent -> Files.exists(new RunFolder(declared.run().resolveSibling(agent)).wanted()));
  }

  private Lines make() throws HostException, IOException {
    Scope scope = Offer.scopeOf(offer);
    requireCompose();
    Path compose = declared.compose().orElseThrow();
    // The command line of 0.4.0 refuses a plan without this line.
    plan.add("Scope", "" + compose);
    if (!Files.exists(compose)) {
      plan.add("New", "" + compose);
    }
    if (isWanted(declared) || declared.unadopted().filter(Files::exists).isPresent()) {
      plan.add("Runs", "" + compose);
    }
    addFolders();
    addUsedFiles(new ProjectFiles(declared, tree, scope));
    addSpareFiles();
    Protection.of(runner, declared, offer).ifPresent(this::addProtection);
    addImages();
    new GatewaySettings(runner).plan(tree, offer, plan);
    UncopiedCode.plan(tree, offer, plan);
    offer.names("other").stream()
        .filter(path -> !Files.exists(Path.of(Lines.textOf(path))))
        .forEach(path -> plan.add("Lacks", path));
    return plan;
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

  private void addFolders() throws HostException {
    for (String name : offer.names("folder")) {
      Optional<Entry> own = tree.find(name);
      if (own.filter(Entry::isLink).isPresent()) {
        throw new HostException(
            own.get().path() + " is a symbolic link here, and a folder there (move the link away)");
      }
      if (own.filter(Entry::isFolder).isEmpty()) {
        plan.add("Folder", name);
      }
    }
  }

  private void addProtection(Protection protection) {
    plan.add("Rights", Scope.ROOT);
    protection.changes.keySet().forEach(name -> plan.add("Protect", name));
    protection.obstacles.forEach(sentence -> plan.add("Exposed", Lines.bytesOf(sentence)));
    protection.openState().forEach(sentence -> plan.add("Open", Lines.bytesOf(sentence)));
  }

  private void addUsedFiles(ProjectFiles files) throws HostException, IOException {
    Map<String, Entry> left =
        ProjectFiles.filesOf(files.used()).stream()
            .collect(toMap(Entry::name, file -> file, (first, _) -> first, TreeMap::new));
    for (List<String> file : offer.rows("file")) {
      Entry own = left.remove(file.getFirst());
      if (own == null) {
        plan.add("Add", file.getFirst());
      } else if (!ProjectFiles.digest(own).equals(file.get(2))) {
        plan.add("Replace", file.getFirst());
      } else if (!own.access().toString().equals(file.get(1))) {
        plan.add("Mode", file.getFirst());
      }
    }
    left.keySet().forEach(name -> plan.add("Remove", name));
  }

  /**
   * What this node has in their way stays. So does a dump, since a standby's is newer and empty.
   */
  private void addSpareFiles() {
    for (List<String> file : offer.rows("spare")) {
      Optional<Entry> own = tree.find(file.getFirst());
      boolean isRecord = FileNames.mayBeRecord(file.getFirst());
      if (tree.leadsTo(file.getFirst())
          && own.map(each -> !isRecord && each.isFileOrLink() && isOlder(each, file))
              .orElse(true)) {
        plan.add(own.isPresent() ? "Newer" : "Spare", file.getFirst());
      }
    }
  }

  static boolean isOlder(Entry own, List<String> offered) {
    return own.modified().getEpochSecond() < Long.parseLong(offered.get(1));
  }

  private void addImages() throws HostException {
    Images images = new Images(runner);
    boolean foreign = !offer.value("processor").equals(Optional.of(images.processor()));
    for (List<String> image : offer.rows("image")) {
      String name = image.getFirst();
      Optional<String> own = images.digest(name);
      // Only a registry can give an image the digest in its name.
      if (name.contains("@")) {
        if (own.isEmpty()) {
          plan.add("Pull", name);
        }
      } else if (foreign) {
        plan.add("Foreign", name);
      } else if (!own.equals(Optional.of(image.get(1)))) {
        plan.add("Image", name);
      }
    }
  }
}
