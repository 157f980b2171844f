package io.understudy.controller.verb.cluster;

import static java.util.stream.Collectors.joining;

import com.google.common.io.MoreFiles;
import com.google.common.net.InetAddresses;
import io.understudy.bundle.GitIgnore;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.foreign.HostTools;
import io.understudy.bundle.foreign.HostUse;
import io.understudy.bundle.foreign.Import;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.apply.RemovalRecord;
import io.understudy.controller.apply.Survey;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.Canvas;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.webapi.KeyFolder;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes one machine from installed packages to ready for a login, with the other verbs. */
@Command(
    name = "setup",
    description = {
      "Make this machine a cluster of one node. Run it with sudo.",
      "It keeps the cluster in ~/understudy-cluster. After a failure, run it again."
    },
    footer = "%nExit codes: 0 ready, 1 refused or a step failed, 3 the doctor found a problem.")
public final class SetupVerb implements Callable<Integer> {
  private static final String NONE = "none";
  private static final int STEPS = 4;
  private static final String IMPORTED = "# Imported from ";

  private final Understudy root;
  private final SetupMachine machine;
  private final Questions questions;

  @Option(
      names = "--driver",
      paramLabel = "DRIVER",
      description =
          "client-portal, ib-gateway or web-api (default: client-portal). With --import: external keeps your gateway, and ib-gateway replaces it.")
  private Optional<String> driver = Optional.empty();

  @Option(names = "--mode", paramLabel = "MODE", description = "paper or live (default: paper).")
  private Optional<String> mode = Optional.empty();

  @Option(
      names = "--second-factor",
      paramLabel = "KIND",
      description = "totp, push, operator, none, or passkey with ib-gateway (default: totp).")
  private Optional<String> secondFactor = Optional.empty();

  @Option(
      names = "--address",
      paramLabel = "PUBLIC",
      description = "Where laptops and phones reach this machine, or none (default: its own).")
  private Optional<String> address = Optional.empty();

  @Option(
      names = "--import",
      paramLabel = "FILE",
      description = "Import settings and secrets as `cluster import` does; may be repeated.")
  private List<Path> imports = new ArrayList<>();

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      description = "A folder with one file for each secret (default: ask).")
  private Optional<Path> secrets = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "DIR",
      description = "For web-api: the folder of `understudy webapi keys DIR` (default: ask).")
  private Optional<String> keys = Optional.empty();

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description = "IBKR's zip file or installer (default: fetch it from IBKR).")
  private Optional<Path> program = Optional.empty();

  @Option(
      names = "--debs",
      paramLabel = "DIR",
      description =
          "The folder of the packages (default: /var/cache/understudy/debs, or this one).")
  private Optional<Path> debs = Optional.empty();

  @Option(
      names = {"-y", "--yes"},
      description =
          "Take the default for each question, and agree to a line in the project's .env.")
  private boolean yes;

  @Option(
      names = "--firewall",
      paramLabel = "MODE",
      description =
          "nftables, own-ports, ufw or none (default: the strictest that closes nothing in use).")
  private Optional<String> firewall = Optional.empty();

  @Option(
      names = "--dry-run",
      description = "Run all checks and say what would change; change nothing.")
  private boolean dryRun;

  public SetupVerb(Understudy root) {
    this(root, SetupMachine.local());
  }

  public SetupVerb(Understudy root, SetupMachine machine) {
    this.root = root;
    this.machine = machine;
    this.questions = new Questions(root.environment());
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      machine.requireNode();
      String user = root.environment().variables().getOrDefault("SUDO_USER", "root");
      Path home =
          machine
              .homeOf(user)
              .orElseThrow(() ->
                  Failure.usage(
                      "/etc/passwd names no home folder of %s; run setup as a local user, or as root."
                          .formatted(user)));
      ClusterFolder folder = ClusterFolder.in(home);
      refuseMisuse(folder);
      return setUp(user, folder);
    } catch (IOException e) {
      throw Failure.usage(
          "A file or program could not be used: %s. Fix that, and run setup again."
              .formatted(e.getMessage()));
    }
  }

  private int setUp(String user, ClusterFolder folder) throws IOException, InterruptedException {
    SetupSupplies supplies = new SetupSupplies(machine, folder);
    List<Path> packages = supplies.findPackages(debs);
    ClusterFile cluster;
    Optional<Path> download;
    try {
      cluster = agree(user, folder, packages.getFirst().toAbsolutePath().resolveSibling(""));
      if (dryRun) {
        root.environment().page().text("Dry run, nothing was changed.");
        return ExitCode.DONE.number();
      }
      packKeys(folder, gatewayOf(cluster));
      step(1, "making keys, certificates and services in " + folder.path());
      quietly("cluster", "render", "-f", "" + folder.file(), "--out", "" + folder.bundles());
      step(2, "collecting the packages and IBKR's program");
      supplies.keepPackages(packages);
      download = supplies.program(gatewayOf(cluster).driver(), program);
    } finally {
      if (Files.exists(folder.path()) && !dryRun) {
        machine.run(
            "The owner of " + folder.path() + " could not be changed to " + user + ".",
            List.of("chown", "-hR", "--", user + ":", folder.path().toString()));
      }
    }
    step(3, "installing; Debian's packages can take a few minutes");
    install(user, folder, cluster, download);
    step(4, "waiting for the daemon, and running the doctor");
    // install.sh does not wait for the start. If it fails, the doctor says so.
    var _ = machine.programs().run(List.of("systemctl", "start", "understudyd.service"));
    boolean healthy =
        machine
                .programs()
                .run(
                    List.of("understudy", "cluster", "doctor"),
                    ShownNotices.forProgram(root.environment()))
            == 0;
    conclude(folder, cluster, healthy);
    return (healthy ? ExitCode.DONE : ExitCode.DEGRADED).number();
  }

  /** Runs all checks on a draft, which becomes the cluster's folder unless the user declines. */
  private ClusterFile agree(String user, ClusterFolder folder, Path packages)
      throws IOException, InterruptedException {
    ClusterFolder draft =
        new ClusterFolder(
            Files.createTempDirectory(folder.path().resolveSibling(""), ".understudy-setup-"));
    try (var _ = root.environment().interrupts().onInterrupt(draft::discard)) {
      boolean removed = new RemovalRecord(folder.file()).begun() && !machine.installed();
      boolean fresh =
          removed || !Files.exists(folder.file()) || (!imports.isEmpty() && !machine.installed());
      if (fresh) {
        describe(user, draft);
      } else {
        Files.copy(folder.file(), draft.file());
      }
      HostUse use = HostUse.of(HostTools.local(root.environment().variables()));
      ClusterFile cluster = withFirewall(draft, described(fresh ? draft : folder), use);
      boolean careful = dryRun || !imports.isEmpty() || !cluster.ownGateways().isEmpty();
      boolean checks =
          careful || cluster.engines().stream().anyMatch(engine -> engine.compose().isPresent());
      if (checks) {
        if (!removed && Files.exists(folder.authority())) {
          machine.run(
              "The keys cannot be read.",
              List.of("cp", "-rp", "" + folder.authority(), "" + draft.path()));
        }
        quietly("cluster", "render", "-f", "" + draft.file(), "--out", "" + draft.bundles());
      }
      SetupPreview.Result preview =
          new SetupPreview(machine, root.environment(), cluster, use)
              .show(checks ? script(draft, packages, cluster) : List.of(), draft.path());
      List<String> obstacles = preview.obstacles();
      if (obstacles.isEmpty()) {
        cluster = withAnswers(draft, cluster, preview.survey(), fresh);
      }
      if (obstacles.isEmpty() && preview.needsConsent() && !dryRun) {
        requireConsentToLine();
      }
      if (obstacles.isEmpty()
          && careful
          && !dryRun
          && asks()
          && !questions.agrees("Go on with that", "yes")) {
        throw Failure.usage("Nothing was installed, and your gateway was not touched.");
      }
      // Also after an obstacle, whose remedy may be a key of that file.
      if (!dryRun) {
        folder.take(draft, removed);
      }
      if (!obstacles.isEmpty()) {
        throw refusal(preview, folder);
      }
      return cluster;
    } finally {
      draft.discard();
    }
  }

  private Failure refusal(SetupPreview.Result preview, ClusterFolder folder) {
    return Failure.usage(
        SetupPreview.list(
                "Nothing was installed, and your gateway was not touched", preview.obstacles())
            + SetupPreview.list("Also check these", preview.advice())
            + "Fix that, and run setup again. "
            + (Files.exists(folder.file())
                    ? "If you edit %s for it, leave --import out."
                    : "A run without --dry-run writes %s for you to edit.")
                .formatted(folder.file()));
  }

  /**
   * The supervisor also sees the services of all profiles, and the volumes of their images.
   *
   * @param fresh the file is this run's own, so its answers need no consent of their own
   */
  private ClusterFile withAnswers(
      ClusterFolder draft, ClusterFile cluster, Survey survey, boolean fresh) throws IOException {
    Gateway gateway = gatewayOf(cluster);
    PlaceProposal.Node node =
        new PlaceProposal.Node(
            HostTools.local(root.environment().variables()),
            survey.places(gateway.name()).toList());
    // An upgrade keeps the file fit for a rollback.
    if (node.places().isEmpty() || survey.isUpgrade()) {
      return cluster;
    }
    // The proposal names them.
    root.environment().noted().addAll(survey.placeNotices());
    ClusterOptions.write(
        draft.file(),
        new PlaceOffer(root.environment(), asks() && !dryRun)
            .offered(
                Files.readString(draft.file()),
                gateway.name(),
                new PlaceProposal(List.of(node), gateway.engine()),
                fresh || yes));
    return ClusterOptions.read(draft.file());
  }

  private void requireConsentToLine() {
    if (!yes && !(asks() && questions.agrees("Add that line to .env all the same", "no"))) {
      throw Failure.usage(
          "Nothing was installed, and .env was not touched. Follow the remedy above, start the project with `docker compose up -d --force-recreate`, and run setup again. Or agree to the line with --yes.");
    }
  }

  /** Writes the mode into the file, unless it is that of a bare machine, or the one installed. */
  private ClusterFile withFirewall(ClusterFolder draft, ClusterFile cluster, HostUse use)
      throws IOException {
    Host host = cluster.nodes().getFirst();
    Optional<FirewallMode> mode =
        firewall
            .map(word -> parsed(word, Format.oneOf(FirewallMode.class)))
            .or(() ->
                Optional.of(use.firewall(host))
                    .filter(suits -> suits != FirewallMode.NFTABLES && !machine.installed()));
    if (mode.isPresent() && !mode.equals(host.firewall())) {
      ClusterOptions.write(
          draft.file(),
          ClusterFileEditor.withFirewall(Files.readString(draft.file()), host.id(), mode.get())
              .filter(_ -> host.firewall().isEmpty())
              .orElseThrow(() ->
                  Failure.usage(
                      "Write `firewall: %s` for %s into cluster.yaml, and run setup again."
                          .formatted(mode.get().word(), host.id()))));
    }
    return ClusterOptions.read(draft.file());
  }

  private boolean asks() {
    return !yes && questions.possible();
  }

  private String origin() {
    return IMPORTED
        + Words.visible(
            imports.stream()
                .map(file -> file.toAbsolutePath().normalize().toString())
                .collect(joining(", ")))
        + "\n";
  }

  private void refuseMisuse(ClusterFolder folder) throws IOException {
    boolean installed = machine.installed();
    if (installed && !Authority.exists(folder.authority())) {
      throw Failure.usage(
          "This machine already belongs to a cluster whose keys are not in %s. Change it from the folder of its cluster.yaml, or rebuild that with `understudy cluster recover`."
              .formatted(folder.path()));
    }
    if (!Files.exists(folder.file())
        && (machine.has("etc/wireguard/wg0.conf") || machine.has("etc/wireguard/wg1.conf"))) {
      throw Failure.usage(
          "The cluster needs the tunnels wg0 and wg1; stop yours, rename its file in /etc/wireguard, and start it under that name.");
    }
    if (installed && !imports.isEmpty() && Files.exists(folder.file())) {
      String advice =
          "Edit %s, and run setup without --import; or begin again after `understudy cluster remove`."
              .formatted(folder.file());
      if (!Files.readString(folder.file()).contains(origin())) {
        throw Failure.usage(
            "This machine is installed already, so it imports no other file. "
                + advice
                + " For a second login, see docs/install/own-gateway.md#live-beside-paper.");
      }
      root.environment()
          .page()
          .text("That was imported already, and is not read again. Has it changed? " + advice);
    }
    if (Files.isSymbolicLink(folder.path())) {
      throw Failure.usage(
          folder.path() + " is a link, and root does not write through one. Move it away.");
    }
    if (!imports.isEmpty() && driver.filter(word -> !driverOf(word).speaksTws()).isPresent()) {
      throw Failure.usage("With --import, the driver is external or ib-gateway, or is left out.");
    }
    if (secrets.isPresent() && (!imports.isEmpty() || keys.isPresent())) {
      throw Failure.usage("--secrets takes the place of --import and --keys; give only one.");
    }
    if (program.isPresent() && !Files.isRegularFile(program.get())) {
      throw Failure.usage("--program: " + program.get() + " is not a file.");
    }
    if (secrets.isPresent() && !Files.isDirectory(secrets.get())) {
      throw Failure.usage("--secrets: " + secrets.get() + " is not a folder.");
    }
  }

  /** Writes the cluster file, which keeps the answers for later runs. */
  private void describe(String user, ClusterFolder folder) throws IOException {
    List<String> verb = new ArrayList<>(List.of("cluster"));
    if (imports.isEmpty()) {
      Driver chosen =
          answer(
              driver,
              "Driver: ib-gateway for the TWS API, client-portal for REST, or web-api for REST with OAuth keys",
              "client-portal",
              SetupVerb::driverOf);
      if (chosen == Driver.EXTERNAL) {
        throw Failure.usage("The driver external needs your gateway: add --import compose.yaml.");
      }
      machine.requireFitFor(chosen);
      Mode trades = answer(mode, "paper or live", "paper", SetupVerb::modeOf);
      verb.addAll(List.of("init", "" + folder.file(), "--driver", Format.printConstant(chosen)));
      verb.add("--mode=" + Format.printConstant(trades));
      verb.add("--gateway=" + root.gatewayName().orElse(Format.printConstant(trades)));
      if (chosen != Driver.WEB_API || secondFactor.isPresent()) {
        verb.add(secondFactorOption("totp"));
      }
    } else {
      verb.addAll(List.of("import", "--out=" + folder.file(), "--secrets=" + folder.secrets()));
      verb.addAll(List.of("--within-setup", "--ask=" + (asks() && !dryRun)));
      verb.addAll(importChoices());
      mode.ifPresent(word -> verb.add("--mode=" + word));
      imports.forEach(file -> verb.add(file.toAbsolutePath().toString()));
    }
    String host = SetupMachine.fitted(machine.hostName(), "alpha");
    verb.add(
        "--single="
            + answer(
                address,
                "Public address of this machine, for laptops and phones",
                machine.publicAddress().orElse(NONE),
                at -> hostAt(host, at)));
    verb.add("--operator=" + SetupMachine.fitted(user, "operator"));

    if (imports.isEmpty()) {
      quietly(verb.toArray(String[]::new));
    } else {
      // Its report names the settings that have no equivalent.
      execute(root.environment(), verb.toArray(String[]::new));
      Files.writeString(folder.file(), origin(), StandardOpenOption.APPEND);
    }
  }

  private String secondFactorOption(String standard) {
    return "--second-factor="
        + answer(
            secondFactor.or(() -> questions.possible() ? Optional.empty() : Optional.of(standard)),
            "Second factor: totp for one-time codes, push for IB Key, operator or none",
            standard,
            word -> Format.printConstant(parsed(word, Format.oneOf(SecondFactor.class))));
  }

  /** Only the user can choose another login than that of the tool. IBeam leaves no choice. */
  private List<String> importChoices() {
    Optional<GatewayDraft> own = imported().map(taken -> taken.gateways().getFirst());
    boolean keeps =
        (driver.isPresent() || !Import.isOfClientPortal(imports, root.environment().variables()))
            && answer(
                    driver.or(() -> Optional.of("external").filter(_ -> !asks())),
                    "Driver: external to keep your gateway and its login, or ib-gateway for the node's own",
                    "external",
                    word ->
                        parsed(
                            word,
                            Format.oneOf(Driver.class)
                                .within("external or ib-gateway", Driver::speaksTws)))
                == Driver.EXTERNAL;
    if (keeps) {
      return Stream.concat(
              Stream.of("--keep-gateway"), secondFactor.map("--second-factor="::concat).stream())
          .toList();
    }
    return own.stream()
        .map(gateway -> Format.printConstant(gateway.secondFactor()))
        .map(this::secondFactorOption)
        .toList();
  }

  /** Empty if the import would fail, which it reports itself. */
  private Optional<Import> imported() {
    try {
      return Optional.of(
          Import.of(imports, mode.map(SetupVerb::modeOf), root.environment().variables()));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  /** A typed word such as "yes" would pass for a host name. */
  private PublicHost hostAt(String host, String at) {
    if (at.equals(NONE)) {
      return parsed(host, ClusterDraft.SINGLE_HOST);
    }
    boolean inTunnel =
        InetAddresses.isInetAddress(at)
            && !at.contains(":")
            && ClusterDraft.SUBNET_DEFAULT.hasHost(at);
    if (inTunnel || (address.isEmpty() && !at.matches(".*[.:].*"))) {
      throw Failure.usage(
          "Cannot use '%s' (expected: a public address like 198.51.100.1, a name like alpha.example.org, or none)"
              .formatted(at));
    }
    return parsed(host + "=" + at, ClusterDraft.SINGLE_HOST);
  }

  /** The cluster of the folder, if it is one that this run may install. */
  private ClusterFile described(ClusterFolder folder) throws IOException {
    ClusterFile cluster = ClusterOptions.read(folder.file());
    if (cluster.voters().size() > 1) {
      throw Failure.usage(
          folder.file() + " describes several hosts; use `understudy cluster apply` for them.");
    }
    Gateway gateway = gatewayOf(cluster);
    Host node = cluster.nodes().getFirst();
    if (driver.filter(word -> driverOf(word) != gateway.driver()).isPresent()
        || mode.filter(word -> modeOf(word) != gateway.mode()).isPresent()
        || secondFactor
            .filter(word ->
                gateway.own().isEmpty()
                    && !word.equals(Format.printConstant(gateway.secondFactor())))
            .isPresent()
        || address
            .filter(at -> !at.equals(NONE))
            .map(at -> parsed(node.id() + "=" + at, ClusterDraft.SINGLE_HOST).endpoint())
            .filter(endpoint -> !endpoint.equals(node.endpoint()))
            .isPresent()) {
      throw Failure.usage(
          "%s has settings that differ from the options. Edit it, or leave them out.%s"
              .formatted(
                  folder.file(),
                  machine.has("etc/wireguard/wg0.conf")
                      ? ""
                      : " Nothing is installed yet, so you can also remove its folder."));
    }
    machine.requireFitFor(gateway.driver());
    machine.adviceFor(gateway.driver()).ifPresent(root.environment().page()::text);
    return cluster;
  }

  /** Asks before the long steps, because IBKR needs a day or more to activate new keys. */
  private void packKeys(ClusterFolder folder, Gateway gateway) throws IOException {
    String name = gateway.name() + "-keys";
    String stored = "etc/understudy/credentials/" + name;
    Path packed = folder.secrets().resolve(name);
    if (keys.isPresent() && gateway.driver() != Driver.WEB_API) {
      throw Failure.usage("--keys is only for the driver web-api.");
    }
    if (gateway.driver() != Driver.WEB_API
        || secrets.isPresent()
        || machine.has(stored)
        || machine.has(stored + ".cred")
        || (keys.isEmpty() && Files.exists(packed))) {
      return;
    }
    Path home = folder.path().resolveSibling("");
    KeyFolder source =
        answer(keys, "Folder of your keys for the Web API", NONE, path -> keysIn(path, home));
    GitIgnore.write(folder.secrets());
    Files.deleteIfExists(packed);
    var _ = source.pack(packed);
  }

  private static KeyFolder keysIn(String path, Path home) {
    if (path.equals(NONE)) {
      throw Failure.usage(
          "The driver web-api needs keys that IBKR knows. Make them with `understudy webapi keys"
              + " DIR` (docs/install/web-api.md), then run `sudo understudy setup --keys DIR`.");
    }
    KeyFolder source =
        new KeyFolder(path.startsWith("~/") ? home.resolve(path.substring(2)) : Path.of(path));
    var _ = source.read();
    return source;
  }

  private List<String> script(ClusterFolder folder, Path packages, ClusterFile cluster)
      throws IOException {
    String host = cluster.nodes().getFirst().id();
    Path script = folder.bundles().resolve(host).resolve("install.sh");
    List<String> command = new ArrayList<>(List.of("" + script, "--debs", "" + packages));
    if (!host.equals(machine.hostName())
        && host.equals(SetupMachine.fitted(machine.hostName(), "alpha"))) {
      command.add("--adopt");
    }
    return command;
  }

  private void install(
      String user, ClusterFolder folder, ClusterFile cluster, Optional<Path> download)
      throws IOException, InterruptedException {
    List<String> command = script(folder, folder.debs(), cluster);
    String operator = SetupMachine.fitted(user, "operator");
    if (cluster.operators().containsKey(operator)) {
      command.addAll(List.of("--user", operator + "=" + user));
    }
    download.ifPresent(file -> command.addAll(List.of("--program", file.toString())));
    if (download.isPresent() && program.isEmpty()) {
      command.add("--keep-programs");
    }
    boolean imported = secrets.isEmpty() && Files.isDirectory(folder.secrets());
    (imported ? Optional.of(folder.secrets()) : secrets)
        .ifPresent(from -> command.addAll(List.of("--secrets", "" + from.toAbsolutePath())));
    machine.run(
        "The installation did not finish; fix what it reports above.",
        command,
        ShownNotices.forProgram(root.environment()));
    if (imported) {
      MoreFiles.deleteRecursively(folder.secrets());
      root.environment().page().text("The secrets are installed; removed " + folder.secrets());
    }
  }

  private void conclude(ClusterFolder folder, ClusterFile cluster, boolean healthy) {
    String node = cluster.nodes().getFirst().address();
    Canvas out = root.environment().page();
    for (Gateway gateway : cluster.gateways().values()) {
      String scheme = gateway.driver().speaksTws() ? "" : "https://";
      out.println(
          "Relay:       %s%s:%d (%s)".formatted(scheme, node, gateway.relayPort(), gateway.name()));
    }
    out.println("Status page: https://%s:%d/".formatted(node, cluster.ports().page()));
    out.println("Settings:    " + folder.file());
    if (!cluster.alerts().wanted()) {
      out.println("Alerts:      none, so no one is told of a failure; see docs/operate/alerts.md");
    }
    out.println(
        healthy
            ? "Next: understudy login --reason \"first day\""
            : "Next: follow the doctor's remedies above, then run `sudo understudy setup` again.");
  }

  private <T> T answer(
      Optional<String> given, String question, String standard, Function<String, T> meaning) {
    if (given.isPresent() || yes) {
      return meaning.apply(given.orElse(standard));
    }
    if (!questions.possible()) {
      throw Failure.usage(
          "There is no terminal for a prompt; give options, and --yes for the rest.");
    }
    return questions.answer(question, standard, meaning);
  }

  private static Gateway gatewayOf(ClusterFile cluster) {
    return cluster.gateways().values().asList().getFirst();
  }

  private static Driver driverOf(String word) {
    return parsed(word, Format.oneOf(Driver.class));
  }

  private static Mode modeOf(String word) {
    return parsed(word, Format.oneOf(Mode.class));
  }

  private static <T> T parsed(String text, Format<T> format) {
    try {
      return format.parse(text);
    } catch (Format.Rejected e) {
      throw Failure.usage("Cannot use " + e.sentence());
    }
  }

  private void step(int number, String what) {
    root.environment().page().text("setup: %s (%d of %d)".formatted(what, number, STEPS));
  }

  /** Without the verb's result, whose next step is that of an installation by hand. */
  private void quietly(String... verb) {
    execute(
        root.environment()
            .printingTo(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)),
        verb);
  }

  private void execute(Environment environment, String... verb) {
    if (root.execute(environment, verb) != ExitCode.DONE.number()) {
      throw Failure.usage("Nothing was installed. Fix that, and run setup again.");
    }
  }
}
