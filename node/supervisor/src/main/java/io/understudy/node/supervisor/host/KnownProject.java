package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.rules.ComposeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The project that Compose has resolved last in this process, with a digest of all that decides it.
 * So a takeover need not resolve again what the standby has resolved before.
 */
record KnownProject(String inputs, Compose.Config config) {
  private static final int FILE_BYTES_MAX = 1 << 20;

  /** With these, only Compose knows which files it reads. */
  private static final Pattern OTHER_FILES = Pattern.compile("\\b(include|extends)[\"']?\\s*:");

  /** Empty for a project that uses the engine's variables, or whose files are not certain. */
  static Optional<String> inputsOf(Compose compose) {
    List<Path> files = new ArrayList<>(compose.files());
    if (files.isEmpty() || !compose.program().isModern()) {
      return Optional.empty();
    }
    Path folder = compose.projectFolder();
    for (Path file : compose.files()) {
      Optional<List<String>> named = read(file).flatMap(KnownProject::filesNamedIn);
      if (named.isEmpty()) {
        return Optional.empty();
      }
      named.get().forEach(name -> files.add(folder.resolve(name)));
    }
    files.addAll(compose.envFiles());
    files.add(folder.resolve(".env"));

    Map<String, String> variables = new TreeMap<>(compose.withoutEngineVariables().variables());
    StringBuilder inputs = new StringBuilder(compose.declared().folder() + "\0" + variables);
    for (Path file : files) {
      Optional<String> text = Files.notExists(file) ? Optional.of("\0") : read(file);
      if (text.filter(found -> !found.contains(Compose.ENGINE_PREFIX)).isEmpty()) {
        return Optional.empty();
      }
      inputs.append("\0").append(file).append("\0").append(text.get());
    }
    return Optional.of(Sha256.of(inputs.toString()));
  }

  /** Empty unless each has a plain name. Beside a link, two dots may mean either of two folders. */
  private static Optional<List<String>> filesNamedIn(String bytes) {
    if (OTHER_FILES.matcher(bytes).find()) {
      return Optional.empty();
    }
    ComposeText text = ComposeText.of(new String(bytes.getBytes(ISO_8859_1), UTF_8));
    List<String> names = new ArrayList<>(text.envFiles());
    names.addAll(text.labelFiles());
    boolean isOverlooked =
        (bytes.contains("env_file") && text.envFiles().isEmpty())
            || (bytes.contains("label_file") && text.labelFiles().isEmpty());
    return !isOverlooked
            && names.stream().allMatch(name -> name.matches("[\\w./@+ -]+") && !name.contains(".."))
        ? Optional.of(names)
        : Optional.empty();
  }

  /** Never a pipe, which a secret manager may serve. */
  private static Optional<String> read(Path file) {
    try {
      return Files.isRegularFile(file) && Files.size(file) < FILE_BYTES_MAX
          ? Optional.of(Files.readString(file, ISO_8859_1))
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
