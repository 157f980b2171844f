package io.understudy.bundle.cluster;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.understudy.settings.gateway.Tool;
import java.util.List;
import java.util.Map;

/**
 * What the node needs of the tools that log IB Gateway in. The import supplies it, and the doctor
 * checks it. Pure.
 */
public final class ToolSettings {
  public static final String TAKEOVER =
      "would keep its session against the next leader, or not take it over";
  private static final String FILLS =
      "shows the node no fills, so each fill during a takeover needs an operator";
  private static final String AGAIN = "logs in again and again, which can lock the user";
  private static final String WITH_IBC =
      "(.*/)?(gnzsnz/(ib-gateway|tws-rdesktop)|unusualalpha/ib-gateway)([:@].*)?";
  private static final String NOT_NO = "(?!(no|n|false|off|0)?$).*";
  private static final String NOT_EXIT = "(?!(exit|none)?$).*";
  private static final String SECOND = "runs a second login that no node controls";

  /** No override can make these safe without taking away what their owner uses. */
  private static final ImmutableList<Need> UNSAFE =
      ImmutableList.of(
          new Need(
              "SSH_TUNNEL",
              "no",
              "yes|both",
              "offers its API on another host, where a halt does not hold"),
          new Need("TRADING_MODE", "live (or paper)", "both", SECOND),
          new Need("IBC_TRADING_MODE", "live (or paper)", "both", SECOND),
          new Need("DUAL_MODE", "no", "yes", SECOND));

  private ToolSettings() {}

  /**
   * One variable of the gateway's container.
   *
   * @param harmful matches the values, in lower case, that have the consequence
   */
  public record Need(String name, String value, String harmful, String consequence) {
    private static Need exactly(String name, String value, String consequence) {
      return new Need(name, value, "(?!" + value + "$).*", consequence);
    }

    public boolean unmet(Map<String, String> variables) {
      return Ascii.toLowerCase(variables.getOrDefault(name, "")).matches(harmful);
    }

    /** A harmless default does not count, because the tool's next version may have another. */
    public boolean isRight(Map<String, String> variables) {
      return variables.containsKey(name) && !unmet(variables);
    }
  }

  /** What must not be set for that image. */
  public static ImmutableList<Need> unsafe(String image) {
    return isExtrange(image) || isIbga(image) ? ImmutableList.of() : UNSAFE;
  }

  /**
   * Those that the tool takes from variables. IBGA takes none.
   *
   * @param variables those of its container that have a value
   */
  public static ImmutableList<Need> of(String image, Map<String, String> variables) {
    if (isExtrange(image)) {
      return ImmutableList.of(
          Need.exactly("IBC_ExistingSessionDetectedAction", "primaryoverride", TAKEOVER),
          Need.exactly("IBC_OverrideTwsMasterClientID", "10007", FILLS),
          Need.exactly("IBC_ReloginAfterSecondFactorAuthenticationTimeout", "no", AGAIN),
          Need.exactly("TWOFA_TIMEOUT_ACTION", "exit", AGAIN));
    }
    return isIbcontroller(image, variables)
        ? ImmutableList.of(
            Need.exactly("IBC_EXISTING_SESSION_ACTION", "primaryoverride", TAKEOVER),
            Need.exactly("IBKR_MASTER_API_CLIENT_ID", "10007", FILLS),
            new Need("IBC_RELOGIN_AFTER_MFA_TIMEOUT", "no", NOT_NO, AGAIN),
            new Need("IBC_MFA_TIMEOUT_ACTION", "exit", NOT_EXIT, AGAIN),
            new Need("IBC_RESTART_CAP", "2", "(?![012]$).*", AGAIN))
        : ofIbGatewayDocker(image, variables);
  }

  /** Also those of IBC if both user names are set, because only the image's version decides. */
  public static ImmutableList<Need> toSupply(String image, Map<String, String> variables) {
    ImmutableList.Builder<Need> needs = ImmutableList.<Need>builder().addAll(of(image, variables));
    if (isIbcontroller(image, variables) && hasUser("TWS_USERID", variables)) {
      needs.addAll(ofIbGatewayDocker(image, variables));
    }
    return needs.build();
  }

  private static ImmutableList<Need> ofIbGatewayDocker(
      String image, Map<String, String> variables) {
    boolean known = isIbGatewayDocker(image) || isIbgControllerImage(image);
    if (isIbga(image) || !(known || hasUser("TWS_USERID", variables))) {
      return ImmutableList.of();
    }
    ImmutableList.Builder<Need> needs = ImmutableList.builder();
    if (!"yes".equals(variables.get("CUSTOM_CONFIG")) || !readsCustomConfig(image, variables)) {
      needs.add(
          Need.exactly("EXISTING_SESSION_DETECTED_ACTION", "primaryoverride", TAKEOVER),
          Need.exactly("TWS_MASTER_CLIENT_ID", "10007", FILLS),
          new Need("RELOGIN_AFTER_TWOFA_TIMEOUT", "no", NOT_NO, AGAIN));
    }
    // This one reaches IBC as an argument, and not through its file.
    needs.add(new Need("TWOFA_TIMEOUT_ACTION", "exit", NOT_EXIT, AGAIN));
    if (!isIbGatewayDocker(image)) {
      needs.add(new Need("CCP_LOCKOUT_MAX_JVM_RESTARTS", "0", "(?!0*$).*", AGAIN));
    }
    return needs.build();
  }

  /** Whether the tool takes all that the node needs from variables. */
  public static boolean isComplete(List<Need> needs) {
    return needs.stream().anyMatch(need -> need.consequence().equals(TAKEOVER));
  }

  /** Whether {@code CUSTOM_CONFIG} can make a file of IBC count in place of the variables. */
  public static boolean readsCustomConfig(String image, Map<String, String> variables) {
    return !isIbga(image)
        && !isExtrange(image)
        && !choosesIbgController(image, variables)
        && (!isIbcontroller(image, variables) || hasUser("TWS_USERID", variables));
  }

  /** Other images copy the variables of ib-gateway-docker, so those alone prove no IBC. */
  public static Tool tool(String image, Map<String, String> variables) {
    if (isExtrange(image)) {
      return Tool.IBC;
    }
    if (isIbga(image)) {
      return Tool.IBGA;
    }
    if (isIbgControllerImage(image) || choosesIbgController(image, variables)) {
      return Tool.IBG_CONTROLLER;
    }
    if (isIbcontroller(image, variables)) {
      return Tool.IBCONTROLLER;
    }
    return isIbGatewayDocker(image) ? Tool.IBC : Tool.OTHER;
  }

  /** Whether it is an image of ib-gateway-docker itself, and so has its defaults. */
  public static boolean isIbGatewayDocker(String image) {
    return image.matches(WITH_IBC);
  }

  public static boolean isIbga(String image) {
    return image.contains("/ibga:") || image.endsWith("/ibga");
  }

  public static boolean isIbgControllerImage(String image) {
    return image.contains("ibg-controller");
  }

  private static boolean choosesIbgController(String image, Map<String, String> variables) {
    return !isIbGatewayDocker(image) && "yes".equals(variables.get("USE_IBG_CONTROLLER"));
  }

  private static boolean isIbcontroller(String image, Map<String, String> variables) {
    return hasUser("IBC_USERID", variables)
        && !isIbga(image)
        && !isExtrange(image)
        && !isIbgControllerImage(image)
        && !choosesIbgController(image, variables);
  }

  private static boolean hasUser(String name, Map<String, String> variables) {
    return variables.containsKey(name) || variables.containsKey(name + "_FILE");
  }

  /** That image writes each variable IBC_NAME into IBC's file. */
  public static boolean isExtrange(String image) {
    return image.contains("extrange/ibkr");
  }
}
