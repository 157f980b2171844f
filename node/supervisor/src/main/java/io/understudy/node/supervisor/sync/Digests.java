package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Sha256;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the words that the daemon publishes about a gateway's projects. Two nodes compare each
 * KIND/BASIS=DIGEST on the first basis that both have. {@code base=DIGEST} names the version of
 * this node's last sync, and {@code edited=yes|no} says whether it has changed since.
 */
final class Digests {
  private static final Path KEY = Path.of("/etc/understudy/tls/fingerprint.key");

  /** Part of each basis, so that nodes with different rules have none in common. */
  private static final String RULE = "whole folder";

  private final Bundle bundle;
  private final String key;
  private final List<String> words = new ArrayList<>();
  private final Set<Path> inputs = new TreeSet<>();

  /** Each part of the version, and those that do not depend on the processor. */
  private final StringBuilder version = new StringBuilder();

  private final StringBuilder portableVersion = new StringBuilder();
  private boolean complete = true;

  private Digests(Bundle bundle, String key) {
    this.bundle = bundle;
    this.key = key;
  }

  /**
   * Also covers a gateway that has a project of its own.
   *
   * @param afterSync the present version becomes the base
   */
  static void renew(Bundle bundle, Declaration declared, boolean afterSync)
      throws HostException, IOException {
    String key = HostFiles.read(KEY).orElse("");
    if (key.isEmpty()) {
      return;
    }
    Store store = Store.of(declared);
    try (FileChannel _ = store.lock("report", Duration.ofMinutes(10))) {
      Digests digests = new Digests(bundle, key);
      Stream<Declaration> separate =
          bundle.find(declared.sibling()).stream()
              .filter(other -> other.isGateway() && !other.compose().equals(declared.compose()));
      for (Declaration agent : Stream.concat(Stream.of(declared), separate).toList()) {
        if (agent.compose().isPresent()) {
          digests.add(agent);
        }
      }
      digests.addBase(store, afterSync);
      String inputs = digests.inputs.stream().map(path -> path + "\n").collect(joining());
      Store.write(declared.run().resolve("project.inputs"), inputs.getBytes(UTF_8));
      Store.write(
          declared.run().resolve("project"), String.join(" ", digests.words).getBytes(UTF_8));
    }
  }

  private void add(Declaration agent) {
    Duration begun = Clocks.monotonic();
    inputs.add(agent.folder());
    Survey survey;
    try {
      survey = new Survey(bundle, agent);
    } catch (HostException _) {
      complete = false;
      // A Compose that is only slow says nothing about the project.
      if (!Clocks.hasPassed(begun.plus(Command.SHORT))) {
        addWord(agent, "settings", "text", "unreadable");
      }
      return;
    }
    // Versions of Compose print the same project differently, so their nodes compare its text.
    Command ask = survey.compose.program().command().with("version").within(Command.LONG);
    survey
        .compose
        .runner()
        .run(ask)
        .text()
        .ifPresent(basis -> addWord(agent, "settings", basis, resolved(survey)));
    Optional<String> files = Optional.empty();
    try {
      files = Optional.of(addText(survey));
    } catch (HostException | IOException _) {
      // They are too many, which a sync says, or one was just removed.
      complete = false;
    }
    try {
      addImages(survey);
    } catch (HostException _) {
      complete = false;
    }
    files.ifPresent(digest -> addWord(agent, "files", "contents", digest));
  }

  /** Returns the digest of the other files. Owners and modes are no part of a version. */
  private String addText(Survey survey) throws HostException, IOException {
    Scope scope = survey.files.scope();
    List<Entry> used = survey.files.used();
    // What services write changes all the time.
    used.stream()
        .filter(entry -> !entry.isFolder() || !scope.is(Scope.Use.STATE, entry.name()))
        .forEach(entry -> inputs.add(entry.path()));
    List<Entry> files = ProjectFiles.filesOf(used);
    String text =
        contents(files.stream().filter(each -> scope.is(Scope.Use.COMPOSE, each.name())).toList());
    String others =
        cachedContents(
            survey.declared,
            files.stream().filter(each -> !scope.is(Scope.Use.COMPOSE, each.name())).toList());
    addWord(survey.declared, "settings", "text", text);
    version.append(text).append(others);
    portableVersion.append(text).append(others);
    return others;
  }

  private static String contents(List<Entry> files) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Entry file : files) {
      all.append(Sha256.of(file.name() + "\t" + ProjectFiles.digest(file)));
    }
    return Sha256.of(all.toString());
  }

  /** The files are read again only after a change. */
  private static String cachedContents(Declaration agent, List<Entry> files) throws IOException {
    Path cache = agent.run().resolve("files");
    String stamp =
        Sha256.of(
            files.stream()
                .map(file -> file.name() + "\t" + file.size() + "\t" + file.changed())
                .collect(joining("\n")));
    Optional<String> known = Store.read(cache).value(stamp);
    if (known.isPresent()) {
      return known.get();
    }
    String digest = contents(files);
    Store.write(cache, (stamp + "\t" + digest + "\n").getBytes(UTF_8));
    return digest;
  }

  /** No sync could remove the image of a profile that only the other node has. */
  private void addImages(Survey survey) throws HostException {
    Images images = new Images(survey.compose.runner());
    Map<String, String> all = images.of(survey);
    Map<String, String> needed = new TreeMap<>(all);
    needed.keySet().retainAll(survey.neededImages);
    List<String> others = all.keySet().stream().filter(name -> !needed.containsKey(name)).toList();
    String processor = images.processor();
    if (!others.isEmpty()) {
      addWord(survey.declared, "images", processor + others, all.toString());
    }
    addWord(survey.declared, "images", processor, needed.toString());
    version.append(all);
    // A prune is no edit.
    complete &= needed.size() == survey.neededImages.size();
  }

  private void addBase(Store store, boolean afterSync) throws IOException {
    if (!complete || version.isEmpty()) {
      return;
    }
    Lines base = Store.read(store.base());
    String now = sealed(version.toString(), 64);
    if (afterSync || base.value("version").isEmpty()) {
      base = new Lines();
      base.add("version", now);
      base.add("name", sealed(portableVersion.toString(), 8));
      Store.write(store.base(), base.toBytes());
    }
    words.add("base=" + base.value("name").orElse(""));
    words.add("edited=" + (base.value("version").equals(Optional.of(now)) ? "no" : "yes"));
  }

  private void addWord(Declaration agent, String kind, String basis, String text) {
    words.add(
        "%s%s/%s=%s"
            .formatted(
                agent.isGateway() ? "gateway-" : "",
                kind,
                sealed("basis " + RULE + basis, 6),
                sealed("digest " + text, 10)));
  }

  /** Without the nodes' key, a digest would let its reader try passwords. */
  private String sealed(String text, int length) {
    return Sha256.of(key + text).substring(0, length);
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
