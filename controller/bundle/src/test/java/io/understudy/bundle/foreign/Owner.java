package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Someone who imports a project, changes something, and tries again. Docker is played. */
final class Owner {
  static final String GATEWAY =
      "gw: {image: gnzsnz/ib-gateway, environment: {TWS_USERID: anna, TRADING_MODE: live}}";

  private final Map<String, String> shell = new HashMap<>();
  private final List<String> containers = new ArrayList<>();
  private Path folder;
  private List<String> named = List.of("compose.yml");
  private Optional<Mode> mode = Optional.empty();
  private boolean keep;
  private boolean hasCompose;

  Owner(Path root) throws IOException {
    folder = Files.createTempDirectory(root, "case");
    services(GATEWAY);
  }

  @CanIgnoreReturnValue
  Owner file(String name, String... lines) {
    try {
      Files.createDirectories(folder.resolve(name).resolveSibling(""));
      Files.writeString(folder.resolve(name), String.join("\n", lines) + "\n");
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String text(String name) {
    try {
      return Files.readString(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @CanIgnoreReturnValue
  Owner services(String... services) {
    return file("compose.yml", "services:", String.join("\n", services).indent(2));
  }

  /** Replaces a text of compose.yml. */
  @CanIgnoreReturnValue
  Owner edits(String former, String next) {
    if (!text("compose.yml").contains(former)) {
      throw new IllegalArgumentException(former);
    }
    return file("compose.yml", text("compose.yml").replace(former, next));
  }

  /** Gives the gateway further keys. */
  @CanIgnoreReturnValue
  Owner adds(String keys) {
    return edits("gw: {", "gw: {" + keys + ", ");
  }

  /** Gives the gateway further variables. */
  @CanIgnoreReturnValue
  Owner sets(String variables) {
    return edits("environment: {", "environment: {" + variables + ", ");
  }

  @CanIgnoreReturnValue
  Owner names(String... files) {
    named = List.of(files);
    return this;
  }

  @CanIgnoreReturnValue
  Owner movesTo(String name) {
    String project = text("compose.yml");
    folder = folder.resolve(name).normalize();
    return file("compose.yml", project);
  }

  @CanIgnoreReturnValue
  Owner keeps(boolean keep) {
    this.keep = keep;
    return this;
  }

  @CanIgnoreReturnValue
  Owner chooses(Mode... mode) {
    this.mode = Stream.of(mode).findFirst();
    return this;
  }

  @CanIgnoreReturnValue
  Owner exports(String name, String value) {
    shell.put(name, value);
    return this;
  }

  /**
   * From now on Compose answers, with the file resolved.json. Where it gets the variables of the
   * shell, it answers with in-shell.json if that exists.
   */
  @CanIgnoreReturnValue
  Owner hasCompose(String mode) {
    hasCompose = true;
    return file("resolved.json", resolved(mode));
  }

  static String resolved(String mode) {
    return """
    {"name": "desk", "services": {"bot": {"image": "bot"},
      "gw": {"image": "gnzsnz/ib-gateway", "environment": {"TWS_USERID": "anna", "TRADING_MODE": "%s"}}}}
    """
        .formatted(mode);
  }

  /** A container of the live gateway runs, from these files of the folder. */
  @CanIgnoreReturnValue
  Owner runs(String project, String... files) {
    return runsImage("gnzsnz/ib-gateway", "anna", project, files);
  }

  @CanIgnoreReturnValue
  Owner runsImage(String image, String user, String project, String... files) {
    List<Path> paths = Stream.of(files).map(folder::resolve).toList();
    containers.add(
        """
        [{"Name": "/%1$s-gw-1", "State": {"Running": true}, "NetworkSettings": {"Networks": {"%1$s_default": {}}},
          "Config": {"Image": "%2$s", "Env": ["TWS_USERID=%3$s", "TRADING_MODE=live"], "Labels": {
            "com.docker.compose.project": "%1$s", "com.docker.compose.service": "gw",
            "com.docker.compose.project.working_dir": "%4$s", "com.docker.compose.project.config_files": "%5$s"}}}]
        """
            .formatted(
                project,
                image,
                user,
                paths.getFirst().getParent(),
                String.join(",", paths.stream().map(Path::toString).toList())));
    return this;
  }

  /** Changes what Docker shows of the last container. */
  @CanIgnoreReturnValue
  Owner alters(String former, String next) {
    containers.add(containers.removeLast().replace(former, next));
    return this;
  }

  @CanIgnoreReturnValue
  Owner removesContainer() {
    containers.removeLast();
    return this;
  }

  private Optional<String> output(String... command) {
    String line = String.join(" ", command);
    if (line.startsWith("docker ps")) {
      return Optional.of(
          String.join(
              "\n", IntStream.range(0, containers.size()).mapToObj(String::valueOf).toList()));
    }
    if (line.startsWith("docker inspect")) {
      return Optional.of(containers.get(Integer.parseInt(command[2])));
    }
    if (!hasCompose || !line.contains("docker compose")) {
      return Optional.empty();
    }
    boolean inShell = line.contains("--unset") && Files.exists(folder.resolve("in-shell.json"));
    return Optional.of(text(inShell ? "in-shell.json" : "resolved.json"));
  }

  Import imports() throws ConfigException {
    return Import.of(
        named.stream().map(folder::resolve).toList(),
        new Import.Choices(mode, Optional.empty(), keep),
        shell,
        this::output);
  }

  /** The cluster file of the import, read as {@code cluster check} reads it. */
  ClusterFile cluster() throws ConfigException, Format.Rejected {
    return draft().check("cluster.yaml");
  }

  ClusterDraft draft() throws ConfigException, Format.Rejected {
    return new ClusterDraft(
        "main",
        ClusterDraft.SUBNET_DEFAULT,
        ClusterDraft.SINGLE_HOST.parse("alpha"),
        ImmutableList.of(),
        ImmutableList.of(),
        "alpha",
        ImmutableList.of("anna"),
        ImmutableList.of(),
        imports().gateways());
  }
}
