package io.understudy.lab.process;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The built project that the lab's programs come from.
 *
 * @param root where the modules are
 */
public record Installation(Path root) {
  /** The module that plays IBKR and its gateway program. */
  public static final String BROKER = "ops/proof/broker";

  private static final String PROPERTY = "understudy.root";

  /** The one that the scripts name, else the one that the working directory is in. */
  public static Installation find() {
    String named = System.getProperty(PROPERTY, "");
    Path start = Path.of(named).toAbsolutePath();
    for (Path path = start; path != null; path = path.getParent()) {
      if (Files.exists(path.resolve(BROKER).resolve("pom.xml"))) {
        return new Installation(path);
      }
    }
    throw new LabException(start + " is not inside the project; run the lab by ops/demo");
  }

  /**
   * For java's {@code -cp}: jars, since only these know their version, and can be in an archive.
   */
  public String classPath(String module) {
    Path target = root.resolve(module).resolve("target");
    if (!Files.isDirectory(target.resolve("lib"))) {
      throw new LabException(module + " is not built; run mvn package, or ops/demo, which does");
    }
    return jar(target) + ":" + target.resolve("lib") + "/*";
  }

  /** Options for a JVM to share the loaded classes of that program with its next runs. */
  ImmutableList<String> sharedClasses(String mainClass) {
    Path folder = root.resolve("target/lab/classes");
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot make " + folder, e);
    }
    return ImmutableList.of(
        "-XX:+AutoCreateSharedArchive",
        "-XX:SharedArchiveFile=" + folder.resolve(mainClass + ".jsa"),
        "-Xlog:disable",
        "-Xlog:all=error:stderr");
  }

  /** The start script of the daemon. */
  public Path daemon() {
    return root.resolve("node/bin/understudyd");
  }

  /** The start script of a coordination server. */
  public Path coordinationServer() {
    return root.resolve("node/bin/understudy-zookeeper");
  }

  public Path undertaker() {
    return root.resolve("node/bin/undertaker");
  }

  public Path commandLine() {
    return root.resolve("controller/bin/understudy");
  }

  /** The module's own jar, not one with a part of it. */
  private static Path jar(Path target) {
    try (Stream<Path> files = Files.list(target)) {
      ImmutableList<Path> jars =
          files
              .filter(
                  file -> file.getFileName().toString().matches("understudy-[a-z]+-[0-9.]+.jar"))
              .collect(ImmutableList.toImmutableList());
      if (jars.size() != 1) {
        throw new LabException(target + " should hold one jar of the module, and holds " + jars);
      }
      return jars.getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot list " + target, e);
    }
  }
}
