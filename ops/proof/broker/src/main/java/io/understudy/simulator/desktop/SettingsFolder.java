package io.understudy.simulator.desktop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings directory: {@code jts.ini}, and for each username a folder whose name is forty
 * letters from a to p. The folder holds the token of a restart in the file {@code autorestart}, and
 * the next order id of each client.
 */
final class SettingsFolder {
  private static final String JTS_INI =
      """
      [IBGateway]
      ApiOnly=true
      TrustedIPs=127.0.0.1

      [Logon]
      Locale=en
      UseSSL=true
      displayedproxymsg=1
      s3store=true
      """;

  private static final ZoneId FIRST_ZONE = ZoneId.of("Africa/Abidjan");

  private final Path directory;

  SettingsFolder(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    Path ini = directory.resolve("jts.ini");
    if (!Files.exists(ini)) {
      Files.writeString(ini, JTS_INI);
    }
    SettingsXml.dropUnreadable(directory, "simulator-configuration.properties");
  }

  /**
   * The zone of the session. Without one in {@code jts.ini}, the program takes the first of its
   * list and saves that, whatever the machine's zone is.
   */
  ZoneId zone() throws IOException {
    Path ini = directory.resolve("jts.ini");
    String text = Files.readString(ini);
    Matcher named = Pattern.compile("(?m)^\\[Logon\\][^\\[]*^TimeZone=(\\S+)").matcher(text);
    if (named.find()) {
      return ZoneId.of(named.group(1));
    }
    Files.writeString(ini, text.replace("[Logon]", "[Logon]\nTimeZone=" + FIRST_ZONE));
    return FIRST_ZONE;
  }

  /** Single addresses; a range is not understood. */
  List<InetAddress> trusted() throws IOException {
    List<InetAddress> addresses = new ArrayList<>(List.of(InetAddress.getLoopbackAddress()));
    for (String line : Files.readAllLines(directory.resolve("jts.ini"))) {
      if (line.startsWith("TrustedIPs=")) {
        for (String address : line.substring("TrustedIPs=".length()).split(",", -1)) {
          if (address.strip().matches("[0-9a-fA-F.:]+")) {
            addresses.add(InetAddress.getByName(address.strip()));
          }
        }
      }
    }
    return addresses;
  }

  /** Names the server of the last login. It is never one of IBKR's, since the daemon probes it. */
  void keepPeer(String hostAndPort) throws IOException {
    Path ini = directory.resolve("jts.ini");
    String rest = Files.readString(ini).replaceAll("\\[Communication\\]\\R|(?m)^Peer=.*\\R?", "");
    Files.writeString(ini, rest.stripTrailing() + "\n[Communication]\nPeer=" + hostAndPort + "\n");
  }

  void writeToken(String user, String token) throws IOException {
    Files.writeString(folder(user).resolve("autorestart"), token);
  }

  /** The token in the folder that {@code -Drestart} names; it is used once. */
  Optional<String> takeToken(String folderName) throws IOException {
    Path file = directory.resolve(folderName).resolve("autorestart");
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    String token = Files.readString(file);
    Files.delete(file);
    return Optional.of(token);
  }

  Path orderIds(String user) throws IOException {
    return folder(user).resolve("simulator-order-ids.properties");
  }

  /** What the configuration dialog saved for the username. */
  Properties configuration(String user) {
    Properties properties = new Properties();
    try {
      Path file = folder(user).resolve("simulator-configuration.properties");
      if (Files.isRegularFile(file)) {
        try (Reader reader = Files.newBufferedReader(file)) {
          properties.load(reader);
        }
      }
      return properties;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void save(String user, Properties configuration) {
    try (Writer writer =
        Files.newBufferedWriter(folder(user).resolve("simulator-configuration.properties"))) {
      configuration.store(writer, null);
      SettingsXml.writeTo(folder(user));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path folder(String user) throws IOException {
    StringBuilder name = new StringBuilder();
    for (byte octet : sha1(user)) {
      name.append((char) ('a' + ((octet >> 4) & 15))).append((char) ('a' + (octet & 15)));
    }
    return Files.createDirectories(directory.resolve(name.toString()));
  }

  private static byte[] sha1(String text) {
    try {
      return MessageDigest.getInstance("SHA-1").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }
}
