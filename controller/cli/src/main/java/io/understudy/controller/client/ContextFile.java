package io.understudy.controller.client;

import com.google.common.collect.ImmutableList;
import io.understudy.files.AtomicFile;
import io.understudy.settings.ConfigException.Problem;
import io.understudy.settings.Document;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.representer.Representer;

/**
 * Reads and writes the file of contexts. Strict: an unknown key is an error that names the nearest
 * known one, and all problems are reported at once.
 */
public final class ContextFile {
  private static final String CURRENT = "current-context";
  private static final String CONTEXTS = "contexts";
  private static final String ENDPOINTS = "endpoints";
  private static final String CERTIFICATE = "certificate";
  private static final String KEY = "key";
  private static final String AUTHORITY = "authority";
  private static final Format<String> ENDPOINT =
      Format.TEXT.within("host:port", text -> Endpoint.parse(text).isPresent());

  /** Where a bundle puts the files of its host's operators. */
  public static final Path INSTALLED = Path.of("/etc/understudy/operators");

  private static final long BYTES_MAX = 1 << 20;

  private ContextFile() {}

  /** The option, else {@code UNDERSTUDY_CONFIG}, else the user's configuration folder. */
  public static Path locate(Optional<Path> option, Map<String, String> environment, Path home) {
    if (option.isPresent()) {
      return option.get();
    }
    String named = environment.getOrDefault("UNDERSTUDY_CONFIG", "");
    if (!named.isEmpty()) {
      return Path.of(named);
    }
    String folder = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path base = folder.isEmpty() ? home.resolve(".config") : Path.of(folder);
    return base.resolve("understudy").resolve("config.yaml");
  }

  /**
   * That file if it exists or a variable names it. Otherwise the installed file of the operator who
   * has the user's name, also under sudo, or else the only one that the user can read.
   */
  public static Path orInstalled(Path own, Map<String, String> environment, Path installed) {
    if (Files.exists(own) || !environment.getOrDefault("UNDERSTUDY_CONFIG", "").isEmpty()) {
      return own;
    }
    String user = environment.getOrDefault("SUDO_USER", environment.getOrDefault("USER", ""));
    List<Path> readable = new ArrayList<>();
    try (DirectoryStream<Path> operators = Files.newDirectoryStream(installed)) {
      for (Path operator : operators) {
        Path file = operator.resolve("config.yaml");
        if (Files.isReadable(file)) {
          if (operator.equals(installed.resolve(user))) {
            return file;
          }
          readable.add(file);
        }
      }
    } catch (IOException _) {
      return own;
    }
    return readable.size() == 1 ? readable.getFirst() : own;
  }

  /** Reads the file; without one there are no contexts. */
  public static Contexts readOrEmpty(Path file) {
    return Files.exists(file) ? read(file) : new Contexts(file, Optional.empty(), Map.of());
  }

  /** Reads the file, which has to exist. */
  public static Contexts read(Path file) {
    String text;
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw Failure.usage(file + ": larger than 1 MiB (expected: a file of contexts)");
      }
      text = Files.readString(file);
    } catch (NoSuchFileException e) {
      throw Failure.usage(file + ": no such file; " + remedy(INSTALLED));
    } catch (AccessDeniedException e) {
      throw Failure.usage(
          file
              + ": belongs to another user. If this is your operator's file, run `install.sh --user"
              + " OPERATOR=YOU` from this host's bundle to own it");
    } catch (CharacterCodingException e) {
      throw Failure.usage(
          file
              + ": is not UTF-8 text; save it as UTF-8, or create it again with `understudy config"
              + " set-context`");
    } catch (IOException e) {
      throw Failure.usage(file + ": cannot be read (" + e.getMessage() + ")");
    }
    return parse(file, text);
  }

  /** How to get a file of contexts, considering those that bundles have installed. */
  static String remedy(Path installed) {
    try (DirectoryStream<Path> operators = Files.newDirectoryStream(installed)) {
      for (Path operator : operators) {
        Path ready = operator.resolve("config.yaml");
        if (Files.isReadable(ready)) {
          return "this host has one: add `--config " + ready + "`";
        }
      }
    } catch (IOException e) {
      // There is none, or it is not for this user.
    }
    return "create it with `understudy config set-context NAME --endpoint HOST:PORT --certificate"
        + " FILE --key FILE --authority FILE`";
  }

  /** Replaces the file at once; its folder is made when needed. Comments in it are lost. */
  public static void write(Contexts contexts) {
    Path file = contexts.file().toAbsolutePath();
    try {
      Path folder = file.getParent();
      if (folder == null) {
        throw Failure.usage(file + ": is not a file name");
      }
      Files.createDirectories(folder);
      try (AtomicFile replacement = AtomicFile.beginConcurrently(file)) {
        try (OutputStream out = replacement.openPrivately()) {
          out.write(text(contexts).getBytes(StandardCharsets.UTF_8));
        }
        replacement.commit();
      }
    } catch (IOException e) {
      throw Failure.usage(file + ": cannot be written (" + e.getMessage() + ")");
    }
  }

  /** The file as this class writes it. */
  public static String text(Contexts contexts) {
    Map<String, Object> document = new LinkedHashMap<>();
    contexts.current().ifPresent(name -> document.put(CURRENT, name));
    Map<String, Object> byName = new LinkedHashMap<>();
    contexts.byName().forEach((name, settings) -> byName.put(name, describe(settings)));
    document.put(CONTEXTS, byName);
    return dump(document);
  }

  private static Map<String, Object> describe(Contexts.Settings settings) {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put(ENDPOINTS, settings.endpoints());
    keys.put(CERTIFICATE, settings.certificate());
    keys.put(KEY, settings.key());
    keys.put(AUTHORITY, settings.authority());
    return keys;
  }

  private static String dump(Map<String, Object> document) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    return new Yaml(new Representer(options), options).dump(document);
  }

  private static Contexts parse(Path file, String text) {
    Document document = Document.lenient(text);
    Section root = document.root();
    Map<String, Contexts.Settings> byName = new LinkedHashMap<>();
    root.section(CONTEXTS).named().forEach((name, keys) -> byName.put(name, settings(keys)));
    Optional<String> current =
        root.optional(CURRENT, Format.TEXT.within("a defined context", byName::containsKey));
    ImmutableList<Problem> problems = document.problems();
    if (!problems.isEmpty()) {
      throw Failure.usage(
          problems.stream()
              .map(Problem::toString)
              .collect(Collectors.joining("; ", file + ": ", "")));
    }
    return new Contexts(file, current, byName);
  }

  private static Contexts.Settings settings(Section keys) {
    ImmutableList<String> endpoints = keys.list(ENDPOINTS, ENDPOINT, ImmutableList.of());
    if (endpoints.isEmpty() && keys.sound(ENDPOINTS)) {
      keys.missing(ENDPOINTS, "a list of host:port");
    }
    return new Contexts.Settings(
        endpoints,
        keys.required(CERTIFICATE, Format.TEXT),
        keys.required(KEY, Format.TEXT),
        keys.required(AUTHORITY, Format.TEXT));
  }
}
