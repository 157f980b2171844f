package io.understudy.node.rehearsal;

import io.understudy.node.Main;
import io.understudy.node.config.GatewayPrograms;
import io.understudy.node.config.TlsFiles;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.BrowserRehearsal;
import io.understudy.node.driver.clientportal.RelayRehearsal;
import io.understudy.node.driver.zookeeper.RehearsalServers;
import io.understudy.node.program.LoopbackPorts;
import io.understudy.node.program.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Runs a node and its coordination servers once, so that the JVM can store the loaded classes in a
 * start-up cache: {@code understudyd --make-cache}. Everything is on loopback and in one private
 * folder, and no secret of a real node is read. The gateway program ends at once, so nothing logs
 * in.
 */
final class DaemonRehearsal {
  private static final Duration RUN_MAX = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final String NAME = "rehearsal";

  private final Path folder;
  private final int http;
  private final int relay;

  private DaemonRehearsal(Path folder, int http, int relay) {
    this.folder = folder;
    this.http = http;
    this.relay = relay;
  }

  /** Expects a private folder with the key store {@code rehearsal.p12}, and writes files there. */
  public static void main(String[] arguments) throws Exception {
    int status = 1;
    try {
      new DaemonRehearsal(Path.of(arguments[0]), LoopbackPorts.reserve(), LoopbackPorts.reserve())
          .run();
      loadRest();
      status = 0;
    } catch (IOException e) {
      System.err.println(e.getMessage());
    } finally {
      // Stops the daemon, too, whatever went wrong.
      System.exit(status);
    }
  }

  /**
   * Until the node leads and has tried to start its gateway program; then a login page by itself.
   */
  private void run() throws Exception {
    TlsFiles tls = ServersRehearsal.identity(folder);
    String servers = RehearsalServers.start(folder, tls);
    if (!RehearsalServers.letLogIn(servers, tls, RUN_MAX, NAME, new GatewayId(NAME))) {
      throw new IOException("The coordination servers did not answer");
    }
    Path config = Files.writeString(folder.resolve("understudyd.yaml"), config(tls, servers));
    Thread _ =
        Thread.ofPlatform()
            .daemon()
            .name(NAME)
            .start(() -> Main.main(new String[] {"--config", config.toString()}));
    Path driver = folder.resolve("state/client-portal/" + NAME);
    awaitStart(driver.resolve("gateway.pid"), RUN_MAX);
    scrape();
    RelayRehearsal.run(driver.resolve("certificate"), relay);
    BrowserRehearsal.run();
  }

  /** Fails in the end, because a cache of half a start would be kept and used. */
  static void awaitStart(Path tried, Duration max) throws IOException, InterruptedException {
    long end = System.nanoTime() + max.toNanos();
    while (!Files.exists(tried)) {
      if (System.nanoTime() - end >= 0) {
        throw new IOException(
            "The node did not start its gateway program within %d s".formatted(max.toSeconds()));
      }
      Thread.sleep(PAUSE);
    }
  }

  private void scrape() throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + http + "/metrics");
    try (InputStream metrics = uri.toURL().openStream()) {
      var _ = metrics.readAllBytes();
    }
  }

  /** Classes of the daemon that only a login or a fault needs. No cache holds what is in no jar. */
  private static void loadRest() throws IOException, URISyntaxException {
    Path jar =
        Path.of(DaemonRehearsal.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (!Files.isRegularFile(jar)) {
      return;
    }
    try (JarFile classes = new JarFile(jar.toFile())) {
      for (JarEntry entry : Collections.list(classes.entries())) {
        String name = entry.getName();
        // Java loads all classes of a cache at its start, and few daemons use HtmlUnit.
        if (name.endsWith(".class") && !name.contains("/HtmlUnitBrowser")) {
          load(name.substring(0, name.length() - ".class".length()).replace('/', '.'));
        }
      }
    }
  }

  private static void load(String name) {
    try {
      var _ = Class.forName(name, false, DaemonRehearsal.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError _) {
      // It needs a library that the daemon does without.
    }
  }

  /** It names no real browser, because the nodes of other drivers have none. */
  private String config(TlsFiles tls, String servers) throws IOException {
    Path program = folder.resolve("program");
    Files.createDirectories(program.resolve("dist"));
    Files.createFile(program.resolve(GatewayPrograms.PORTAL_JAR));
    return """
    cluster: rehearsal
    node: rehearsal
    state-directory: %1$s/state
    tunnel-socket: %1$s/none
    coordination:
      connect: "%2$s"
      session-timeout: 20s
      start-timeout: 2m
      tls: {certificate: %3$s, key: %4$s, authority: %5$s}
    api: {listen: "127.0.0.1:%6$d", certificate: %3$s, key: %4$s, authority: %5$s}
    http: {listen: ["127.0.0.1:%7$d"]}
    page: {listen: "127.0.0.1:%8$d"}
    gateways:
      rehearsal:
        driver: client-portal
        mode: paper
        username-file: %12$s
        password-file: %12$s
        second-factor: {kind: totp, secret-file: %12$s}
        relay: {listen: "127.0.0.1:%9$d"}
        client-portal:
          program: %10$s
          java: /bin/false
          listen-port: %11$d
          upstream: "http://127.0.0.1:9"
          browser: {engine: chromium, binary: /bin/false, driver: /bin/false}
    """
        .formatted(
            folder,
            servers,
            tls.certificate(),
            tls.key(),
            tls.authority(),
            LoopbackPorts.reserve(),
            http,
            LoopbackPorts.reserve(),
            relay,
            program,
            LoopbackPorts.reserve(),
            PrivateFiles.write(folder.resolve("word"), "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"));
  }
}
