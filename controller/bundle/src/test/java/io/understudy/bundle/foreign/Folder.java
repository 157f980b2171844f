package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The folder of another program's user, in which import runs. */
final class Folder {
  static final String PASSWORD = "Pw7-x.y";

  private final Path path;
  private final Map<String, String> shell = new HashMap<>();
  private Optional<Mode> mode = Optional.empty();

  Folder(Path root) throws IOException {
    path = Files.createTempDirectory(root, "case");
  }

  @CanIgnoreReturnValue
  Folder file(String name, String... lines) throws IOException {
    var _ = Files.createDirectories(path.resolve(name).resolveSibling(""));
    var _ = Files.writeString(path.resolve(name), String.join("\n", lines) + "\n");
    return this;
  }

  /** Writes compose.yml with ib-gateway-docker, a user name, and these lines of the service. */
  @CanIgnoreReturnValue
  Folder gateway(String variables, String... lines) throws IOException {
    return file(
        "compose.yml",
        "services:",
        "  gateway:",
        "    image: ghcr.io/gnzsnz/ib-gateway:stable",
        "    environment: {TWS_USERID: trader01, " + variables + "}",
        String.join("\n", lines).indent(4));
  }

  @CanIgnoreReturnValue
  Folder shell(String name, String value) {
    shell.put(name, value);
    return this;
  }

  @CanIgnoreReturnValue
  Folder mode(Mode asked) {
    mode = Optional.of(asked);
    return this;
  }

  Import kept(String name) throws ConfigException {
    return Import.of(
        List.of(path.resolve(name)), new Import.Choices(mode, Optional.empty(), true), shell);
  }

  Import imported(String... names) throws ConfigException {
    return Import.of(Arrays.stream(names).map(path::resolve).toList(), mode, shell);
  }

  /** The message of the refusal, without the folder's path. It must not show the password. */
  String refusal(String... names) {
    return String.valueOf(
            assertThatThrownBy(() -> imported(names))
                .isInstanceOf(ConfigException.class)
                .hasMessageNotContaining(PASSWORD)
                .actual()
                .getMessage())
        .replace(path + "/", "");
  }
}
