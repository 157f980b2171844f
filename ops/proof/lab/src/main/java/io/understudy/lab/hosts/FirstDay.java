package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.RestProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user of the first day, at a terminal of the first host, with the README. */
final class FirstDay {
  static final Duration LIMIT = Duration.ofMinutes(15);

  /** As {@code ops/lib/first-day.sh} has it. */
  static final String USER = "anna";

  static final String FOLDER = "/home/" + USER + "/understudy-cluster";
  static final String CLUSTER_FILE = FOLDER + "/cluster.yaml";
  static final String SUDO_PASSWORD = "password-of-the-lab";
  private static final Pattern NAME_TO_TYPE =
      Pattern.compile("Type the name of .*\\((.+)\\) to continue");
  private static final String HOSTS =
      """
      alpha primary 198.51.100.1 10.77.0.1
      beta standby 198.51.100.2 10.77.0.2
      gamma witness 198.51.100.3 10.77.0.3
      phone stranger 198.51.100.66 -
      """;
  private static final String PLAYED =
      """
      played: IBKR's website, download and gateway program, with a certificate that the hosts trust,
             and a Debian mirror of a few packages; Chromium, Prometheus, nftables, WireGuard and dpkg-dev are installed already\
      """;

  private final HostsScene scene;
  private final HostsWorld world;

  FirstDay(HostsScene scene) {
    this.scene = scene;
    this.world = scene.world();
  }

  static String rent(HostsScene scene) {
    HostsWorld world = scene.world();
    var _ = PrivateFiles.write(world.folder().resolve("hosts"), HOSTS);
    HostsSecrets.draw(world);
    String program = world.folder().resolve("clientportal.gw").toString();
    world.simulates("InstallGateway", program, "name-file=/etc/hostname");
    var _ = world.plumbing("build_world", world.root());
    var _ = world.plumbing("play_ibkr", program);
    world.hosts().parallelStream()
        .forEach(host -> world.plumbing("rent", host.id(), SUDO_PASSWORD));
    var _ = world.plumbing("admit_by_ssh", "alpha", "beta", "gamma");
    world.broker().awaitReady();
    return PLAYED;
  }

  String fromPackages() {
    return fromPackages(world.packages());
  }

  /** For a story that is not about the installation: the hosts need not make their caches. */
  String fromPackagesWithCaches() {
    world.hosts().forEach(host -> HostsInstall.offerCaches(world, host));
    return fromPackages();
  }

  String fromFormerPackages() {
    return fromPackages(world.formerPackages());
  }

  private String fromPackages(Path packages) {
    var _ = world.plumbing("offer_packages", first().id(), "debs", packages.toString());
    String line = readme().fromPackages();
    var _ = types("cd ~/debs");
    var _ = types(line);
    return "in place of the README's first line: " + line;
  }

  String fromClone() {
    if (!Files.exists(first().disk("/srv/understudy.git"))) {
      var _ = world.plumbing("offer_sources", first().id());
      var _ = types("git clone file:///srv/understudy.git");
    }
    var _ = types("cd ~/understudy");
    var _ = types(readme().toOne().getFirst());
    return "the checkout's current files; played: the JDK, Maven and Maven Central, by this machine's";
  }

  String serve() {
    ImmutableList<String> lines = readme().toOne();
    lines.subList(1, lines.size()).forEach(this::types);
    var _ = awaitService(first());
    expectHealth(List.of(first()));
    return "%d command lines; the relay answers, the doctor finds nothing".formatted(lines.size());
  }

  String grow() {
    int logins = scene.logins();
    ImmutableList<String> lines = readme().toThree();
    lines.forEach(this::types);
    var _ = settled();
    expectHealth(world.hosts());
    String history = operatorOn(world.host("standby")).types(0, LIMIT, "history").output();
    if (!history.contains("first day")) {
      throw new LabException("The records of the single machine are lost: " + history);
    }
    int more = scene.logins() - logins;
    if (more != 1) {
      throw new LabException(
          "The growth took " + more + " logins, expected that of its switchover");
    }
    return "%d command lines; the doctor finds nothing on any host".formatted(lines.size());
  }

  HostsScene scene() {
    return scene;
  }

  DebianHost first() {
    return world.host("primary");
  }

  /** Types a line that has to succeed. */
  String types(String line) {
    return types(terminal(), line);
  }

  String types(Terminal terminal, String line) {
    return types(terminal, 0, line);
  }

  String types(Terminal terminal, int status, String line) {
    scene.narrator().typed(line);
    String shown = terminal.types(status, LIMIT, line);
    shown.lines().forEach(scene.narrator()::say);
    if (shown.contains(secret("password")) || shown.contains(secret("totp"))) {
      throw new LabException("`" + line + "` showed a secret on the terminal");
    }
    return shown;
  }

  /** Carries a host's bundle there from the folder on a node, and runs its script. */
  String byHand(DebianHost from, DebianHost host, String... options) {
    Path there = host.disk(HostsInstall.BUNDLE);
    if (Files.exists(there)) {
      PrivateFiles.deleteTree(there);
    }
    HostsInstall.copyTree(from.disk(FOLDER + "/bundles/" + host.id()), there);
    return HostsInstall.script(host, "install.sh", options);
  }

  Terminal terminal() {
    return scene.terminal(() -> newTerminal(first()));
  }

  Terminal newTerminal(DebianHost host) {
    return new Terminal(
        host, USER, world.folder().resolve("terminal-" + System.currentTimeMillis()), this::answer);
  }

  /** The command line as the user has it after a login on that node, without any variable. */
  Operator operatorOn(DebianHost node) {
    // The shell drops the four words with which CommandLine sets variables and names the program.
    ImmutableList<String> prefix =
        ImmutableList.<String>builder()
            .addAll(node.prefix())
            .add("runuser", "--login", USER, "-c", "shift 4; exec understudy \"$@\"", "--", "sh")
            .build();
    Path unused = Path.of("/nonexistent");
    return new Operator(new CommandLine(prefix, unused, unused, unused), scene.narrator());
  }

  /** Waits until the cluster serves, and the relay of this node answers. */
  ClusterView awaitService(DebianHost node) {
    ClusterView view =
        operatorOn(node)
            .waits(
                HostsScene.SERVICE_LIMIT,
                "Service, as %s sees it,".formatted(node.id()),
                each -> each.leader().filter(each::serves).isPresent());
    if (!Waiting.until(HostsScene.SERVICE_LIMIT, Duration.ofSeconds(1), () -> relayAnswers(node))) {
      throw new LabException("The relay of " + node.id() + " does not answer");
    }
    return view;
  }

  /** Waits until one node serves and the other one could take over; returns the leader. */
  DebianHost settled() {
    ClusterView seen =
        operatorOn(first())
            .waits(
                HostsScene.SERVICE_LIMIT,
                "A leader that serves, and a standby that is ready,",
                view ->
                    view.leader().filter(view::serves).isPresent()
                        && world.nodes().stream().anyMatch(node -> view.standsBy(node.id())));
    // With an engine, a standby's relay does not lead to the leader's.
    boolean engine = Files.exists(first().disk("/etc/understudy/engine-live.conf"));
    DebianHost relay = engine ? world.byId(seen.leader().orElseThrow()) : first();
    return world.byId(awaitService(relay).leader().orElseThrow());
  }

  /** Whether a program on that node gets its accounts. */
  boolean relayAnswers(DebianHost node) {
    return curl(node, "https://%s:4001/v1/api/iserver/accounts".formatted(node.tunnelAddress()))
            .exitCode()
        == 0;
  }

  /** During a halt, a program on that node can read, and its order is refused. */
  void expectOnlyReads(DebianHost node) {
    if (!Waiting.until(HostsScene.SERVICE_LIMIT, Duration.ofSeconds(1), () -> relayAnswers(node))) {
      throw new LabException("The relay of " + node.id() + " answers no read during a halt");
    }
    String reference = "halted-" + System.currentTimeMillis();
    String page = "https://%s:4001/v1/api%s".formatted(node.tunnelAddress(), RestProgram.ORDERS);
    String answer = curl(node, "--json", RestProgram.order(reference, 1), page).output();
    if (!answer.contains("refuses orders while an operator has halted trading")
        || world.broker().orders(LabCluster.USER).containsKey(reference)) {
      throw new LabException("The relay of " + node.id() + " did not refuse an order: " + answer);
    }
  }

  /** This machine's curl, in the network of that host. */
  Finished curl(DebianHost host, String... arguments) {
    return Finished.run(
        LIMIT,
        "curl",
        ImmutableList.<String>builder()
            .addAll(host.network().prefix())
            .add("curl", "--silent", "--show-error", "--fail-with-body", "--max-time", "30")
            .add("--noproxy", "*")
            .add("--cacert", first().disk("/etc/understudy/tls/authority.crt").toString())
            .add(arguments)
            .build());
  }

  void expectHealth(List<DebianHost> hosts) {
    hosts.parallelStream().forEach(HostsDoctor::expectHealth);
  }

  private Readme readme() {
    Path clone = first().disk("/home/" + USER + "/understudy");
    return Readme.in(Files.exists(clone) ? clone : world.installation().root());
  }

  private Optional<String> answer(String question) {
    Matcher name = NAME_TO_TYPE.matcher(question);
    if (name.find()) {
      return Optional.of(name.group(1));
    }
    return ImmutableMap.<String, String>builder()
        .put("[sudo] password", SUDO_PASSWORD)
        .put("[sudo: authenticate] Password", SUDO_PASSWORD)
        .put("Password for sudo on", SUDO_PASSWORD)
        .put("continue connecting", "yes")
        .put("[y/N]", "y")
        .put("[Y/n]", "")
        .put("Driver: ", "")
        .put("Go on with that", "")
        .put("Switch back to", "")
        .put("the project of", "")
        .put("Write that into cluster.yaml", "")
        .put("Exclude these logs", "yes")
        .put("need jq", "")
        .put("Second factor: ", "")
        .put("automatic or manual", "manual")
        .put("Start the engine now", "no")
        .put("paper or live", "live")
        .put("Public address", first().publicAddress())
        .put("the user name at IBKR", secret("username"))
        .put("the password at IBKR", secret("password"))
        .put("the secret key for one-time codes", secret("totp"))
        .buildOrThrow()
        .entrySet()
        .stream()
        .filter(entry -> question.contains(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  String secret(String kind) {
    Path file = HostsSecrets.credentials(world).resolve("live-" + kind);
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }
}
