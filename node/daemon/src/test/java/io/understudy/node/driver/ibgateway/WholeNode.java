package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.testing.TestAuthority.PemFiles;
import io.understudy.node.testing.TlsZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A real understudyd with IB Gateway's stand-in, and all of its files in one folder. */
record WholeNode(Path folder) {
  List<ProcessHandle> gateways() {
    GatewayFolder gateway = new GatewayFolder(folder.resolve("state"), new GatewayId("live"));
    return OwnProcesses.find(gateway.markers(), gateway.pidFile());
  }

  Process start(Path config, Path agent) throws Exception {
    // As it is called among the daemon's libraries.
    Path library = Files.copy(agent, folder.resolve("understudy-gateway-agent-test.jar"));
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx96m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            library + ":" + System.getProperty("java.class.path"),
            "io.understudy.node.Main",
            "--config",
            config.toString())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("understudyd.log").toFile())
        .start();
  }

  String config(
      PlayedDesktop played,
      TestAuthority authority,
      TlsZooKeeper zookeeper,
      int relay,
      int apiPort,
      TestAuthority operators)
      throws Exception {
    PemFiles coordination = authority.issue("coordination", "coordination");
    PemFiles api = operators.issue("a", "node").copiedTo(folder.resolve("tls"));
    return """
    cluster: main
    node: a
    state-directory: %s
    coordination:
      session-timeout: 10s
      connect: %s
      start-timeout: 40s
      tls: {certificate: %s, key: %s, authority: %s}
    api:
      listen: 127.0.0.1:%d
      certificate: %s
      key: %s
      authority: %s
    gateways:
      live:
        driver: ib-gateway
        mode: live
        username-file: %s
        password-file: %s
        second-factor: {kind: totp, secret-file: %s}
        relay: {listen: "127.0.0.1:%d"}
        ib-gateway:
          program: %s
          listen-port: %d
          account: %s
          clock: %s
    """
        .formatted(
            folder.resolve("state"),
            zookeeper.connectString(),
            coordination.certificate(),
            coordination.key(),
            coordination.authority(),
            apiPort,
            api.certificate(),
            api.key(),
            api.authority(),
            secret("user", PlayedDesktop.USER),
            secret("password", PlayedDesktop.PASSWORD),
            secret("totp", PlayedDesktop.SECRET_TEXT),
            relay,
            folder.resolve("program"),
            played.settings().port(),
            PlayedDesktop.ACCOUNT,
            played.brokerAddress());
  }

  private Path secret(String name, String text) throws Exception {
    Path file = Files.writeString(folder.resolve("secret-" + name), text + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
