package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Version;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the words that the daemon publishes about a gateway's projects. Two nodes compare each
 * KIND/BASIS=DIGEST on the first basis that both have. {@code version}, {@code serial} and {@code
 * base} stand for the {@link Version} that this node holds, and {@code edited=yes|no} says whether
 * it has changed that.
 */
final class Digests {
  /** Part of each basis, so that nodes with different rules have none in common. */
  private static final String RULE = "recorded versions";

  private final Bundle bundle;
  private final String key;
  private final List<String> words = new ArrayList<>();
  private final Set<Path> inputs = new TreeSet<>();
  private final List<Version> versions = new ArrayList<>();
  private boolean isEdited;

  private Digests(Bundle bundle, String key) {
    this.bundle = bundle;
    this.key = key;
  }

  /** Also covers a gateway that has a project of its own. */
  static void renew(Bundle bundle, Declaration declared) throws HostException, IOException {
    Optional<String> key = Versions.key();
    if (key.isEmpty()) {
      return;
    }
    try (FileChannel _ = Store.of(declared).lock("report", Duration.ofMinutes(10))) {
      Digests digests = new Digests(bundle, key.get());
      Stream<Declaration> separate =
          bundle.find(declared.sibling()).stream()
              .filter(other -> other.isGateway() && !other.compose().equals(declared.compose()));
      for (Declaration agent : Stream.concat(Stream.of(declared), separate).toList()) {
        if (agent.compose().isPresent()) {
          digests.add(agent);
        }
      }
      String inputs = digests.inputs.stream().map(path -> path + "\n").collect(joining());
      Store.write(declared.run().resolve("project.inputs"), inputs.getBytes(UTF_8));
      String words =
          Stream.concat(digests.versionWords(), digests.words.stream()).collect(joining(" "));
      Store.write(declared.run().resolve("project"), words.getBytes(UTF_8));
    }
  }

  private void add(Declaration agent) throws HostException, IOException {
    inputs.add(agent.folder());
    recordIfDue(agent);
    Duration begun = Clocks.monotonic();
    Survey survey;
    try {
      survey = new Survey(bundle, agent);
    } catch (HostException _) {
      // A Compose that is only slow says nothing about the project.
      if (!Clocks.hasPassed(begun.plus(Command.SHORT))) {
        addWord(agent, "settings", "text", "unreadable");
        isEdited = true;
      }
      addRecordedVersion(agent);
      return;
    }
    survey.holding.map(Holding::version).ifPresent(versions::add);
    addResolved(survey);
    try {
      addContents(survey);
      survey.files.hashes.save();
    } catch (HostException | IOException _) {
      // The files are too many, which a sync says, or Docker does not answer.
    }
  }

  /** A damaged record must not fail the report, or the daemon would go on with the last one. */
  private void addRecordedVersion(Declaration agent) throws IOException {
    try {
      Holding.read(agent).map(Holding::version).ifPresent(versions::add);
    } catch (HostException _) {
      // The attempt to record has logged it.
    }
  }

  private void recordIfDue(Declaration agent) {
    try {
      if (Holding.read(agent).map(Holding::snapshot).isEmpty()
          && agent.compose().filter(Files::exists).isPresent()) {
        try (Placement _ = Placement.begin(agent)) {
          Versions.complete(new Survey(bundle, agent));
        }
      }
    } catch (HostException | IOException e) {
      Journal.warn("Could not record the project's version: " + e.getMessage());
    }
  }

  /** Versions of Compose print the same project differently, so their nodes compare its text. */
  private void addResolved(Survey survey) {
    Scope scope = survey.files.scope();
    if (scope.paths(Scope.Use.COMPOSE).stream().noneMatch(scope::isExcluded)) {
      Command ask = survey.compose.program().command().with("version").within(Command.LONG);
      survey
          .compose
          .runner()
          .run(ask)
          .text()
          .ifPresent(basis -> addWord(survey.declared, "settings", basis, resolved(survey)));
    }
  }

  /** Owners and modes are no part of a version. */
  private void addContents(Survey survey) throws HostException, IOException {
    Declaration agent = survey.declared;
    Scope scope = survey.files.scope();
    List<Entry> used = survey.files.used();
    // What services write changes all the time.
    used.stream()
        .filter(entry -> !entry.isFolder() || !scope.is(Scope.Use.STATE, entry.name()))
        .forEach(entry -> inputs.add(entry.path()));
    Map<String, String> files = survey.files.hashes.of(used);
    Predicate<String> isSetting = name -> scope.is(Scope.Use.COMPOSE, name);
    addWord(agent, "settings", "text", textOf(files, isSetting));

    Optional<Version> held = survey.holding.map(Holding::version);
    held.ifPresent(version -> addWord(agent, "files", version.id(), textOf(files, not(isSetting))));
    Scope running = scope.withoutGit();
    Predicate<String> runs = name -> running.roleOf(name) == Scope.Role.USED;
    addWord(agent, "files", "contents", textOf(files, runs.and(not(isSetting))));

    Version.Contents present = Versions.contentsOf(survey, files);
    addImages(survey, present);
    isEdited |= held.filter(version -> Versions.isEdited(survey, version, present)).isPresent();
    recordStarts(survey);
  }

  private static String textOf(Map<String, String> files, Predicate<String> wanted) {
    return files.entrySet().stream()
        .filter(file -> wanted.test(file.getKey()))
        .map(file -> file.getKey() + "\t" + file.getValue())
        .collect(joining("\n"));
  }

  /** No sync could remove the image of a profile that only the other node has. */
  private void addImages(Survey survey, Version.Contents present) {
    Map<String, String> all = present.images();
    Map<String, String> needed = new TreeMap<>(all);
    needed.keySet().retainAll(survey.neededImages);
    List<String> others = all.keySet().stream().filter(name -> !needed.containsKey(name)).toList();
    if (!others.isEmpty()) {
      addWord(survey.declared, "images", present.processor() + others, all.toString());
    }
    addWord(survey.declared, "images", present.processor(), needed.toString());
  }

  private void recordStarts(Survey survey) throws HostException, IOException {
    MountedFiles mounted = new MountedFiles(survey);
    Declaration declared = survey.declared;
    for (Declaration agent :
        Stream.concat(Stream.of(declared), bundle.sharing(declared).stream()).toList()) {
      var _ =
          mounted.outdated(
              agent,
              CopyPlan.isWanted(agent)
                  ? Deployment.containers(survey.compose.runner(), agent)
                  : List.of());
    }
  }

  /** With two projects, all words just fit into one answer to the daemon. */
  private Stream<String> versionWords() {
    if (versions.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        "version=" + versions.stream().map(Version::name).collect(joining("/")),
        "serial=" + versions.stream().mapToLong(Version::serial).sum(),
        "base=" + Versions.sealed(key, versions.stream().map(Version::id).collect(joining()), 8),
        "edited=" + (isEdited ? "yes" : "no"));
  }

  private void addWord(Declaration agent, String kind, String basis, String text) {
    words.add(
        "%s%s/%s=%s"
            .formatted(
                agent.isGateway() ? "gateway-" : "",
                kind,
                Versions.sealed(key, "basis " + RULE + basis, 6),
                Versions.sealed(key, "digest " + text, 8)));
  }

  private static String resolved(Survey survey) {
    JsonObject project = survey.whole.json().copyOfObject();
    new Json(project)
        .get("services")
        .fields()
        .values()
        .forEach(each -> forgetAttachment(survey, each));
    return sorted(new Json(project));
  }

  /** With {@code env_file: .env}, the marked line reaches a service's variables. */
  private static void forgetAttachment(Survey survey, Json service) {
    String ours = survey.declared.sharedOverride().map(Path::toString).orElse("\0");
    if (service.get("environment").element() instanceof JsonObject variables
        && new Json(variables).get("COMPOSE_FILE").text().endsWith(ours)) {
      String files = variables.remove("COMPOSE_FILE").getAsString();
      if (Attachment.sets(survey.compose.env(), "COMPOSE_FILE")) {
        variables.addProperty(
            "COMPOSE_FILE", files.substring(0, Math.max(0, files.length() - ours.length() - 1)));
      }
    }
  }

  private static String sorted(Json json) {
    if (json.element().isJsonArray()) {
      return json.items().stream().map(Digests::sorted).collect(joining(",", "[", "]"));
    }
    return json.element().isJsonObject()
        ? new TreeMap<>(json.fields())
            .entrySet().stream()
                .map(field -> new JsonPrimitive(field.getKey()) + ":" + sorted(field.getValue()))
                .collect(joining(",", "{", "}"))
        : json.element().toString();
  }
}
