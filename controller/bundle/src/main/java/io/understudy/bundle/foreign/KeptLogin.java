package io.understudy.bundle.foreign;

import io.understudy.settings.gateway.Tool;
import java.util.List;
import java.util.Map;

/**
 * Says what the login of a kept gateway needs of its owner.
 *
 * @param unattended whether it logs in without a tap or a typed code
 */
record KeptLogin(ForeignProgram program, Settings settings, Tool tool, boolean unattended) {
  /** ib-gateway-docker's variable, and the setting of IBC that it becomes. */
  private static final List<String> COLD_RESTART = List.of("TWS_COLD_RESTART", "ColdRestartTime");

  void check(Map<String, String> checks) {
    if (program.equals(ForeignProgram.UNKNOWN)) {
      checks.put("login tool", byHand("none that import knows was found"));
    } else if (!hasUser()) {
      checks.put("login tool", byHand("no user name for it was found"));
    }
    if (tool == Tool.OTHER) {
      checks.put(
          "external.tool",
          "is not known, so a login has only %d s (timings.login-timeout), and a daily restart %d s (timings.start-timeout): if it is ibc, ibcontroller, ibg-controller or ibga, set that for %d s. If you raise the limits for a tool that repeats a wrong password, IBKR may lock the user"
              .formatted(
                  tool.login(unattended).toSeconds(),
                  tool.restart(unattended).toSeconds(),
                  Tool.IBC.login(unattended).toSeconds()));
    }
    if (tool == Tool.IBGA && unattended) {
      checks.put(
          "one-time codes",
          "IBGA repeats a login whose code was refused, and the node cannot count that: with a wrong TOTP_KEY or clock on a node, IBKR may lock the user");
    }
    if (!unattended) {
      checks.put("Sunday", sunday());
    }
  }

  /** The image of extrange takes it from USERNAME. */
  private boolean hasUser() {
    return program.userIn(settings).or(() -> settings.get("USERNAME")).isPresent();
  }

  private String byHand(String lack) {
    return "IMPORTANT: %s. If you log in by hand, you must do so on the leader's screen at each `understudy login` and each takeover: set %s`timings.login-timeout: 5m`. Or let the node log in, with `sudo understudy setup --driver ib-gateway` and no --import"
        .formatted(lack, unattended ? "`external.unattended: false` and " : "");
  }

  private String sunday() {
    String cold =
        String.join(
            " and ",
            COLD_RESTART.stream().filter(name -> settings.text(name).isPresent()).toList());
    return "IBKR asks for your second factor at the first restart after Sunday 01:00 in New York, and the node stops a gateway that waits too long for it: if you miss it, no order passes until you run `understudy login` and confirm. "
        + (cold.isEmpty()
            ? "Set its daily restart to a time when you are awake; without one, it asks each day"
            : "Your cold restart asks for it each Sunday: set %s to a time when you are awake, written like 13:00, because IBC ignores AM and PM there. A daily restart between 01:00 in New York and that time asks too"
                .formatted(cold));
  }
}
