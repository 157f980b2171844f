package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Access;
import io.understudy.node.supervisor.model.Accounts;
import io.understudy.node.supervisor.model.Accounts.Group;
import io.understudy.node.supervisor.model.Accounts.User;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Who may do more with a copy on this node than with its source, and which mode and owners end
 * that. Users of two nodes are the same if they have one name. A <em>way</em> is the folders that
 * lead to a path, followed by the path itself.
 *
 * @param isTrusted whether that user of this node can become root, or keeps the project here
 */
public record Exposure(Accounts source, Accounts here, Predicate<User> isTrusted) {
  private static final int SEE = Access.READ | Access.ENTER;

  /** Which ids stand for a user or group. The others are a container's, the same on each node. */
  public enum Named {
    ALL,
    /**
     * For a folder that exists here, and may be the original of the source. An id without a name at
     * the source has come from here, and so have the members of a group that both nodes name.
     */
    AT_SOURCE,
    OF_PERSONS,
    NONE
  }

  /** A user who can see more at the end of that way here than at the source. */
  public Optional<User> reader(List<Access> own, List<Access> original, Named named) {
    return outsider(user ->
        (along(own, step -> rightsHere(user, step))
                & ~along(original, step -> rightsAtSource(user, step, named))
                & SEE)
            != 0);
  }

  /** A user who gains a right through the ids that the copy gives to what is below that way. */
  public Optional<User> stranger(List<Access> above, Access copied, Named named) {
    return outsider(user ->
        passes(above, step -> rightsHere(user, step))
            && (rightsHere(user, copied) & ~rightsAtSource(user, copied, named)) != 0);
  }

  private Optional<User> outsider(Predicate<User> gains) {
    return Stream.concat(Stream.of(User.ANYONE), here.users().stream())
        .filter(user -> user.id() != 0 && gains.test(user))
        .filter(user -> user.equals(User.ANYONE) || !isTrusted.test(user))
        .findFirst();
  }

  private static boolean passes(List<Access> folders, ToIntFunction<Access> rights) {
    return folders.stream().allMatch(folder -> (rights.applyAsInt(folder) & Access.ENTER) != 0);
  }

  private static int along(List<Access> way, ToIntFunction<Access> rights) {
    return passes(way.subList(0, way.size() - 1), rights) ? rights.applyAsInt(way.getLast()) : 0;
  }

  private int rightsHere(User user, Access access) {
    return access.rights(user.id() == access.user(), here.isMember(user, access.group()));
  }

  private int rightsAtSource(User user, Access access, Named named) {
    Optional<User> namesake = source.user(user.name());
    boolean isOwner =
        namesake.filter(same -> same.id() == access.user()).isPresent()
            || (user.id() == access.user() && !namesUser(named, access.user()));
    boolean isMember =
        namesake.filter(same -> source.isMember(same, access.group())).isPresent()
            || (here.isMember(user, access.group()) && !namesGroup(named, access.group()));
    return access.rights(isOwner, isMember);
  }

  private boolean namesUser(Named named, int id) {
    return switch (named) {
      case ALL -> true;
      case AT_SOURCE -> source.user(id).isPresent();
      case OF_PERSONS -> source.user(id).filter(User::isPerson).isPresent();
      case NONE -> false;
    };
  }

  private boolean namesGroup(Named named, int id) {
    return switch (named) {
      case ALL -> true;
      case AT_SOURCE ->
          source
              .group(id)
              .filter(group -> here.group(group.name()).filter(same -> same.id() == id).isEmpty())
              .isPresent();
      case OF_PERSONS -> source.hasPersonIn(id);
      case NONE -> false;
    };
  }

  /** Also for a user who owns it here. That is the operator's doing, and no copy's. */
  public Exposure trusting(int id) {
    return new Exposure(source, here, isTrusted.or(user -> user.id() == id));
  }

  // ---- repairs

  /**
   * What the project's folder needs to guard as much as its whole way does at the source. Empty if
   * that would lock a container or the folder's owner out.
   *
   * @param mounted a container sees the folder itself
   */
  public Optional<Access> forProject(Access own, List<Access> original, boolean mounted) {
    Access folder = original.getLast();
    // An owner whom the copy has brought may be another user here.
    boolean isCopied = own.user() == folder.user();
    if (mounted) {
      return forMounted(own, folder).filter(next -> own.user() == 0 || next.user() == own.user());
    }
    return Optional.of(forUnmounted(isCopied ? own.withUser(0) : own, asOneFolder(original)));
  }

  /** A folder that admits whom all folders of that way admit, as far as one mode can say it. */
  private static Access asOneFolder(List<Access> way) {
    Access last = way.getLast();
    List<Access> guards = way.stream().filter(Access::isGuard).toList();
    if (guards.isEmpty()) {
      return last;
    }
    int group = guards.getFirst().group();
    boolean groupPasses = passes(guards, guard -> guard.rights(false, guard.group() == group));
    int user =
        guards.stream().map(Access::user).filter(id -> id != 0).findFirst().orElse(last.user());
    return last.withUser(user)
        .withGroup(group, groupPasses ? last.rights(false, last.group() == group) : 0)
        .withOthers(0);
  }

  /** For what only this host's users open, so that names count. An owner other than root stays. */
  public Access forUnmounted(Access own, Access original) {
    Access next =
        own.withUser(own.user() == 0 ? localUser(original.user()) : own.user())
            .withOthers(own.ofOthers() & original.ofOthers());
    Access alone = next.withGroup(own.group(), next.ofOthers());
    if (original.ofGroup() == next.ofOthers()) {
      return alone;
    }
    Access shared = next.withGroup(localGroup(original.group()), original.ofGroup());
    return trusting(next.user()).reader(List.of(shared), List.of(original), Named.ALL).isEmpty()
        ? shared
        : alone;
  }

  /**
   * For what a container opens. Its user is not known, so each id keeps the rights that it has at
   * the source. Empty if the present owner cannot keep theirs too.
   */
  public Optional<Access> forMounted(Access own, Access original) {
    Optional<User> owner = here.user(own.user());
    if (own.user() == 0 || own.user() == original.user() || owner.isEmpty()) {
      return Optional.of(original);
    }
    if (original.user() == 0) {
      return Optional.of(original.withUser(own.user()));
    }
    // The source has no use for the group, so the present owner can get in through theirs.
    return Optional.of(original.withGroup(owner.get().group(), (own.mode() >> 6) & 7))
        .filter(_ -> original.ofGroup() == original.ofOthers())
        .filter(next ->
            trusting(own.user()).reader(List.of(next), List.of(original), Named.NONE).isEmpty());
  }

  /** Who the source's user is here. Root stands in where the id is a stranger's. */
  private int localUser(int id) {
    Optional<User> sameId = here.user(id);
    return source
        .user(id)
        .flatMap(user -> here.user(user.name()))
        .map(User::id)
        .orElseGet(() -> sameId.map(isTrusted::test).orElse(true) ? id : 0);
  }

  private int localGroup(int id) {
    return source.group(id).flatMap(group -> here.group(group.name())).map(Group::id).orElse(id);
  }
}
