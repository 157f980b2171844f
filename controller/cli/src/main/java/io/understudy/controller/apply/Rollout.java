package io.understudy.controller.apply;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.understudy.bundle.cluster.AlertCredential;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.check.Symptom;
import io.understudy.bundle.foreign.HostUse;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.apply.Rules.Server;
import io.understudy.controller.apply.Rules.Verdict;
import io.understudy.controller.apply.Target.Finding;
import io.understudy.controller.apply.Target.Secret;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Pause;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** One run: inspects all hosts, and then changes them one by one as {@link Rules} allows. */
public final class Rollout {
  /** A takeover, and a login that waits for a person. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final int NAME_MAX = 80;

  private final ClusterFile cluster;
  private final Sources sources;
  private final Control control;
  private final Switchovers switchovers;
  private final Consumer<String> progress;
  private final InstantSource clock;
  private final Pause pause;
  private final Map<String, Target> targets = new LinkedHashMap<>();
  private final Map<String, Survey> surveys = new LinkedHashMap<>();
  private final Map<String, String> firewalls = new ConcurrentHashMap<>();
  private final Set<String> shown;
  private final ProjectOffers projects;
  private Optional<String> replaced = Optional.empty();

  /** The nodes that have the named download of IBKR's program. */
  private final Set<String> renewed = new TreeSet<>();

  /**
   * A run that has inspected no host yet.
   *
   * @param shown the notices that this command has shown; it gets those of this run
   */
  public Rollout(
      ClusterFile cluster,
      Sources sources,
      Control control,
      Consumer<String> progress,
      Set<String> shown,
      InstantSource clock,
      Pause pause) {
    this.cluster = cluster;
    this.sources = sources;
    this.control = control;
    this.progress = progress;
    this.clock = clock;
    this.pause = pause;
    this.shown = shown;
    this.projects = new ProjectOffers(progress, shown);
    this.switchovers = new Switchovers(control);
  }

  /**
   * Makes this run the replacement of a host. The others come first, so that they refuse its former
   * keys, and their restarts are left to a later run, because the cluster has nothing to spare.
   */
  public void replaces(String host) {
    replaced = Optional.of(host);
  }

  /** Lets this run switch over although these checks fail. */
  public void overrule(List<String> checks) {
    projects.overrule(checks);
  }

  private boolean spared(String host) {
    return replaced.filter(other -> !other.equals(host)).isPresent();
  }

  private List<String> order(Map<String, Survey> hosts, Cluster status) {
    return Rules.order(hosts, status).stream()
        .sorted(Comparator.comparing(host -> !spared(host)))
        .toList();
  }

  /** Finds out how these hosts differ, on all at once. It installs nothing. */
  public void inspect(List<Target> hosts) {
    List<Survey> found = Background.forEach(hosts, this::stageAndSurvey);
    for (int i = 0; i < hosts.size(); i++) {
      accept(hosts.get(i), found.get(i));
    }
  }

  private Survey stageAndSurvey(Target target) {
    target.stage(sources, about(target));
    if (target.fresh()) {
      meet(target);
    }
    return target.survey();
  }

  private void accept(Target target, Survey survey) {
    refuseBeyondRole(target, survey);
    if (!survey.fresh() && !survey.changedTunnels().isEmpty()) {
      Optional<String> taken =
          HostUse.of(target.shell().tools())
              .tunnelConflict(hostOf(target), survey.changedTunnels());
      refuseConflicts(target, taken.stream().toList());
    }
    if (!survey.lacksProgram().isEmpty() && sources.programs().isEmpty()) {
      throw Failure.usage(
          "%s: %s. Or name the download with --program. No host was changed."
              .formatted(target.id(), survey.lacksProgram()));
    }
    if (survey.has("Differs NoPackage")) {
      throw Failure.usage(
          "%s lacks Understudy's packages: name their folder with --debs. No host was changed."
              .formatted(target.id()));
    }
    targets.put(target.id(), target);
    surveys.put(target.id(), survey);
    if (target.role().node() && !survey.fresh() && !survey.replacesProgram()) {
      renewed.add(target.id());
    }
  }

  /** Whether every node was inspected, and has the packages of this run. */
  public boolean isUpgraded() {
    return cluster.nodes().stream()
        .allMatch(node -> surveys.containsKey(node.id()) && !survey(node.id()).isUpgrade());
  }

  /** For the places on any node, because a new one may be only in a standby's checkout. */
  public PlaceProposal proposal(TradingEngine engine) {
    boolean isUndecided =
        requireNonNull(cluster.gateways().get(engine.gateway())).lacksState()
            && (cluster.nodes().size() == 1 || surveys.values().stream().anyMatch(Survey::fresh));
    return new PlaceProposal(
        targets.values().stream()
            .filter(target -> target.role().node())
            .map(target -> {
              Survey survey = survey(target.id());
              // The node records its places only after this installation.
              boolean inherits = survey.has("Differs Inherit") && !isUndecided;
              return new PlaceProposal.Node(
                  target.shell().tools(),
                  survey
                      .places(engine.gateway())
                      .map(place -> inherits ? place.asInherited() : place)
                      .toList());
            })
            .toList(),
        Optional.of(engine));
  }

  /** A host says what it lacks, but the cluster file decides what it may have. */
  private void refuseBeyondRole(Target target, Survey survey) {
    for (String name : survey.missingSecrets()) {
      if (!mayHave(target, name)) {
        throw beyondRole(target, "the secret " + Ascii.truncate(name, NAME_MAX, "..."));
      }
    }
    if (!target.role().node() && survey.has("NoProgram|Differs Replacement")) {
      throw beyondRole(target, "IBKR's program");
    }
  }

  private boolean mayHave(Target target, String secret) {
    return cluster.secretsAt(hostOf(target)).contains(secret);
  }

  private Failure beyondRole(Target target, String what) {
    String remedy =
        replaced.equals(Optional.of(target.id()))
            ? "use a newly installed machine"
            : "leave it out with --skip " + target.id();
    return Failure.usage(
        "%s asks for %s, which the cluster file does not give it, so it may have been taken over: %s, and see runbooks/procedures/secret-leaked.md. No host was changed."
            .formatted(target.id(), what, remedy));
  }

  /** A new host keeps what it serves. */
  private void meet(Target target) {
    Host host = hostOf(target);
    HostUse use = HostUse.of(target.shell().tools());
    refuseConflicts(target, use.conflicts(cluster, host));
    target.choose(use.firewall(host));
    firewalls.put(host.id(), ". " + use.change(host));
  }

  private static void refuseConflicts(Target target, List<String> conflicts) {
    if (!conflicts.isEmpty()) {
      throw Failure.usage(
          "No host was changed, because on %s %s."
              .formatted(target.id(), String.join("; ", conflicts)));
    }
  }

  private Host hostOf(Target target) {
    return requireNonNull(cluster.hosts().get(target.id()));
  }

  /**
   * A line for each host that has work, in their order. Refuses a run that could not end.
   *
   * @param agrees asks the operator whether to take an offer
   */
  public ImmutableList<String> plan(Predicate<String> agrees) {
    Cluster status = statusIfAny();
    // A node that was left out may be the owner's machine, so only the cluster can tell.
    boolean complete = cluster.nodes().stream().allMatch(node -> surveys.containsKey(node.id()));
    Cluster running = complete || replaced.isPresent() ? status : control.statusIfAny();
    Optional<String> early = Rules.tooOld(running);
    if (early.isEmpty() && replaced.isEmpty()) {
      early = GrowthRules.obstacle(cluster, surveys, running);
    }
    if (early.isPresent()) {
      throw Failure.usage("No host was changed. " + early.get());
    }
    surveys.forEach((host, survey) -> refuseObstacles(host, survey, status));
    replaced.ifPresent(this::refuseWithoutQuorum);
    advise(order(surveys, status));
    HostNotices changes = new HostNotices();
    ImmutableList.Builder<String> plan = ImmutableList.builder();
    planTimeout().ifPresent(plan::add);
    for (String host : order(surveys, status)) {
      Survey survey = survey(host);
      String work =
          Rules.describe(host, survey, target(host).role().node(), cluster.nodes().size(), status);
      plan.add(
          host
              + ": "
              + (spared(host) ? work.replaceFirst("restart what.*", "restart nothing") : work)
              + firewalls.getOrDefault(host, ""));
      for (String why :
          target(host).role().votes() ? survey.sentences("Interrupts") : List.<String>of()) {
        plan.add(
            "%s: %s, so it is cut off until the other hosts are changed too: orders can stop meanwhile"
                .formatted(host, why));
      }
      survey.engineChanges().forEach(change -> changes.add(host, change));
    }
    plan.addAll(changes.lines());
    for (TradingEngine engine : cluster.engines()) {
      gateway(engine).filter(this::startsEngine).flatMap(this::planEngine).ifPresent(plan::add);
    }
    return plan.addAll(planProjects(status, agrees)).build();
  }

  /** Says what may need action, before the plan. */
  private void advise(List<String> hosts) {
    HostNotices notices = new HostNotices();
    for (String host : hosts) {
      survey(host).advice().stream()
          .filter(advice -> shown.add(host + ": " + advice.sentence()))
          .forEach(advice -> notices.add(host, advice.text()));
    }
    notices.lines().forEach(progress);
  }

  /** A version is offered only if this run adds a node, or may move the lead. */
  private List<String> planProjects(Cluster status, Predicate<String> agrees) {
    List<Target> nodes =
        targets.values().stream()
            .filter(target -> target.role().node())
            .sorted(Comparator.comparing(target -> survey(target.id()).fresh()))
            .toList();
    List<SyncHost> hosts = nodes.stream().map(SyncHost::staged).toList();
    if (cluster.nodes().size() > 1
        && (restartsDaemon() || nodes.stream().anyMatch(node -> survey(node.id()).fresh()))) {
      cluster.engines().forEach(engine -> requireAnswers(engine, status));
      projects.inspect(cluster, hosts, status, this::handsOver, agrees);
    } else if (hosts.size() > 1 && !Project.of(cluster).isEmpty()) {
      projects.inspectPrivacy(cluster, hosts, control.statusIfAny());
    }
    return projects.plan();
  }

  private boolean handsOver(String host) {
    return surveys.containsKey(host) && !spared(host) && survey(host).restartsDaemon();
  }

  /** Also without {@code engine.state}. The run that upgrades a node finds no new place on it. */
  private void requireAnswers(TradingEngine engine, Cluster status) {
    Gateway gateway = Rules.gateway(engine.gateway(), status);
    String leader = gateway.getLeader();
    if (handsOver(leader)
        && !survey(leader).has("Differs Inherit")
        && survey(leader)
            .places(engine.gateway())
            .anyMatch(place -> place.needsAnswer() && !place.inherited())) {
      projects.requireAnswers(gateway, () -> proposal(engine));
    }
  }

  private Optional<String> planTimeout() {
    return surveys.values().stream()
        .flatMap(survey -> survey.sentences("Timeout").stream())
        .findFirst()
        .map(change -> "all nodes: " + change);
  }

  /** The engine's gateway as it is now; empty if no node answers. */
  private Optional<Gateway> gateway(TradingEngine engine) {
    try {
      return surveys.values().stream().allMatch(Survey::fresh)
          ? Optional.empty()
          : control.status().getGatewaysList().stream()
              .filter(gateway -> gateway.getId().equals(engine.gateway()))
              .findFirst();
    } catch (Failure unknown) {
      return Optional.empty();
    }
  }

  /** Also when an earlier run has stopped before that. */
  private boolean startsEngine(Gateway gateway) {
    return restartsEngine() || (replaced.isEmpty() && Rules.stateElsewhere(gateway).isPresent());
  }

  private boolean restartsEngine() {
    return restartsDaemon() || addsFirstState();
  }

  private boolean addsFirstState() {
    return surveys.values().stream().anyMatch(Survey::addsFirstState);
  }

  private boolean restartsDaemon() {
    return surveys.keySet().stream()
        .filter(host -> !spared(host))
        .anyMatch(host -> target(host).role().node() && survey(host).restartsDaemon());
  }

  private Optional<String> planEngine(Gateway gateway) {
    String id = gateway.getId();
    List<String> hosts =
        surveys.keySet().stream()
            .filter(host -> survey(host).hasUncopiedState(id) && !Rules.hasRun(gateway))
            .toList();
    if (hosts.size() > 1) {
      throw Failure.usage(
          "%s each have files in engine.state of %s: move them away on all but the node with the newest. No host was changed."
              .formatted(String.join(" and ", hosts), id));
    }
    Optional<String> runsOn = Rules.runsEngine(gateway);
    if (hosts.size() == 1 && runsOn.filter(host -> !hosts.contains(host)).isPresent()) {
      throw Failure.usage(
          "The engine of %s runs on %s, but only %s has files in engine.state: move them there, or away. No host was changed."
              .formatted(id, runsOn.orElseThrow(), hosts.getFirst()));
    }
    return hosts.stream()
        .map(host ->
            "%s: start the engine on its state on %s, after a switchover if another node leads"
                .formatted(id, host))
        .findFirst();
  }

  /** An operator who leaves a voter out is told that orders can stop. */
  private void refuseWithoutQuorum(String lost) {
    Map<String, Server> servers = servers();
    List<String> absent =
        servers.keySet().stream()
            .filter(host -> !host.equals(lost) && servers.get(host) != Server.SERVES)
            .toList();
    if (!absent.isEmpty() && targets.keySet().containsAll(servers.keySet())) {
      throw Failure.usage(
          "The ZooKeeper server of %s does not serve, so no order could pass while %s is replaced: run `sudo understudy cluster doctor` there, or leave out a broken host with --skip. No host was changed."
              .formatted(String.join(" and ", absent), lost));
    }
  }

  private void refuseObstacles(String host, Survey survey, Cluster status) {
    if (survey.has("Ahead")
        && (sources.debsNamed() || surveys.values().stream().anyMatch(Survey::fresh))) {
      throw Failure.usage(
          "%s has newer packages than those to be installed: name its version with --debs. To roll back, see runbooks/procedures/upgrade.md. No host was changed."
              .formatted(host));
    }
    if (spared(host)) {
      return;
    }
    if (survey.engineErrors().isPresent()) {
      throw Failure.usage(
          "No host was changed, because on %s %s".formatted(host, survey.engineErrors().get()));
    }
    if (target(host).role().node()
        && survey.restartsDaemon()
        && daemonRestart(host, status) instanceof Rules.Stop(String why)) {
      throw Failure.usage(why + ". No host was changed.");
    }
  }

  /**
   * Changes the hosts, and stops at the first failure. At the end it asks their doctors.
   *
   * @param asking gives a secret, by its name, that no host has
   */
  public void carryOut(UnaryOperator<String> asking) throws InterruptedException {
    Map<String, Secret> secrets = gather(asking);
    checkReceiver(secrets);
    // Before any switchover. The others get rsync with their installation.
    surveys.keySet().stream()
        .filter(host -> !survey(host).fresh() && !survey(host).has("Differs Debian"))
        .forEach(projects::give);
    Map<String, Survey> left = new LinkedHashMap<>(surveys);
    // The leaders may change meanwhile, so each host is chosen only when its turn comes.
    while (!left.values().stream().allMatch(Survey::done)) {
      String host = order(left, statusIfAny()).getFirst();
      change(target(host), survey(host), secrets);
      left.remove(host);
      if (target(host).role().node()) {
        renewed.add(host);
      }
      if (survey(host).replacesProgram() && cluster.nodes().size() == 1) {
        awaitService(host, true);
      }
    }
    // A node that was left out may have the state.
    if (cluster.nodes().stream().allMatch(node -> targets.containsKey(node.id()))) {
      for (TradingEngine engine : cluster.engines()) {
        if (restartsEngine() || gateway(engine).filter(this::startsEngine).isPresent()) {
          startEngine(engine);
        }
      }
    }
    for (Map.Entry<String, String> home : projects.homes().entrySet()) {
      switchBack(home.getKey(), home.getValue());
    }
    examine();
  }

  /** The orders and cancellations that this run's switchovers have cut off. */
  public int ordersCutOff() {
    return switchovers.ordersCutOff();
  }

  private void switchBack(String gateway, String home) throws InterruptedException {
    if (await(gateway, () -> Rules.wayBack(home, gateway, control.statusIfAny()))
        instanceof Rules.Switch) {
      about(gateway).accept("switching back to " + home);
      if (!switchovers.run(gateway, home)) {
        throw new Failure(
            ExitCode.DEGRADED,
            "APPLY_STOPPED",
            "All hosts are changed, but the switchover of %s back to %s did not reach its goal: see `understudy status`."
                .formatted(gateway, home));
      }
    }
  }

  private void startEngine(TradingEngine engine) throws InterruptedException {
    String id = engine.gateway();
    if (addsFirstState() && !engine.state().isEmpty()) {
      var _ = await(id, asking(engine, Rules::stateKnown));
    }
    Supplier<Verdict> runs = asking(engine, Rules::engineRuns);
    if (await(id, runs) instanceof Rules.Switch(var _, var to)) {
      about(id).accept("switching over to %s, which has the engine's state".formatted(to));
      // An engine that is slow to become healthy fails the switchover, and gets more time here.
      var _ = switchovers.run(id, to);
      if (await(id, runs) instanceof Rules.Switch) {
        throw Target.stopped(
            id, "the switchover to %s has failed; see `understudy status`".formatted(to));
      }
    }
  }

  private Supplier<Verdict> asking(TradingEngine engine, Function<Gateway, Verdict> rule) {
    return () -> gateway(engine).map(rule).orElse(new Rules.Wait("no node answers"));
  }

  private Map<String, Secret> gather(UnaryOperator<String> asking) {
    Map<String, Secret> secrets = new HashMap<>();
    for (Survey survey : surveys.values()) {
      for (String name : survey.missingSecrets()) {
        secrets.computeIfAbsent(
            name,
            _ ->
                targets.values().stream()
                    .filter(target -> mayHave(target, name))
                    .filter(target -> !survey(target.id()).missingSecrets().contains(name))
                    .map(target -> target.secret(name))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseGet(() -> new Secret(asking.apply(name), false)));
      }
    }
    return secrets;
  }

  /** Each node checks it, because their versions of Alertmanager may differ. */
  private void checkReceiver(Map<String, Secret> secrets) {
    String name = AlertCredential.RECEIVER.credential();
    for (Target target : targets.values()) {
      if (survey(target.id()).missingSecrets().contains(name)) {
        about(target).accept("checking the receiver for alerts");
        target.check(name, requireNonNull(secrets.get(name)));
      }
    }
  }

  private void change(Target target, Survey survey, Map<String, Secret> secrets)
      throws InterruptedException {
    Consumer<String> tell = about(target);
    Survey due = survey;
    if (survey.differs()) {
      // A node that has not joined the others yet cannot hand over before its installation.
      if ((survey.upgrades() || survey.replacesProgram() || survey.retiresGateway())
          && target.role().node()
          && !spared(target.id())
          && !joining(target)) {
        release(target);
      }
      if (survey.replacesProgram() && !renewed.isEmpty() && isLastWithFormerProgram(target.id())) {
        awaitService(target.id(), false);
      }
      tell.accept("installing");
      if (!survey.lacksProgram().isEmpty()) {
        target.send(sources.programs(), "programs");
      }
      boolean seal = false;
      for (Map.Entry<String, Secret> secret : secrets.entrySet()) {
        if (survey.missingSecrets().contains(secret.getKey())) {
          target.offer(secret.getKey(), secret.getValue());
          seal |= secret.getValue().sealed;
        }
      }
      boolean running = !surveys.values().stream().allMatch(Survey::fresh);
      due =
          target.install(
              seal ? "--seal" : "",
              line -> {
                if (!running || !line.code().equals("FirstLogin")) {
                  tell.accept(line.sentence());
                }
              });
    }
    projects.give(target.id());
    if (spared(target.id())) {
      if (due.daemonDue() || due.serverDue()) {
        tell.accept("a restart is due, but can wait: run `understudy cluster apply` later");
      }
      return;
    }
    // Only now has the host all that the check of a compose project needs.
    if (due.daemonDue()
        && survey.differs()
        && !(cluster.engines().isEmpty() && cluster.ownGateways().isEmpty())) {
      Optional<String> errors = target.survey().engineErrors();
      if (errors.isPresent()) {
        throw Target.stopped(target.id(), errors.get());
      }
    }
    if (due.serverDue()) {
      due = restartServer(target);
    }
    if (due.daemonDue()) {
      release(target);
      tell.accept("restarting the daemon");
      var _ = target.install("--restart", _ -> {});
    }
  }

  private Survey restartServer(Target target) throws InterruptedException {
    var _ = await(target.id(), () -> Rules.serverRestart(target.id(), servers()));
    about(target).accept("restarting the ZooKeeper server");
    return target.install("--restart-zookeeper", _ -> {});
  }

  /** Whether the running daemon knows fewer servers than the cluster has. */
  private boolean joining(Target target) {
    return cluster.voters().size() > 1
        && survey(target.id()).has("Differs File /etc/understudy-zookeeper/zoo.cfg")
        && statusIfAny().getServersCount() == 1;
  }

  /** Returns when the node leads nothing that another one could serve. */
  private void release(Target target) throws InterruptedException {
    Set<String> switched = new HashSet<>();
    while (await(target.id(), () -> daemonRestart(target))
        instanceof Rules.Switch(var gateway, var to)) {
      if (!switched.add(gateway)) {
        throw Target.stopped(
            target.id(),
            "%s came back after its switchover; see `understudy history`".formatted(gateway));
      }
      about(target).accept("switching %s over to %s".formatted(gateway, to));
      if (!switchovers.run(gateway, to)
          && !Rules.awaitsRestartOf(target.id(), new Rules.Switch(gateway, to), statusIfAny())) {
        if (survey(target.id()).replacesProgram() && renewed.contains(to)) {
          throw goBack(target.id(), gateway, to);
        }
        throw Target.stopped(
            target.id(),
            "the switchover of %s to %s did not reach its goal; see `understudy status`"
                .formatted(gateway, to));
      }
    }
  }

  private boolean isLastWithFormerProgram(String host) {
    return surveys.keySet().stream()
        .noneMatch(other ->
            !other.equals(host) && !renewed.contains(other) && survey(other).replacesProgram());
  }

  private void awaitService(String host, boolean mayRest) throws InterruptedException {
    Set<String> gateways =
        Maps.filterValues(cluster.gateways(), each -> sources.replaced().contains(each.driver()))
            .keySet();
    var _ = await(host, () -> ProgramRules.served(renewed, gateways, mayRest, statusIfAny()));
  }

  /** Returns once a node serves again, after the new program has failed to. */
  private Failure goBack(String host, String gateway, String tried) throws InterruptedException {
    String failure =
        "%s did not serve %s with IBKR's new program: %s"
            .formatted(tried, gateway, ProgramRules.failure(tried, control.history(gateway)));
    Supplier<Verdict> back = () -> ProgramRules.back(host, gateway, failure, statusIfAny());
    boolean serves = await(host, back) instanceof Rules.Go || switchovers.run(gateway, host);
    return new Failure(
        ExitCode.DEGRADED,
        "APPLY_STOPPED",
        "%s. %s keeps the former program, and %s. Do not rely on %s as a standby until you have run `understudy cluster apply --program FILE` with another download, or with the former one."
            .formatted(
                failure,
                host,
                serves ? "orders pass again" : "does not serve either; see `understudy status`",
                tried));
  }

  private Verdict daemonRestart(Target target) {
    try {
      Verdict verdict = daemonRestart(target.id(), control.status());
      // A node that the operator cannot reach may still take over.
      return verdict instanceof Rules.Switch planned
          ? control.statusOn(planned.to()).map(own -> Rules.confirmed(planned, own)).orElse(planned)
          : verdict;
    } catch (Failure failure) {
      String why = "the leaders are not known: " + failure.sentence();
      return failure.reason().equals("USAGE") ? new Rules.Stop(why) : new Rules.Wait(why);
    }
  }

  private Verdict daemonRestart(String host, Cluster status) {
    return Rules.daemonRestart(host, cluster.nodes().size(), cluster.gateways().keySet(), status);
  }

  /** Uses a node's doctor, because only that queries all servers. */
  private Map<String, Server> servers() {
    Map<String, Server> servers = new LinkedHashMap<>();
    cluster.voters().stream().map(Host::id).forEach(host -> servers.put(host, Server.SILENT));
    List<Finding> findings =
        targets.values().stream()
            .filter(target -> target.role().node())
            .map(Target::doctor)
            .filter(found -> names(found, servers.keySet()))
            .findFirst()
            .orElse(List.of());
    for (Finding finding : findings) {
      String host = finding.subject().replaceFirst("^ZooKeeper on ", "");
      if (finding.name().equals("Healthy")) {
        servers.replace(host, Server.SERVES);
      } else if (finding.name().matches("Coordination(Growing|WithoutQuorum)")) {
        servers.replace(host, Server.WAITS);
      }
    }
    return servers;
  }

  private static boolean names(List<Finding> findings, Set<String> voters) {
    return voters.stream()
        .allMatch(host ->
            findings.stream().anyMatch(each -> each.subject().equals("ZooKeeper on " + host)));
  }

  /** Services need a moment after their start, so an error counts only if it persists. */
  private void examine() throws InterruptedException {
    boolean complete = cluster.voters().stream().allMatch(host -> targets.containsKey(host.id()));
    HostNotices warnings = new HostNotices();
    Deque<List<Finding>> firstAnswers =
        new ArrayDeque<>(Background.forEach(targets.values(), Target::doctor));
    // Hosts may share their processors, so checks that were too slow are repeated one by one.
    if (!firstAnswers.stream().allMatch(Rollout::isComplete)) {
      firstAnswers.clear();
    }
    try {
      for (Target target : targets.values()) {
        Supplier<Verdict> healthy =
            () -> {
              List<Finding> findings =
                  firstAnswers.isEmpty() ? target.doctor() : firstAnswers.remove();
              Verdict verdict = judge(target, findings, warnings);
              if (verdict instanceof Rules.Wait) {
                firstAnswers.clear(); // They would be old after the wait.
              }
              return verdict;
            };
        if (complete) {
          var _ = await(target.id(), healthy);
        } else if (healthy.get() instanceof Rules.Wait(String why)) {
          about(target).accept(why);
        }
      }
    } finally {
      warnings.lines().forEach(progress);
    }
  }

  private static boolean isComplete(List<Finding> findings) {
    return findings.stream().noneMatch(finding -> finding.name().equals(Symptom.TOOL_HANGS.word()));
  }

  private Verdict judge(Target target, List<Finding> findings, HostNotices warnings) {
    if (findings.isEmpty()) {
      return new Rules.Wait("`sudo understudy cluster doctor` does not run there");
    }
    for (Finding finding : findings) {
      if (finding.level().equals("error") && !awaitsEngine(target, finding)) {
        return new Rules.Wait("the doctor reports " + words(finding));
      }
    }
    findings.stream()
        .filter(finding -> finding.level().matches("warning|error"))
        .filter(finding -> !shown.contains(target.id() + ": " + finding.sentence()))
        .forEach(finding -> warnings.add(target.id(), "the doctor warns of " + words(finding)));
    about(target).accept("the doctor finds no error");
    return new Rules.Go();
  }

  /** The owner copies the engine's files to a replacement afterwards. */
  private boolean awaitsEngine(Target target, Finding finding) {
    return replaced.equals(Optional.of(target.id()))
        && finding.name().matches("(Engine|State|Tool).*");
  }

  private static String words(Finding finding) {
    return "%s: %s Remedy: %s".formatted(finding.subject(), finding.sentence(), finding.remedy());
  }

  private Verdict await(String subject, Supplier<Verdict> rule) throws InterruptedException {
    Instant end = clock.instant().plus(WAIT_MAX);
    for (boolean first = true; ; first = false) {
      Verdict verdict = rule.get();
      if (verdict instanceof Rules.Stop(String why)) {
        throw Target.stopped(subject, why);
      }
      if (!(verdict instanceof Rules.Wait(String why))) {
        return verdict;
      }
      if (clock.instant().isAfter(end)) {
        throw Target.stopped(subject, why);
      }
      if (first) {
        about(subject).accept("waiting up to %d minutes: %s".formatted(WAIT_MAX.toMinutes(), why));
      }
      pause.take(INTERVAL);
    }
  }

  /** Only for the order and the plan. No restart relies on it. */
  private Cluster statusIfAny() {
    return surveys.values().stream().allMatch(survey -> survey.fresh() || survey.done())
        ? Cluster.getDefaultInstance()
        : control.statusIfAny();
  }

  private Consumer<String> about(Target target) {
    return about(target.id());
  }

  private Consumer<String> about(String subject) {
    return line -> progress.accept(subject + ": " + line);
  }

  private Target target(String host) {
    return requireNonNull(targets.get(host));
  }

  private Survey survey(String host) {
    return requireNonNull(surveys.get(host));
  }
}
