package io.understudy.node.supervisor;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.rules.Attachment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the scripts of a bundle ask about a project, apart from its checks. */
final class Errands {
  private static final Duration UP_MAX = Duration.ofMinutes(30);

  private Errands() {}

  /** A copy of the state needs its volume before Compose has run here. */
  static List<String> missingVolumes(Declaration declared) {
    Docker docker = new Docker(new Work());
    Project project;
    try {
      if (declared.compose().isEmpty() || !docker.run("ps").succeeded()) {
        return List.of();
      }
      project =
          Compose.find(docker.work(), declared, Told.NOTHING.variables(declared))
              .resolve()
              .project();
    } catch (HostException _) {
      return List.of();
    }
    return project.json().get("volumes").names().stream()
        .filter(key -> !project.volume(key).get("driver_opts").isPresent())
        .filter(key -> project.volume(key).get("driver").findText().orElse("local").equals("local"))
        .filter(key -> declared.moves(Mount.folderOf(project.volumeName(key))))
        .filter(key -> !docker.run("volume", "inspect", project.volumeName(key)).succeeded())
        .map(key -> project.volumeName(key) + " " + project.name() + " " + key)
        .toList();
  }

  /**
   * The project as every node resolves it: without this one's address and epoch, and without the
   * attachment. The gateway's service is {@code gateway}.
   */
  static String describe(Declaration declared) throws HostException {
    Compose compose =
        Compose.find(
            new Work(), declared, Told.NOTHING.variables("127.0.0.1", declared.relayPort()));
    Project project = compose.resolve().project();
    JsonObject shown = project.json().copyOfObject();
    JsonObject services = project.json().get("services").copyOfObject();
    services.asMap().values().forEach(service -> forgetAttachment(compose, service));
    shown.add("services", services);
    if (shown.has("gateway")) {
      forgetAttachment(compose, shown.get("gateway"));
    }
    if (declared.isGateway()) {
      shown.add("gateway", services.remove(declared.ownService()));
    }
    Project described = new Project(new Json(shown), project.folderName(), project.modern());
    Set<String> images = new TreeSet<>(project.images().values());
    project
        .gateway()
        .ifPresent(gateway ->
            images.add(
                gateway
                    .get("image")
                    .findText()
                    .orElse(project.name() + "-" + declared.gatewayService())));
    JsonObject all = new JsonObject();
    all.add("project", shown);
    all.addProperty("program", compose.program().command().toString());
    all.add("files", textsOf(compose.files()));
    all.addProperty("env_files", compose.variables().getOrDefault("COMPOSE_ENV_FILES", ""));
    all.add("images", Json.arrayOf(images));
    JsonArray mounts = new JsonArray();
    described.mounts().stream()
        .filter(mount -> mount.volume().isEmpty() && mount.path().isPresent())
        .map(mount ->
            List.of(
                mount.service(),
                mount.path().orElseThrow().toString(),
                mount.target(),
                mount.readOnly() ? "ro" : "rw"))
        .forEach(fields -> mounts.add(Json.arrayOf(fields)));
    all.add("binds", mounts);
    return all.toString();
  }

  private static JsonArray textsOf(List<Path> files) {
    return Json.arrayOf(files.stream().map(Path::toString).toList());
  }

  /** With {@code env_file: .env}, the marked line reaches a service's variables. */
  private static void forgetAttachment(Compose compose, JsonElement service) {
    String ours = compose.declared().sharedOverride().map(Path::toString).orElse("\0");
    if (new Json(service).get("environment").element() instanceof JsonObject variables
        && new Json(variables).get("COMPOSE_FILE").text().endsWith(ours)) {
      String files = variables.remove("COMPOSE_FILE").getAsString();
      if (Attachment.sets(compose.env(), "COMPOSE_FILE")) {
        variables.addProperty(
            "COMPOSE_FILE", files.substring(0, Math.max(0, files.length() - ours.length() - 1)));
      }
    }
  }

  /** A container that was stopped and never recreated has lost its restart policy too. */
  static void restore(Bundle bundle, Declaration declared) throws HostException {
    Work work = new Work();
    if (declared.compose().isPresent()) {
      Compose compose = Compose.find(work, declared, Map.of());
      List<String> services = compose.resolve().services();
      Outcome up =
          services.isEmpty()
              ? new Outcome(0, "", "")
              : compose.up(
                  UP_MAX, Stream.concat(Stream.of("--force-recreate"), services.stream()).toList());
      if (!up.succeeded()) {
        throw new HostException(up.complaint());
      }
    }
    if (!declared.units().isEmpty()) {
      Declaration withoutCluster =
          Declaration.parse(
              declared.name(), declared.text() + "run=" + bundle.folder() + "\nslice=\n");
      var _ = new Timers(work, withoutCluster).prepare();
      new Systemd(work, declared).startAll(List.of());
    }
  }
}
