package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that logs in at IBKR, with the names of its settings. Where it has had several names
 * for one, the first that is set counts.
 *
 * @param mode says whether it trades live, on paper, or both
 * @param modes what the words of that setting mean, in lower case; other words are mistakes
 * @param paper the mode where {@code mode} is not set
 * @param secondUser of the paper login, where it runs both
 * @param restartTime of the daily restart, written like {@code 11:45 PM}
 * @param livePort that a container of it listens on for live trading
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
    int livePort,
    int paperPort) {
  private static final ImmutableList<String> NONE = ImmutableList.of();
  private static final ImmutableSet<Mode> LIVE = ImmutableSet.of(Mode.LIVE);
  private static final ImmutableSet<Mode> PAPER = ImmutableSet.of(Mode.PAPER);

  static final ImmutableList<ForeignProgram> ALL =
      ImmutableList.of(
          new ForeignProgram(
              "ib-gateway-docker",
              Driver.IB_GATEWAY,
              ImmutableList.of("TWS_USERID", "IBC_USERID"),
              ImmutableList.of("TWS_PASSWORD", "IBC_PASSWORD"),
              NONE,
              ImmutableList.of("TRADING_MODE", "IBC_TRADING_MODE"),
              ImmutableMap.of(
                  "live",
                  LIVE,
                  "paper",
                  PAPER,
                  "both",
                  ImmutableSet.of(Mode.LIVE, Mode.PAPER),
                  "",
                  PAPER),
              /* paper= */ true,
              ImmutableList.of("TWS_USERID_PAPER", "IBC_USERID_PAPER"),
              ImmutableList.of("TWS_PASSWORD_PAPER", "IBC_PASSWORD_PAPER"),
              ImmutableList.of("TWOFA_DEVICE"),
              ImmutableList.of("EXISTING_SESSION_DETECTED_ACTION", "IBC_EXISTING_SESSION_ACTION"),
              ImmutableList.of("READ_ONLY_API"),
              ImmutableList.of("AUTO_RESTART_TIME"),
              4003,
              4004),
          new ForeignProgram(
              "IBGA",
              Driver.IB_GATEWAY,
              ImmutableList.of("IB_USERNAME"),
              ImmutableList.of("IB_PASSWORD"),
              ImmutableList.of("TOTP_KEY"),
              ImmutableList.of("IB_LOGINTYPE"),
              ImmutableMap.of("live trading", LIVE, "paper trading", PAPER),
              /* paper= */ false,
              NONE,
              NONE,
              NONE,
              NONE,
              ImmutableList.of("IB_READONLY"),
              ImmutableList.of("IB_LOGOFF"),
              4000,
              4000),
          new ForeignProgram(
              "IBeam",
              Driver.CLIENT_PORTAL,
              ImmutableList.of("IBEAM_ACCOUNT"),
              ImmutableList.of("IBEAM_PASSWORD"),
              ImmutableList.of("IBEAM_PYOTP_SECRET"),
              ImmutableList.of("IBEAM_USE_PAPER_ACCOUNT"),
              ImmutableMap.<String, ImmutableSet<Mode>>builder()
                  .putAll(
                      Maps.asMap(ImmutableSet.of("true", "yes", "on", "1", "t", "y"), _ -> PAPER))
                  .putAll(
                      Maps.asMap(ImmutableSet.of("false", "no", "off", "0", "f", "n"), _ -> LIVE))
                  .buildOrThrow(),
              /* paper= */ false,
              NONE,
              NONE,
              NONE,
              NONE,
              NONE,
              NONE,
              5000,
              5000),
          new ForeignProgram(
              "IBC",
              Driver.IB_GATEWAY,
              ImmutableList.of("IbLoginId"),
              ImmutableList.of("IbPassword"),
              NONE,
              ImmutableList.of("TradingMode"),
              ImmutableMap.of("live", LIVE, "paper", PAPER, "", LIVE),
              /* paper= */ false,
              NONE,
              NONE,
              ImmutableList.of("SecondFactorDevice"),
              ImmutableList.of("ExistingSessionDetectedAction"),
              ImmutableList.of("ReadOnlyApi"),
              ImmutableList.of("AutoRestartTime"),
              4001,
              4002));

  private static final ImmutableSet<String> NAMES =
      ALL.stream()
          .flatMap(program ->
              Stream.of(
                  program.user,
                  program.password,
                  program.totp,
                  program.mode,
                  program.secondUser,
                  program.secondPassword,
                  program.device,
                  program.existingSession,
                  program.readOnly,
                  program.restartTime))
          .flatMap(ImmutableList::stream)
          .flatMap(name -> Stream.of(name, name + Import.FILE))
          .collect(ImmutableSet.toImmutableSet());

  /** Those settings that decide about a login at IBKR. */
  static ImmutableMap<String, String> login(Settings settings) {
    return ImmutableMap.copyOf(
        Maps.filterEntries(
            settings.values(),
            entry -> NAMES.contains(entry.getKey()) && !entry.getValue().isBlank()));
  }

  /** The one whose user name is set. */
  static Optional<ForeignProgram> of(Settings settings) {
    return ALL.stream()
        .filter(program ->
            program.user.stream()
                .anyMatch(name ->
                    settings.value(name).isPresent()
                        || settings.value(name + Import.FILE).isPresent()))
        .findFirst();
  }
}
