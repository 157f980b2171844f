package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.rules.Attachment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the installation of this bundle will change for the project's owner. */
final class Changes {
  static final Path INSTALLED = Path.of("/etc/understudy");

  private static final int LINES_MAX = 40;
  private static final Set<String> NO_SECRETS =
      Set.of("source", "target", "image", "name", "device");

  private Changes() {}

  /** Says nothing once the override is attached. One agent speaks for a project that two share. */
  static void ofAttachment(Findings found, Bundle bundle, Compose compose, Project whole) {
    Declaration declared = found.declared;
    ProjectFolder folder = ProjectFolder.of(found.work, declared);
    if (folder.isAttached() || (declared.isGateway() && bundle.sharing(declared).isPresent())) {
      return;
    }
    Attachment attachment;
    try {
      attachment = folder.choose(compose);
    } catch (HostException _) {
      return;
    }
    String gain =
        ". Your plain `docker compose` then runs the same project as the node, and a standby refuses"
            + " `up`. It comes after the first login, and with the daemon's restart; `cluster remove` takes it away.";
    String price =
        "After each of your `up` commands the node replaces the containers once more, which may cost a login. ";
    found.change(
        switch (attachment) {
          case LINK ->
              declared.folder()
                  + " gets the link "
                  + Attachment.LINK_NAME
                  + ", which git is told to ignore"
                  + gain;
          case LINE ->
              declared.folder()
                  + "/.env gets a marked line that sets or extends COMPOSE_FILE"
                  + gain
                  + (Attachment.needsVariables(compose.env())
                      ? " A script must load that file with `set -a; . ./.env`, because `export $(xargs <.env)` expands no variable."
                      : "");
          case NONE_FOR_OPTIONS ->
              price
                  + "To avoid that, put COMPOSE_FILE="
                  + compose.files().stream().map(Path::toString).collect(joining(":"))
                  + " into "
                  + declared.folder()
                  + "/.env, and type no -f.";
          case NONE_FOR_ENV ->
              price
                  + "To avoid that, make "
                  + declared.folder()
                  + "/.env a plain file that git does not track.";
          case NONE_FOR_PROGRAM -> price + "To avoid that, install Docker Compose 2.24.4 or later.";
        });
    if (attachment == Attachment.LINE) {
      EnvReaders.check(found, compose, whole);
    }
  }

  /** An agent before 0.3.0 ran the declared file and its override, with root's home. */
  static void ofOldAgent(Findings found, Compose compose) {
    Declaration declared = found.declared;
    if (Files.exists(INSTALLED.resolve("engine-check.sh"))
        || new Bundle(INSTALLED, declared.name())
            .find(declared.name())
            .filter(old -> old.syncing().isEmpty() && old.compose().equals(declared.compose()))
            .isEmpty()) {
      return;
    }
    Compose former =
        compose
            .withFiles(Compose.namedFiles(declared))
            .setting(Compose.variablesOf(found.work, "root"));
    Map<String, String> before = valuesOf(former);
    Map<String, String> after = valuesOf(compose);
    if (before.equals(after)) {
      return;
    }
    found.change(
        "The engine of "
            + declared.name()
            + " changes: it ran "
            + namesOf(former)
            + " with the home folder /root, and will run "
            + namesOf(compose)
            + " with "
            + compose.home()
            + ", as its owner does.");
    Stream.concat(differences("before", before, after), differences("after", after, before))
        .limit(LINES_MAX)
        .forEach(found::change);
  }

  private static String namesOf(Compose compose) {
    return compose.files().stream().map(Path::toString).collect(joining(" "));
  }

  /** Values may be secrets, so only paths and names are shown. */
  private static Stream<String> differences(
      String side, Map<String, String> own, Map<String, String> other) {
    return own.entrySet().stream()
        .filter(each -> !each.getValue().equals(other.get(each.getKey())))
        .map(each -> {
          String key = each.getKey();
          boolean shown =
              NO_SECRETS.contains(key.substring(key.lastIndexOf('.') + 1))
                  && !key.contains(".environment.");
          return "  "
              + side
              + ": "
              + key.substring(1)
              + ": "
              + (shown ? each.getValue() : "(a value)");
        });
  }

  private static Map<String, String> valuesOf(Compose compose) {
    Map<String, String> values = new TreeMap<>();
    compose.read(false).ifPresent(project -> collect("", project.json(), values));
    return values;
  }

  private static void collect(String path, Json json, Map<String, String> values) {
    json.findText().ifPresent(text -> values.put(path, text));
    json.fields().forEach((key, value) -> collect(path + "." + key, value, values));
    List<Json> items = json.items();
    IntStream.range(0, items.size()).forEach(at -> collect(path + "." + at, items.get(at), values));
  }
}
