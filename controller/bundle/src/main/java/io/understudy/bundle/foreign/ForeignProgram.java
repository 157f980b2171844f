package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program that logs in at IBKR, with the names of its settings. Where it has had several names
 * for one, the first that is set counts.
 *
 * @param mode says whether it trades live, on paper, or both
 * @param modes what the words of that setting mean, in lower case; other words are mistakes
 * @param paper whether its own image trades on paper where {@code mode} is not set
 * @param secondUser of the paper login, where it runs both
 * @param restartTime of the daily restart, written like {@code 11:45 PM}
 * @param port changes the port for trading programs
 * @param ownPort for trading programs, if it is not the one of IB Gateway
 */
record ForeignProgram(
    String name,
    Driver driver,
    ImmutableList<String> user,
    ImmutableList<String> password,
    ImmutableList<String> totp,
    ImmutableList<String> mode,
    ImmutableMap<String, ImmutableSet<Mode>> modes,
    boolean paper,
    ImmutableList<String> secondUser,
    ImmutableList<String> secondPassword,
    ImmutableList<String> device,
    ImmutableList<String> existingSession,
    ImmutableList<String> readOnly,
    ImmutableList<String> restartTime,
    ImmutableList<String> port,
    OptionalInt ownPort) {
  static final String DOCKER = "ib-gateway-docker";
  static final String IBGA = "IBGA";
  static final String IBC = "IBC";
  static final String IBEAM = "IBeam";

  static final ImmutableSet<String> YES = ImmutableSet.of("true", "yes", "on", "1", "t", "y");
  static final ImmutableSet<String> NO = ImmutableSet.of("false", "no", "off", "0", "f", "n");

  private static final ImmutableList<String> NONE = ImmutableList.of();
  private static final ImmutableSet<Mode> LIVE = ImmutableSet.of(Mode.LIVE);
  private static final ImmutableSet<Mode> PAPER = ImmutableSet.of(Mode.PAPER);

  static final ImmutableList<ForeignProgram> ALL =
      ImmutableList.of(
          new ForeignProgram(
              DOCKER,
              Driver.IB_GATEWAY,
              ImmutableList.of("TWS_USERID", "IBC_USERID"),
              ImmutableList.of("TWS_PASSWORD", "IBC_PASSWORD"),
              // ibg-controller's, whose image has the same other names.
              ImmutableList.of("TWOFACTOR_CODE"),
              ImmutableList.of("TRADING_MODE", "IBC_TRADING_MODE"),
              ImmutableMap.of(
                  "live", LIVE, "paper", PAPER, "both", ImmutableSet.of(Mode.LIVE, Mode.PAPER)),
              /* paper= */ true,
              ImmutableList.of("TWS_USERID_PAPER", "IBC_USERID_PAPER"),
              ImmutableList.of("TWS_PASSWORD_PAPER", "IBC_PASSWORD_PAPER"),
              ImmutableList.of("TWOFA_DEVICE"),
              ImmutableList.of("EXISTING_SESSION_DETECTED_ACTION", "IBC_EXISTING_SESSION_ACTION"),
              ImmutableList.of("READ_ONLY_API", "IBC_READ_ONLY_API", "IBKR_READ_ONLY_API"),
              ImmutableList.of(
                  "AUTO_RESTART_TIME", "IBKR_AUTO_RESTART_TIME", "IBC_AUTO_RESTART_TIME"),
              NONE,
              OptionalInt.empty()),
          new ForeignProgram(
              IBGA,
              Driver.IB_GATEWAY,
              ImmutableList.of("IB_USERNAME"),
              ImmutableList.of("IB_PASSWORD"),
              ImmutableList.of("TOTP_KEY"),
              ImmutableList.of("IB_LOGINTYPE"),
              ImmutableMap.of(
                  "live trading", LIVE, "paper trading", PAPER, "live", LIVE, "paper", PAPER),
              /* paper= */ false,
              NONE,
              NONE,
              NONE,
              NONE,
              ImmutableList.of("IB_READONLY"),
              ImmutableList.of("IB_LOGOFF"),
              ImmutableList.of("IBG_PORT"),
              OptionalInt.of(4000)),
          new ForeignProgram(
              IBEAM,
              Driver.CLIENT_PORTAL,
              ImmutableList.of("IBEAM_ACCOUNT"),
              ImmutableList.of("IBEAM_PASSWORD"),
              ImmutableList.of("IBEAM_PYOTP_SECRET", "IBEAM_TOTP_SECRET"),
              ImmutableList.of("IBEAM_USE_PAPER_ACCOUNT"),
              ImmutableMap.<String, ImmutableSet<Mode>>builder()
                  .putAll(Maps.asMap(YES, _ -> PAPER))
                  .putAll(Maps.asMap(NO, _ -> LIVE))
                  .buildOrThrow(),
              /* paper= */ false,
              NONE,
              NONE,
              NONE,
              NONE,
              NONE,
              NONE,
              NONE,
              OptionalInt.of(5000)),
          new ForeignProgram(
              IBC,
              Driver.IB_GATEWAY,
              ImmutableList.of("IbLoginId"),
              ImmutableList.of("IbPassword"),
              NONE,
              // The variable of its start script wins over its file.
              ImmutableList.of("TRADING_MODE", "TradingMode"),
              ImmutableMap.of("live", LIVE, "paper", PAPER),
              /* paper= */ false,
              NONE,
              NONE,
              ImmutableList.of("SecondFactorDevice"),
              ImmutableList.of("ExistingSessionDetectedAction"),
              ImmutableList.of("ReadOnlyApi"),
              ImmutableList.of("AutoRestartTime"),
              ImmutableList.of("OverrideTwsApiPort"),
              OptionalInt.empty()));

  /** Stands in for the tool of a kept gateway that shows no sign of one. */
  static final ForeignProgram UNKNOWN =
      new ForeignProgram(
          "a gateway without a known login tool",
          Driver.IB_GATEWAY,
          NONE,
          NONE,
          NONE,
          ImmutableList.of("TRADING_MODE"),
          ImmutableMap.of("live", LIVE, "paper", PAPER),
          /* paper= */ false,
          NONE,
          NONE,
          NONE,
          NONE,
          NONE,
          NONE,
          NONE,
          OptionalInt.empty());

  private static final ImmutableSet<String> NAMES =
      ALL.stream().flatMap(ForeignProgram::names).collect(ImmutableSet.toImmutableSet());

  private Stream<String> names() {
    return Stream.of(
            user,
            password,
            totp,
            mode,
            secondUser,
            secondPassword,
            device,
            existingSession,
            readOnly,
            restartTime,
            port)
        .flatMap(ImmutableList::stream)
        .flatMap(each -> Stream.of(each, each + Import.FILE));
  }

  boolean runsBoth() {
    return !secondUser.isEmpty();
  }

  /** The setting with its user name, or with the file that holds it. */
  Optional<Setting> userIn(Settings settings) {
    return settings.first(
        user.stream().flatMap(each -> Stream.of(each, each + Import.FILE)).toList());
  }

  /** The one whose user name is set, or else one whose user name the shell may set. */
  static Optional<ForeignProgram> of(Settings settings) {
    return ALL.stream()
        .filter(program -> program.userIn(settings).isPresent())
        .min(Comparator.comparing(program -> program.userIn(settings).orElseThrow().needsShell()));
  }

  /**
   * The tool of a kept gateway. The node needs no user name, so the image or a setting that only
   * IBC has shows it too.
   */
  static ForeignProgram ofKept(Settings settings, String image) {
    ForeignProgram ibc = ALL.getLast();
    List<String> ofIbc = ibc.names().filter(name -> !UNKNOWN.mode.contains(name)).toList();
    boolean isIbc = ToolSettings.isExtrange(image) || settings.first(ofIbc).isPresent();
    return of(settings).or(() -> ofImage(image)).orElse(isIbc ? ibc : UNKNOWN);
  }

  /** The one in that image, as long as its service does not change what it runs. */
  static Optional<ForeignProgram> ofImage(String image) {
    return ALL.stream()
        .filter(program ->
            switch (program.name) {
              case DOCKER ->
                  ToolSettings.isIbGatewayDocker(image) || ToolSettings.isIbgControllerImage(image);
              case IBGA -> ToolSettings.isIbga(image);
              case IBEAM -> image.matches("(.*/)?voyz/ibeam([:@].*)?");
              default -> false;
            })
        .findFirst();
  }

  /** Whether that is the user name, the mode or the login server of another tool. */
  boolean ignores(String variable, Settings settings) {
    String plain = variable.replaceFirst(Import.FILE + "$", "");
    return userIn(settings).isPresent()
        && ((all(ForeignProgram::user).contains(plain) && !user.contains(plain))
            || (all(ForeignProgram::mode).contains(plain) && !modeIn(settings).contains(plain))
            || (plain.startsWith("TWS_SERVER") && !name.equals(DOCKER)));
  }

  /**
   * The names for the mode that it reads. Each tool of ib-gateway-docker has one, and one for the
   * user.
   */
  List<String> modeIn(Settings settings) {
    return !name.equals(DOCKER)
        ? mode
        : IntStream.range(0, user.size())
            .filter(
                at -> settings.first(List.of(user.get(at), user.get(at) + Import.FILE)).isPresent())
            .mapToObj(mode::get)
            .toList();
  }

  static boolean hasUser(Settings settings) {
    return of(settings)
        .flatMap(program -> program.userIn(settings))
        .filter(user -> !user.needsShell())
        .isPresent();
  }

  static boolean isOfLogin(String name) {
    return NAMES.contains(name)
        || name.equals(SettingsReader.CUSTOM_CONFIG)
        || name.equals("DUAL_MODE");
  }

  static boolean isPassword(String name) {
    return all(ForeignProgram::password).contains(name)
        || all(ForeignProgram::secondPassword).contains(name);
  }

  /** Whether ib-gateway-docker passes a variable on through IBC's file alone. */
  static boolean isWrittenForIbc(String name) {
    ForeignProgram docker = ALL.getFirst();
    return docker.names().filter(each -> !docker.mode.contains(each)).anyMatch(name::equals);
  }

  /** The names that all programs have for one setting. */
  static List<String> all(Function<ForeignProgram, ImmutableList<String>> setting) {
    return ALL.stream().flatMap(program -> setting.apply(program).stream()).toList();
  }

  /**
   * The names of a setting on which all files must agree; none for the mode and for other names.
   */
  static List<String> sameMeaning(String name) {
    return Stream.of(
            all(ForeignProgram::user), all(ForeignProgram::password), all(ForeignProgram::readOnly))
        .filter(names -> names.contains(name))
        .findFirst()
        .orElse(
            isOfLogin(name) && !all(ForeignProgram::mode).contains(name)
                ? List.of(name)
                : List.of());
  }

  static boolean disagree(Setting one, Setting other) {
    return !one.text().isBlank()
        && !other.text().isBlank()
        && !one.text().equals(other.text())
        && Stream.of(YES, NO)
            .noneMatch(words -> words.contains(one.word()) && words.contains(other.word()));
  }

  /** Those settings that decide about a login at IBKR. */
  static ImmutableMap<String, String> login(Settings settings) {
    return settings.values().values().stream()
        .filter(setting -> isOfLogin(setting.name()) && !setting.text().isBlank())
        .collect(ImmutableMap.toImmutableMap(Setting::name, Setting::text));
  }

  /** The names of those settings in which two logins differ. */
  static ImmutableSet<String> differences(Settings one, Settings other) {
    return Sets.symmetricDifference(login(one).entrySet(), login(other).entrySet()).stream()
        .map(Map.Entry::getKey)
        .collect(ImmutableSet.toImmutableSet());
  }
}
