package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.GitCheckout;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Receives another node's version, puts it in place, and records it. */
final class Reception {
  private final Bundle bundle;
  private final Declaration declared;
  private final Placement placement;
  private final Store store;
  private final ProgramRunner runner = new ProgramRunner();
  private final Images images = new Images(runner);

  Reception(Bundle bundle, Declaration declared, Placement placement) {
    this.bundle = bundle;
    this.declared = declared;
    this.placement = placement;
    store = placement.store;
  }

  void receiveFiles() throws HostException, IOException {
    if (ProgramRunner.find("rsync").isEmpty()) {
      throw new HostException("rsync is not installed (run understudy cluster apply)");
    }
    store.discardReceived();
    Files.createDirectory(store.next().root());
    try {
      new Transfers(runner).unpack(store, store.next());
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

  /** For a node that has the offered files and images already. */
  void record(Lines offer) throws HostException, IOException {
    new Succession(new Survey(bundle, declared), Offer.versionOf(offer))
        .by(offer, Optional.empty())
        .write(declared);
  }

  /** A deployment has not failed, so the next rollback may lead to this version. */
  void approve() throws HostException, IOException {
    Optional<Holding> holding = Holding.read(declared);
    if (holding.isPresent()) {
      holding.get().approved().write(declared);
    }
  }

  /**
   * Returns the folder of the former files, if there were any.
   *
   * @param mayRun the operator has agreed although the project runs here
   */
  Optional<Path> place(Lines offer, boolean mayRun) throws HostException, IOException {
    try {
      CopyPlan plan = new CopyPlan(runner, declared, offer);
      Map<String, String> ids = requireReceived(offer, plan.lines);
      ids.putAll(plan.keptImages);
      if (!plan.protection.obstacles.isEmpty()) {
        throw new HostException(plan.protection.obstacles.iterator().next());
      }
      boolean records = offer.value("serial").isPresent();
      boolean changes = !plan.lines.names("Add", "Replace", "Remove", "Image", "Tag").isEmpty();
      Version version = Offer.versionOf(offer);
      Optional<Holding.Former> former =
          records && changes && plan.lines.value("Record").isPresent() && !version.wentBack()
              ? keep(version, plan.lines.names("Add", "Replace", "Remove"))
              : Optional.empty();
      plan.protection.createProjectFolder();
      Tree next = store.next();
      Placement.Change change =
          new Placement.Change(
              next,
              plan.lines.names(CopyPlan.SENT).stream()
                  .filter(name -> next.find(name).isPresent())
                  .toList(),
              plan.lines.names("Remove"),
              ids,
              Optional.of(plan.protection));
      return placement.carryOut(
          change,
          mayRun,
          () -> {
            Survey survey = surveyNew(plan.lines.names("Keeps"));
            if (records) {
              new Succession(survey, version).by(offer, former).write(declared);
            }
          });
    } finally {
      store.discardReceived();
    }
  }

  /** What this node has now, with its own changes. Empty if that is no version. */
  private Optional<Holding.Former> keep(Version next, List<String> replaced)
      throws HostException, IOException {
    Survey survey;
    try {
      survey = new Survey(bundle, declared);
    } catch (HostException _) {
      return Optional.empty();
    }
    // After a pull of its own, it has the new files beside the former images.
    Optional<String> head = survey.index.map(GitCheckout.Index::commit);
    if (head.equals(Optional.of(next.commit()))
        && survey
            .holding
            .filter(held -> !held.version().commit().equals(next.commit()))
            .isPresent()) {
      return Optional.empty();
    }
    Version.Contents present = Versions.contentsOf(survey);
    return Optional.of(
        new Holding.Former(
            Snapshot.take(survey, present, Versions.nameOf(survey, present)), replaced));
  }

  private Survey surveyNew(List<String> kept) throws HostException, IOException {
    try {
      return new Survey(bundle, declared);
    } catch (HostException _) {
      throw new HostException(
          "Compose could not read the new project, which may need %sa file outside %s or a newer Compose"
              .formatted(
                  kept.isEmpty() ? "" : "what this node has changed (see --take), ",
                  declared.folder()));
    }
  }

  /**
   * Returns the id of each new image, if the store has all that the plan needs as it was offered.
   */
  private Map<String, String> requireReceived(Lines offer, Lines plan)
      throws HostException, IOException {
    HostException changed = new HostException("the project has changed since the plan was made");
    if (plan.value("Conflict").isPresent()) {
      throw changed;
    }
    Set<String> needed = Set.copyOf(plan.names("Add", "Replace", "Mode"));
    Tree next = store.next();
    for (List<String> file : offer.rows("file")) {
      if (needed.contains(file.getFirst())) {
        Entry received =
            next.find(file.getFirst()).filter(Entry::isFileOrLink).orElseThrow(() -> changed);
        if (!file.equals(List.of(received.name(), "" + received.access(), Hashes.read(received)))) {
          throw changed;
        }
      }
    }
    Map<String, String> ids = Store.read(store.nextImages()).digests("image");
    ids.keySet().retainAll(plan.names("Image"));
    for (String image : plan.names("Image")) {
      String id = Optional.ofNullable(ids.get(image)).orElseThrow(() -> changed);
      if (!offer.rows("image").contains(List.of(image, images.digest(id).orElse("")))) {
        throw changed;
      }
    }
    return ids;
  }

  /** Makes the repairs that are possible, whichever version of the project this node has. */
  void protect(Lines offer) throws HostException, IOException {
    Protection protection = new Protection(runner, declared, offer);
    protection.repair();
    protection.createFoldersAbove(offer.names("settings"));
  }
}
