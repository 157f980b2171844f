package io.understudy.bundle.foreign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A container as {@code docker inspect} shows it. That includes secrets. */
final class DockerContainer {
  private final JsonNode shown;

  private DockerContainer(JsonNode shown) {
    this.shown = shown;
  }

  /**
   * Those that run first, and among them those with the most files, then the newest. Empty if
   * Docker does not answer.
   */
  static Optional<List<DockerContainer>> all(HostTools tools) {
    // One by one, because a container may be removed meanwhile.
    return tools
        .output("docker", "ps", "--all", "--quiet")
        .map(ids ->
            ids.lines()
                .flatMap(id ->
                    tools.output("docker", "inspect", id).flatMap(DockerContainer::json).stream())
                .map(list -> new DockerContainer(list.path(0)))
                .sorted(
                    Comparator.comparing((DockerContainer each) -> !each.runs())
                        .thenComparingInt(each -> -each.files().size()))
                .toList());
  }

  static Optional<JsonNode> json(String text) {
    try {
      return Optional.of(new JsonMapper().readTree(text));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  String name() {
    return shown.path("Name").asText().replace("/", "");
  }

  boolean runs() {
    return shown.at("/State/Running").asBoolean();
  }

  String label(String name) {
    return shown.at("/Config/Labels/com.docker.compose." + name).asText();
  }

  Path folder() {
    return Path.of(label("project.working_dir"));
  }

  List<Path> paths(String label) {
    return Splitter.on(',')
        .omitEmptyStrings()
        .splitToStream(label("project." + label))
        .map(path -> folder().resolve(path).normalize())
        .toList();
  }

  /** The compose files and the files of variables that it was started from. */
  List<Path> files() {
    return Stream.concat(paths("config_files").stream(), paths("environment_file").stream())
        .toList();
  }

  String image() {
    return shown.at("/Config/Image").asText();
  }

  boolean isOn(String network) {
    return shown.at("/NetworkSettings/Networks").has(network);
  }

  boolean has(String variable, String value) {
    return variables().anyMatch((variable + "=" + value)::equals);
  }

  private Stream<String> variables() {
    return Streams.stream(shown.at("/Config/Env")).map(JsonNode::asText);
  }

  /** The names of what it runs with, and Compose would now give that service otherwise. */
  List<String> differences(JsonNode service) {
    List<String> names = new ArrayList<>();
    for (Map.Entry<String, JsonNode> variable : service.path("environment").properties()) {
      String name = variable.getKey();
      if (variable.getValue().isNull()
          ? variables().anyMatch(each -> each.startsWith(name + "="))
          : !has(name, variable.getValue().asText().replace("$$", "$"))) {
        names.add(name);
      }
    }
    ImmutableMap.of("image", "/Config/Image", "command", "/Config/Cmd")
        .forEach((key, own) -> {
          if (service.hasNonNull(key)
              && !service
                  .path(key)
                  .toString()
                  .replace("$$", "$")
                  .equals(shown.at(own).toString())) {
            names.add("its " + key);
          }
        });
    List<Path> sources =
        shown.path("Mounts").findValuesAsText("Source").stream().map(Path::of).toList();
    for (JsonNode mount : service.path("volumes")) {
      if (mount.path("type").asText().equals("bind")
          && !sources.contains(Path.of(mount.path("source").asText()).normalize())) {
        names.add("the folder at " + mount.path("target").asText());
      }
    }
    return names;
  }

  /** Some of the files that it has added outside its mounts, without those of any system. */
  List<String> ownFiles(HostTools tools) {
    List<String> mounts = shown.path("Mounts").findValuesAsText("Destination");
    return tools
        .output("docker", "diff", name())
        .orElse("")
        .lines()
        .filter(line ->
            line.matches(
                "A /(?!(tmp|run|etc|usr/s?bin|sbin|var/(run|tmp|cache|log))(/|$))(?!.*(__pycache__|/[.]cache|docker-init)).*"))
        .map(line -> line.substring(2))
        .filter(path -> mounts.stream().noneMatch(mount -> (mount + "/").startsWith(path + "/")))
        .sorted()
        .limit(3)
        .toList();
  }
}
