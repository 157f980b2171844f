package io.understudy.settings.gateway;

import io.understudy.settings.Format;
import java.net.URI;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How the values of {@code engine} are written. Names and paths end up in root's units and scripts,
 * so they contain no character that systemd, a shell or rsync would interpret.
 */
public final class EngineFormats {
  private static final String UNIT_FORM = "^\\w[\\w.-]{0,99}(@[\\w.-]{1,99})?\\.(service|timer)$";
  private static final String PATH_FORM = "^(/\\.?\\w[\\w.+-]{0,99}){1,16}/?$";
  private static final String VOLUME_FORM = "^[A-Za-z0-9][\\w.-]{1,99}$";
  private static final String PATTERN_FORM = "^([\\w.+*?-]{1,100}|(/[\\w.+*?-]{1,100}){1,24})/?$";
  private static final String LOCAL_FORM = "^(\\w[\\w.-]{0,99}:)?(/[\\w.+*?-]{1,100}){1,24}/?$";
  private static final String URL_FORM =
      "^http://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?(/[\\w./~-]*)?$";

  /** What the cluster itself depends on. */
  private static final Pattern NEEDED_UNIT =
      Pattern.compile("(understudy|wg-quick@|systemd-).*|(docker|containerd|podman|sshd?)\\.\\w+");

  /** A folder of state is replaced as a whole, which none of these survives. */
  private static final Pattern SYSTEM_FOLDER =
      Pattern.compile(
          "/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr(?!/local/[^/]+/))(/.*)?"
              + "|/(home|media|mnt|opt|root|srv|tmp|var(/(cache|lib|log|run|spool|tmp))?)"
              + "|/var/lib/(docker(/volumes)?|containers(/storage(/volumes)?)?)"
              + "|/var/lib/(dpkg|systemd|understudy[^/]*)(/.*)?");

  private static final Format<String> PATH =
      new Format<>(
          "an absolute path on the nodes, made of letters, digits and . _ + -",
          "/placeholder",
          EngineFormats::path,
          path -> path);

  static final Type.Single<String> UNIT =
      Type.matching(
          new Format<>(
              "a system unit like engine.service or job.timer",
              "placeholder.service",
              EngineFormats::unit,
              unit -> unit),
          UNIT_FORM);

  static final Type.Single<String> FILE = Type.matching(PATH, PATH_FORM);

  static final Type.Single<String> FOLDER =
      Type.matching(
          new Format<>(
              PATH.expected() + ", or the name of a Docker volume",
              PATH.placeholder(),
              EngineFormats::folder,
              path -> path),
          PATH_FORM + "|" + VOLUME_FORM);

  static final Type.Single<String> CODE =
      Type.matching(
          new Format<>(
              FOLDER.format().expected(), PATH.placeholder(), EngineFormats::place, path -> path),
          PATH_FORM + "|" + VOLUME_FORM);

  static final Type.Single<String> LOCAL =
      Type.matching(
          new Format<>(
              "an absolute path on the nodes, the name of a Docker volume, or SERVICE:/PATH for a volume without a name; write * for other characters than letters, digits and . _ + -",
              PATH.placeholder(),
              EngineFormats::local,
              pattern -> pattern),
          LOCAL_FORM + "|" + VOLUME_FORM);

  static final Type.Single<String> PATTERN =
      Type.matching(
          new Format<>(
              "a name like \"*.log\", or an absolute path like /opt/engine/state/ticks; write ? for other characters than letters, digits and . _ + -",
              "placeholder",
              EngineFormats::pattern,
              pattern -> pattern),
          PATTERN_FORM);
  static final Type.Single<URI> URL =
      new Type.Single<>(
          Format.HTTP_URI.within(
              "http://HOST:PORT/PATH, without a query",
              url ->
                  url.toString().matches(URL_FORM) && url.getPort() != 0 && url.getPort() < 65536),
          Map.of("type", "string", "pattern", URL_FORM));

  static final Type.Single<String> COMPOSE_VARIABLE =
      text(
          "NAME=VALUE for COMPOSE_FILE, COMPOSE_ENV_FILES, COMPOSE_PROFILES, COMPOSE_PROJECT_NAME, HOME or USER, made of letters, digits and . _ + - / : ,",
          "(COMPOSE_(FILE|ENV_FILES|PROFILES|PROJECT_NAME)|HOME|USER)=[\\w./+:,-]*");
  static final Type.Single<String> SETTING =
      text("NAME=VALUE, made of letters, digits and spaces", "\\w+=[\\w ]*");

  private EngineFormats() {}

  private static Type.Single<String> text(String expected, String form) {
    return Type.matching(Format.text(expected, form), "^" + form + "$");
  }

  /** Whether {@code engine.state} may name that path. */
  public static boolean mayBeState(String path) {
    return path.matches(PATH_FORM) && !SYSTEM_FOLDER.matcher(path).matches();
  }

  /** Whether {@code engine.code} may name that path. */
  public static boolean mayBeCode(String path) {
    return path.matches(PATH_FORM);
  }

  private static String unit(String text) throws Format.Rejected {
    if (!text.matches(UNIT_FORM)) {
      throw new IllegalArgumentException(text);
    }
    if (NEEDED_UNIT.matcher(text).matches()) {
      throw new Format.Rejected(
          text + " must also run on a standby (name only the engine's units)");
    }
    return text;
  }

  private static String path(String text) {
    if (!text.matches(PATH_FORM)) {
      throw new IllegalArgumentException(text);
    }
    return text.replaceFirst("/$", "");
  }

  private static String pattern(String text) throws Format.Rejected {
    if (!text.matches(PATTERN_FORM)) {
      throw new IllegalArgumentException(text);
    }
    if (text.matches("[*/]+")) {
      throw new Format.Rejected(text + " would exclude all state (name the logs or market data)");
    }
    return text.replaceFirst("/$", "");
  }

  private static String place(String text) {
    return text.matches(VOLUME_FORM) ? "/var/lib/docker/volumes/" + text + "/_data" : path(text);
  }

  private static String local(String text) throws Format.Rejected {
    if (!text.matches(LOCAL_FORM)) {
      return place(text);
    }
    if (text.matches("[*/]+|.*/\\.\\.?(/.*)?")) {
      throw new Format.Rejected(text + " names no place (write its path, without . and ..)");
    }
    return text.replaceFirst("/$", "");
  }

  private static String folder(String text) throws Format.Rejected {
    String path = place(text);
    if (SYSTEM_FOLDER.matcher(path).matches()) {
      throw new Format.Rejected(
          path + " belongs to the system (name a folder that holds only the engine's state)");
    }
    return path;
  }
}
