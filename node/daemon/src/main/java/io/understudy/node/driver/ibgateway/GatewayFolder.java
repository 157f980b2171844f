package io.understudy.node.driver.ibgateway;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Longs;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The private directory of one gateway.
 *
 * <pre>
 *   gateway.pid     which process of ours runs
 *   agent.socket    where the agent connects
 *   picture.socket  hands out pictures of the windows
 *   show.socket, input.socket   of the VNC servers, until the daemon has connected
 *   display.key     who may connect to the display
 *   closing         until when the program may close after the daemon's death; written by the agent
 *   api-port        the port that the program's own settings name, as far as we have set it
 *   refused         the installation whose version IBKR has refused
 *   warning-SUBJECT what IBKR has announced about the version or the password
 *   declared-KEY    the operator's file has or once had that key
 *   diagnosis/      pictures of logins that went wrong
 *   settings/       the program's own, kept: it also holds its logs
 * </pre>
 */
final class GatewayFolder {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayFolder.class);

  /** The program writes this file into a folder for each username. */
  private static final String RESTART = "autorestart";

  private static final String API_PORT = "api-port";
  private static final String REFUSED = "refused";
  private static final String WARNING = "warning-";
  private static final String DECLARED = "declared-";
  private static final Pattern PEER = Pattern.compile("(?m)^Peer=([\\w.-]{1,253}):(\\d{1,5})\\s*$");
  private static final Pattern ZONE = Pattern.compile("(?m)^TimeZone=(\\S+)");
  private static final int INI_BYTES_MAX = 65_536;

  /** The longest path of a Unix socket, without the terminating zero byte. */
  private static final int SOCKET_PATH_MAX = 107;

  private final Path base;

  GatewayFolder(Path stateDirectory, GatewayId gateway) {
    this.base =
        stateDirectory.toAbsolutePath().normalize().resolve("ib-gateway").resolve(gateway.value());
  }

  Path base() {
    return base;
  }

  Path settings() {
    return base.resolve("settings");
  }

  Path diagnosis() {
    return base.resolve("diagnosis");
  }

  Path pidFile() {
    return base.resolve("gateway.pid");
  }

  Path socket() {
    return base.resolve("agent.socket");
  }

  Path pictures() {
    return base.resolve("picture.socket");
  }

  Path closing() {
    return base.resolve("closing");
  }

  /**
   * The folder in which the program has left what it needs to log in by itself after its daily
   * restart; empty if there is none, or if it is uncertain.
   */
  Optional<String> restart() {
    ImmutableList<Path> folders = restartFolders();
    return folders.size() == 1
        ? Optional.of(settings().relativize(folders.getFirst()).toString())
        : Optional.empty();
  }

  /** Deletes the restart token, which the program uses at once or never. */
  void forgetRestart() {
    for (Path folder : restartFolders()) {
      Path file = folder.resolve(RESTART);
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        LOG.warn("Could not delete file={} reason=\"{}\"", file, e.getMessage());
      }
    }
  }

  private ImmutableList<Path> restartFolders() {
    try (Stream<Path> folders = Files.list(settings())) {
      return folders
          .filter(folder -> Files.isRegularFile(folder.resolve(RESTART)))
          .collect(ImmutableList.toImmutableList());
    } catch (IOException | UncheckedIOException _) {
      // There are no settings yet.
      return ImmutableList.of();
    }
  }

  /** The server at which the program logs in, once it has noted that in its settings. */
  Optional<HostAndPort> loginServer() {
    try {
      Matcher peer = PEER.matcher(ini());
      return peer.find()
          ? Optional.of(HostAndPort.fromParts(peer.group(1), Integer.parseInt(peer.group(2))))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The zone of the session, which the program notes at a login; in doubt, the machine's. */
  ZoneId zone() {
    try {
      Matcher zone = ZONE.matcher(ini());
      return zone.find() ? ZoneId.of(zone.group(1), ZoneId.SHORT_IDS) : ZoneId.systemDefault();
    } catch (IOException | DateTimeException _) {
      return ZoneId.systemDefault();
    }
  }

  private String ini() throws IOException {
    try (InputStream ini = Files.newInputStream(settings().resolve("jts.ini"))) {
      return new String(ini.readNBytes(INI_BYTES_MAX), StandardCharsets.ISO_8859_1);
    }
  }

  /** Whether the program was last seen with its API on that port: its settings keep it. */
  boolean hasPort(int port) {
    return notes(API_PORT, Integer.toString(port));
  }

  void keepPort(int port) {
    note(API_PORT, Integer.toString(port));
  }

  boolean isRefused(String installation) {
    return notes(REFUSED, installation);
  }

  void keepRefused(String installation) {
    note(REFUSED, installation);
  }

  /** The warning on that subject, if it was kept for the same scope. */
  Optional<Deadline> warning(String subject, String scope) {
    List<String> lines = Splitter.on('\n').limit(3).splitToList(noted(WARNING + subject));
    return lines.size() < 3 || !lines.getFirst().equals(scope)
        ? Optional.empty()
        : Optional.of(
            new Deadline(
                subject,
                lines.getLast().strip(),
                Optional.ofNullable(Longs.tryParse(lines.get(1))).map(Instant::ofEpochMilli)));
  }

  void keepWarning(String subject, String scope, Optional<Deadline> warning) {
    note(
        WARNING + subject,
        warning
            .map(said ->
                String.join(
                    "\n",
                    scope,
                    said.date().map(date -> "" + date.toEpochMilli()).orElse(""),
                    said.words()))
            .orElse(""));
  }

  private boolean notes(String file, String value) {
    return noted(file).strip().equals(value);
  }

  private String noted(String file) {
    try {
      return Files.readString(base.resolve(file));
    } catch (IOException _) {
      return "";
    }
  }

  private void note(String file, String value) {
    try {
      PrivateFiles.write(base.resolve(file), value + "\n");
    } catch (IOException _) {
      // The next login finds it out again.
    }
  }

  /** Notes that the operator's file has these keys; returns them with all that it had before. */
  ImmutableSet<String> everDeclared(ImmutableSet<String> keys) {
    ImmutableSet.Builder<String> all = ImmutableSet.<String>builder().addAll(keys);
    try (Stream<Path> files = Files.list(base)) {
      files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.startsWith(DECLARED))
          .forEach(name -> all.add(name.substring(DECLARED.length())));
      for (String key : keys) {
        PrivateFiles.write(base.resolve(DECLARED + key), "");
      }
    } catch (IOException | UncheckedIOException e) {
      // A value that is removed later then stays, and the status reports it as set by hand.
      LOG.warn("Could not note the declared keys directory={} reason=\"{}\"", base, e.getMessage());
    }
    return all.build();
  }

  Path displayKey() {
    return base.resolve("display.key");
  }

  /** The arguments by which program and display are recognised. */
  ImmutableSet<String> markers() {
    return ImmutableSet.of(OwnProcesses.marker(base), displayKey().toString());
  }

  /** Creates missing files, and sets what the driver relies on in the program's settings. */
  void prepare(Optional<ZoneId> zone) throws DriverException {
    if (pictures().toString().length() > SOCKET_PATH_MAX) {
      throw DriverException.permanentError(
          "The path "
              + pictures()
              + " is too long for a socket (at most "
              + SOCKET_PATH_MAX
              + " characters): choose a shorter state-directory in understudyd.yaml");
    }
    try {
      PrivateFiles.directory(base);
      PrivateFiles.directory(settings());
      Files.deleteIfExists(closing());
      Path file = settings().resolve("jts.ini");
      List<String> before = Files.exists(file) ? Files.readAllLines(file) : ImmutableList.of();
      PrivateFiles.write(file, String.join("\n", merged(before, zone)) + "\n");
    } catch (IOException e) {
      throw DriverException.transientError(
          "The gateway's directory " + base + " cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * The lines with our settings in place of others of the same names; the rest stays.
   *
   * @param zone empty to leave the program its own, so that its restart does not move
   */
  static ImmutableList<String> merged(List<String> lines, Optional<ZoneId> zone) {
    List<String> merged = new ArrayList<>(lines);
    // Every tool that drives the program needs its English texts.
    set(merged, "[Logon]", "Locale", "en");
    set(merged, "[Logon]", "displayedproxymsg", "1");
    set(merged, "[Logon]", "UseSSL", "true");
    set(merged, "[Logon]", "s3store", "true");
    zone.ifPresent(named -> set(merged, "[Logon]", "TimeZone", named.getId()));
    set(merged, "[IBGateway]", "ApiOnly", "true");
    set(merged, "[IBGateway]", "TrustedIPs", "127.0.0.1");
    return ImmutableList.copyOf(merged);
  }

  private static void set(List<String> lines, String heading, String key, String value) {
    if (!lines.contains(heading)) {
      lines.add(heading);
    }
    int first = lines.indexOf(heading) + 1;
    for (int at = first; at < lines.size() && !lines.get(at).startsWith("["); at++) {
      if (lines.get(at).startsWith(key + "=")) {
        lines.remove(at);
        break;
      }
    }
    lines.add(first, key + "=" + value);
  }
}
