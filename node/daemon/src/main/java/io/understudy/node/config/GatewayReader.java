package io.understudy.node.config;

import com.google.common.net.HostAndPort;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.GatewayFile;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewaySection;
import io.understudy.settings.gateway.GatewayValues;
import io.understudy.settings.gateway.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the section of each gateway, and checks what only its own host can check. */
final class GatewayReader {
  private final GatewayFile file;
  private final Listeners listeners;
  private final List<String> remarks;
  private final Map<Section, Path> usernameFiles = new LinkedHashMap<>();

  GatewayReader(FileFormats files, Listeners listeners, LeaseTimings lease) {
    this.file = new GatewayFile(Dialect.DAEMON, files::of, lease.selfFenceLead());
    this.listeners = listeners;
    this.remarks = files.remarks();
  }

  GatewayValues read(Section section) {
    GatewaySection gateway = GatewaySection.read(section, file);
    GatewayValues values = gateway.values();
    if (gateway.sound(GatewayKeys.USERNAME_FILE)
        && values.find(GatewayKeys.USERNAME_FILE).isPresent()) {
      usernameFiles.put(section, Path.of(values.get(GatewayKeys.USERNAME_FILE)));
    }
    claimPorts(gateway);
    checkPair(gateway, GatewayKeys.PORTAL_CERTIFICATE, GatewayKeys.PORTAL_KEY);
    checkPair(gateway, GatewayKeys.WEB_CERTIFICATE, GatewayKeys.WEB_KEY);
    requireInstalled(gateway, GatewayKeys.IB_DISPLAY, "xvfb");
    if (gateway.sound(GatewayKeys.BROWSER_ENGINE)) {
      checkBrowser(gateway);
    }
    return values;
  }

  private void checkBrowser(GatewaySection gateway) {
    GatewayValues values = gateway.values();
    if (values.get(GatewayKeys.BROWSER_ENGINE) == Engine.CHROMIUM) {
      requireInstalled(gateway, GatewayKeys.BROWSER_BINARY, "chromium, or choose engine htmlunit");
      requireInstalled(
          gateway, GatewayKeys.BROWSER_DRIVER, "chromium-driver, or choose engine htmlunit");
    } else if (values.chosen(GatewayKeys.BROWSER_ENGINE).isEmpty()) {
      // Otherwise the first sign would be a login that blames the selectors.
      Stream.of(GatewayKeys.BROWSER_BINARY, GatewayKeys.BROWSER_DRIVER)
          .map(values::get)
          .filter(program -> !Files.isExecutable(Path.of(program)))
          .findFirst()
          .ifPresent(program ->
              remarks.add(
                  "%s: no such program, so %s is HtmlUnit, which cannot log in at IBKR (install chromium and chromium-driver)"
                      .formatted(
                          program, gateway.around(GatewayKeys.PORTAL_PROGRAM).path("browser"))));
    }
  }

  /** One username has one login ledger, so it may stand behind one gateway only. */
  void reportSharedUsernames() {
    String key = GatewayKeys.USERNAME_FILE.name();
    Map<String, Section> seen = new LinkedHashMap<>();
    usernameFiles.forEach((section, path) -> {
      Section before = seen.putIfAbsent(username(path), section);
      if (before != null) {
        section.reject(
            key,
            path
                + ": the same user as "
                + before.path(key)
                + " (expected: a username of its own for each gateway)");
      }
    });
  }

  /** The name as it is typed at IBKR, where two spellings of one name are one user. */
  private static String username(Path file) {
    try {
      return SecretFile.checked(file, TypedLine::username);
    } catch (Format.Rejected e) {
      return file.toString();
    }
  }

  private void claimPorts(GatewaySection gateway) {
    Driver driver = gateway.values().get(GatewayKeys.DRIVER);
    Key<Integer> port = GatewayKeys.listenPort(driver);
    // IBKR's programs have no setting for the address that they listen on.
    String host = driver == Driver.WEB_API ? "127.0.0.1" : "0.0.0.0";
    listeners.add(
        gateway.around(port), port.name(), HostAndPort.fromParts(host, gateway.values().get(port)));
    Key<HostAndPort> relay = GatewayKeys.RELAY_LISTEN;
    HostAndPort listen = gateway.values().get(relay);
    listeners.add(gateway.around(relay), relay.name(), listen);
    Key<Boolean> loopback = GatewayKeys.RELAY_LOOPBACK;
    HostAndPort local = HostAndPort.fromParts("127.0.0.1", listen.getPort());
    if (gateway.sound(relay)
        && gateway.values().get(loopback)
        && !listen.equals(local)
        && !Listeners.wildcard(listen.getHost())) {
      listeners.add(gateway.around(loopback), loopback.name(), local);
    }
  }

  private static void checkPair(GatewaySection gateway, Key<String> certificate, Key<String> key) {
    boolean hasCertificate = gateway.values().find(certificate).isPresent();
    if (gateway.sound(certificate, key)
        && hasCertificate != gateway.values().find(key).isPresent()) {
      gateway.reject(
          hasCertificate ? key : certificate,
          "missing (expected: certificate and key, or neither)");
    }
  }

  private static void requireInstalled(GatewaySection gateway, Key<String> key, String remedy) {
    if (!gateway.sound(key)) {
      return;
    }
    String program = gateway.values().get(key);
    if (!Files.isExecutable(Path.of(program))) {
      gateway.reject(
          key,
          program
              + ": no such program"
              + (program.equals(key.standard()) ? " (install the package " + remedy + ")" : ""));
    }
  }
}
