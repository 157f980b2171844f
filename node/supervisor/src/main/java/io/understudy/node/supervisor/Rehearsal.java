package io.understudy.node.supervisor;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks and compares a small project, so that the JVM can keep its classes in a start-up cache. It
 * takes only steps that read. The start script puts a played Docker on the PATH.
 */
final class Rehearsal {
  private static final String ENGINE = "start-up-rehearsal";
  private static final String GATEWAY = ENGINE + ".gateway";

  private static final String COMPOSE_FILE =
      """
      services:
        gateway:
          image: gateway
          volumes: ["settings:/settings"]
        trader:
          build: .
          env_file: .env
      """;

  /** As Compose prints it. */
  private static final String RESOLVED =
      """
      {"name": "rehearsal", "networks": {"default": {"name": "rehearsal_default"}},
       "volumes": {"settings": {"name": "rehearsal_settings"}},
       "services": {
        "gateway": {"image": "gateway", "networks": {"default": null}, "environment": {"TWS_USERID": "a"},
          "ports": [{"target": 4000, "published": "4000", "protocol": "tcp"}],
          "volumes": [{"type": "volume", "source": "settings", "target": "/settings"}]},
        "trader": {"build": {"context": "HERE", "dockerfile": "Dockerfile"}, "networks": {"default": null},
          "restart": "always", "depends_on": {"gateway": {"condition": "service_started"}},
          "ports": [{"target": 8000, "published": "8000", "protocol": "tcp"}],
          "volumes": [{"type": "bind", "source": "HERE/state", "target": "/state"},
            {"type": "bind", "source": "HERE/code", "target": "/code", "read_only": true}]}}}
      """;

  private static final String DECLARATION =
      """
      compose=%1$s/project/compose.yaml
      run=%1$s/run/%2$s
      shared_override=%1$s/override/rehearsal/override.yaml
      bridge=br-rehearsal
      stop_seconds=10
      """;

  private final Path folder;

  private Rehearsal(Path folder) {
    this.folder = folder;
  }

  /** The argument is a private folder; files are left there. */
  public static void main(String[] arguments) throws IOException {
    Rehearsal rehearsal = new Rehearsal(Path.of(arguments[0]).toAbsolutePath());
    rehearsal.writeFiles();
    for (String agent : List.of(ENGINE, GATEWAY)) {
      for (String verb : List.of("preview", "check", "volumes")) {
        var _ = rehearsal.run(agent, verb);
      }
    }
    System.setIn(new ByteArrayInputStream(rehearsal.run(ENGINE, "sync", "describe")));
    var _ = rehearsal.run(ENGINE, "sync", "plan");
  }

  private void writeFiles() throws IOException {
    Path project = folder.resolve("project");
    Files.createDirectories(project.resolve("state"));
    Files.writeString(Files.createDirectory(project.resolve("code")).resolve("trader"), "code");
    Files.writeString(project.resolve("compose.yaml"), COMPOSE_FILE);
    Files.writeString(project.resolve("resolved.json"), RESOLVED.replace("HERE", "" + project));
    Files.writeString(project.resolve(".env"), "RISK=1\n");
    Files.writeString(project.resolve("Dockerfile"), "FROM base\nCOPY code /code\n");
    Files.writeString(
        folder.resolve("engine-" + ENGINE + ".conf"),
        DECLARATION.formatted(folder, ENGINE)
            + "gateway_service=gateway\nstate=(%1$s/state)\nstays='%1$s/logs'\n"
                .formatted(project));
    Files.writeString(
        folder.resolve("engine-" + GATEWAY + ".conf"),
        DECLARATION.formatted(folder, GATEWAY)
            + "own_service=gateway\npublished=127.0.0.1:5001\napi_port=4000\n");
  }

  /** Returns what it has printed. */
  private byte[] run(String... words) throws IOException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed));
    String[] line = Stream.concat(Stream.of("" + folder), Stream.of(words)).toArray(String[]::new);
    if (Main.run(line) != 0) {
      throw new IOException("the rehearsal of " + List.of(words) + " has failed");
    }
    return printed.toByteArray();
  }
}
