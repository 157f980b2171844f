package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.trading.SingleOrders;
import io.understudy.testing.LongTier;
import io.understudy.testing.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Breaks each thing that a takeover needs, one at a time, on the standby of a real cluster. It has
 * a gateway for each driver, whose tables run side by side. The standby probes five times as often
 * as an installed one, and so its trials come after seconds; {@code TrialsTest} has their real
 * times. Its IB Gateway is cold.
 */
@LongTier
@Timeout(1500)
final class ReadinessTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final ImmutableList<Driver> DRIVERS =
      ImmutableList.of(Driver.EXTERNAL, Driver.CLIENT_PORTAL, Driver.IB_GATEWAY, Driver.WEB_API);
  private static final String CRASH = "#!/bin/sh\necho it has crashed; exit 1\n";

  private final AtomicInteger orders = new AtomicInteger(100);

  @TempDir(factory = GatewayViewTest.ShortPath.class)
  Path directory;

  /**
   * One thing that breaks.
   *
   * @param named what the status then says
   * @param damage returns the repair
   */
  private record Row(String named, Callable<AutoCloseable> damage) {}

  /** Also gives the standby files of its own in place of those that it shares. */
  private List<Row> table(Driver driver, YamlTree gateway, int port) throws IOException {
    Path java = Path.of(System.getProperty("java.home"), "bin/java");
    return switch (driver) {
      case CLIENT_PORTAL -> {
        Path jar =
            path(gateway, "client-portal.program")
                .resolve("dist/ibgroup.web.core.iblink.router.clientportal.gw.jar");
        Path totp = PrivateFiles.write(directory.resolve("totp"), "A".repeat(32));
        gateway.set("second-factor.kind", "totp");
        gateway.set("second-factor.secret-file", totp);
        yield List.of(
            new Row(totp.toString(), replace(totp, "not a secret!")),
            new Row("holds no gateway program", remove(jar)),
            new Row("right after its start", replace(jar, "damaged")),
            new Row("it has crashed", replace(program(gateway, "client-portal.java", java), CRASH)),
            new Row(
                "Chromium could not be started",
                replace(
                    program(gateway, "client-portal.browser.binary", Path.of("/usr/bin/chromium")),
                    CRASH)),
            new Row(
                "driver is not at",
                remove(
                    program(
                        gateway,
                        "client-portal.browser.driver",
                        Path.of("/usr/bin/chromedriver")))),
            new Row("password-file", remove(secret(gateway, "password-file"))));
      }
      case IB_GATEWAY ->
          List.of(
              new Row(
                  "holds no IB Gateway",
                  remove(path(gateway, "ib-gateway.program").resolve("jars"))),
              new Row(
                  "The Java that was installed",
                  remove(path(gateway, "ib-gateway.program").resolve(".install4j"))),
              new Row(
                  "The display for IB Gateway",
                  replace(program(gateway, "ib-gateway.display", Path.of("/usr/bin/Xvfb")), CRASH)),
              new Row("Port " + port, () -> new ServerSocket(port)),
              new Row("username-file", replace(secret(gateway, "username-file"), "")));
      case WEB_API -> List.of(new Row("web-api-keys", remove(path(gateway, "web-api.keys"))));
      case EXTERNAL -> {
        Path unit = path(gateway, "external.socket").resolveSibling("start");
        yield List.of(
            new Row("cannot load gateway.service", remove(unit)),
            new Row("gateway.service cannot run", replace(unit, "")),
            new Row(port + " is in use", () -> new ServerSocket(port)));
      }
    };
  }

  @Test
  void eachFaultIsNamedPreventsASwitchoverAndEndsWithItsRepair() throws Exception {
    assumeTrue(
        Stream.of("Xvfb", "chromium", "chromedriver")
            .allMatch(name -> Files.exists(Path.of("/usr/bin", name))),
        "install the packages xvfb, chromium and chromium-driver for this");
    try (LabProcesses processes = new LabProcesses();
        LabCluster cluster =
            LabCluster.start(
                processes, Installation.find(), directory, LabSettings.together(DRIVERS));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      LabNode standby = cluster.node("b");
      var _ = standby.stop();
      YamlTree config = YamlTree.read(standby.config());
      List<Callable<Boolean>> tables = new ArrayList<>();
      for (Driver driver : DRIVERS) {
        int index = DRIVERS.indexOf(driver);
        YamlTree gateway = config.section(LabCluster.section(index));
        gateway.set("timings.probe-interval", "200ms");
        if (driver == Driver.IB_GATEWAY) {
          gateway.set("warm-standby", false);
        }
        List<Row> rows =
            new ArrayList<>(
                table(driver, gateway, standby.endpoints().gateways().get(index).program()));
        rows.add(fullDisk(path(config, "state-directory"), index));
        if (driver == Driver.CLIENT_PORTAL) {
          rows.add(wrongClock(cluster));
        }
        // A standby's relay keeps its port once it has it.
        ServerSocket relay = new ServerSocket(standby.endpoints().relay(index));
        tables.add(() -> {
          check(cluster, index, new Row("the relay's port", () -> relay));
          for (Row row : rows) {
            check(cluster, index, row);
          }
          return true;
        });
        Waits.await("a serves with " + driver)
            .atMost(LIMIT)
            .until(() -> cluster.node("a").answers("/leader/" + LabCluster.gateway(index)));
      }
      int logins = cluster.broker().report().path("submissions").asInt();
      Files.writeString(standby.config(), config.text());
      standby.restart();
      standby.awaitReady();

      assertThat(threads.invokeAll(tables))
          .allSatisfy(table -> assertThat(table).succeedsWithin(Duration.ZERO));

      assertThat(cluster.broker().report().path("submissions").asInt()).isEqualTo(logins);
      assertThat(cluster.broker().report().path("violations").asInt()).isZero();
      for (int index = 0; index < DRIVERS.size(); index++) {
        assertThat(run(cluster, index, "status").output())
            .contains("the last order through node a passed");
        CommandLine.Ran switched = failover(cluster, index);
        assertThat(switched.exitCode()).as(switched.output()).isZero();
      }
    }
  }

  /** Only for this gateway, because the tables share the disk. */
  private static Row fullDisk(Path state, int index) {
    Path file = state.resolve("trial-" + LabCluster.gateway(index));
    return new Row(
        "no file can be written",
        () -> {
          // A trial's own file is there for a moment.
          Waits.await()
              .ignoreException(FileAlreadyExistsException.class)
              .until(() -> Files.exists(Files.createSymbolicLink(file, Path.of("/dev/full"))));
          return () -> Files.delete(file);
        });
  }

  /** It hinders only the gateway with one-time codes. */
  private static Row wrongClock(LabCluster cluster) {
    return new Row(
        "set the clock",
        () -> {
          cluster.broker().shiftClock(Duration.ofSeconds(-45));
          return () -> cluster.broker().shiftClock(Duration.ZERO);
        });
  }

  private void check(LabCluster cluster, int index, Row row) throws Exception {
    try (var _ = row.damage().call()) {
      awaitStatus(cluster, index, row.named(), 3);
      CommandLine.Ran refused = failover(cluster, index);
      assertThat(refused.exitCode()).as(refused.output()).isEqualTo(2);
      assertThat(refused.output()).contains("b is not ready");
      // On a busy machine, a new JVM may begin its handshake too late for the relay.
      Waits.await()
          .atMost(LIMIT)
          .untilAsserted(
              () -> assertThat(order(cluster, index)).containsAnyOf("HTTP/1.1 200", "Submitted"));
    }
    awaitStatus(cluster, index, "b could take over now", 0);
  }

  private static void awaitStatus(LabCluster cluster, int index, String text, int exitCode) {
    Waits.await(DRIVERS.get(index) + ": " + text)
        .atMost(LIMIT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          // This costs less than a start of the command.
          URI health =
              URI.create("http://" + cluster.node("b").endpoints().httpAddress() + "/health");
          try (InputStream json = health.toURL().openStream()) {
            JsonNode cell = new ObjectMapper().readTree(json).path("gateways").path(index);
            assertThat(cell.path("ready").asBoolean()).as(cell.toString()).isEqualTo(exitCode == 0);
          }
          CommandLine.Ran status = run(cluster, index, "status");
          assertThat(status.output()).contains(text);
          assertThat(status.exitCode()).as(status.output()).isEqualTo(exitCode);
        });
  }

  private static CommandLine.Ran failover(LabCluster cluster, int index) {
    return run(cluster, index, "failover", "--to=b", "--reason=test", "--yes");
  }

  private static CommandLine.Ran run(LabCluster cluster, int index, String... verb) {
    return cluster
        .commandLine()
        .run(
            LIMIT,
            Stream.concat(
                    Stream.of("--context=node-a", "--gateway=" + LabCluster.gateway(index)),
                    Stream.of(verb))
                .toArray(String[]::new));
  }

  private String order(LabCluster cluster, int index) {
    return Finished.outputOf(
        JavaCommand.of()
            .classPath(System.getProperty("java.class.path"))
            .main(
                SingleOrders.class.getName(),
                LabCluster.ACCOUNT,
                DRIVERS.get(index).speaksTws() ? "tws" : "web",
                "127.0.0.1",
                "" + cluster.node("a").endpoints().relay(index),
                "" + orders.incrementAndGet()));
  }

  private static Path path(YamlTree gateway, String key) {
    return Path.of(gateway.get(key).orElseThrow());
  }

  private Path secret(YamlTree gateway, String key) throws IOException {
    gateway.set(
        key,
        Files.copy(path(gateway, key), directory.resolve(key), StandardCopyOption.COPY_ATTRIBUTES));
    return path(gateway, key);
  }

  private Path program(YamlTree gateway, String key, Path real) throws IOException {
    gateway.set(key, Files.createSymbolicLink(directory.resolve(key), real));
    return path(gateway, key);
  }

  private Callable<AutoCloseable> remove(Path file) {
    return () -> {
      Path aside = Files.move(file, directory.resolve(file.getFileName() + ".aside"));
      return () -> Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    };
  }

  /** A script may be run. */
  private Callable<AutoCloseable> replace(Path file, String text) {
    return () -> {
      AutoCloseable repair = remove(file).call();
      Files.setPosixFilePermissions(
          Files.writeString(file, text),
          PosixFilePermissions.fromString(text.startsWith("#!") ? "rwx------" : "rw-------"));
      return repair;
    };
  }
}
