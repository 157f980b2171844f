package io.understudy.bundle.foreign;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Declares the other program's container for the driver external. No secret is taken. */
final class KeptGateway {
  /** The paths for which the supervisor asks for no answer. */
  private static final Pattern SYSTEM =
      Pattern.compile(
          "/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr/(bin|lib|share)|var/run)(/.*)?"
              + "|/(tmp|tmp/\\.X11-unix|var/log|var/lib/docker|var/lib/docker/containers)?");

  static final String INSTEAD =
      ", or let the node log in (setup with --driver ib-gateway, cluster import without --keep-gateway)";

  /** The settings that matter to the node even if the tool logs in. */
  private static final String STILL_CHECKED = "(?i).*(READ.?ONLY|MODE|REGION|TWS_SERVER|TOML).*";

  private final KeptProject kept;
  private final ComposeService service;
  private final TreeMap<String, String> checks = new TreeMap<>();

  KeptGateway(KeptProject kept) {
    this.kept = kept;
    this.service = kept.gatewayService();
  }

  Import declared(SettingsReader reader, Import.Choices choices) throws ConfigException {
    Setup setup =
        reader.withIbc(
            new Setup(
                ImmutableList.copyOf(Iterables.concat(kept.files, kept.envFiles)),
                kept.project.dotEnv().unreceived().and(received()),
                Optional.of(service.container()),
                Optional.empty()));
    ForeignProgram program = ForeignProgram.ofKept(setup.settings(), service.image());
    if (program.driver() != Driver.IB_GATEWAY) {
      throw Refusal.of(
          setup.files(),
          "",
          "only IB Gateway can be kept, so the node must log in instead of %s: leave out --driver external, or --keep-gateway"
              .formatted(program.name()));
    }
    GatewayImage image = new GatewayImage(kept);
    image.refuseClientPortal();
    // What the node's own login would get from the same files.
    Import taken = new Translation(setup, program, choices.secondFactor()).result(choices.mode());
    refuseObstacles(taken);
    image.refuseBot();
    GatewayDraft own = taken.gateways().getFirst();
    checks.putAll(Maps.filterKeys(taken.checks(), name -> name.matches(STILL_CHECKED)));
    if (own.readOnly()) {
      checks.put("read-only", "the gateway refuses orders, so external.read-only is set too");
    }
    String restartSetting =
        setup.settings().first(program.restartTime()).map(Setting::name).orElse("it");
    own.restartTime()
        .flatMap(time -> RestartTime.warning(own, time, restartSetting))
        .ifPresent(warning -> checks.put(RestartTime.SUBJECT, warning));
    checkContainers(program, setup.settings());
    KeptPorts ports = new KeptPorts(kept, new PortChoice(setup, program), own.mode(), checks);
    Map<String, String> variables = service.settings().texts();
    List<String> supplied = supplied(program, own.mode(), variables);
    image.check(variables, checks);
    Tool tool = image.tool(variables);
    if (!own.readOnly()) {
      checkReadOnly(program, tool, setup.settings());
    }
    Restarters.check(kept, checks);
    // A paper user name was reported to need none.
    SecondFactor factor =
        choices
            .secondFactor()
            .orElse(own.mode() == Mode.PAPER ? SecondFactor.NONE : secondFactor(own, tool));
    boolean unattended = factor == SecondFactor.TOTP || factor == SecondFactor.NONE;
    new KeptLogin(program, setup.settings(), tool, unattended).check(checks);
    String file = kept.files.getFirst().toString();
    GatewayDraft draft =
        new GatewayDraft(
            own.name(),
            Driver.EXTERNAL,
            own.mode(),
            ports.relay,
            ports.program,
            factor,
            Optional.empty(),
            Optional.empty(),
            own.readOnly(),
            Optional.empty(),
            ImmutableMap.of(
                "compose",
                file,
                "service",
                '"' + kept.gateway + '"',
                "tool",
                Format.printConstant(tool),
                "api-port",
                Integer.toString(ports.api),
                "other-ports",
                ports.others.toString(),
                "compose-variables",
                PlaceProposal.quoted(kept.variables()),
                "environment",
                PlaceProposal.quoted(supplied)),
            own.region(),
            Optional.of(file).filter(_ -> !kept.engine().isEmpty()),
            !kept.engine().isEmpty());
    return new Import(
        taken.program(),
        taken.files(),
        ImmutableList.of(draft),
        ImmutableMap.of(),
        ImmutableList.of(),
        ImmutableSortedMap.copyOf(checks),
        ImmutableSortedMap.of(),
        changes(ports, supplied, tool, unattended),
        Optional.of(
            new PlaceProposal(
                List.of(new PlaceProposal.Node(kept.tools, places())), Optional.empty())));
  }

  /** A key of one-time codes is of no use to a tool that types none. */
  private static SecondFactor secondFactor(GatewayDraft own, Tool tool) {
    return own.secondFactor() == SecondFactor.TOTP
            && (tool == Tool.IBC || tool == Tool.IBCONTROLLER)
        ? SecondFactor.PUSH
        : own.secondFactor();
  }

  /** IBGA allows orders unless it is told otherwise. The other tools leave the setting as it is. */
  private void checkReadOnly(ForeignProgram program, Tool tool, Settings settings)
      throws ConfigException {
    if (program.equals(ForeignProgram.UNKNOWN)) {
      checks.put(
          "Read-Only API",
          "is a saved setting of IB Gateway, and a container without your settings refuses orders: turn it off, and keep the settings in a volume");
      return;
    }
    // The later versions of ibcontroller ignore the earlier name.
    String name = tool == Tool.IBCONTROLLER ? "IBKR_READ_ONLY_API" : program.readOnly().getFirst();
    if (!program.name().equals(ForeignProgram.IBGA) && settings.get(name).isEmpty()) {
      String variable = ToolSettings.isExtrange(service.image()) ? "IBC_" + name : name;
      checks.put(
          variable,
          "is not set, so IB Gateway's saved Read-Only API decides, and a container without your settings refuses orders: to trade, set %s=no"
              .formatted(variable));
    }
  }

  /** The image of extrange takes IBC's settings from variables with a prefix. */
  private Settings received() throws ConfigException {
    Settings all = service.settings();
    if (!ToolSettings.isExtrange(service.image())) {
      return all;
    }
    return Settings.of(
        Stream.concat(
                all.values().values().stream()
                    .filter(each -> each.name().matches("IBC_(?!TRADING_MODE$).*|USERNAME"))
                    .map(each ->
                        new Setting(
                            each.file(), each.name().replaceFirst("^IBC_", ""), each.value())),
                // The port of its proxy.
                Stream.of(
                    new Setting(kept.files.getFirst(), "OverrideTwsApiPort", Value.of("8888"))))
            .toList());
  }

  private void refuseObstacles(Import taken) throws ConfigException {
    if (taken.gateways().size() > 1) {
      throw Refusal.of(
          taken.files(),
          "",
          "one container runs two logins: %s. %s, and two containers count as two: paper can share that of a second user name instead"
              .formatted(Refusal.ONE_LOGIN, Translation.SHARED_DATA));
    }
    if (!Joiner.on("")
        .join(Iterables.concat(kept.files, kept.envFiles, List.of(kept.gateway)))
        .matches("[\\w./+-]+")) {
      throw Refusal.of(
          taken.files(),
          "",
          "its path or its service has other characters than letters, digits and . _ + -: move it"
              + INSTEAD);
    }
  }

  /** Paper is among them, so that no other node's files and no default of an image make it live. */
  private List<String> supplied(ForeignProgram program, Mode mode, Map<String, String> variables)
      throws ConfigException {
    List<String> supplied = new ArrayList<>();
    for (ToolSettings.Need need : ToolSettings.toSupply(service.image(), variables)) {
      if (!need.isRight(variables)) {
        supplied.add(need.name() + "=" + need.value());
        if (need.value().equals("10007") && variables.containsKey(need.name())) {
          checks.put(
              need.name(),
              "your program is no longer the master client, and sees only its own orders: if it needs all, remove this from external.environment");
        }
      }
    }
    if (mode == Mode.PAPER) {
      List<String> ofUser = program.modeIn(service.settings());
      List<String> names =
          ToolSettings.isExtrange(service.image())
              ? List.of("IBC_TradingMode")
              : program.name().equals(ForeignProgram.IBC) || ofUser.isEmpty()
                  ? List.of(
                      program.mode().stream()
                          .filter(variables::containsKey)
                          .findFirst()
                          .orElse(program.mode().getFirst()))
                  : ofUser;
      String paper = program.name().equals(ForeignProgram.IBGA) ? "=Paper Trading" : "=paper";
      names.forEach(name -> supplied.add(name + paper));
    }
    return supplied;
  }

  private void checkContainers(ForeignProgram program, Settings settings) throws ConfigException {
    String home = settings.text("IBG_DIR").orElse("/home/ibg");
    if (program.name().equals(ForeignProgram.IBGA)
        && service.volumes().stream()
            .noneMatch(mount -> (home + "/").startsWith(mount.target() + "/"))) {
      checks.put(
          home,
          "is no volume, so each new container downloads IB Gateway again, as at the first login: mount one there to save that time");
    }
    if (kept.own.isEmpty()) {
      checks.put(
          "containers",
          "Docker shows none of this project, so only the files were read: if you start it with -f, -p, --profile or --env-file, import it with sudo while it runs");
    }
    if (kept.services.values().stream()
        .anyMatch(each -> !each.items("stop_grace_period").isEmpty())) {
      checks.put(
          "stop_grace_period",
          "no longer counts: the engine has 10 s to stop (engine.stop-timeout), and the gateway 30 s (timings.logout-timeout)");
    }
    Settings received = service.settings();
    Optional<Setting> user = program.userIn(settings).or(() -> received.get("USERNAME"));
    for (DockerContainer container : kept.containers.orElse(List.of())) {
      String name = container.label("service");
      String subject = "container " + container.name();
      if (!kept.own.contains(container)) {
        boolean isGateway =
            container.image().matches(GatewayService.IMAGES)
                || container.image().equals(service.image())
                || name.equals(kept.gateway);
        if (container.runs()
            && isGateway
            && user.filter(own -> container.has(own.name(), own.text())).isPresent()) {
          throw Refusal.of(
              kept.files,
              subject,
              "logs the same user in, and was not started from this file, so the node would not stop it: import its own files %s, remove it, or give it another user name"
                  .formatted(container.files()));
        }
      } else if (container.runs() && !kept.services.containsKey(name)) {
        checks.put(
            subject,
            "is no service of these files, and stops at the login: add it to them if it shall run");
      } else if (kept.engine().containsKey(name)) {
        Optional.of(container.ownFiles(kept.tools))
            .filter(files -> !files.isEmpty())
            .ifPresent(files ->
                checks.put(
                    subject,
                    "IMPORTANT: loses its files outside volumes, such as %s: mount what it needs, before the login"
                        .formatted(files)));
      }
    }
    for (String name : kept.own.isEmpty() ? Set.<String>of() : kept.engine().keySet()) {
      if (kept.running().noneMatch(each -> each.label("service").equals(name))) {
        checks.put(
            name,
            "does not run now, and starts with the engine: give it a profile of its own if it must not");
      }
    }
  }

  private List<EnginePlace> places() throws ConfigException {
    List<EnginePlace> places = new ArrayList<>();
    for (Path file : Iterables.concat(kept.files, kept.envFiles)) {
      places.add(EnginePlace.ofNode(KeptProject.real(file).toString()));
    }
    for (Map.Entry<String, ComposeService> each : kept.services.entrySet()) {
      String name = each.getKey().equals(kept.gateway) ? EnginePlace.NODE : each.getKey();
      for (ComposeService.Mount mount : each.getValue().volumes()) {
        if (!mount.writable()) {
          continue;
        }
        String path = path(each.getKey(), mount);
        if (!SYSTEM.matcher(path.replaceFirst("^[^/]+:", "")).matches()) {
          places.add(new EnginePlace(name, each.getValue().image(), path, mount.target(), false));
        }
      }
    }
    return places;
  }

  private String path(String service, ComposeService.Mount mount) throws ConfigException {
    String key = mount.source().text();
    if (mount.bound() || key.isEmpty()) {
      return kept.project
          .path(mount.source())
          .map(path -> KeptProject.real(path).toString())
          .orElse(service + ":" + mount.target());
    }
    if (kept.project.attribute("volumes", key, "driver_opts", "o").contains("bind")) {
      return kept.project.attribute("volumes", key, "driver_opts", "device");
    }
    String name = kept.dockerName("volumes", key);
    if (!(kept.project.attribute("volumes", key, "driver")
            + kept.project.attribute("volumes", key, "driver_opts", "type"))
        .matches("(local)?")) {
      return name;
    }
    return kept.tools
        .output("docker", "volume", "inspect", "--format={{.Mountpoint}}", name)
        .filter(path -> !path.isEmpty())
        .orElse("/var/lib/docker/volumes/" + name + "/_data");
  }

  /** Those of each service, followed by its name. */
  private List<String> enginePorts() throws ConfigException {
    List<String> all = new ArrayList<>();
    for (Map.Entry<String, ComposeService> each : kept.engine().entrySet()) {
      String ports =
          each.getValue().ownNetwork() ? String.join(" ", each.getValue().hostPorts()) : "any";
      if (!ports.isEmpty()) {
        all.add("%s (%s)".formatted(ports, each.getKey()));
      }
    }
    return all;
  }

  private ImmutableList<String> changes(
      KeptPorts ports, List<String> supplied, Tool tool, boolean unattended)
      throws ConfigException {
    ImmutableList.Builder<String> changes = ImmutableList.builder();
    changes.add(
        "Your containers run on until `understudy login`, which stops and recreates them. From then on they run only on the leader, without their restart policies. There, `docker compose up -d` still deploys, at the cost of a login if it replaces the gateway, and `down` stops trading on all nodes until the next `up -d`.",
        "%s gets a network of its own, and only the daemon reaches its API. Programs on this host connect to the relay at 127.0.0.1:%d. A published screen stays published%s."
            .formatted(
                kept.gateway,
                ports.relay,
                ports.others.isEmpty() ? "" : ", as do its other ports " + ports.others));
    if (!supplied.isEmpty()) {
      changes.add("It gets these settings: " + String.join(", ", supplied) + ".");
    }
    changes.add(
        "The node stops it if it has no session after %d s, so that failed logins cannot lock the user."
            .formatted(tool.login(unattended).toSeconds()));
    if (!kept.engine().isEmpty()) {
      changes.add(
          "The other services (%s) follow the leader as its engine, and stop at a logout. For them, %s:%d leads to the relay."
              .formatted(String.join(", ", kept.engine().keySet()), kept.gateway, ports.relay));
    }
    List<String> published = enginePorts();
    if (!published.isEmpty()) {
      changes.add(
          "Their published ports answer only on the leader: %s. After a takeover they answer at the standby's address, so a webhook or a bookmark with this one fails."
              .formatted(String.join(", ", published)));
    }
    return changes
        .add(
            "Your files and secrets stay as they are. `understudy cluster remove` is the way back.")
        .build();
  }
}
