package io.understudy.controller;

import com.google.common.reflect.ClassPath;
import io.understudy.controller.verb.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The part of the {@link Rehearsal} that makes bundles. It reaches no host. */
final class ClusterRehearsal {
  /** Their work needs a host, so they are only loaded. */
  private static final String OF_HOSTS =
      "io\\.understudy\\.(controller\\.apply|bundle\\.doctor)\\..*";

  private ClusterRehearsal() {}

  /** Leaves files in that folder, and returns 0 if each command has succeeded. */
  static int run(Path folder) throws IOException {
    for (ClassPath.ClassInfo each :
        ClassPath.from(ClassLoader.getSystemClassLoader()).getAllClasses()) {
      if (each.getName().matches(OF_HOSTS)) {
        var _ = each.load();
      }
    }
    Environment environment = Main.system(Map.of());
    String file = "" + folder.resolve("cluster.yaml");
    String bundles = "--out=" + folder.resolve("bundles");
    String[] init = {
      "cluster",
      "init",
      file,
      "--primary=alpha=192.0.2.1",
      "--standby=beta=192.0.2.2",
      "--witness=gamma=192.0.2.3",
      "--operator=anna"
    };
    return Commands.execute(environment, init)
        + Commands.execute(environment, "cluster", "render", "--file", file, bundles)
        + Commands.execute(environment, "cluster", "diff", "--file", file, bundles);
  }
}
