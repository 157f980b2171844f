package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.LocalUsers;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Accounts.User;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Exposure;
import io.understudy.node.supervisor.rules.Exposure.Named;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps this node's copy of the project as private as its source, by the rules of {@link Exposure}.
 * It changes no folder above the project's. Each repair is recorded as {@code repaired NAME BEFORE
 * AFTER}, and taken back once the source no longer calls for it: it may be in a container's way
 * then.
 */
final class Protection {
  /** What keeps the files exposed although all repairs are made, each as a sentence. */
  final Set<String> obstacles = new LinkedHashSet<>();

  /** The new access of each file or folder that needs one. */
  final Map<String, Access> changes = new TreeMap<>();

  private final Declaration declared;
  private final Tree tree;
  private final OfferedRights source;
  private final LocalUsers users;
  private final Exposure exposure;

  /** The folders down to the project's that the copy creates. */
  private final Map<Path, Access> missing = new LinkedHashMap<>();

  /** By name and present access: what that was before its repair. */
  private final Map<List<String>, Access> unrepaired = new HashMap<>();

  /** What each name has after the repairs. */
  private final Map<String, Access> planned = new HashMap<>();

  private final Lines record = new Lines();

  Protection(ProgramRunner runner, Declaration declared, Lines offer)
      throws HostException, IOException {
    Scope scope = Offer.scopeOf(offer);
    this.declared = declared;
    source = new OfferedRights(offer);
    tree = Tree.at(declared.folder());
    users = new LocalUsers(runner);
    for (List<String> row : Store.read(Store.of(declared).repairs()).rows("repaired")) {
      unrepaired.put(List.of(row.get(0), row.get(2)), Access.parse(row.get(1)));
    }
    for (Path step : OfferedRights.stepsTo(declared.folder())) {
      Access original = source.above.get(step);
      if (original != null && !Files.exists(step)) {
        missing.put(HostFiles.real(step), original);
      }
    }
    List<Integer> keepers = keepers();
    exposure =
        new Exposure(
            source.accounts,
            users.accounts(),
            user -> keepers.contains(user.id()) || users.canBecomeRoot(user));
    missing.forEach((path, access) -> refuseStranger(path, wayAbove(path), access, Named.ALL));
    protectProject();
    source.inside.tailMap(Scope.ROOT, false).forEach(this::protectInside);
    for (String name : scope.paths(Scope.Use.COMPOSE)) {
      Optional.ofNullable(source.inside.get(name))
          .ifPresent(
              file -> refuseStranger(tree.pathOf(name), wayInto(name), file, Named.OF_PERSONS));
    }
  }

  /** The owners of the folders that lead to the project here, unless a copy may have named them. */
  private List<Integer> keepers() {
    List<Integer> copied = source.wayTo(source.real).stream().map(Access::user).toList();
    return OfferedRights.stepsTo(tree.root()).stream()
        .flatMap(step -> Entry.accessOf(step).stream())
        .map(Access::user)
        .filter(id -> !copied.contains(id))
        .toList();
  }

  // ---- ways

  private List<Access> wayAbove(Path path) {
    return OfferedRights.stepsTo(path).stream()
        .filter(step -> !step.equals(path))
        .flatMap(step -> accessOf(step).stream())
        .toList();
  }

  private Optional<Access> accessOf(Path path) {
    return tree.nameOf(path)
        .map(planned::get)
        .or(() -> Entry.accessOf(path))
        .or(() -> Optional.ofNullable(missing.get(path)))
        .or(() -> tree.nameOf(path).map(source.inside::get));
  }

  private List<Access> wayInto(String name) {
    return wayAbove(tree.pathOf(name));
  }

  private List<Access> originalWayTo(String name) {
    List<Access> way = new ArrayList<>(source.wayTo(source.real));
    Scope.upwards(name).toList().reversed().stream()
        .skip(1)
        .flatMap(step -> Optional.ofNullable(source.inside.get(step)).stream())
        .forEach(way::add);
    return way;
  }

  private static List<Access> join(List<Access> above, Access last) {
    return Stream.concat(above.stream(), Stream.of(last)).toList();
  }

  // ---- planning

  private void protectProject() {
    List<Access> above = wayAbove(tree.root());
    List<Access> original = source.wayTo(source.real);
    Access present = accessOf(tree.root()).orElseThrow();
    Access own = withoutRepair(Scope.ROOT, present);
    Named named = missing.isEmpty() ? Named.AT_SOURCE : Named.ALL;
    Access next =
        exposure.reader(join(above, own), original, named).isEmpty()
            ? own
            : exposure
                .forProject(own, original, source.isMounted(Scope.ROOT))
                .filter(this::keepsHomes)
                .orElse(own);
    Optional<User> reader = exposure.reader(join(above, next), original, named);
    if (next.equals(original.getLast())) {
      refuseStranger(tree.root(), above, next, named);
    }
    reader.ifPresent(
        user -> obstacles.add(canRead(user, tree.root()) + closeAbove(source.real, tree.root())));
    plan(Scope.ROOT, present, own, reader.isPresent() ? present : next);
  }

  /** Whose home lies in the project's folder may have no other way into this host. */
  private boolean keepsHomes(Access next) {
    return users.accounts().users().stream()
        .filter(user -> user.isPerson() && user.home().startsWith("/"))
        .filter(user -> HostFiles.real(Path.of(user.home())).startsWith(tree.root()))
        .allMatch(user -> user.id() == next.user());
  }

  private void protectInside(String name, Access original) {
    Optional<Entry> found = tree.find(name).filter(source::hasLike);
    if (found.isEmpty()) {
      return;
    }
    Access present = found.get().access();
    Access own = found.get().isFolder() ? withoutRepair(name, present) : present;
    if ((own.equals(present) && own.equals(original)) || !tree.leadsTo(name)) {
      return;
    }
    // Whether a file may be run says nothing about its secrets.
    Access visible = found.get().isFolder() ? own : own.withoutExecution();
    Exposure others = exposure.trusting(own.user());
    Optional<Access> next;
    if (others.reader(List.of(visible), List.of(original), Named.NONE).isEmpty()) {
      next = Optional.of(own);
    } else if (source.isMounted(name)) {
      next = exposure.forMounted(own, original);
    } else {
      next = Optional.of(exposure.forUnmounted(own, original));
    }
    plan(name, present, own, next.orElse(present));
    // A copy gives a file its source's owners anyway.
    if (next.isEmpty() && found.get().isFolder()) {
      others
          .reader(join(wayInto(name), present), originalWayTo(name), Named.NONE)
          .ifPresent(user ->
              obstacles.add(
                  canRead(user, tree.pathOf(name))
                      + ", and closing it would lock its owner or a container out: "
                      + command(tree.pathOf(name), original)));
    }
  }

  private Access withoutRepair(String name, Access present) {
    return unrepaired.getOrDefault(List.of(name, "" + present), present);
  }

  /** The record fits the present access too, in case the change is never made, or undone. */
  private void plan(String name, Access present, Access own, Access next) {
    planned.put(name, next);
    if (!next.equals(present)) {
      changes.put(name, next);
    }
    Stream.of(present, next)
        .distinct()
        .filter(access -> !access.equals(own))
        .forEach(access -> record.add("repaired", name, "" + own, "" + access));
  }

  private void refuseStranger(Path path, List<Access> above, Access copied, Named named) {
    exposure
        .stranger(above, copied, named)
        .ifPresent(user ->
            obstacles.add(
                user.id() == copied.user()
                    ? "the owner of %s has the id %d, which is the user %s here: give %3$s another id with `usermod --uid`, or log in as %3$s if that is you"
                        .formatted(path, user.id(), user.name())
                    : "the group of %s has the id %d, which includes the user %s here: give that group another id with `groupmod --gid`"
                        .formatted(path, copied.group(), user.name())));
  }

  private static String canRead(User user, Path path) {
    return "%s can read %s, which is private at its source"
        .formatted(user.equals(User.ANYONE) ? "every user" : "the user " + user.name(), path);
  }

  /** The owner's part, where the folder itself must stay open. */
  private String closeAbove(Path original, Path own) {
    List<String> commands =
        OfferedRights.stepsTo(original).stream()
            .filter(step -> own.startsWith(step) && Files.isDirectory(step))
            .flatMap(step -> closing(step, step.equals(own)).stream())
            .toList();
    return ", and closing it could lock its owner or a container out: "
        + (commands.isEmpty()
            ? "close a folder above it to other users"
            : String.join(", and ", commands));
  }

  private Optional<String> closing(Path folder, boolean isMounted) {
    Access own = Entry.accessOf(folder).orElseThrow();
    return Optional.ofNullable(source.above.get(folder))
        .filter(guard -> exposure.reader(List.of(own), List.of(guard), Named.ALL).isPresent())
        .map(guard ->
            isMounted
                ? guard
                : exposure.forUnmounted(own.user() == guard.user() ? own.withUser(0) : own, guard))
        .map(access -> command(folder, access));
  }

  private static String command(Path path, Access access) {
    return "run `sudo chown %d:%d '%s' && sudo chmod %o '%3$s'` there"
        .formatted(access.user(), access.group(), path, access.mode());
  }

  /** The copier gives a folder of the state its source's mode, but none above it. */
  List<String> openState() {
    List<String> sentences = new ArrayList<>();
    for (Path state : source.apart) {
      Access original = source.above.get(state);
      if (original != null && Files.isDirectory(state.resolveSibling(""))) {
        exposure
            .reader(join(wayAbove(state), original), source.wayTo(state), Named.NONE)
            .ifPresent(user ->
                sentences.add(canRead(user, state) + closeAbove(state.resolveSibling(""), state)));
      }
    }
    return sentences;
  }

  // ---- changing

  void createProjectFolder() throws IOException {
    for (Map.Entry<Path, Access> folder : missing.entrySet()) {
      Files.createDirectories(folder.getKey().resolveSibling(""));
      Entry.createFolder(folder.getKey(), folder.getValue());
    }
  }

  /** The gateway's settings may arrive without a version of the project, and its folders. */
  void createFoldersAbove(List<String> names) throws IOException {
    for (String name : names) {
      for (String folder : Scope.upwards(name).skip(1).toList().reversed()) {
        Access original = source.inside.get(folder);
        if (original != null && tree.leadsTo(folder) && tree.find(folder).isEmpty()) {
          Entry.createFolder(tree.pathOf(folder), original);
        }
      }
    }
  }

  void repair() throws IOException {
    if (changes.isEmpty()) {
      return;
    }
    Store.write(Store.of(declared).repairs(), record.toBytes());
    for (Map.Entry<String, Access> change : changes.entrySet()) {
      Entry.grant(tree.pathOf(change.getKey()), change.getValue());
    }
  }
}
