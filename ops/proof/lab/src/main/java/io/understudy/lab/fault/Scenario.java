package io.understudy.lab.fault;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.ZooKeeperEnsemble;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario of the fault lab, as its file tells it: lines {@code Key: value}, an empty line, then
 * one step on each line, in the words that {@link ScenarioSteps} knows.
 *
 * @param steps as written
 */
record Scenario(String name, ImmutableMap<String, String> header, ImmutableList<String> steps) {
  private static final String DIRECTORY = "scenarios";
  private static final String SUFFIX = ".txt";
  private static final String ROUNDS = "Rounds";
  private static final String DRIVERS = "Drivers";

  /** Where IB Gateway needs another number: it takes a session back by a whole login. */
  private static final String LOGINS_OF_IB_GATEWAY = "Logins-of-ib-gateway";

  /** Before the name of a driver: why the scenario shows nothing with that. */
  private static final String NOT_WITH = "Not-with-";

  private static final ImmutableSet<String> REQUIRED =
      ImmutableSet.of("Purpose", "Fault", "Expect", "Logins");
  private static final ImmutableSet<String> KEYS =
      ImmutableSet.<String>builder()
          .addAll(REQUIRED)
          .add(
              "Safe",
              "Reusable",
              "Session-timeout",
              "Watchdog",
              "Servers",
              "Reach",
              "Ensemble-leader",
              "Displaced",
              "Late",
              DRIVERS,
              LOGINS_OF_IB_GATEWAY,
              NOT_WITH + Driver.IB_GATEWAY,
              NOT_WITH + Driver.WEB_API,
              ROUNDS)
          .build();

  /** Every scenario. Those that may share a cluster follow each other. */
  static ImmutableList<Scenario> all() {
    URL folder = Scenario.class.getResource(DIRECTORY);
    if (folder == null) {
      throw new LabException("The scenarios are not built; run ops/lab, which does");
    }
    try (Stream<Path> files = Files.list(Path.of(folder.toURI()))) {
      return files
          .sorted()
          .map(Scenario::read)
          .sorted(
              Comparator.comparing(Scenario::clusterKind).thenComparing(each -> !each.reusable()))
          .collect(ImmutableList.toImmutableList());
    } catch (IOException | URISyntaxException e) {
      throw new LabException("Cannot read the scenarios in " + folder, e);
    }
  }

  static Scenario parse(String name, String text) {
    Map<String, String> header = new LinkedHashMap<>();
    List<String> lines = text.lines().map(String::strip).toList();
    int end = lines.indexOf("");
    for (String line : lines.subList(0, Math.max(0, end))) {
      String[] pair = line.split(": ", 2);
      if (pair.length != 2 || !KEYS.contains(pair[0])) {
        throw new LabException(
            "Scenario " + name + ": \"" + line + "\" (expected: one of " + KEYS + ")");
      }
      header.put(pair[0], pair[1]);
    }
    if (!header.keySet().containsAll(REQUIRED)) {
      throw new LabException("Scenario " + name + " lacks one of " + REQUIRED);
    }
    return new Scenario(
        name,
        ImmutableMap.copyOf(header),
        lines.subList(end + 1, lines.size()).stream()
            .filter(line -> !line.isEmpty())
            .collect(ImmutableList.toImmutableList()));
  }

  String purpose() {
    return value("Purpose", "");
  }

  String fault() {
    return value("Fault", "");
  }

  String expectation() {
    return value("Expect", "");
  }

  /** Whether continuous integration runs it. */
  boolean safe() {
    return value("Safe", "no").equals("yes");
  }

  /** Whether its steps undo their fault, so that another scenario may go on with its cluster. */
  boolean reusable() {
    return value("Reusable", "no").equals("yes");
  }

  /** Equal for scenarios whose clusters start alike. */
  String clusterKind() {
    return Joiner.on(' ')
        .join(
            drivers(),
            sessionTimeout(),
            watchdog(),
            timing(),
            reach(),
            ensembleLeader(),
            stepsClocks());
  }

  /** How many submissions of credentials it may cost, the first login included. */
  int loginsMax() {
    String usual = value("Logins", "0");
    return Integer.parseInt(
        drivers().contains(Driver.IB_GATEWAY) ? value(LOGINS_OF_IB_GATEWAY, usual) : usual);
  }

  /**
   * How many living brokerage sessions may be ended by the login of another node. One by keys has
   * no program whose end the broker could see: it lives until then if nobody has logged out.
   */
  int displacedMax() {
    int named = Integer.parseInt(value("Displaced", "0"));
    return drivers().contains(Driver.WEB_API) ? Math.max(named, loginsMax() - 1) : named;
  }

  /**
   * How many requests may reach IBKR late: the relay had passed them before a freeze, and the
   * frozen gateway carries them out when it thaws.
   */
  int lateMax() {
    return Integer.parseInt(value("Late", "0"));
  }

  /** How many times in a row the steps are carried out, on the same cluster. */
  int rounds() {
    return Integer.parseInt(value(ROUNDS, "1"));
  }

  /** The same with another number of rounds, if it has any. */
  Scenario withRounds(int rounds) {
    if (!header.containsKey(ROUNDS)) {
      return this;
    }
    return with(ROUNDS, Integer.toString(rounds));
  }

  /** The gateway programs of each node: one gateway for each. */
  ImmutableList<Driver> drivers() {
    return Splitter.on(", ")
        .splitToStream(value(DRIVERS, Driver.CLIENT_PORTAL.toString()))
        .map(Driver::parse)
        .collect(ImmutableList.toImmutableList());
  }

  /** Why it shows nothing with its gateway program, in one sentence; empty where it does. */
  Optional<String> inapplicable() {
    return drivers().stream()
        .flatMap(driver -> Stream.ofNullable(header.get(NOT_WITH + driver)))
        .findFirst();
  }

  /** The same with another gateway program, unless it needs those that it names. */
  Scenario withDriver(Driver driver) {
    return header.containsKey(DRIVERS) ? this : with(DRIVERS, driver.toString());
  }

  private Scenario with(String key, String value) {
    Map<String, String> changed = new LinkedHashMap<>(header);
    changed.put(key, value);
    return new Scenario(name, ImmutableMap.copyOf(changed), steps);
  }

  /** Which machine's ZooKeeper server is the ensemble's leader at the beginning. */
  String ensembleLeader() {
    return value("Ensemble-leader", LabNetwork.WITNESS);
  }

  /** Empty for the default. */
  Optional<Duration> sessionTimeout() {
    return Optional.ofNullable(header.get("Session-timeout"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text.replace(" s", ""))));
  }

  LabSettings.Watchdog watchdog() {
    return value("Watchdog", "no").equals("yes")
        ? LabSettings.Watchdog.AS_INSTALLED
        : LabSettings.Watchdog.NONE;
  }

  /** Empty for that of the bundles. */
  Optional<ZooKeeperEnsemble.Timing> timing() {
    return value("Servers", "").equals("sample timing")
        ? Optional.of(ZooKeeperEnsemble.Timing.ZOOKEEPER_SAMPLE)
        : Optional.empty();
  }

  LabSettings.Reach reach() {
    return value("Reach", "").equals("local server")
        ? LabSettings.Reach.LOCAL_SERVER
        : LabSettings.Reach.ALL_SERVERS;
  }

  /** Whether the daemons' wall clocks must be such that they can be stepped. */
  boolean stepsClocks() {
    return steps.stream().anyMatch(step -> step.startsWith("step the clock"));
  }

  private String value(String key, String otherwise) {
    return header.getOrDefault(key, otherwise);
  }

  private static Scenario read(Path file) {
    String name = file.getFileName().toString();
    try {
      return parse(name.substring(0, name.length() - SUFFIX.length()), Files.readString(file));
    } catch (IOException e) {
      throw new LabException("Cannot read " + file, e);
    }
  }
}
