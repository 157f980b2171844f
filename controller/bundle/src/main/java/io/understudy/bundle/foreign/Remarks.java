package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Why a setting of another program has no equivalent, by what its name looks like. */
final class Remarks {
  private static final String SECOND_FACTOR = "(2FA|TWO_?FA|MFA)_(MODE|METHOD|TYPE|HANDLER)";
  private static final ImmutableMap<Pattern, String> ALL =
      ImmutableMap.<Pattern, String>builder()
          .put(
              named("READ_?ONLY"),
              "IMPORTANT: programs can send orders unless you set ib-gateway.read-only")
          .put(
              named("RESTART_?TIME|LOGOFF|CLOSEDOWN|COLD_?RESTART"),
              "the program stays logged in, and restarts each day at ib-gateway.restart-time")
          .put(
              named("DEVICE|IBKEY|TWO_FA_SELECT|" + SECOND_FACTOR),
              "second-factor in cluster.yaml decides; see docs/reference/cluster-file.md")
          .put(
              named("2FA|TWO_?FA|MFA|SECOND_?FACTOR|RELOGIN|FAILED_AUTH|RESTART_CAP"),
              "a budget limits logins on all nodes together")
          .put(
              named("VNC|RDP"),
              "`understudy gateway view NAME --reason TEXT` offers the screen on demand")
          .put(
              named("BYPASS"),
              "ib-gateway.bypass-precautions decides; see docs/install/ib-gateway.md")
          .put(
              named("BLIND"),
              "an operator answers questions about an order with `understudy gateway press NAME WINDOW BUTTON --reason TEXT`")
          .put(named("^TZ$|TIME_?ZONE"), "with IB Gateway, ib-gateway.time-zone decides")
          .put(named("^SSH_"), "nodes and trading hosts are connected by WireGuard")
          .put(named("PORT"), "the relay's port is relay-port in cluster.yaml")
          .put(
              named("GATEWAY_DIR|SETTINGS_PATH|IBDIR|CUSTOM_CONFIG|INPUTS"),
              "the gateway program's own settings are not imported")
          .buildOrThrow();

  private static final Pattern READ_ONLY = named("READ_?ONLY");
  private static final Pattern CHOOSES_SECOND_FACTOR = named(SECOND_FACTOR);

  private Remarks() {}

  /** Whether a setting asks for what happens anyway. */
  static boolean isNeedless(Setting setting) {
    return READ_ONLY.matcher(setting.name()).find() && ForeignProgram.NO.contains(setting.word());
  }

  static boolean isOfReadOnly(String name) {
    return READ_ONLY.matcher(name).find();
  }

  /** Whether a setting says that the program makes one-time codes from a key. */
  static boolean asksForTotp(Setting setting) {
    return CHOOSES_SECOND_FACTOR.matcher(setting.name()).find()
        && setting.word().matches("totp|pyotp");
  }

  private static Pattern named(String part) {
    return Pattern.compile(part, Pattern.CASE_INSENSITIVE);
  }

  static String of(String name) {
    return ALL.entrySet().stream()
        .filter(entry -> entry.getKey().matcher(name).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("no equivalent");
  }
}
