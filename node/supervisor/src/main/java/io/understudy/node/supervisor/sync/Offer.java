package io.understudy.node.supervisor.sync;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import com.google.gson.Gson;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.model.Version;
import io.understudy.node.supervisor.rules.Scope;
import io.understudy.node.supervisor.rules.Scope.Use;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes this node's project for another one, in these lines:
 *
 * <pre>
 * rule JSON                   the {@link Scope} by which the other node lists its own files
 * holds JSON                  the {@link Version} that this node has recorded
 * Serial NUMBER               its serial
 * version NAME, commit NAME   of what it has now
 * edited yes|no               whether that is another version than its recorded one
 * runs yes                    the project runs here
 * folder NAME
 * file NAME ACCESS DIGEST     one of the version
 * gone NAME                   one of the recorded version that no longer exists
 * spare NAME DIGEST           one that nothing uses
 * state NAME TIME DIGEST      see {@link UncopiedCode}
 * outside NAME DIGEST         likewise
 * settings NAME full|empty    see {@link GatewaySettings}
 * processor NAME, image NAME DIGEST
 * other PATH                  what the project uses, and no copy brings
 * note SENTENCE
 * service NAME                one of the engine, with any profile
 * port PORT (SERVICE)         what the engine publishes
 * </pre>
 *
 * <p>{@link OfferedRights} adds further ones, and the command line adds these:
 *
 * <pre>
 * serial NUMBER               the highest one of all nodes and projects. Only with it a node records
 * trial yes                   a deployment follows
 * take NAME, keep NAME        which side's file or image the other node shall have
 * </pre>
 */
final class Offer {
  private static final int NAMES_MAX = 5;

  private Offer() {}

  static Lines of(Survey survey) throws HostException, IOException {
    Lines offer = new Lines();
    offer.add("rule", new Gson().toJson(survey.files.scope().definition()));
    Version.Contents present = Versions.contentsOf(survey);
    addVersion(offer, survey, present);
    addImages(offer, survey, present);
    addFiles(offer, survey.files, present);
    OfferedRights.add(offer, survey);
    new GatewaySettings(survey.compose.runner()).offer(survey, offer);
    survey.notCopied.forEach(path -> offer.add("other", Lines.bytesOf(path.toString())));
    survey.notes.forEach(note -> offer.add("note", Lines.bytesOf(note)));
    addLeftOut(
        offer, survey.files.unlistable, "has a control character or a backslash in its name");
    addLeftOut(offer, survey.files.oversized, "is large, and nothing uses it");
    UncopiedCode.of(survey).offer(survey.files.hashes, offer);
    for (Service service : survey.whole.services()) {
      if (!survey.isGateway(service.name())) {
        offer.add("service", service.name());
      }
      boolean runs = survey.neededImages.contains(survey.whole.images().get(service.name()));
      for (Json port : service.get("ports").items()) {
        port.findText()
            .or(() -> port.get("published").findText())
            .filter(_ -> runs && !survey.isGateway(service.name()))
            .ifPresent(number -> offer.add("port", number + " (" + service.name() + ")"));
      }
    }
    return offer;
  }

  static Scope scopeOf(Lines offer) throws HostException {
    String json =
        offer
            .value("rule")
            .orElseThrow(() ->
                new HostException(
                    "Understudy is newer than on the other node (run understudy cluster apply)"));
    return new Scope(new Gson().fromJson(json, Scope.Definition.class));
  }

  /** The version that the offering node has recorded. */
  static Optional<Version> heldBy(Lines offer) {
    return offer.value("holds").map(json -> new Gson().fromJson(json, Version.class));
  }

  /** The version that each node records for it. */
  static Version versionOf(Lines offer) throws HostException {
    Map<String, String> files = offer.digests("file");
    Version.Contents contents =
        new Version.Contents(
            files,
            offer.digests("spare"),
            offer.value("processor").orElseThrow(),
            offer.digests("image"),
            scopeOf(offer).definition().tracked());
    Optional<Version> held = heldBy(offer);
    if (held.filter(own -> own.contents().equals(contents)).isPresent()) {
      return held.get();
    }
    Optional<Version> same = held.filter(_ -> offer.names("edited").contains("no"));
    long highest =
        Math.max(
            held.map(Version::serial).orElse(0L),
            offer.value("serial").map(Long::parseLong).orElse(0L));
    return Versions.create(
        same.map(Version::serial).orElse(highest + 1),
        new Versions.Name(
            offer.value("version").orElseThrow(), offer.value("commit").orElseThrow()),
        same.filter(Version::wentBack).isPresent(),
        contents,
        held);
  }

  private static void addVersion(Lines offer, Survey survey, Version.Contents present) {
    Versions.Name name = Versions.nameOf(survey, present);
    offer.add("version", name.text());
    offer.add("commit", name.commit());
    if (CopyPlan.isWanted(survey.declared)) {
      offer.add("runs", "yes");
    }
    survey
        .holding
        .map(Holding::version)
        .ifPresent(held -> {
          offer.add("holds", new Gson().toJson(held));
          offer.add("Serial", "" + held.serial());
          offer.add("edited", Versions.isEdited(survey, held, present) ? "yes" : "no");
          held.contents().files().keySet().stream()
              .filter(file -> survey.files.find(file).isEmpty())
              .filter(not(survey.files.scope()::isExcluded))
              .forEach(file -> offer.add("gone", file));
        });
  }

  private static void addImages(Lines offer, Survey survey, Version.Contents present)
      throws HostException {
    List<String> missing =
        survey.neededImages.stream().filter(not(present.images()::containsKey)).toList();
    if (!missing.isEmpty()) {
      throw new HostException(
          "Docker lacks the image " + String.join(" ", missing) + " (pull or build it)");
    }
    offer.add("processor", present.processor());
    present.images().forEach((image, digest) -> offer.add("image", image, digest));
  }

  private static void addFiles(Lines offer, ProjectFiles files, Version.Contents present) {
    Scope scope = files.scope();
    // Older versions of Compose refuse a project without the folders of its builds.
    Set<String> needed =
        new TreeSet<>(scope.paths(Use.READ, Use.WRITE, Use.GATEWAY, Use.BESIDE_STATE));
    scope.definition().builds().stream()
        .map(Scope.Build::context)
        .filter(scope::mayHaveUsedFiles)
        .forEach(needed::add);
    present
        .files()
        .forEach((name, digest) ->
            files
                .find(name)
                .ifPresent(file -> offer.add("file", name, "" + file.access(), digest)));
    needed.addAll(present.files().keySet());
    needed.stream()
        .flatMap(Scope::upwards)
        .distinct()
        .filter(name -> !name.equals(Scope.ROOT))
        .flatMap(name -> files.tree().find(name).stream())
        .filter(Entry::isFolder)
        .forEach(folder -> offer.add("folder", folder.name()));
    present.spares().forEach((name, digest) -> offer.add("spare", name, digest));
  }

  private static void addLeftOut(Lines offer, Set<String> names, String reason) {
    if (!names.isEmpty()) {
      String first =
          names.stream()
              .limit(NAMES_MAX)
              .map(name -> name.substring(2).replaceAll("\\p{Cntrl}", "?"))
              .collect(joining(", "));
      String more =
          names.size() > NAMES_MAX ? " and %d more".formatted(names.size() - NAMES_MAX) : "";
      offer.add("note", "not copied, because it %s: %s%s".formatted(reason, first, more));
    }
  }
}
