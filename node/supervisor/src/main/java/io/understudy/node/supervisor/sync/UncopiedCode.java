package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.rules.FileNames;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The code and the settings that services use, and that no sync copies. A deployment must not call
 * a version new while the leader has other ones.
 *
 * @param inState what git tracks in the state. Only the copier moves that, and only from the leader
 * @param outside these lie outside the project's folder
 * @param large what is in such a folder that has too much to read
 * @param unlisted such folders that have too many files even to list
 */
record UncopiedCode(
    List<Entry> inState, List<Entry> outside, List<Entry> large, List<Path> unlisted) {
  private static final Tree HOST = new Tree(Path.of("/"));
  private static final Tree.Limit LIMIT = new Tree.Limit(10_000, 256 << 20);
  private static final Tree.Limit LISTED = new Tree.Limit(100_000, Long.MAX_VALUE);

  /** Each host has its own files there. */
  private static final Pattern OF_SYSTEM =
      Pattern.compile("(?s)/|/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|tmp|usr|var)(/.*)?");

  static UncopiedCode of(Survey survey) throws IOException {
    Tree project = survey.files.tree();
    Scope scope = survey.files.scope();
    UncopiedCode code =
        new UncopiedCode(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (String state : scope.paths(Scope.Use.STATE)) {
      code.inState.addAll(code.find(project, state, entry -> scope.isTrackedInState(entry.name())));
    }

    Predicate<Entry> wanted =
        entry ->
            !entry.path().startsWith(project.root())
                && !survey.isLocal(entry.path())
                && !survey.declared.moves(entry.path())
                && !FileNames.staysOnItsNode(entry.name(), entry.isFolder());
    for (Path used : survey.outside) {
      if (!OF_SYSTEM.matcher(used.toString()).matches()) {
        code.outside.addAll(code.find(HOST, HOST.nameOf(used).orElseThrow(), wanted));
      }
    }
    return code;
  }

  private List<Entry> find(Tree tree, String start, Predicate<Entry> wanted) throws IOException {
    Predicate<Entry> listable = wanted.and(each -> !FileNames.isUnlistable(each.name()));
    Optional<List<Entry>> found = tree.walk(start, listable, LIMIT);
    if (found.isEmpty()) {
      tree.walk(start, listable, LISTED)
          .ifPresentOrElse(large::addAll, () -> unlisted.add(tree.pathOf(start)));
    }
    return found.orElse(List.of());
  }

  void offer(Hashes hashes, Lines offer) throws IOException {
    Map<String, String> ofState = hashes.of(inState);
    for (Entry file : inState) {
      Optional.ofNullable(ofState.get(file.name()))
          .ifPresent(digest ->
              offer.add("state", file.name(), "" + file.modified().getEpochSecond(), digest));
    }
    hashes.of(outside).forEach((name, digest) -> offer.add("outside", name, digest));
  }

  /** A standby's state is usually older than the leader's, and then it has no change to give. */
  static void plan(ProjectFiles files, Lines offer, Lines plan) throws IOException {
    for (List<String> file : offer.rows("state")) {
      String name = file.getFirst();
      boolean isOlder =
          files
              .find(name)
              .map(own -> own.modified().getEpochSecond() < Long.parseLong(file.get(1)))
              .orElse(true);
      if (isOlder && !files.digestOf(name).equals(file.getLast())) {
        plan.add("State", name);
      }
    }
    for (List<String> file : offer.rows("outside")) {
      Map<String, String> own = files.hashes.of(HOST.find(file.getFirst()).stream().toList());
      if (!own.containsValue(file.getLast())) {
        plan.add("Outside", file.getFirst().substring(Scope.ROOT.length()));
      }
    }
  }
}
