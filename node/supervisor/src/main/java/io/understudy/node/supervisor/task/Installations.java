package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Declaration;
import java.nio.file.Path;
import java.util.Optional;

/** Reads what the bundle declares for one agent. Any thread. */
public final class Installations {
  private final Bundle bundle;

  /** The bundle's file disappears before this program ends. */
  private volatile Declaration last;

  public Installations(Bundle bundle, Declaration declared) {
    this.bundle = bundle;
    this.last = declared;
  }

  public Bundle bundle() {
    return bundle;
  }

  public RunFolder files() {
    return new RunFolder(last.run());
  }

  public boolean isGateway() {
    return last.isGateway();
  }

  public Installation read() {
    Declaration declared = declared();
    return new Installation(declared, exists(declared.unadopted()), exists(declared.placing()));
  }

  private static boolean exists(Optional<Path> marker) {
    return marker.filter(file -> file.toFile().exists()).isPresent();
  }

  /** Most requests read this file, so only a new text is parsed. */
  private Declaration declared() {
    Declaration before = last;
    last =
        HostFiles.read(bundle.file(bundle.name()))
            .map(text ->
                text.equals(before.text()) ? before : Declaration.parse(before.name(), text))
            .filter(Declaration::isUsable)
            .orElse(before);
    return last;
  }

  /** That of the run, or else the bundle's. */
  Declaration current() {
    return files().startedAs(bundle.name()).orElseGet(this::declared);
  }
}
