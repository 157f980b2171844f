package io.understudy.lab.fault;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.cluster.ZooKeeperEnsemble;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Signals;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words that a scenario is written in, and what each of them does. HOST is primary, standby,
 * witness, operator or broker; PART is daemon, gateway, or "daemon and gateway"; KIND is one of a
 * drill; TIME is "N s" or "N % of the session timeout".
 */
final class ScenarioSteps {
  private static final String BALLAST = "ballast";
  private static final String USER = LabCluster.USER;

  private static final ImmutableList<Step> STEPS =
      ImmutableList.<Step>builder()
          .addAll(network())
          .addAll(processes())
          .addAll(broker())
          .addAll(expected())
          .addAll(drills())
          .addAll(switchovers())
          .addAll(programs())
          .addAll(requests())
          .addAll(positions())
          .build();

  private final ScenarioWorld world;
  private final Expectations expectations;
  private final DrillOperator drilling;
  private final GatewayExpectations gateways;
  private final OrderExpectations orders;
  private final ChoiceExpectations choices;
  private final LargeAccount account;
  private final Halting halting;
  private final Switchovers switchovers;
  private Optional<ForeignClient> foreigner = Optional.empty();

  private record Step(Pattern words, BiConsumer<ScenarioSteps, MatchResult> action) {}

  ScenarioSteps(ScenarioWorld world, Expectations expectations) {
    this.world = world;
    this.expectations = expectations;
    this.drilling = new DrillOperator(world, expectations);
    this.gateways = new GatewayExpectations(world);
    this.orders = new OrderExpectations(world);
    this.choices = new ChoiceExpectations(world);
    this.account = new LargeAccount(world, expectations);
    this.halting = new Halting(world);
    this.switchovers = new Switchovers(world, expectations);
  }

  static boolean knows(String line) {
    return STEPS.stream().anyMatch(step -> step.words().matcher(line).matches());
  }

  void run(String line) {
    for (Step step : STEPS) {
      Matcher matcher = step.words().matcher(line);
      if (matcher.matches()) {
        step.action().accept(this, matcher.toMatchResult());
        return;
      }
    }
    throw new LabException(
        "No step is called \""
            + line
            + "\"; known are: "
            + String.join("; ", STEPS.stream().map(step -> step.words().pattern()).toList()));
  }

  private static ImmutableList<Step> network() {
    return ImmutableList.of(
        fault(
            "unplug HOST",
            (lab, m) -> {
              lab.lines().unplug(m.group(1));
              lab.expectations.serverLost(m.group(1));
            }),
        fault("cut HOST off from ZooKeeper", (lab, m) -> lab.lines().cutCoordination(m.group(1))),
        fault(
            "cut HOST off from HOST",
            (lab, m) -> {
              lab.lines().dropBetween(m.group(1), m.group(2));
              lab.lines().dropBetween(m.group(2), m.group(1));
            }),
        fault(
            "lose what HOST sends to HOST",
            (lab, m) -> lab.lines().dropBetween(m.group(1), m.group(2))),
        fault("slow HOST by N ms each way and lose N %", ScenarioSteps::slow),
        step("disturb: (.+)", (lab, m) -> lab.disturb(m.group(1))),
        step("heal the network", (lab, _) -> lab.lines().heal()));
  }

  private static ImmutableList<Step> processes() {
    return ImmutableList.of(
        fault("kill PART of HOST", (lab, m) -> Signals.send("KILL", lab.pids(m))),
        fault("freeze PART of HOST", (lab, m) -> lab.world.freeze(m.group(2), lab.pids(m))),
        step("thaw PART of HOST", (lab, m) -> Signals.send("CONT", lab.pids(m))),
        fault("power off HOST", (lab, m) -> lab.world.hosts().powerOff(m.group(1))),
        step("power on HOST", (lab, m) -> lab.world.hosts().powerOn(m.group(1))),
        fault(
            "kill the ZooKeeper server of HOST",
            (lab, m) -> lab.ensemble().server(m.group(1)).kill()),
        fault(
            "freeze the ZooKeeper server of HOST",
            (lab, m) -> {
              lab.signalServer("STOP", m.group(1));
              lab.expectations.serverLost(m.group(1));
            }),
        step("thaw the ZooKeeper server of HOST", (lab, m) -> lab.signalServer("CONT", m.group(1))),
        fault("kill the ensemble's leader", (lab, _) -> lab.killEnsembleLeader()),
        step(
            "lose the data of the ZooKeeper server of HOST",
            (lab, m) -> lab.ensemble().loseData(m.group(1))),
        step("start the ZooKeeper servers that are down", (lab, _) -> lab.startServers()),
        fault("fill the disk of HOST", (lab, m) -> fill(lab.world.disk(m.group(1)))),
        step(
            "empty the disk of HOST",
            (lab, m) -> delete(lab.world.disk(m.group(1)).resolve(BALLAST))),
        step(
            "step the clock of HOST by SIGNED s",
            (lab, m) -> lab.world.stepClock(m.group(1), Long.parseLong(m.group(2)))));
  }

  private static ImmutableList<Step> broker() {
    return ImmutableList.of(
        fault("IBKR: (.+)", (lab, m) -> lab.ibkr().addFault(m.group(1))),
        step("IBKR from now on: (.+)", (lab, m) -> lab.ibkr().addFault(m.group(1))),
        step("IBKR is well again", (lab, _) -> lab.ibkr().removeFaults()),
        fault("the gateway of HOST hangs", (lab, m) -> lab.ibkr().tellGateway(m.group(1), "hang")),
        fault("a person logs in elsewhere", (lab, _) -> lab.ibkr().logInElsewhere(USER)),
        step("the person logs out", (lab, _) -> lab.ibkr().logOutElsewhere(USER)),
        step("start the naive pair", (lab, _) -> lab.expectations.startNaivePair()),
        step("operator: (.+)", (lab, m) -> lab.expectations.operatorTypes(m.group(1))),
        step(
            "operators type commands for TIME",
            (lab, m) -> lab.expectations.storm(lab.time(m.group(1)))));
  }

  private static ImmutableList<Step> expected() {
    return ImmutableList.of(
        step("wait TIME", (lab, m) -> Waiting.pause(lab.time(m.group(1)))),
        step(
            "expect HOST to take over",
            (lab, m) -> {
              var _ = lab.expectations.takeover(m.group(1));
            }),
        step(
            "expect HOST to take over before the session expires",
            (lab, m) -> lab.expectations.takeover(m.group(1)).expectBeforeExpiry()),
        step(
            "expect HOST to trade for TIME",
            (lab, m) -> lab.expectations.trading(m.group(1), lab.time(m.group(2)))),
        step("an operator logs in", (lab, _) -> lab.expectations.logIn()),
        step("an operator halts trading", (lab, _) -> lab.halting.halt()),
        step("expect the halt to hold", (lab, _) -> lab.halting.expectToHold()),
        step("expect no order of the halt at IBKR", (lab, _) -> lab.halting.expectNoLateOrder()),
        step("expect service", (lab, _) -> lab.expectations.service()),
        step("expect the cluster to be whole", (lab, _) -> lab.expectations.whole()),
        step(
            "expect silence through HOST within TIME",
            (lab, m) -> lab.expectations.silence(m.group(1), lab.time(m.group(2)))),
        step(
            "expect at most N logins",
            (lab, m) -> lab.expectations.logins(Integer.parseInt(m.group(1)))),
        step(
            "expect the naive pair to have had two leaders",
            (lab, _) -> lab.expectations.naivePair()),
        step(
            "expect HOST to wait for: (.+)",
            (lab, m) -> lab.expectations.waitsFor(m.group(1), m.group(2))),
        step(
            "expect HOST to need an operator",
            (lab, m) -> lab.expectations.needsOperator(m.group(1))));
  }

  private static ImmutableList<Step> drills() {
    return ImmutableList.of(
        step("drill KIND", (lab, m) -> lab.drilling.passes(m.group(1))),
        step("drill KIND with an RTO of N s, which is missed", ScenarioSteps::missed),
        step("drill KIND and abort it", (lab, m) -> lab.drilling.aborted(m.group(1))),
        step("drill KIND and abort it midway", (lab, m) -> lab.drilling.abortedMidway(m.group(1))),
        step("drill KIND and lose its operator", (lab, m) -> lab.drilling.disconnected(m.group(1))),
        step("expect no cut", (lab, _) -> lab.drilling.nothingCut()));
  }

  private static ImmutableList<Step> switchovers() {
    return ImmutableList.of(
        step("start the busy processes", (lab, _) -> lab.switchovers.keepBusy()),
        step("expect no failed login", (lab, _) -> lab.switchovers.expectNoFailedLogin()),
        step(
            "ask for a switchover to HOST, and go on when IBKR has its password",
            (lab, m) -> lab.switchovers.askUntilPassword(m.group(1))),
        step(
            "expect HOST to trade within a minute of the hand-back",
            (lab, m) -> lab.switchovers.expectHandBack(m.group(1))),
        step(
            "expect the switchover to fail with: (.+)",
            (lab, m) -> lab.switchovers.expectFailure(m.group(1))),
        step(
            "expect the record to blame HOST",
            (lab, m) -> lab.switchovers.expectBlame(m.group(1))));
  }

  /** Gateway programs, and what trades through them. */
  private static ImmutableList<Step> programs() {
    return ImmutableList.of(
        fault(
            "tell the gateway of HOST: (.+)",
            (lab, m) -> lab.ibkr().tellGateway(m.group(1), m.group(2))),
        fault(
            "the gateway of HOST restarts itself",
            (lab, m) -> lab.ibkr().restartGateway(m.group(1))),
        step(
            "stop the supervisor of HOST",
            (lab, m) -> lab.world.hosts().stopSupervisor(m.group(1))),
        step(
            "start the supervisor of HOST",
            (lab, m) -> lab.world.hosts().startSupervisor(m.group(1))),
        step("expect the gateway of HOST to end", (lab, m) -> lab.gateways.ends(m.group(1))),
        step(
            "expect no click for the session on HOST",
            (lab, m) -> lab.gateways.nothingClicked(m.group(1))),
        step("expect HOST to say: (.+)", (lab, m) -> lab.gateways.says(m.group(1), m.group(2))),
        step(
            "expect every gateway to trade through HOST",
            (lab, m) -> lab.gateways.allTrade(m.group(1))),
        step("start a foreign client", (lab, _) -> lab.startForeigner()),
        step(
            "expect the foreign client to trade through HOST",
            (lab, m) -> lab.foreignerTrades(m.group(1))));
  }

  /** Programs that use the Web API. */
  private static ImmutableList<Step> requests() {
    return ImmutableList.of(
        step(
            "start to place N orders, and go on when half are placed",
            (lab, m) -> lab.orders.begin(Integer.parseInt(m.group(1)))),
        step(
            "expect each of the N orders at IBKR once",
            (lab, m) ->
                lab.expectations.note(lab.orders.expectEachOnce(Integer.parseInt(m.group(1))))),
        step("expect HOST to list open orders", (lab, m) -> lab.orders.expectListed(m.group(1))),
        step(
            "IBKR places the next order and withholds its answer",
            (lab, _) -> lab.orders.withholdAnswer()),
        step(
            "a program suppresses question (o[0-9]+) through HOST",
            (lab, m) -> lab.choices.suppress(m.group(1), m.group(2))),
        step(
            "expect an order through HOST to be (questioned|placed without a question)",
            (lab, m) -> lab.choices.expectOrder(m.group(1), m.group(2).equals("questioned"))),
        step(
            "a program selects another account through HOST",
            (lab, m) -> lab.choices.selectAnotherAccount(m.group(1))),
        step(
            "expect that account to be selected through HOST",
            (lab, m) -> lab.choices.expectOtherAccount(m.group(1))),
        step(
            "a program sends N requests a second through HOST for N s, and cancels orders",
            ScenarioSteps::flood));
  }

  private static ImmutableList<Step> positions() {
    return ImmutableList.of(
        step(
            "IBKR and the engine disagree about N positions",
            (lab, m) -> lab.account.disagree(Integer.parseInt(m.group(1)))),
        step("IBKR and the engine agree again", (lab, _) -> lab.account.agree()),
        step(
            "expect HOST to find that N positions differ",
            (lab, m) -> lab.account.expectFound(m.group(1), Integer.parseInt(m.group(2)))),
        step(
            "expect HOST to list N differences, and to refuse orders",
            (lab, m) -> lab.account.expectListed(m.group(1), Integer.parseInt(m.group(2)))));
  }

  /** Rows of the comparison, each of which must cost what it promises. */
  private void disturb(String names) {
    try (DisturbedPrograms programs =
        new DisturbedPrograms(world.cluster(), world.hosts(), Optional.empty())) {
      for (Disturbance row : Disturbance.named(Splitter.on(", ").splitToList(names))) {
        for (DisturbedPrograms.Cost cost : programs.undergo(row)) {
          cost.breaks(row)
              .ifPresent(sentence -> {
                throw new LabException(sentence);
              });
          expectations.note(
              row.name() + ": no trading for " + Narrator.seconds(cost.withoutTrading()));
        }
      }
    }
  }

  private void flood(MatchResult match) {
    expectations.note(
        Flooding.run(
            world.cluster(),
            world.node(match.group(2)),
            Integer.parseInt(match.group(1)),
            seconds(match.group(3))));
  }

  private void startForeigner() {
    foreigner = Optional.of(ForeignClient.start(world.cluster(), Installation.find().root()));
  }

  private void foreignerTrades(String host) {
    foreigner
        .orElseThrow(() -> new LabException("The foreign client was not started"))
        .awaitTrade(world.node(host));
  }

  private static void missed(ScenarioSteps lab, MatchResult match) {
    lab.drilling.missed(match.group(1), seconds(match.group(2)));
  }

  /** A step that the takeover's time counts from, when it is the first one. */
  private static Step fault(String words, BiConsumer<ScenarioSteps, MatchResult> action) {
    return step(
        words,
        (lab, match) -> {
          lab.expectations.faultBegins();
          action.accept(lab, match);
        });
  }

  private static Step step(String words, BiConsumer<ScenarioSteps, MatchResult> action) {
    String pattern =
        words
            .replace("HOST", "(primary|standby|witness|operator|broker)")
            .replace("PART", "(daemon|gateway|daemon and gateway)")
            .replace("KIND", "(switchover|crash|partition|gateway-crash|login-only)")
            .replace("TIME", "([0-9]+ s|[0-9]+ % of the session timeout)")
            .replace("SIGNED", "([+-]?[0-9]+)")
            .replaceAll("\\bN\\b", "([0-9]+)");
    return new Step(Pattern.compile(pattern), action);
  }

  private LabNetwork lines() {
    return world.network();
  }

  private ZooKeeperEnsemble ensemble() {
    return world.cluster().zookeeper();
  }

  private SimulatedBroker ibkr() {
    return world.cluster().broker();
  }

  private void slow(MatchResult match) {
    lines()
        .slow(
            world.cluster().processes(),
            world.cluster().directory(),
            match.group(1),
            Duration.ofMillis(Long.parseLong(match.group(2))),
            Integer.parseInt(match.group(3)));
  }

  private void signalServer(String signal, String host) {
    Signals.send(signal, ImmutableList.of(ensemble().server(host).pid()));
  }

  private void killEnsembleLeader() {
    String host =
        ensemble().leader().orElseThrow(() -> new LabException("The ensemble has no leader"));
    ensemble().server(host).kill();
  }

  /** The processes that a step names, all of them. */
  private ImmutableList<Long> pids(MatchResult match) {
    String part = match.group(1);
    ImmutableList<Long> pids =
        world.hosts().pids(match.group(2), part.contains("daemon"), part.contains("gateway"));
    if (pids.size() != part.split(" and ", -1).length) {
      throw new LabException(
          "Not every " + part + " is there on " + match.group(2) + ", only " + pids);
    }
    return pids;
  }

  private void startServers() {
    for (String host : List.of(LabNetwork.PRIMARY, LabNetwork.STANDBY, LabNetwork.WITNESS)) {
      if (!ensemble().server(host).isAlive()) {
        ensemble().restart(host);
      }
    }
  }

  private static void fill(Path disk) {
    byte[] block = new byte[1 << 16];
    try (OutputStream out = Files.newOutputStream(disk.resolve(BALLAST))) {
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      if (!Objects.requireNonNullElse(e.getMessage(), "").contains("No space left")) {
        throw new LabException("Cannot fill " + disk, e);
      }
    }
  }

  private static void delete(Path file) {
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw new LabException("Cannot delete " + file, e);
    }
  }

  /** A slow machine gets more seconds, but no more of the session timeout. */
  private Duration time(String words) {
    String number = words.substring(0, words.indexOf(' '));
    return words.contains("%")
        ? world.cluster().sessionTimeout().multipliedBy(Long.parseLong(number)).dividedBy(100)
        : world.cluster().pace().stretch(seconds(number));
  }

  private static Duration seconds(String number) {
    return Duration.ofSeconds(Long.parseLong(number));
  }
}
