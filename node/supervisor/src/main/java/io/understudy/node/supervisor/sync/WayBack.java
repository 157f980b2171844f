package io.understudy.node.supervisor.sync;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.model.Version;
import io.understudy.node.supervisor.rules.Merge;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Takes back what the last version has changed on this node. The others then get the result by a
 * sync. Its plan has the tags of a {@link CopyPlan}, and these:
 *
 * <pre>
 * Holds, Former   the names of the two versions
 * Back            it has gone back already
 * Secret          that file differs, and stays because it may have a password
 * Login           that part of what the gateway is given would change
 * Lacks           Docker no longer has that image of the former version
 * </pre>
 */
final class WayBack {
  private static final String GATEWAY_LOGIN = "GATEWAY_LOGIN";

  final Lines plan = new Lines();

  private final Bundle bundle;
  private final Declaration declared;
  private final Survey survey;
  private final Set<String> taken;
  private final Set<String> kept;
  private final boolean mayChangeLogin;
  private final Map<String, String> ids = new TreeMap<>();

  /** The choices are lines "take NAME", "keep NAME" and "overrule CHECK". */
  WayBack(Bundle bundle, Declaration declared, Lines choices) throws HostException, IOException {
    this.bundle = bundle;
    this.declared = declared;
    survey = new Survey(bundle, declared);
    taken = Set.copyOf(choices.names("take"));
    kept = Set.copyOf(choices.names("keep"));
    mayChangeLogin = choices.names("overrule").contains(GATEWAY_LOGIN);
    if (survey.holding.isEmpty()) {
      return;
    }
    Version version = survey.holding.get().version();
    Holding.Former former = survey.holding.get().former();
    plan.add("Serial", "" + version.serial());
    plan.add("Holds", version.name());
    if (version.wentBack()) {
      plan.add("Back", version.name());
    } else if (former != null) {
      plan.add("Former", former.snapshot().name());
      addFiles(version, former);
      addImages(former.snapshot());
      changesOfLogin(preview(former.snapshot()))
          .forEach(part -> plan.add("Login", Lines.bytesOf(part)));
    }
  }

  private void addFiles(Version version, Holding.Former former) throws HostException, IOException {
    Snapshot snapshot = former.snapshot();
    Scope before = new Scope(snapshot.scope());
    Set<String> replaced = Set.copyOf(former.replaced());
    Set<String> names = new TreeSet<>(snapshot.files().keySet());
    // A file that the former version did not use does no harm, and may have been here before.
    replaced.stream().filter(name -> before.roleOf(name) == Scope.Role.USED).forEach(names::add);
    names.removeIf(survey.files.scope()::isExcluded);
    Set<String> secrets = Snapshot.secretsOf(survey, names);
    secrets.addAll(snapshot.secrets());
    for (String name : names) {
      String old = snapshot.files().getOrDefault(name, Merge.ABSENT);
      String own = survey.files.digestOf(name);
      if (old.equals(own)) {
        continue;
      }
      boolean isAsDeployed =
          replaced.contains(name)
              && !CopyPlan.isChosen(kept, name, declared)
              && own.equals(version.contents().files().getOrDefault(name, Merge.ABSENT));
      if (secrets.contains(name)) {
        plan.add("Secret", name);
      } else if (isAsDeployed || CopyPlan.isChosen(taken, name, declared)) {
        plan.add(own.isEmpty() ? "Add" : old.isEmpty() ? "Remove" : "Replace", name);
      } else {
        plan.add("Keeps", name);
      }
    }
    Placement.requireRoom(survey.files.tree(), plan.names("Add"), plan.names("Remove"));
  }

  /** A name with a digest always means the same image. */
  private void addImages(Snapshot snapshot) throws HostException {
    Images images = new Images(survey.compose.runner());
    for (Map.Entry<String, String> image : snapshot.images().entrySet()) {
      String name = image.getKey();
      if (!name.contains("@") && !images.digest(name).equals(Optional.of(image.getValue()))) {
        Optional<String> id = snapshot.findImage(images, image.getValue());
        id.ifPresent(found -> ids.put(name, found));
        plan.add(id.isPresent() ? "Tag" : "Lacks", name);
      }
    }
  }

  /** The project with the files that go back. The present one if Compose does not say. */
  private Project preview(Snapshot snapshot) throws IOException {
    Scope before = new Scope(snapshot.scope());
    Scope now = survey.files.scope();
    Map<Path, Path> swaps = new TreeMap<>();
    for (String name : plan.names("Add", "Replace", "Remove")) {
      if (before.is(Scope.Use.COMPOSE, name) || now.is(Scope.Use.COMPOSE, name)) {
        swaps.put(new Tree(declared.folder()).pathOf(name), snapshot.tree(declared).pathOf(name));
      }
    }
    return swaps.isEmpty()
        ? survey.whole
        : ComposePreview.of(survey.compose, swaps).orElse(survey.whole);
  }

  /**
   * Returns the folder of the replaced files, if there were any.
   *
   * @param serial that of the version from which the operator has agreed to go back
   */
  Optional<Path> carryOut(Placement placement, String serial) throws HostException, IOException {
    Holding holding = survey.holding.orElseThrow(WayBack::changed);
    Holding.Former former = holding.former();
    if (former == null
        || !plan.names("Serial").contains(serial)
        || plan.value("Former").isEmpty()
        || plan.value("Lacks").isPresent()) {
      throw changed();
    }
    Snapshot snapshot = former.snapshot();
    Placement.Change change =
        new Placement.Change(
            snapshot.tree(declared),
            plan.names("Add", "Replace"),
            plan.names("Remove"),
            ids,
            Optional.empty());
    return placement.carryOut(
        change,
        /* mayRun= */ true,
        () -> {
          Survey after = surveyFormer(snapshot);
          requireFormerImages(after, snapshot);
          requireSameLogin(after);
          Version.Contents contents = Versions.contentsOf(after);
          Versions.Name name =
              plan.value("Keeps").isEmpty()
                  ? new Versions.Name(snapshot.name(), snapshot.commit())
                  : Versions.changed(snapshot.commit(), contents);
          Version last = holding.version();
          new Succession(
                  after,
                  Versions.create(last.serial() + 1, name, true, contents, Optional.of(last)))
              .plainly()
              .write(declared);
        });
  }

  private static HostException changed() {
    return new HostException("the project has changed since the plan was made");
  }

  private Survey surveyFormer(Snapshot snapshot) throws HostException, IOException {
    try {
      return new Survey(bundle, declared, snapshot.scope().tracked());
    } catch (HostException _) {
      throw new HostException(
          "Compose could not read the former version with the files that stay: "
              + Lines.textOf(String.join(", ", plan.names("Secret", "Keeps")))
              + " (provide what it needs of them)");
    }
  }

  /** A variable in a file that stays may choose an image's tag. */
  private void requireFormerImages(Survey after, Snapshot snapshot) throws HostException {
    List<String> others =
        after.neededImages.stream().filter(not(snapshot.images()::containsKey)).toList();
    if (!others.isEmpty()) {
      throw new HostException(
          "the files that stay name the image %s, which version %s did not have (change %s back yourself, and run this again)"
              .formatted(
                  String.join(", ", others),
                  snapshot.name(),
                  Lines.textOf(String.join(", ", plan.names("Secret", "Keeps")))));
    }
  }

  /** The plan has named these, unless Compose could not read its preview. */
  private void requireSameLogin(Survey after) throws HostException {
    Set<String> changed = changesOfLogin(after.whole);
    if (!changed.isEmpty() && !mayChangeLogin) {
      throw new HostException(
          "the former version would change the gateway's %s (if that brings back no old password, add --overrule %s)"
              .formatted(String.join(", ", changed), GATEWAY_LOGIN));
    }
  }

  /**
   * A compose file or a build may have the gateway's password, and an old one can lock the user.
   */
  private Set<String> changesOfLogin(Project former) {
    Set<String> changed = new TreeSet<>();
    Project gateway = former.only(survey::isGateway);
    Map<String, String> now = loginOf(survey.whole.only(survey::isGateway));
    loginOf(gateway)
        .forEach((part, value) -> {
          if (!value.equals(now.get(part))) {
            changed.add(part);
          }
        });
    if (!gateway.namesOf(service -> service.get("build").isPresent()).isEmpty()
        && gateway.images().values().stream().anyMatch(ids::containsKey)) {
      changed.add("build");
    }
    return changed;
  }

  /** What the gateway is given, by a name that is no secret. */
  private Map<String, String> loginOf(Project gateway) {
    Map<String, String> parts = new TreeMap<>();
    for (Service service : gateway.services()) {
      service.get("environment").fields().forEach((key, value) -> parts.put(key, value.text()));
    }
    survey.mountsOf(gateway).keySet().forEach(path -> parts.put("mount of " + path, ""));
    return parts;
  }
}
