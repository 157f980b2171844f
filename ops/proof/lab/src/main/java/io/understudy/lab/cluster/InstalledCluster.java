package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that a user would install: {@code cluster init} writes a cluster file, the lab adds
 * expected positions and the simulated broker's address, and {@code cluster render} makes the
 * bundles. The hosts' addresses are examples, to which nothing connects.
 */
final class InstalledCluster {
  private static final String SESSION_TIMEOUT = "coordination.session-timeout";
  private static final String NODE_UNIT = "etc/systemd/system/understudyd.service";

  /** What {@code setup} writes where each login needs a person. */
  private static final String ATTENDED_SESSION_TIMEOUT = "60s";

  private static final Pattern SECONDS = Pattern.compile("([0-9]{1,2})s");
  private static final int FIRST_RELAY_PORT = 4001;
  private static final int FIRST_PROGRAM_PORT = 5000;

  private static final String TWS_NIGHTS =
      "[{days: [Sun, Mon, Tue, Wed, Thu, Fri], from: '00:15', to: '01:45', zone: America/New_York}]";
  private static final String REST_NIGHTS =
      "[{days: [Sun, Mon, Tue, Wed, Thu, Fri, Sat], from: '00:55', to: '01:10', zone: America/New_York}]";
  private static final Duration WEEKLY_WINDOW = Duration.ofMinutes(9);

  private final ZonedDateTime rendered =
      ZonedDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
  private final Path directory;
  private final LabSettings settings;
  private final CommandLine commandLine;

  private InstalledCluster(Installation installation, Path directory, LabSettings settings) {
    this.directory = directory;
    this.settings = settings;
    this.commandLine = CommandLine.of(installation, directory.resolve("no-contexts.yaml"));
  }

  /**
   * Writes the cluster file and its bundles into the directory.
   *
   * @param installation the build that the daemons start with, since a daemon refuses the keys of a
   *     later version
   * @param positions the file of expected positions
   */
  static InstalledCluster render(
      Installation installation, Path directory, LabSettings settings, URI broker, Path positions) {
    InstalledCluster cluster =
        new InstalledCluster(installation, PrivateFiles.directory(directory), settings);
    Path file =
        PrivateFiles.write(
            directory.resolve("cluster.yaml"), cluster.clusterFile(broker, positions).text());
    cluster.run(
        "cluster", "render", "--file", file.toString(), "--out", cluster.bundles().toString());
    cluster.expectOnly(broker);
    return cluster;
  }

  /** The {@code understudyd.yaml} of a node; each call reads it again. */
  YamlTree daemonConfig(String node) {
    return YamlTree.read(file(node, "etc/understudy/understudyd.yaml"));
  }

  /** The {@code zoo.cfg} of a host. */
  Path serverConfig(String host) {
    return file(host, "etc/understudy-zookeeper/zoo.cfg");
  }

  Path alertRules(String node) {
    return file(node, "etc/understudy/prometheus/understudy.rules.yml");
  }

  Duration sessionTimeout() {
    String text = daemonConfig(node(0)).get(SESSION_TIMEOUT).orElse("nothing");
    Matcher seconds = SECONDS.matcher(text);
    if (!seconds.matches()) {
      throw new LabException(
          "The bundles have " + text + " as " + SESSION_TIMEOUT + " (expected: whole seconds)");
    }
    return Duration.ofSeconds(Long.parseLong(seconds.group(1)));
  }

  ZooKeeperEnsemble.Timing serverTiming() {
    Path file = serverConfig(node(0));
    return new ZooKeeperEnsemble.Timing(
        Integer.parseInt(setting(file, "tickTime")), Integer.parseInt(setting(file, "syncLimit")));
  }

  Duration watchdog(String node) {
    String text = setting(file(node, NODE_UNIT), "WatchdogSec");
    return text.endsWith("ms")
        ? Duration.ofMillis(Long.parseLong(text.replace("ms", "")))
        : Duration.ofSeconds(Long.parseLong(text.replace("s", "")));
  }

  /** MiB. */
  int serverMemory() {
    Path unit = file(node(0), "etc/systemd/system/understudy-zookeeper.service");
    return Integer.parseInt(setting(unit, "MemoryMax").replace("M", ""));
  }

  int daemonMemory() {
    return Integer.parseInt(setting(file(node(0), NODE_UNIT), "Environment=UNDERSTUDY_MEMORY_MIB"));
  }

  /** The value in a line {@code key=value}. */
  private static String setting(Path file, String key) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(key + "="))
          .map(line -> line.substring(key.length() + 1))
          .findFirst()
          .orElseThrow(() -> new LabException(file + " has no " + key));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  private YamlTree clusterFile(URI broker, Path positions) {
    ImmutableMap<Driver, YamlTree> drafts =
        Maps.toMap(ImmutableSet.copyOf(settings.drivers()), this::init);
    YamlTree file = YamlTree.parse(drafts.values().asList().getFirst().text());
    settings
        .sessionTimeout()
        .ifPresent(time -> file.set("timings.session-timeout", time.toSeconds() + "s"));
    for (int i = 0; i < settings.gateways(); i++) {
      Driver driver = settings.drivers().get(i);
      file.set(
          LabCluster.section(i),
          Objects.requireNonNull(drafts.get(driver)).section(LabCluster.section(0)));
      YamlTree gateway = file.section(LabCluster.section(i));
      if (i > 0) {
        gateway.set("relay-port", FIRST_RELAY_PORT + i);
        gateway.set("program-port", FIRST_PROGRAM_PORT + i);
      }
      setWindows(gateway, driver);
      if (settings.account() == LabSettings.Account.PAPER) {
        gateway.set("mode", "paper");
      }
      if (driver == Driver.EXTERNAL) {
        gateway.remove("external.compose");
        gateway.set("external.units", ImmutableList.of("gateway.service"));
      }
      if (settings.owner() == LabSettings.Owner.DECIDES) {
        file.set("timings.session-timeout", ATTENDED_SESSION_TIMEOUT);
        gateway.set("takeover", "manual");
        gateway.set("on-stop", "stay-stopped");
        gateway.set("external.tool", "ibc");
        gateway.set("external.unattended", false);
        gateway.set("engine.units", ImmutableList.of("engine.service"));
        gateway.set("engine.state", ImmutableList.of(DeclaredEngine.STATE));
      }
      gateway.set(driver.program().brokerKey(), broker.toString());
      gateway.set(
          "positions.source",
          settings.books() == LabSettings.Books.FIRST_DAY ? "csv-file" : "json-file");
      gateway.set("positions.path", positions);
    }
    return file;
  }

  private void setWindows(YamlTree gateway, Driver driver) {
    gateway.remove("maintenance-region");
    switch (settings.windows()) {
      case NONE -> {}
      case NIGHTLY -> gateway.setYaml("maintenance", driver.speaksTws() ? TWS_NIGHTS : REST_NIGHTS);
      case WEEKLY_NOW -> {
        gateway.setYaml(
            "maintenance",
            "[{days: [%s], from: '%s', to: '%s', zone: UTC}]"
                .formatted(
                    DateTimeFormatter.ofPattern("EEE", Locale.ENGLISH).format(rendered),
                    rendered.toLocalTime(),
                    LocalTime.ofInstant(weeklyWindowEnd(), ZoneOffset.UTC)));
        // The hardest case: an unknown tool has the fewest starts, and its owner taps.
        gateway.set("external.unattended", false);
      }
    }
  }

  Instant weeklyWindowEnd() {
    return rendered.plus(WEEKLY_WINDOW).toInstant();
  }

  private YamlTree init(Driver driver) {
    Path file = directory.resolve("init-" + driver + ".yaml");
    ImmutableList.Builder<String> arguments =
        ImmutableList.<String>builder()
            .add("cluster", "init", file.toString(), "--name", LabCluster.NAME)
            .add("--primary", node(0) + "=198.51.100.1")
            .add("--standby", node(1) + "=198.51.100.2")
            .add("--witness", settings.witness().name() + "=198.51.100.3")
            .add("--operator", LabWorld.OPERATOR, "--driver", driver.toString());
    run(arguments.build().toArray(String[]::new));
    return YamlTree.read(file);
  }

  /** Without the broker's address, a daemon would call the real IBKR. */
  private void expectOnly(URI broker) {
    for (int node = 0; node < settings.nodes().size(); node++) {
      YamlTree config = daemonConfig(node(node));
      for (int i = 0; i < settings.gateways(); i++) {
        String key = LabCluster.section(i) + "." + settings.drivers().get(i).program().brokerKey();
        if (!config.get(key).equals(Optional.of(broker.toString()))) {
          throw new LabException(
              "The bundle of " + node(node) + " does not have " + broker + " as " + key);
        }
      }
    }
  }

  private void run(String... arguments) {
    CommandLine.Ran ran = commandLine.run(Waiting.PATIENCE, arguments);
    if (ran.exitCode() != 0) {
      throw new LabException(ran.shown() + " failed: " + ran.output().strip());
    }
  }

  private String node(int index) {
    return settings.nodes().get(index).name();
  }

  private Path bundles() {
    return directory.resolve("bundles");
  }

  Path file(String host, String path) {
    return bundles().resolve(host).resolve("files").resolve(path);
  }
}
