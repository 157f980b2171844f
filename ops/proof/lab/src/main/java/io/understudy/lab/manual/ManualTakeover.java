package io.understudy.lab.manual;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.fault.Disturbance;
import io.understudy.lab.fault.LabNetwork;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.Narrator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tells the story, or some of its steps. Runs within the namespaces that {@code ops/lab} makes. */
@Command(
    name = "lab manual",
    mixinStandardHelpOptions = true,
    description = "Outages and a lost leader, for an owner who taps and has takeover: manual.")
public final class ManualTakeover implements Callable<Integer> {
  private static final String HEARD = "leader-heard";
  private static final String SWITCHOVER = "switchover";
  private static final String LOST = "leader-lost";
  private static final ImmutableList<String> STEPS =
      ImmutableList.<String>builder()
          .addAll(Disturbance.OUTLASTED.stream().map(Disturbance::name).iterator())
          .add(HEARD, SWITCHOVER, LOST)
          .build();

  @Parameters(paramLabel = "STEP", description = "Only these steps.")
  private List<String> named = new ArrayList<>();

  private ManualTakeover() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new ManualTakeover()).execute(arguments));
  }

  @Override
  public Integer call() {
    Optional<String> unknown = named.stream().filter(step -> !STEPS.contains(step)).findFirst();
    if (unknown.isPresent()) {
      System.err.printf("lab: there is no step %s (expected: %s)%n", unknown.orElseThrow(), STEPS);
      return picocli.CommandLine.ExitCode.USAGE;
    }
    return LoopbackRun.of(System.out, this::tell);
  }

  private boolean wants(String step) {
    return named.isEmpty() || named.contains(step);
  }

  private void tell(LabProcesses processes, LabDirectory directory) {
    Narrator narrator = new Narrator(System.out);
    narrator.chapter("Start a cluster with takeover: manual, a tap and an engine");
    LabNetwork network = LabNetwork.create();
    try (LabCluster cluster =
            LabCluster.start(processes, Installation.find(), directory.path(), settings(network));
        SupervisedHosts hosts = new SupervisedHosts(network, cluster)) {
      cluster.differences().lines().forEach(narrator::say);
      Scene scene = new Scene(cluster, hosts, narrator);
      List<Disturbance> rows =
          Disturbance.OUTLASTED.stream().filter(row -> wants(row.name())).toList();
      if (!rows.isEmpty()) {
        Outages.compare(scene, rows);
      }
      if (wants(HEARD)) {
        HeardLeader.refuseTakeover(scene);
      }
      if (wants(SWITCHOVER)) {
        HeardLeader.switchOver(scene);
      }
      scene.expectNoViolation();
      if (wants(LOST)) {
        LostLeader.tell(scene);
      }
    }
  }

  /** A gateway of the user's own, with {@code takeover: manual} and an engine with state. */
  public static LabSettings settings(LabNetwork network) {
    return new LabSettings(
        ImmutableList.of(network.host(LabNetwork.PRIMARY), network.host(LabNetwork.STANDBY)),
        network.host(LabNetwork.WITNESS),
        network.host(LabNetwork.BROKER),
        LabSettings.SecondFactor.NONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        LabSettings.Reach.ALL_SERVERS,
        LabSettings.Start.FIRST_LEADS,
        ImmutableList.of(Driver.EXTERNAL),
        LabSettings.DrillMeans.OWN,
        LabSettings.Watchdog.AS_INSTALLED,
        LabSettings.Shortcuts.NONE,
        LabSettings.Books.SHARED,
        LabSettings.Windows.NONE,
        LabSettings.Desktop.QUICK,
        LabSettings.Account.LIVE,
        LabSettings.OnHalt.REFUSE_ORDERS,
        LabSettings.Owner.DECIDES,
        ImmutableMap.of());
  }
}
