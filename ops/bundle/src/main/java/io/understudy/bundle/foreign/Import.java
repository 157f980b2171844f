package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import io.understudy.settings.ConfigException.Problem;
import io.understudy.settings.SettingsFile;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.settings.gateway.SessionPolicy;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cluster takes over from another program.
 *
 * @param program its name
 * @param secrets by file name, as {@code install.sh --secrets} takes them; never shown
 * @param missing secrets that no file had
 * @param checks what an operator should look at, although it was taken over, by its name
 * @param remarks why a setting has no equivalent, by its name; never its value
 */
public record Import(
    String program,
    ImmutableList<GatewayDraft> gateways,
    ImmutableMap<String, String> secrets,
    ImmutableList<String> missing,
    ImmutableSortedMap<String, String> checks,
    ImmutableSortedMap<String, String> remarks) {
  /** Ends the name of a setting whose value is the path of a file. */
  static final String FILE = "_FILE";

  private static final int RELAY_LIVE = 4001;
  private static final int RELAY_PAPER = 4002;
  private static final int PORT_MIN = 1024;
  private static final int PROGRAM_PORT = 5000;
  private static final ImmutableSet<String> YES = ImmutableSet.of("yes", "true", "on", "1");
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("h:mm a", Locale.ENGLISH);
  private static final String SOURCE = "IBEAM_SECRETS_SOURCE";

  /**
   * Reads files, of which later ones win.
   *
   * @throws ConfigException when one cannot be read, or none has a user name
   */
  public static Import of(List<Path> files) throws ConfigException {
    Settings settings = Settings.NONE;
    for (Path file : files) {
      settings = settings.and(SettingsReader.read(file, settings));
    }
    Optional<ForeignProgram> program = ForeignProgram.of(settings);
    if (program.isEmpty()) {
      throw problem(
          files,
          "",
          "no user name of IBKR was found (expected one of: "
              + String.join(
                  ", ", ForeignProgram.ALL.stream().map(each -> each.user().getFirst()).toList())
              + ")");
    }
    return new Reading(files, settings, program.get()).result();
  }

  private static ConfigException problem(List<Path> files, String name, String sentence) {
    return new ConfigException(
        String.join(", ", files.stream().map(Path::toString).toList()),
        ImmutableList.of(new Problem(name, OptionalInt.empty(), sentence)));
  }

  @Override
  public String toString() {
    return "Import[" + program + ", " + secrets.keySet() + "]";
  }

  /** One translation; what was used of the settings is no remark. */
  private static final class Reading {
    private final List<Path> files;
    private final Settings settings;
    private final ForeignProgram program;
    private final Set<String> used = new HashSet<>();
    private final Set<Integer> ports = new HashSet<>(Set.of(PROGRAM_PORT, PROGRAM_PORT + 1));
    private final ImmutableMap.Builder<String, String> secrets = ImmutableMap.builder();
    private final ImmutableList.Builder<String> missing = ImmutableList.builder();
    private final TreeMap<String, String> checks = new TreeMap<>();
    private final TreeMap<String, String> remarks = new TreeMap<>();

    Reading(List<Path> files, Settings settings, ForeignProgram program) {
      this.files = files;
      this.settings = settings;
      this.program = program;
    }

    Import result() throws ConfigException {
      ImmutableSet<Mode> modes = modes();
      ImmutableList.Builder<GatewayDraft> gateways = ImmutableList.builder();
      int programPort = PROGRAM_PORT;
      for (Mode mode : modes) {
        boolean second = programPort != PROGRAM_PORT;
        gateways.add(
            gateway(
                mode,
                second ? program.secondUser() : program.user(),
                second ? program.secondPassword() : program.password(),
                programPort));
        programPort++;
      }
      settings.values().keySet().stream()
          .filter(name -> !used.contains(name))
          .filter(name ->
              settings.value(name).filter(value -> !Remarks.isNeedless(name, value)).isPresent())
          .forEach(name -> remarks.putIfAbsent(name, Remarks.of(name)));
      return new Import(
          program.name(),
          gateways.build(),
          secrets.buildOrThrow(),
          missing.build(),
          ImmutableSortedMap.copyOf(checks),
          ImmutableSortedMap.copyOf(remarks));
    }

    /** A wrong guess would trade with real money, so only words that the program knows count. */
    private ImmutableSet<Mode> modes() throws ConfigException {
      Optional<String> name =
          name(program.mode())
              .or(() -> program.mode().stream().filter(settings.values()::containsKey).findFirst());
      if (name.isEmpty()) {
        return ImmutableSet.of(program.paper() ? Mode.PAPER : Mode.LIVE);
      }
      String word = settings.values().getOrDefault(name.get(), "").strip().toLowerCase(Locale.ROOT);
      ImmutableSet<Mode> modes = program.modes().get(word);
      if (modes == null) {
        throw problem(
            files,
            name.get(),
            "is neither live nor paper (write the word itself, not a variable; expected: "
                + program.modes().keySet().stream()
                    .filter(known -> !known.isEmpty())
                    .collect(Collectors.joining(", "))
                + ")");
      }
      return modes;
    }

    private GatewayDraft gateway(
        Mode mode, ImmutableList<String> user, ImmutableList<String> password, int programPort) {
      String name = mode.name().toLowerCase(Locale.ROOT);
      secret(name + "-username", user);
      secret(name + "-password", password);
      boolean key = first(program.totp()).isPresent();
      if (key) {
        used.add("IBEAM_TWO_FA_HANDLER");
        secret(name + "-totp", program.totp());
      }
      Optional<String> device = first(program.device());
      return new GatewayDraft(
          name,
          program.driver(),
          mode,
          relayPort(mode),
          programPort,
          key ? SecondFactor.TOTP : withoutKey(device),
          competingSession(),
          device,
          readOnly(),
          restartTime());
    }

    /** A wrong guess would let orders pass, so every word but a clear no means read-only. */
    private boolean readOnly() {
      Optional<String> name = name(program.readOnly());
      String word = name.flatMap(settings::value).orElse("").strip().toLowerCase(Locale.ROOT);
      if (name.isEmpty() || Remarks.isNeedless(name.get(), word)) {
        return false;
      }
      if (!YES.contains(word)) {
        checks.put(
            name.get(),
            "is neither yes nor no, so the API refuses orders; to trade, remove read-only from"
                + " cluster.yaml");
      }
      return true;
    }

    /** The nodes' time zone is not known here, so the time is not converted. */
    private Optional<LocalTime> restartTime() {
      Optional<String> name = name(program.restartTime());
      if (name.isEmpty()) {
        return Optional.empty();
      }
      String text = settings.value(name.get()).orElseThrow().strip().toUpperCase(Locale.ROOT);
      try {
        LocalTime time = LocalTime.parse(text, CLOCK);
        checks.put(
            name.get(),
            "is now restart-time in cluster.yaml; change it if the nodes have another time zone");
        return Optional.of(time);
      } catch (DateTimeParseException _) {
        remarks.put(name.get(), "is no time like 11:45 PM: set ib-gateway.restart-time yourself");
        return Optional.empty();
      }
    }

    /** Every device but IB Key shows a code, which only an operator can read. */
    private static SecondFactor withoutKey(Optional<String> device) {
      return device.isEmpty() || device.get().toLowerCase(Locale.ROOT).startsWith("ib key")
          ? SecondFactor.PUSH
          : SecondFactor.OPERATOR;
    }

    /** The port that trading programs know, if a node can have it. */
    private int relayPort(Mode mode) {
      boolean live = mode == Mode.LIVE;
      int usual = live ? RELAY_LIVE : RELAY_PAPER;
      int inside = live ? program.livePort() : program.paperPort();
      int published = settings.ports().getOrDefault(inside, usual);
      int port =
          Stream.of(published, usual, RELAY_LIVE)
              .filter(each -> each >= PORT_MIN && !ports.contains(each))
              .findFirst()
              .orElse(usual);
      ports.add(port);
      if (port != published) {
        checks.put(
            "port " + published,
            "a node needs it for something else: programs connect to %d instead".formatted(port));
      }
      return port;
    }

    private Optional<SessionPolicy> competingSession() {
      String action = first(program.existingSession()).orElse("primary").toLowerCase(Locale.ROOT);
      if (action.equals("secondary")) {
        return Optional.of(SessionPolicy.YIELD);
      }
      if (!action.startsWith("primary")) {
        name(program.existingSession())
            .ifPresent(name ->
                checks.put(
                    name,
                    "the node asks nobody, and takes the session back once; to leave it to the"
                        + " other login, write competing-session: yield in cluster.yaml"));
      }
      return Optional.empty();
    }

    private Optional<String> name(ImmutableList<String> names) {
      used.addAll(names);
      return names.stream().filter(name -> settings.value(name).isPresent()).findFirst();
    }

    private Optional<String> first(ImmutableList<String> names) {
      return name(names).flatMap(settings::value);
    }

    private void secret(String target, ImmutableList<String> names) {
      names.stream()
          .filter(settings.doubtful()::contains)
          .forEach(name ->
              checks.put(
                  name,
                  "has quotes, $, # or a backslash, which programs read differently: check "
                      + target));
      value(target, names)
          .filter(text -> !text.isBlank())
          .ifPresentOrElse(text -> secrets.put(target, text), () -> missing.add(target));
    }

    private Optional<String> value(String target, ImmutableList<String> names) {
      Optional<String> value = first(names);
      Optional<String> file =
          first(names.stream().map(name -> name + FILE).collect(ImmutableList.toImmutableList()));
      if (names.equals(program.totp())) {
        // IBeam takes this one as it is, whatever the source of the others.
        return file.isPresent() ? content(file.get()) : value;
      }
      if (settings.value("IBEAM_KEY").isPresent() && target.endsWith("-password")) {
        remarks.put("IBEAM_KEY", "the password is encrypted with it: enter the password yourself");
        return Optional.empty();
      }
      return switch (settings.value(SOURCE).orElse("env")) {
        case "env" -> {
          used.add(SOURCE);
          yield file.isPresent() ? content(file.get()) : value;
        }
        case "fs" -> {
          used.add(SOURCE);
          yield value.flatMap(this::content);
        }
        default -> {
          remarks.put(SOURCE, "the file has only names of secrets: enter the secrets yourself");
          yield Optional.empty();
        }
      };
    }

    private Optional<String> content(String file) {
      Path path = settings.files().getOrDefault(file, Path.of(file));
      try {
        return SettingsFile.text(path, "enter the secret yourself").lines().findFirst();
      } catch (ConfigException _) {
        return Optional.empty();
      }
    }
  }
}
