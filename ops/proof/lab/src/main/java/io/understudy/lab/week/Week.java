package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Range;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.fault.LabNetwork;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Runs a week, some of its events, a storm, a long run or the weekly window on the hosts of the
 * fault lab, and judges it.
 */
@Command(
    name = "week",
    mixinStandardHelpOptions = true,
    description = "A trading engine on a cluster without an operator.")
public final class Week implements Callable<Integer> {
  private static final int USAGE = 2;

  /** The broker keeps every order, and its lists have a limit. */
  private static final int STORM_MINUTES_MAX = 60;

  private static final int STORM_MINUTES = 10;

  /** The lab keeps every order in its memory. */
  private static final int LONG_MINUTES_MAX = 360;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "EVENT",
      arity = "0..*",
      description = "In this order: ${COMPLETION-CANDIDATES}. Default: all, in the seed's order")
  private List<Event> named = new ArrayList<>();

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      description = "${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
  private Driver driver = Driver.CLIENT_PORTAL;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Decides the events or faults, the engine's orders and the fills.")
  private int seed = new Random().nextInt(1_000_000);

  @Option(names = "--storm", description = "Faults that overlap, in place of the events.")
  private boolean storm;

  @Option(
      names = "--long",
      description = "Heavy trading through many switchovers; nothing may grow.")
  private boolean longRun;

  @Option(
      names = "--window",
      description = "A restart in IBKR's weekly window, and a late return; with --driver external.")
  private boolean window;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description =
          "Default: " + STORM_MINUTES + " for a storm, " + LongRun.MINUTES + " for a long run")
  private Optional<Integer> wantedMinutes = Optional.empty();

  @Option(
      names = "--on-halt",
      paramLabel = "VALUE",
      description = "For the storm's halts: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
  private LabSettings.OnHalt onHalt = LabSettings.OnHalt.REFUSE_ORDERS;

  @Option(names = "--plan", description = "Prints the storm's faults, and runs nothing.")
  private boolean planOnly;

  private final PrintStream out = System.out;
  private final Narrator narrator = new Narrator(out);

  private Week() {}

  public static void main(String[] arguments) {
    System.exit(new picocli.CommandLine(new Week()).execute(arguments));
  }

  @Override
  public Integer call() {
    ImmutableList<Event> events = named.isEmpty() ? Event.week(seed) : ImmutableList.copyOf(named);
    try {
      check(events);
    } catch (LabException e) {
      System.err.println("lab: " + e.getMessage());
      return USAGE;
    }
    Duration length = Duration.ofMinutes(minutes());
    if (longRun) {
      out.printf("A long run of %d minutes with %s, seed %d%n", minutes(), driver, seed);
      return onCluster((cluster, hosts) -> new LongRun(cluster, hosts, narrator, length).run(seed));
    }
    if (window) {
      out.printf("IBKR's weekly window with %s, seed %d%n", driver, seed);
      return onCluster((cluster, _) -> new WeeklyWindow(cluster, narrator).run(seed));
    }
    if (!storm) {
      out.printf("A week with %s, seed %d: %s%n", driver, seed, events);
      return onCluster((cluster, hosts) -> live(events, cluster, hosts));
    }
    StormPlan plan = StormPlan.of(seed, length, driver);
    out.printf("A storm of %d minutes with %s, seed %d:%n", minutes(), driver, seed);
    plan.blows().forEach(blow -> narrator.say(blow.toString()));
    return planOnly ? 0 : onCluster((cluster, hosts) -> Storm.blow(plan, cluster, hosts, narrator));
  }

  private void check(ImmutableList<Event> events) {
    if (events.subList(0, events.size() - 1).contains(Event.PLANTED_DIFFERENCE)) {
      throw new LabException(Event.PLANTED_DIFFERENCE + " ends the trading, so name it last");
    }
    if (storm && !named.isEmpty()) {
      throw new LabException("a storm has no events; leave out --storm or " + named);
    }
    if (longRun && (storm || !named.isEmpty())) {
      throw new LabException("a long run has only switchovers; leave out --storm and the events");
    }
    if (window && (driver != Driver.EXTERNAL || storm || longRun || !named.isEmpty())) {
      throw new LabException("--window needs --driver external, and no --storm, --long or event");
    }
    if (!storm && !longRun && wantedMinutes.isPresent()) {
      throw new LabException("--minutes needs --storm or --long");
    }
    if (!storm && planOnly) {
      throw new LabException("--plan needs --storm");
    }
    if (!storm && spec.commandLine().getParseResult().hasMatchedOption("on-halt")) {
      throw new LabException("--on-halt needs --storm");
    }
    int minutesMax = longRun ? LONG_MINUTES_MAX : STORM_MINUTES_MAX;
    if (minutes() < 1 || minutes() > minutesMax) {
      throw new LabException("--minutes %d (expected: 1 to %d)".formatted(minutes(), minutesMax));
    }
    if (!planOnly) {
      Engine.checkLibrary(driver);
    }
  }

  private int minutes() {
    return wantedMinutes.orElse(longRun ? LongRun.MINUTES : STORM_MINUTES);
  }

  private int onCluster(BiConsumer<LabCluster, SupervisedHosts> story) {
    return LoopbackRun.of(out, (processes, directory) -> run(story, processes, directory));
  }

  private void run(
      BiConsumer<LabCluster, SupervisedHosts> story,
      LabProcesses processes,
      LabDirectory directory) {
    long start = System.nanoTime();
    LabNetwork network = LabNetwork.create();
    try (LabCluster cluster =
            LabCluster.start(processes, Installation.find(), directory.path(), settings(network));
        SupervisedHosts hosts = new SupervisedHosts(network, cluster)) {
      story.accept(cluster, hosts);
    }
    out.printf(
        "%nPassed with %s, seed %d, in %d s%n",
        driver, seed, Duration.ofNanos(System.nanoTime() - start).toSeconds());
  }

  private void live(ImmutableList<Event> events, LabCluster cluster, SupervisedHosts hosts) {
    Savings savings = Savings.accepted(cluster, narrator);
    try (Trading trading = new Trading(cluster, seed, narrator, Trading.Load.LIGHT)) {
      cluster.differences().lines().forEach(narrator::say);
      EventRunner.shortened().forEach(narrator::say);
      EventRunner happenings = new EventRunner(cluster, hosts, trading, narrator);
      Timeline timeline = new Timeline(narrator);
      List<String> table = new ArrayList<>();
      List<GapExplanation> disturbances = new ArrayList<>();
      try (StatusWatch watch = new StatusWatch(cluster, timeline)) {
        Supplier<RecordedGaps> record =
            () -> RecordedGaps.read(cluster, watch, trading::log, disturbances, timeline);
        for (Event event : events) {
          narrator.chapter(event.toString());
          timeline.status("lab", event.toString());
          Instant begun = Instant.now();
          try {
            savings.reinvestDividend();
            table.add("%-20s %s".formatted(event, happenings.play(event)));
          } catch (LabException e) {
            explain(cluster, record);
            throw new LabException(event + ", seed " + seed + ": " + e.getMessage(), e);
          }
          disturbances.add(GapExplanation.of(event, Range.closed(begun, Instant.now()), driver));
        }
        narrator.chapter("Time without trading");
        table.forEach(narrator::say);
        narrator.say(trading.summary());
        narrator.chapter("The record of interruptions");
        Trading.expectNone(record.get().findings());
      } finally {
        narrator.say("What the nodes said is in " + timeline.write("week-" + driver + "-" + seed));
      }
    }
  }

  private void explain(LabCluster cluster, Supplier<RecordedGaps> record) {
    if (!cluster.processes().interrupted()) {
      narrator.command(cluster.commandLine().run(Waiting.PATIENCE, "status"));
      try {
        var _ = record.get();
      } catch (LabException e) {
        narrator.say("The record of interruptions cannot be read: " + e.getMessage());
      }
    }
  }

  private LabSettings.Books books() {
    if (storm) {
      return LabSettings.Books.COMPARED_OFTEN;
    }
    return longRun || window ? LabSettings.Books.ON_EACH_NODE : LabSettings.Books.FIRST_DAY;
  }

  private LabSettings.Windows windows() {
    if (window) {
      return LabSettings.Windows.WEEKLY_NOW;
    }
    return storm ? LabSettings.Windows.NIGHTLY : LabSettings.Windows.NONE;
  }

  /** Those of an installed cluster, whose engine sends an unanswered order again. */
  private LabSettings settings(LabNetwork network) {
    return new LabSettings(
        ImmutableList.of(network.host(LabNetwork.PRIMARY), network.host(LabNetwork.STANDBY)),
        network.host(LabNetwork.WITNESS),
        network.host(LabNetwork.BROKER),
        LabSettings.SecondFactor.TOTP,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        LabSettings.Reach.ALL_SERVERS,
        LabSettings.Start.FIRST_LEADS,
        ImmutableList.of(driver),
        LabSettings.DrillMeans.OWN,
        LabSettings.Watchdog.NONE,
        LabSettings.Shortcuts.NONE,
        books(),
        windows(),
        storm || window ? LabSettings.Desktop.QUICK : LabSettings.Desktop.DEMANDING,
        LabSettings.Account.LIVE,
        onHalt,
        LabSettings.Owner.ABSENT,
        ImmutableMap.of());
  }
}
