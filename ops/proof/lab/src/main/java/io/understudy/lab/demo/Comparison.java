package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.cluster.PlainGateways;
import io.understudy.lab.fault.Disturbance;
import io.understudy.lab.fault.DisturbedPrograms;
import io.understudy.lab.fault.DisturbedPrograms.Cost;
import io.understudy.lab.fault.LabNetwork;
import io.understudy.lab.fault.StalledDisks;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.PrivateFiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Puts a program through each disturbance twice: behind an installed cluster, and with its gateway
 * on one machine. Runs within the namespaces that {@code ops/lab} makes.
 */
@Command(
    name = "bench --only comparison",
    mixinStandardHelpOptions = true,
    description = "What a disturbance costs behind the cluster, and on one machine.")
public final class Comparison implements Callable<Integer> {
  private static final int BUSY_LOOPS = 4;

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      split = ",",
      description = "Only these: client-portal, ib-gateway, web-api")
  private List<Driver> drivers = List.of(Driver.CLIENT_PORTAL, Driver.IB_GATEWAY, Driver.WEB_API);

  @Option(
      names = "--rows",
      paramLabel = "ROW",
      split = ",",
      description = "Only these rows or groups: pause, disk, line, bystander, cut, outage")
  private List<String> names = new ArrayList<>();

  @Option(names = "--times", paramLabel = "N", description = "How often each row. Default: 1")
  private int times = 1;

  @Option(
      names = "--together",
      description = "All drivers on one cluster. That is quicker, but their logins take turns.")
  private boolean together;

  @Option(
      names = "--session-timeout",
      paramLabel = "SECONDS",
      description = "In place of the default.")
  private Optional<Long> sessionTimeout = Optional.empty();

  @Option(
      names = "--before",
      paramLabel = "FOLDER",
      description = "Runs the daemons of that built checkout.")
  private Optional<Path> before = Optional.empty();

  private final List<String> failures = new ArrayList<>();

  private Comparison() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new Comparison()).execute(arguments));
  }

  @Override
  public Integer call() {
    ImmutableList<Disturbance> rows;
    try {
      rows = names.isEmpty() ? Disturbance.ALL : Disturbance.named(names);
      if (times < 1 || drivers.contains(Driver.EXTERNAL)) {
        throw new LabException("--times must be at least 1, and --driver cannot be external");
      }
    } catch (LabException e) {
      System.err.println("bench: " + e.getMessage());
      return picocli.CommandLine.ExitCode.USAGE;
    }
    before.ifPresent(root -> System.out.println("The daemons are those of " + root));
    return LoopbackRun.of(System.out, (processes, directory) -> run(rows, processes, directory));
  }

  private void run(List<Disturbance> rows, LabProcesses processes, LabDirectory directory) {
    List<Driver> chosen = drivers.stream().distinct().sorted().toList();
    Results results =
        new Results(
            System.out,
            chosen.stream()
                .flatMap(driver -> Stream.of(column(driver, true), column(driver, false)))
                .toList());
    results.note("Each cell: the longest time without trading, logins, lost connections.");
    LabNetwork network = LabNetwork.create();
    try {
      for (List<Driver> some : Lists.partition(chosen, together ? chosen.size() : 1)) {
        // One letter, because the path of a socket below it may have only 107 bytes.
        String folder = some.getFirst().toString().substring(0, 1);
        Path home = PrivateFiles.directory(directory.path().resolve(folder));
        try (LabCluster cluster =
                LabCluster.startWithDaemons(
                    processes, daemons(), home, settings(some, rows, network, home));
            SupervisedHosts hosts = new SupervisedHosts(network, cluster)) {
          cluster.differences().lines().forEach(results::note);
          compare(rows, cluster, hosts, results);
        }
        processes.stopAll();
      }
    } catch (LabException e) {
      failures.add(String.valueOf(e.getMessage()));
    }
    results.print();
    if (!failures.isEmpty()) {
      throw new LabException(String.join("\n", failures));
    }
  }

  private void compare(
      List<Disturbance> rows, LabCluster cluster, SupervisedHosts hosts, Results results) {
    PlainGateways plain = new PlainGateways(cluster, hosts.network().host(LabNetwork.ALONE));
    plain.start();
    try (DisturbedPrograms programs = new DisturbedPrograms(cluster, hosts, Optional.of(plain))) {
      Map<List<String>, Cost> sums = new HashMap<>();
      for (int round = 1; round <= times; round++) {
        for (Disturbance row : rows) {
          ImmutableList<Cost> costs = undergo(row, cluster, programs);
          results.note(
              "%s, round %d, at a load of %.0f"
                  .formatted(
                      row.name(),
                      round,
                      ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
          costs.forEach(cost -> cost.breaks(row).ifPresent(failures::add));
          for (Driver driver : cluster.settings().drivers()) {
            // With web-api there is no gateway that could hang.
            if (row.kind() != Disturbance.Kind.HUNG_GATEWAY || driver != Driver.WEB_API) {
              costs.stream()
                  .filter(cost -> concerns(cost, driver))
                  .forEach(
                      cost -> record(row, column(driver, cost.clustered()), cost, sums, results));
            }
          }
        }
      }
    }
    JsonNode report = cluster.broker().report();
    if (report.path("violations").asInt(-1) != 0 || report.path("bans").asInt() != 0) {
      failures.add(
          "The broker saw its rules broken: violations %s, answers with 429 %s"
              .formatted(report.path("violationList"), report.path("pacingAnswersByCaller")));
    }
  }

  /** An election is slowest on a busy host, so the rows about one have busy loops beside them. */
  private static ImmutableList<Cost> undergo(
      Disturbance row, LabCluster cluster, DisturbedPrograms programs) {
    List<String> loop = List.of("setsid", "sh", "-c", "while :; do :; done");
    List<LabProcess> loops =
        Stream.generate(() ->
                cluster
                    .processes()
                    .start("a busy loop", loop, cluster.directory().resolve("busy.log")))
            .limit(row.leadsEnsemble().isPresent() ? BUSY_LOOPS : 0)
            .toList();
    try {
      return programs.undergo(row);
    } catch (LabException e) {
      throw new LabException(row.name() + ": " + e.getMessage(), e);
    } finally {
      loops.forEach(LabProcess::kill);
    }
  }

  private static boolean concerns(Cost cost, Driver driver) {
    return cost.driver() == (cost.clustered() ? driver : PlainGateways.counterpart(driver));
  }

  /** Of several rounds, a cell has the longest time and the sums. */
  private static void record(
      Disturbance row, String column, Cost cost, Map<List<String>, Cost> sums, Results results) {
    Cost sum =
        sums.merge(
            List.of(row.name(), column),
            cost,
            (one, other) ->
                new Cost(
                    one.driver(),
                    one.clustered(),
                    Comparators.max(one.withoutTrading(), other.withoutTrading()),
                    one.logins() + other.logins(),
                    one.lostConnections() + other.lostConnections()));
    results.put(
        row.words(),
        column,
        "%s s, %d, %d"
            .formatted(
                Results.number(Results.seconds(sum.withoutTrading()), 0),
                sum.logins(),
                sum.lostConnections()));
  }

  private static String column(Driver driver, boolean clustered) {
    return driver + (clustered ? "" : " on one machine");
  }

  private Installation daemons() {
    return before.map(Path::toAbsolutePath).map(Installation::new).orElseGet(Installation::find);
  }

  private LabSettings settings(
      List<Driver> some, List<Disturbance> rows, LabNetwork network, Path home) {
    boolean stalls = rows.stream().anyMatch(row -> row.kind() == Disturbance.Kind.STALLED_DISK);
    if (stalls) {
      StalledDisks.prepare(home);
    }
    Function<String, Host> host =
        name -> stalls ? StalledDisks.on(network.host(name), home) : network.host(name);
    return new LabSettings(
        ImmutableList.of(host.apply(LabNetwork.PRIMARY), host.apply(LabNetwork.STANDBY)),
        host.apply(LabNetwork.WITNESS),
        network.host(LabNetwork.BROKER),
        LabSettings.SecondFactor.TOTP,
        sessionTimeout.map(Duration::ofSeconds),
        Optional.empty(),
        Optional.empty(),
        LabSettings.Reach.ALL_SERVERS,
        LabSettings.Start.FIRST_LEADS,
        ImmutableList.copyOf(some),
        LabSettings.DrillMeans.OWN,
        LabSettings.Watchdog.AS_INSTALLED,
        LabSettings.Shortcuts.NONE,
        LabSettings.Books.SHARED,
        LabSettings.Windows.NONE,
        LabSettings.Desktop.QUICK,
        LabSettings.Account.LIVE,
        LabSettings.OnHalt.REFUSE_ORDERS,
        LabSettings.Owner.ABSENT,
        ImmutableMap.of());
  }
}
