package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.understudy.lab.process.LabException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A new user follows the README. The story has hosts of its own, and ends with the first vital step
 * that fails.
 */
final class FirstDayStory {
  private static final String NAME = "first-day";
  private static final String LOST = NAME + "/lost";
  private static final String HABITS = NAME + "/external/habits";
  private static final String OWNER = "external/owner";
  private static final String DEPLOYMENT = NAME + "/" + OWNER + "/deployment";
  private static final String TAP = "external/tap";
  private static final String PROJECT_UPGRADE = "external/upgrade";
  private static final String GIT = "external/git";
  private static final String FOLDER = "external/folder";
  private static final String UPGRADED = "external/upgraded";

  static final ImmutableList<HostStory> STEPS =
      Stream.of(
              steps("packages", FirstDay::fromPackages),
              Stream.of(powerCuts()),
              furtherSteps(),
              losses(),
              // Once a node serves, it no longer matters where the packages came from.
              steps("clone", FirstDay::fromClone).limit(3),
              ownGateway(),
              owner(),
              deployment(),
              tap(),
              projectUpgrade(),
              versions(GIT, TradingProject.FROM_GIT),
              versions(FOLDER),
              versions(UPGRADED),
              importAdvice(),
              steps(ProjectBench.FORMER, FirstDay::fromFormerPackages).limit(2),
              ProjectBench.steps(ProjectBench.FORMER),
              steps(ProjectBench.CURRENT, FirstDay::fromPackages).limit(2),
              ProjectBench.steps(ProjectBench.CURRENT))
          .flatMap(Function.identity())
          .collect(ImmutableList.toImmutableList());

  private FirstDayStory() {}

  static boolean isMeant(String name) {
    return name.startsWith(NAME + "/");
  }

  /** New hosts also get the steps before those that are named. */
  static ImmutableList<HostStory> chosen(HostsWorld world, List<String> names) {
    String variant = variant(names.getFirst());
    ImmutableList<HostStory> steps =
        STEPS.stream()
            .filter(step -> variant(step.name()).equals(variant))
            .collect(ImmutableList.toImmutableList());
    for (String name : names) {
      if (!isMeant(name) || steps.stream().noneMatch(step -> step.belongsTo(name))) {
        throw new LabException(name + " is not a step of " + variant + "; see ops/lab stories");
      }
    }
    ImmutableList<HostStory> named =
        steps.stream()
            .filter(step -> names.stream().anyMatch(step::belongsTo))
            .collect(ImmutableList.toImmutableList());
    if (!world.built()) {
      List<HostStory> needless = needless(steps, named.getFirst());
      return steps.subList(0, steps.indexOf(named.getLast()) + 1).stream()
          .filter(step -> !needless.contains(step))
          .collect(ImmutableList.toImmutableList());
    }
    if (!Files.exists(world.folder().resolve("played")) || named.contains(steps.getFirst())) {
      throw new LabException("This story needs hosts of its own; try: ops/lab down");
    }
    return named;
  }

  /**
   * The losses, the habits and the deployment need only the steps that lead to a cluster of three.
   */
  private static List<HostStory> needless(List<HostStory> steps, HostStory first) {
    Predicate<HostStory> followsGrowth =
        step -> Stream.of(LOST, HABITS, DEPLOYMENT).anyMatch(step::belongsTo);
    if (!followsGrowth.test(first)) {
      return List.of();
    }
    return Stream.concat(
            steps.stream().filter(step -> step.belongsTo(NAME + "/" + OWNER + "/twin")),
            steps.stream()
                .dropWhile(step -> !step.name().endsWith("/grow"))
                .skip(1)
                .takeWhile(followsGrowth.negate()))
        .toList();
  }

  /** The steps of one variant share a cluster. The losses go on with that of the packages. */
  private static String variant(String name) {
    for (String own :
        List.of(
            OWNER,
            TAP,
            PROJECT_UPGRADE,
            GIT,
            FOLDER,
            UPGRADED,
            ProjectBench.FORMER,
            ProjectBench.CURRENT)) {
      String path = NAME + "/" + own;
      if ((name + "/").startsWith(path + "/")) {
        return path;
      }
    }
    String variant = name.replaceFirst("^([^/]*/[^/]*).*", "$1");
    return variant.equals(LOST) ? NAME + "/packages" : variant;
  }

  private static Stream<HostStory> steps(String variant, Function<FirstDay, String> installing) {
    String name = NAME + "/" + variant + "/";
    return Stream.of(
        HostStory.vital(name + "hosts", "three rented hosts, and a user", FirstDay::rent),
        step(name + "install", "the command line", installing),
        step(name + "serve", "the README's lines to a node that serves", FirstDay::serve),
        step(name + "grow", "its lines to a cluster of three, with one login", FirstDay::grow));
  }

  private static HostStory powerCuts() {
    return step(
        NAME + "/packages/power-cuts",
        "each host loses its power; status, halt and unhalt work on a node that is left",
        FirstDayUse::powerCuts);
  }

  private static Stream<HostStory> ownGateway() {
    return Stream.concat(
        steps("external", FirstDay::fromPackagesWithCaches).limit(2),
        Stream.of(
            kept(
                "by-hand",
                "a stack trades, beside a dashboard, ufw and ssh on port 2222",
                KeptGateway::byHand),
            kept(
                "setup",
                "setup --import needs no edit, and the stack trades on",
                KeptGateway::setUp),
            kept("serve", "the login takes the stack over", KeptGateway::serve),
            kept(
                "deploy",
                "a stopped trader stays stopped, and its new version costs no login",
                KeptGateway::deploy),
            kept(
                "grow",
                "the page's lines to a cluster of three, whose standby had only Docker",
                KeptGateway::grow),
            kept(
                "bystanders",
                "the engine runs on while witness or standby is lost or reboots",
                stack -> new Bystanders(stack).fail()),
            kept("books", "wrong books stop the orders", stack -> new Safeguards(stack).books()),
            kept("alerts", "an alert reaches the webhook", stack -> new Safeguards(stack).alerts()),
            kept(
                "drill",
                "a switchover and its way back pass",
                stack -> new Safeguards(stack).drill()),
            kept(
                "switchover",
                "the second node leads when the faults begin",
                KeptGateway::switchover),
            kept(
                "halt",
                "no user and no container places an order during a halt",
                KeptGateway::halt),
            kept("restarts", "neither restart causes a login or a takeover", KeptGateway::restarts),
            kept(
                "stray",
                "a gateway on the standby is refused, or else stopped and reported",
                KeptGateway::stray),
            kept(
                "hung-docker",
                "gateway and engine end on a former leader whose Docker hangs",
                KeptGateway::hungDocker),
            kept(
                "habits/up",
                "up -d --build deploys a new version and .env",
                stack -> new Habits(stack).up()),
            kept(
                "habits/down",
                "after down, nothing trades until up -d",
                stack -> new Habits(stack).down()),
            kept(
                "habits/drill",
                "a drill refuses the standby's older version",
                stack -> new Habits(stack).drill()),
            kept(
                "habits/sync",
                "one command gives the standby the new version",
                stack -> new Habits(stack).sync()),
            kept(
                "habits/network-prune",
                "the owner removes the standby's unused networks",
                stack -> new Habits(stack).pruneNetworks()),
            kept(
                "habits/power-cut",
                "the standby takes over with it; the former leader boots without the stack",
                KeptGateway::powerCut),
            kept(
                "habits/prune",
                "remove changes nothing on a standby without images",
                stack -> new Habits(stack).prune()),
            kept(
                "habits/remove",
                "one command gives the stack back, with its newest state",
                KeptGateway::remove),
            step(
                NAME + "/external/page",
                "docs/first-day.md shows what its commands have printed",
                day -> new PageReader(day).compare())));
  }

  /** The twin is the first machine itself, before it has a cluster. */
  private static Stream<HostStory> owner() {
    String name = NAME + "/" + OWNER + "/";
    return Streams.concat(
        steps(OWNER, FirstDay::fromPackagesWithCaches).limit(2),
        Stream.of(
            kept(
                "owner/by-hand",
                "a stack from git trades, with the numbers of its orders in PostgreSQL",
                stack ->
                    stack.byHand(
                        TradingProject.PREINSTALLED,
                        TradingProject.NUMBERS_IN_DB,
                        TradingProject.FROM_GIT))),
        chores(
            name + "twin/", "the twin, which is this machine before setup: ", Maintenance::onTwin),
        Stream.of(
            kept("owner/setup", "setup --import changes nothing of the stack", KeptGateway::setUp),
            kept("owner/serve", "the login takes the stack over", KeptGateway::serve),
            kept("owner/grow", "the page's lines to a cluster of three", KeptGateway::grow)),
        chores(name + "leader/", "the leader does as the twin did: ", Maintenance::onLeader),
        Stream.of(
            minor(
                name + "power-cut",
                "a stopped trader stays stopped through a power cut of the leader",
                day -> KeptGateway.tellWithStop(day, stack -> new OwnersStop(stack).powerCut())),
            minor(
                name + "idle",
                "the two agents of a node use at most 1 % of a core, and 120 MB",
                day -> KeptGateway.tell(day, InstalledCost::measure)),
            // After "idle", because the agent renews its digests up to a minute after a build.
            minor(
                name + "standby",
                "up -d and docker restart on the standby are refused, and cause no login",
                day -> KeptGateway.tell(day, stack -> new OwnersStop(stack).standby())),
            minor(
                name + "hung-restart",
                "the owner restarts the gateway, Docker hangs, and the lease is lost",
                day -> KeptGateway.tell(day, KeptGateway::hungRestart))));
  }

  /** It goes on with the owner's cluster. */
  private static Stream<HostStory> deployment() {
    return Stream.of(
        deploys("reboot", "the leader reboots, and the other node trades", DeployScript::reboot),
        deploys("sudo", "the owner's script stops where sudo would ask", DeployScript::withoutSudo),
        deploys(
            "script", "it deploys a new version and .env from the standby", DeployScript::deploy),
        deploys("file", "it deploys a mounted file", DeployScript::mountedFile),
        deploys(
            "gateway",
            "it and up -d replace the gateway on a busy host",
            DeployScript::replaceGateway),
        step(
            DEPLOYMENT + "/brakes",
            "it ends neither a stop nor a halt",
            day -> KeptGateway.tellWithStop(day, stack -> new DeployScript(stack).stopAndHalt())),
        deploys("power-cut", "no order comes from an older version", DeployScript::powerCut),
        deploys(
            "build", "up -d --build works on each node while it leads", DeployScript::buildOnEach));
  }

  private static HostStory deploys(
      String name, String purpose, Function<DeployScript, String> telling) {
    return kept(
        "owner/deployment/" + name, purpose, stack -> telling.apply(new DeployScript(stack)));
  }

  private static Stream<HostStory> tap() {
    return Stream.concat(
        steps(TAP, FirstDay::fromPackagesWithCaches).limit(2),
        Stream.of(
            taps(
                "by-hand",
                "a trader that mounts its whole folder trades, and each login needs a tap",
                owner ->
                    owner
                        .stack()
                        .byHand(
                            TradingProject.PREINSTALLED,
                            TradingProject.WHOLE_FOLDER,
                            TradingProject.TAP)),
            taps(
                "setup",
                "setup --import changes nothing of the stack",
                owner -> owner.stack().setUp()),
            taps("serve", "the login takes the stack over", owner -> owner.stack().firstLogin()),
            taps("grow", "grow asks, and the owner chooses manual takeover", TappingOwner::grow),
            taps("outage", "the leader keeps its login without a lease", TappingOwner::keepLogin),
            taps(
                "automatic",
                "apply removes the key, and the standby replaces a lost leader",
                TappingOwner::toAutomatic),
            taps("manual", "apply sets the key again", TappingOwner::toManual),
            taps("force", "the standby waits until the owner forces it", TappingOwner::force)));
  }

  private static HostStory taps(
      String name, String purpose, Function<TappingOwner, String> telling) {
    return step(NAME + "/" + TAP + "/" + name, purpose, day -> TappingOwner.tell(day, telling));
  }

  private static Stream<HostStory> chores(
      String name, String purpose, Function<Maintenance, String> telling) {
    return Stream.of(Chore.values())
        .map(chore ->
            minor(
                name + chore.step(),
                purpose + chore.purpose,
                day ->
                    KeptGateway.tell(day, stack -> telling.apply(new Maintenance(stack, chore)))));
  }

  private static Stream<HostStory> projectUpgrade() {
    return Stream.concat(
        steps(PROJECT_UPGRADE, FirstDay::fromFormerPackages).limit(2),
        Stream.of(
            kept(
                "upgrade/by-hand",
                "a stack trades",
                stack -> stack.byHand(TradingProject.PREINSTALLED)),
            kept("upgrade/setup", "the last release imports it", KeptGateway::setUp),
            kept("upgrade/serve", "its login takes the stack over", KeptGateway::firstLogin),
            kept(
                "upgrade/grow",
                "it grows to a cluster of three, and gets a service and a timer",
                stack -> new UpgradedUnits(stack).grow()),
            minor(
                NAME + "/external/upgrade/apply",
                "apply upgrades all hosts while the stack trades",
                day -> KeptGateway.tell(day, stack -> new ProjectUpgrade(stack).apply())),
            minor(
                NAME + "/external/upgrade/habits",
                "an unchanged up -d does nothing; a stop stays a stop until up",
                day -> KeptGateway.tellWithStop(day, stack -> new ProjectUpgrade(stack).habits())),
            kept(
                "upgrade/power-cut",
                "the standby takes over with the state",
                stack -> new UpgradedUnits(stack).powerCut()),
            kept(
                "upgrade/back",
                "the former packages and bundles return, and the stack trades",
                stack -> new ProjectUpgrade(stack).back())));
  }

  /** The shortest way to a cluster of three, and then {@link Versions}. */
  private static Stream<HostStory> versions(String variant, String... more) {
    boolean upgrades = variant.equals(UPGRADED);
    String name = variant.replace("external/", "") + "/";
    String[] traits =
        Stream.concat(
                Stream.of(TradingProject.PREINSTALLED, TradingProject.NUMBERS_IN_DB),
                Stream.of(more))
            .toArray(String[]::new);
    return Streams.concat(
        steps(variant, upgrades ? FirstDay::fromFormerPackages : FirstDay::fromPackagesWithCaches)
            .limit(2),
        Stream.of(
            kept(name + "by-hand", "a stack trades", stack -> stack.byHand(traits)),
            kept(name + "setup", "setup --import changes nothing of it", KeptGateway::setUp),
            kept(name + "serve", "the login takes the stack over", KeptGateway::firstLogin),
            kept(name + "grow", "it grows to a cluster of three", KeptGateway::growth)),
        upgrades
            ? Stream.of(
                kept(
                    name + "apply",
                    "apply upgrades all hosts from the last release",
                    stack -> new ProjectUpgrade(stack).upgrade()))
            : Stream.empty(),
        Versions.steps(NAME + "/" + variant + "/versions/"));
  }

  private static Stream<HostStory> importAdvice() {
    return Stream.concat(
        steps("ibeam", FirstDay::fromPackagesWithCaches).limit(2),
        Stream.of(
            step(
                NAME + "/ibeam/beside-paper",
                "the refusal of live beside paper names a way that setup accepts",
                day -> new ImportAdvice(day).besidePaper()),
            step(
                NAME + "/ibeam/order",
                "by the preview's words alone, a trader beside IBeam orders through the relay",
                day -> new ImportAdvice(day).order())));
  }

  /** The story goes on after such a step has failed. */
  private static HostStory minor(String name, String purpose, Function<FirstDay, String> telling) {
    return HostStory.of(name, purpose, step(name, purpose, telling).telling());
  }

  private static HostStory kept(
      String name, String purpose, Function<KeptGateway, String> telling) {
    return step(NAME + "/external/" + name, purpose, day -> KeptGateway.tell(day, telling));
  }

  private static Stream<HostStory> losses() {
    String name = LOST + "/";
    return Stream.of(
        step(name + "foreign", "apply refuses the folder of a new init", LostHosts::foreignFolder),
        step(name + "first", "the first host is lost while it leads", LostHosts::first),
        step(
            name + "standby", "the second host is lost, and with it the folder", LostHosts::second),
        step(
            name + "witness",
            "the witness is lost; the first replace is interrupted",
            LostHosts::witness),
        step(name + "secret", "one secret set reaches both nodes", LostHosts::secret),
        step(
            name + "old-age",
            "400 days after its certificates were issued, it trades and halts",
            OldCertificates::serve));
  }

  /** These do not depend on where the packages came from, so one variant has them. */
  private static Stream<HostStory> furtherSteps() {
    String name = NAME + "/packages/";
    return Stream.of(
        step(name + "again", "a second apply has nothing to do", FirstDayUse::again),
        step(
            name + "reinstall",
            "a daemon takes over after dpkg has replaced its files",
            FirstDayUse::reinstall),
        step(
            name + "setting",
            "apply fails at a host without a cable, and continues with one planned switchover",
            FirstDayUse::setting),
        step(
            name + "longer-timeout",
            "one apply lengthens the session timeout, for one switchover",
            FirstDayUse::longerTimeout),
        step(
            name + "shorter-timeout",
            "one apply restores the session timeout, for one switchover",
            FirstDayUse::shorterTimeout),
        step(name + "lend", "logout --for ends by itself", FirstDayUse::lend),
        step(
            name + "phone",
            "a new phone halts through the HTTP API, until it is revoked",
            FirstDayPhone::halts));
  }

  static HostStory step(String name, String purpose, Function<FirstDay, String> telling) {
    return HostStory.vital(
        name,
        purpose,
        scene -> {
          String note = telling.apply(new FirstDay(scene));
          scene.judge();
          return note;
        });
  }
}
