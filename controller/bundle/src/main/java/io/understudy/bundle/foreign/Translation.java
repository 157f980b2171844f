package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.SettingsFile;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.MaintenanceRegion;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.SessionPolicy;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns one program's settings into gateways and secrets. What it does not use gets a remark. */
final class Translation {
  /** IBKR's article 1719. */
  static final String SHARED_DATA =
      "IBKR shares the live user's market data with the paper user only while both run on one machine";

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("h:mm a", Locale.ENGLISH);
  private static final Pattern TIME_AND_ZONE = Pattern.compile("(?U)(\\S+)\\s+(\\S+)\\s*(.*)");
  private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'");
  private static final String SOURCE = "IBEAM_SECRETS_SOURCE";

  private final Setup setup;
  private final Settings settings;
  private final ForeignProgram program;
  private final Set<String> used = new HashSet<>();
  private final ImmutableMap.Builder<String, String> secrets = ImmutableMap.builder();
  private final ImmutableList.Builder<String> missing = ImmutableList.builder();
  private final TreeMap<String, String> checks = new TreeMap<>();
  private final TreeMap<String, String> remarks = new TreeMap<>();

  private final Optional<SecondFactor> chosen;

  /**
   * @param chosen by the operator, whatever the files suggest
   */
  Translation(Setup setup, ForeignProgram program, Optional<SecondFactor> chosen) {
    this.chosen = chosen;
    this.setup = setup;
    this.settings = setup.settings();
    this.program = program;
  }

  Import result(Optional<Mode> asked) throws ConfigException {
    List<Mode> modes = ModeChoice.of(setup, program, asked, checks).asList();
    PortChoice ports = new PortChoice(setup, program);
    used.addAll(program.mode());
    used.addAll(program.port());
    used.addAll(List.of("DUAL_MODE", SettingsReader.CUSTOM_CONFIG));
    List<Integer> relayPorts = new ArrayList<>();
    for (Mode mode : modes) {
      relayPorts.add(ports.relay(mode, checks));
    }
    ImmutableList.Builder<GatewayDraft> gateways = ImmutableList.builder();
    for (int i = 0; i < modes.size(); i++) {
      String name = Format.printConstant(modes.get(i));
      secret(name + "-username", i == 0 ? program.user() : program.secondUser());
      secret(name + "-password", i == 0 ? program.password() : program.secondPassword());
      GatewayDraft gateway = gateway(name, modes.get(i), relayPorts.get(i), ports.program());
      gateways.add(gateway);
      if (gateway.driver() == Driver.IB_GATEWAY) {
        LocalTime restart = gateway.restartTime().orElse(GatewayKeys.RESTART_TIME_BY_DEFAULT);
        RestartTime.warning(gateway, restart, GatewayKeys.IB_RESTART_TIME.path())
            .ifPresent(warning -> checks.put(RestartTime.SUBJECT, warning));
      }
    }
    if (modes.size() > 1) {
      checks.put(
          "market data",
          SHARED_DATA
              + ", and each gateway has a leader of its own: if paper needs that data, let it share that of a second user name");
    }
    if (setup.mountsIbcontrollerFile()) {
      checks.put(
          Setup.IBCONTROLLER_FILE,
          "IMPORTANT: is not read: if it has read_only_api = true, set read-only in cluster.yaml too, and compare its other settings");
    }
    settings.values().values().stream()
        .filter(each -> !each.text().isBlank() && !Remarks.isNeedless(each))
        .map(Setting::name)
        .filter(name -> !used.contains(name) && !checks.containsKey(name))
        .forEach(name -> remarks.putIfAbsent(name, Remarks.of(name)));
    return new Import(
        program.name(),
        setup.files(),
        gateways.build(),
        secrets.buildOrThrow(),
        missing.build(),
        ImmutableSortedMap.copyOf(checks),
        ImmutableSortedMap.copyOf(remarks),
        ImmutableList.of(),
        Optional.empty());
  }

  private GatewayDraft gateway(String name, Mode mode, int relayPort, int programPort)
      throws ConfigException {
    List<Setting> asking =
        settings.values().values().stream().filter(Remarks::asksForTotp).toList();
    asking.forEach(setting -> used.add(setting.name()));
    boolean key =
        !asking.isEmpty()
            || setting(program.totp())
                .or(() -> setting(files(program.totp())))
                .filter(setting -> !setting.text().isBlank())
                .isPresent();
    if (chosen.map(SecondFactor.TOTP::equals).orElse(key)) {
      used.add("IBEAM_TWO_FA_HANDLER");
      secret(name + "-totp", program.totp());
    } else {
      var _ = certain(program.totp());
    }
    Optional<String> device = certain(program.device()).map(Setting::text);
    ImmutableMap<String, String> keys =
        new ProgramKeys(settings, this::certain, checks, remarks).of(program);
    return new GatewayDraft(
        name,
        program.driver(),
        mode,
        relayPort,
        programPort,
        chosen.orElse(key ? SecondFactor.TOTP : withoutKey(device)),
        competingSession(),
        device,
        program.driver() == Driver.IB_GATEWAY && readOnly(),
        restartTime(keys.containsKey(GatewayKeys.IB_TIME_ZONE.name())),
        keys,
        region(mode),
        Optional.empty(),
        /* bridged= */ false);
  }

  /** By IBGA's name for it, or by the login server that ibg-controller is given. */
  private MaintenanceRegion region(Mode mode) {
    Optional<Setting> named =
        certain(
            mode == Mode.PAPER
                ? List.of("IB_REGION", "TWS_SERVER_PAPER", "TWS_SERVER")
                : List.of("IB_REGION", "TWS_SERVER"));
    String word = named.map(Setting::word).orElse("america");
    if (word.matches("america|[nc]dc1\\..*")) {
      return MaintenanceRegion.NORTH_AMERICA;
    }
    boolean europe = word.matches("europe|[gz]dc1\\..*");
    boolean asia = word.matches("asia|china|hdc1\\..*");
    checks.put(
        named.orElseThrow().name(),
        europe || asia
            ? "is now maintenance-region in cluster.yaml; it chooses no login server"
            : "names no known region: check maintenance-region in cluster.yaml");
    return europe
        ? MaintenanceRegion.EUROPE
        : asia ? MaintenanceRegion.ASIA_PACIFIC : MaintenanceRegion.NORTH_AMERICA;
  }

  /**
   * A wrong guess would let orders pass, so every word but a clear no means read-only, under any
   * name that looks like it.
   */
  private boolean readOnly() throws ConfigException {
    List<String> names =
        Stream.concat(
                ForeignProgram.all(ForeignProgram::readOnly).stream(),
                settings.values().keySet().stream().filter(Remarks::isOfReadOnly))
            .distinct()
            .toList();
    boolean readOnly = false;
    for (String name : names) {
      Optional<Setting> setting = setting(List.of(name));
      if (setting.isPresent() && !Remarks.isNeedless(setting.get().withoutShell())) {
        readOnly = true;
        if (!ForeignProgram.YES.contains(setting.get().word())) {
          checks.put(
              name,
              "is neither yes nor no, so the API refuses orders; to trade, remove read-only from"
                  + " cluster.yaml");
        }
      }
    }
    for (Setting other : settings.stated()) {
      if (!readOnly && names.contains(other.name()) && ForeignProgram.YES.contains(other.word())) {
        checks.put(
            other.name(),
            "IMPORTANT: is set in %s, but the gateway does not receive that value, so orders pass; to refuse them, set ib-gateway.read-only"
                .formatted(other.file()));
      }
    }
    return readOnly;
  }

  private Optional<LocalTime> restartTime(boolean hasZone) {
    Optional<Setting> setting = certain(program.restartTime());
    if (setting.isEmpty()) {
      return Optional.empty();
    }
    String name = setting.get().name();
    Matcher words = TIME_AND_ZONE.matcher(setting.get().text().strip());
    Optional<LocalTime> time =
        words.matches() ? time(words.group(1) + " " + words.group(2)) : Optional.empty();
    if (time.isEmpty()) {
      remarks.put(name, "is not a time like 11:45 PM: set ib-gateway.restart-time yourself");
    } else if (!hasZone || !words.group(3).isEmpty()) {
      String zone = words.group(3);
      checks.put(
          name,
          "is now restart-time in cluster.yaml; ib-gateway.time-zone must name its time zone"
              + (ZoneId.getAvailableZoneIds().contains(zone) ? ", " + zone : ""));
    }
    return time;
  }

  private static Optional<LocalTime> time(String text) {
    try {
      return Optional.of(LocalTime.parse(text.toUpperCase(Locale.ROOT), CLOCK));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** Every device but IB Key shows a code, which only an operator can read. */
  private SecondFactor withoutKey(Optional<String> device) {
    if (program.driver() == Driver.IB_GATEWAY
        && certain(List.of("PASSKEY_AUTHENTICATE"))
            .filter(setting -> ForeignProgram.YES.contains(setting.word()))
            .isPresent()) {
      return SecondFactor.PASSKEY;
    }
    return device.isEmpty() || device.get().toLowerCase(Locale.ROOT).startsWith("ib key")
        ? SecondFactor.PUSH
        : SecondFactor.OPERATOR;
  }

  private Optional<SessionPolicy> competingSession() {
    Optional<Setting> action = certain(program.existingSession());
    if (action.isEmpty() || action.get().word().startsWith("primary")) {
      return Optional.empty();
    }
    if (action.get().word().equals("secondary")) {
      return Optional.of(SessionPolicy.YIELD);
    }
    checks.put(
        action.get().name(),
        "the node does not ask, and takes the session back once; to leave it to the other login,"
            + " write competing-session: yield in cluster.yaml");
    return Optional.empty();
  }

  private Optional<Setting> setting(List<String> names) {
    used.addAll(names);
    return settings.first(names);
  }

  /** Leaves out a value that is in doubt, and says why. */
  private Optional<Setting> certain(List<String> names) {
    Optional<Setting> setting = setting(names);
    setting.ifPresent(each -> doubt(each).ifPresent(why -> remarks.put(each.name(), why)));
    return setting.filter(each -> doubt(each).isEmpty());
  }

  private static Optional<String> doubt(Setting setting) {
    return switch (setting.value().doubt()) {
      case NONE ->
          setting.text().contains("\n") || setting.text().contains("\r")
              ? Optional.of("has a line break in it")
              : Optional.empty();
      case SHELL ->
          Optional.of("depends on a variable of the shell, or has a $ that compose reads as one");
      case TWO_READINGS ->
          Optional.of(
              "compose and `docker run --env-file` read it differently; if compose reads the file,"
                  + " name the compose file too");
      case NUMBER -> Optional.of("has no quotes, so compose reads it as a number or a date");
    };
  }

  private static List<String> files(List<String> names) {
    return names.stream().map(name -> name + Import.FILE).toList();
  }

  private void secret(String target, ImmutableList<String> names) {
    value(target, names)
        .filter(text -> !text.isBlank())
        .ifPresentOrElse(text -> secrets.put(target, text), () -> missing.add(target));
  }

  private Optional<String> value(String target, ImmutableList<String> names) {
    used.addAll(names);
    Optional<Setting> file = setting(files(names)).filter(each -> !each.text().isBlank());
    // IBeam takes the key of the codes as it is, whatever the source of the others.
    String source = names.equals(program.totp()) ? "env" : settings.text(SOURCE).orElse("env");
    if (settings.text("IBEAM_KEY").isPresent() && target.endsWith("-password")) {
      remarks.put("IBEAM_KEY", "the password is encrypted with it: enter the password yourself");
      return Optional.empty();
    }
    used.add(SOURCE);
    return switch (source) {
      case "env" ->
          file.isPresent()
              ? certain(files(names)).flatMap(this::content)
              : certain(names).map(setting -> written(target, setting));
      case "fs" -> certain(names).flatMap(this::content);
      default -> {
        remarks.put(SOURCE, "the file has only names of secrets: enter the secrets yourself");
        yield Optional.empty();
      }
    };
  }

  private String written(String target, Setting setting) {
    if (program.runsBoth() && setting.text().contains("\\")) {
      checks.put(
          setting.name(),
          "has a backslash, which IBC in that image reads as an escape: check " + target);
    } else if (QUOTED.matcher(setting.text()).matches()) {
      checks.put(setting.name(), "has quotes that belong to the value: check " + target);
    } else if (target.endsWith("-username") && setting.text().strip().contains(" ")) {
      checks.put(setting.name(), "has a space, perhaps before a comment: check " + target);
    }
    return setting.text();
  }

  private Optional<String> content(Setting setting) {
    Optional<Path> file = setup.file(setting.text());
    try {
      if (file.isPresent()) {
        return SettingsFile.text(file.get(), "enter the secret yourself").lines().findFirst();
      }
    } catch (ConfigException _) {
      // The remark below does not name the path, which may be a misplaced password.
    }
    remarks.put(setting.name(), "names a file that import cannot read on this machine");
    return Optional.empty();
  }
}
