package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.rules.Attachment;
import java.nio.file.Path;

/** What the installation of this bundle will change for the project's owner. */
final class Changes {
  private Changes() {}

  /** Says nothing once the override is attached. One agent speaks for a project that two share. */
  static void ofAttachment(Findings found, Bundle bundle, Compose compose, Project whole) {
    Declaration declared = found.declared;
    ProjectFolder folder = ProjectFolder.of(found.runner, declared);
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
}
