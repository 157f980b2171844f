package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.LocalUsers;
import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Accounts;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The lines of an {@link Offer} that say who can reach the project's files at their source:
 *
 * <pre>
 * user LINE, group LINE   see {@link Accounts}
 * real PATH               the project's folder, without links
 * apart PATH              a folder of the state outside it
 * above PATH ACCESS       these, and each folder that leads to them
 * access NAME ACCESS      a folder of the project
 * private NAME ACCESS     a private file that nothing uses, and no copy brings
 * mounted NAME            a container or the copier relies on the ids from there down
 * </pre>
 */
final class OfferedRights {
  final Accounts accounts;
  final Path real;
  final List<Path> apart;
  final Map<Path, Access> above = new TreeMap<>();

  /** By name, for the project's folder and all in it whose access is known. */
  final NavigableMap<String, Access> inside = new TreeMap<>();

  private final Set<String> folders;
  private final Set<String> mounted;

  OfferedRights(Lines offer) {
    accounts = Accounts.parse(texts(offer, "user"), texts(offer, "group"));
    real = Path.of(texts(offer, "real").getFirst());
    apart = texts(offer, "apart").stream().map(Path::of).toList();
    offer
        .rows("above")
        .forEach(row -> above.put(Path.of(Lines.textOf(row.get(0))), Access.parse(row.get(1))));
    offer
        .rows("access", "private", "file")
        .forEach(row -> inside.put(row.get(0), Access.parse(row.get(1))));
    folders = Set.copyOf(offer.names("access"));
    mounted = Set.copyOf(offer.names("mounted"));
  }

  private static List<String> texts(Lines offer, String tag) {
    return offer.names(tag).stream().map(Lines::textOf).toList();
  }

  /** Whether the source has the same kind of thing under that name. */
  boolean hasLike(Entry own) {
    return folders.contains(own.name()) ? own.isFolder() : own.isFileOrLink() && !own.isLink();
  }

  boolean isMounted(String name) {
    return Scope.upwards(name).anyMatch(mounted::contains);
  }

  /** From the top down to that path. */
  static List<Path> stepsTo(Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent).toList().reversed();
  }

  List<Access> wayTo(Path path) {
    return stepsTo(path).stream().map(above::get).filter(Objects::nonNull).toList();
  }

  // ---- at the source

  /** The offer has its files and folders already. */
  static void add(Lines offer, Survey survey) throws HostException, IOException {
    Tree tree = survey.files.tree();
    Accounts accounts = new LocalUsers(survey.compose.runner()).accounts();
    accounts.passwdLines().forEach(line -> offer.add("user", Lines.bytesOf(line)));
    accounts.groupLines().forEach(line -> offer.add("group", Lines.bytesOf(line)));
    offer.add("real", Lines.bytesOf("" + tree.root()));
    Set<Path> steps = new TreeSet<>(stepsTo(tree.root()));
    steps.addAll(stepsTo(survey.declared.folder()));
    for (Path state : survey.declared.state()) {
      if (!state.startsWith(tree.root()) && !tree.root().startsWith(state)) {
        offer.add("apart", Lines.bytesOf("" + state));
        steps.addAll(stepsTo(state));
      }
    }
    for (Path step : steps) {
      Entry.accessOf(HostFiles.real(step))
          .ifPresent(access -> offer.add("above", Lines.bytesOf("" + step), "" + access));
    }
    addAccess(offer, survey.files);
    for (Path mount : survey.mounts()) {
      tree.nameOf(mount)
          .or(() -> Optional.of(Scope.ROOT).filter(_ -> leadsFreelyTo(mount, tree.root())))
          .ifPresent(name -> offer.add("mounted", name));
    }
    survey.files.scope().paths(Scope.Use.STATE).forEach(name -> offer.add("mounted", name));
  }

  /** A mount of the whole host, as for monitoring, lets no other user past a private folder. */
  private static boolean leadsFreelyTo(Path mount, Path root) {
    return root.startsWith(mount)
        && stepsTo(root).stream()
            .filter(step -> step.startsWith(mount) && !step.equals(root))
            .noneMatch(step -> Entry.accessOf(step).filter(Access::isGuard).isPresent());
  }

  private static void addAccess(Lines offer, ProjectFiles files) throws IOException {
    Scope scope = files.scope();
    Set<String> folders = new TreeSet<>(offer.names("folder"));
    folders.add(Scope.ROOT);
    Stream.concat(offer.names("spare").stream(), scope.paths(Scope.Use.STATE).stream())
        .flatMap(name -> Scope.upwards(name).skip(1))
        .forEach(folders::add);
    for (String name : folders) {
      Optional<Entry> folder = files.tree().find(name).filter(Entry::isFolder);
      folder.ifPresent(found -> offer.add("access", name, "" + found.access()));
      if (folder.isPresent() && scope.mayHaveSpareFiles(name)) {
        // An earlier run may have copied it before it became private.
        files.tree().list(folder.get()).stream()
            .filter(each -> each.access().ofOthers() == 0 && files.isSpare(each))
            .forEach(each ->
                offer.add(each.isFolder() ? "access" : "private", each.name(), "" + each.access()));
      }
    }
  }
}
