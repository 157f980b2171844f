package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.rules.FileNames;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders, files and named volumes that the gateway writes. IB Gateway changes them, so they
 * are never compared, and go only to a node that has nothing in them. A name that begins with a dot
 * is a path in the project's folder, and any other is a volume's.
 */
record GatewaySettings(ProgramRunner runner) {
  /** Where they are unpacked, on the file system on which they will stay. */
  private static final String ARRIVING = ".understudy-arriving";

  private static List<String> namesIn(Survey survey) {
    Stream<String> volumes =
        survey.whole.mounts().stream()
            .filter(mount -> survey.isGateway(mount.service()))
            .flatMap(mount -> mount.volume().stream())
            .filter(name -> survey.whole.plainVolumeKey(name).isPresent())
            .filter(name -> !survey.declared.moves(Mount.folderOf(name)));
    return Stream.concat(survey.files.scope().paths(Scope.Use.GATEWAY).stream(), volumes)
        .filter(name -> !name.equals(Scope.ROOT))
        .distinct()
        .toList();
  }

  private static boolean isVolume(String name) {
    return !name.startsWith(Scope.ROOT);
  }

  /** Empty if it does not exist. */
  private Optional<Path> find(Tree project, String name) {
    return isVolume(name)
        ? new Docker(runner).volumeFolder(name)
        : project.find(name).map(Entry::path);
  }

  private static boolean isEmpty(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        && HostFiles.list(path).stream().allMatch(each -> each.endsWith(ARRIVING));
  }

  /** Whether anything of it would be sent. */
  private static boolean hasContents(Path path) {
    return !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        || HostFiles.list(path).stream()
            .anyMatch(each -> !FileNames.staysOnItsNode("/" + each.getFileName(), true));
  }

  void offer(Survey survey, Lines offer) {
    for (String name : namesIn(survey)) {
      find(survey.files.tree(), name)
          .filter(path -> isVolume(name) || hasContents(path))
          .ifPresent(path -> offer.add("settings", name, hasContents(path) ? "full" : "empty"));
    }
  }

  void plan(Tree project, Lines offer, Lines plan) {
    for (List<String> offered : offer.rows("settings")) {
      Optional<Path> own = find(project, offered.getFirst());
      if (own.isEmpty() || (isEmpty(own.get()) && offered.getLast().equals("full"))) {
        plan.add("Settings", offered.getFirst());
      }
    }
  }

  /** The archive has one entry at its top. */
  void send(Survey survey, String name) throws HostException, IOException {
    Path path =
        find(survey.files.tree(), name)
            .filter(_ -> namesIn(survey).contains(name))
            .orElseThrow(
                () -> new HostException("the project has changed since the plan was made"));
    Tree above = new Tree(path.resolveSibling(""));
    String top = above.nameOf(path).orElseThrow();
    boolean inState = survey.declared.moves(path);
    List<Entry> entries =
        above
            .walk(
                top,
                entry ->
                    !FileNames.staysOnItsNode(entry.name(), entry.isFolder())
                        && !FileNames.isUnlistable(entry.name())
                        && (inState || !survey.declared.moves(entry.path())),
                Tree.Limit.PROJECT)
            .orElseThrow(() -> new Tree(path).tooLarge("remove what the gateway does not need"));
    new Transfers(runner).pack(above, entries.stream().map(Entry::name).toList());
  }

  /** Does nothing if this node's version of the project has no such place, or has filled it. */
  void receive(Survey survey, String name) throws HostException, IOException {
    Tree project = survey.files.tree();
    if (!namesIn(survey).contains(name)
        || !find(project, name).map(GatewaySettings::isEmpty).orElse(true)) {
      Transfers.discardInput();
      return;
    }
    if (isVolume(name)) {
      new Docker(runner).createVolume(survey.whole, name);
    }
    Path target =
        isVolume(name)
            ? find(project, name)
                .orElseThrow(() -> new HostException("the volume " + name + " cannot be created"))
            : project.pathOf(name);
    boolean exists = Files.exists(target);
    Tree arriving = new Tree(exists ? target.resolve(ARRIVING) : target.resolveSibling(ARRIVING));
    arriving.delete();
    Files.createDirectories(arriving.root().resolveSibling(""));
    Entry.createFolder(arriving.root(), new Access(0700, 0, 0));
    try {
      Transfers transfers = new Transfers(runner);
      transfers.unpack(Store.of(survey.declared), arriving);
      transfers.flush(arriving.root());
      for (Entry top : arriving.list(arriving.find(Scope.ROOT).orElseThrow())) {
        move(arriving, top, target, isVolume(name));
      }
    } finally {
      if (Files.isDirectory(arriving.root())) {
        arriving.delete();
      }
    }
  }

  /** A folder that exists keeps its owner. Docker has made that of a volume, for root. */
  private static void move(Tree arriving, Entry top, Path target, boolean isVolume)
      throws IOException {
    if (!Files.exists(target)) {
      Files.move(top.path(), target, StandardCopyOption.ATOMIC_MOVE);
    } else if (top.isFolder()) {
      if (isVolume) {
        Entry.grant(target, top.access());
      }
      for (Entry each : arriving.list(top)) {
        Files.move(each.path(), target.resolve(each.path().getFileName()));
      }
    } else {
      // Docker makes a folder where a mounted file is missing.
      Path beside = Files.move(top.path(), target.resolveSibling(ARRIVING));
      new Tree(target).delete();
      Files.move(beside, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
