package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Json;
import java.util.List;
import java.util.stream.Stream;

/**
 * The names of the files that a compose file makes Compose read, with their variables as they are
 * written. What Compose resolves no longer has them.
 *
 * @param extended the compose files whose services it extends
 */
public record ComposeText(
    List<String> envFiles, List<String> labelFiles, List<String> extended, List<Include> includes) {
  /**
   * An entry of {@code include}.
   *
   * @param folder its {@code project_directory}, if it has one
   */
  public record Include(List<String> files, List<String> envFiles, List<String> folder) {}

  public static ComposeText of(String file) {
    List<Json> documents = YamlText.documents(file);
    List<Json> services =
        documents.stream()
            .flatMap(each -> each.get("services").fields().values().stream())
            .toList();
    return new ComposeText(
        namesAt(services, "env_file"),
        namesAt(services, "label_file"),
        namesAt(services, "extends", "file"),
        documents.stream()
            .flatMap(each -> each.get("include").items().stream())
            .map(entry ->
                new Include(
                    namesIn(entry),
                    namesIn(entry.get("env_file")),
                    namesIn(entry.get("project_directory"))))
            .toList());
  }

  /** Those that only Compose can tell. */
  public List<String> namesWithVariables() {
    return Stream.concat(
            Stream.of(envFiles, labelFiles, extended),
            includes.stream().flatMap(each -> Stream.of(each.files, each.envFiles, each.folder)))
        .flatMap(List::stream)
        .filter(name -> name.contains("$"))
        .distinct()
        .toList();
  }

  private static List<String> namesAt(List<Json> services, String... key) {
    return services.stream().flatMap(service -> namesIn(service.get(key)).stream()).toList();
  }

  /** A name, the long form with its {@code path}, or a list of those. */
  private static List<String> namesIn(Json value) {
    Json named = value.get("path").isPresent() ? value.get("path") : value;
    return Stream.concat(
            named.findText().stream(),
            named.items().stream().flatMap(item -> namesIn(item).stream()))
        .toList();
  }
}
