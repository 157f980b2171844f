package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Tool;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What may run inside a kept gateway's container. A program there calls the API without the relay,
 * so no halt stops it.
 */
final class GatewayImage {
  /** TBOT's connection to IB Gateway. PlusGenie/ib-gateway-docker starts both in one container. */
  private static final ImmutableList<String> OF_A_BOT =
      ImmutableList.of("TBOT_IBKR_IPADDR", "TBOT_IBKR_PORT", "TBOT_IBKR_CLIENTID");

  private static final String SAFETY_SETTINGS =
      "leave the session to the next leader (IBC: ExistingSessionDetectedAction=primaryoverride),"
          + " show the node all fills (OverrideTwsMasterClientID=10007), and neither log in again"
          + " (ReloginAfterSecondFactorAuthenticationTimeout=no) nor restart"
          + " (TWOFA_TIMEOUT_ACTION=exit) after a missed second factor";

  private final KeptProject kept;
  private final ComposeService service;

  /** The tool that the image's name stands for, whatever its variables say. */
  private final Tool tool;

  private final boolean built;

  /** What makes the image run something else, so that its name proves nothing. */
  private final Optional<String> change;

  GatewayImage(KeptProject kept) throws ConfigException {
    this.kept = kept;
    service = kept.gatewayService();
    change = service.change();
    tool = tool(Map.of());
    built = !service.items("build").isEmpty();
  }

  Tool tool(Map<String, String> variables) throws ConfigException {
    return change.isPresent() ? Tool.OTHER : ToolSettings.tool(service.image(), variables);
  }

  void refuseBot() throws ConfigException {
    Optional<Setting> bot = service.settings().first(OF_A_BOT);
    if (bot.isPresent() && !belongsToAnotherService(bot.get().name())) {
      throw bot.get()
          .refused(
              "configures a bot inside the container of %s, which would trade on during a halt: run the bot as a service of its own, and remove its variables from %s"
                  .formatted(kept.gateway, kept.gateway));
    }
  }

  private String cause() throws ConfigException {
    boolean known = ToolSettings.tool(service.image(), Map.of()) != Tool.OTHER;
    return change.filter(_ -> known).map(" because of its "::concat).orElse("");
  }

  /** A shared file of variables also reaches an image that is known to hold no bot. */
  private boolean belongsToAnotherService(String variable) throws ConfigException {
    for (ComposeService other : kept.engine().values()) {
      if (other.settings().get(variable).isPresent()) {
        return tool != Tool.OTHER && !built;
      }
    }
    return false;
  }

  /**
   * @param variables those of the container that have a value
   * @param checks gets what the node cannot see to in this image
   */
  void check(Map<String, String> variables, Map<String, String> checks) throws ConfigException {
    if (tool == Tool.OTHER || built) {
      checks.put(
          "image",
          "IMPORTANT: %s, and a halt stops no program inside it: run each bot as a service of its own"
              .formatted(built ? "is built here" : "is not known" + cause()));
    }
    List<ToolSettings.Need> needs = ToolSettings.of(service.image(), variables);
    if (tool != Tool.IBGA && !ToolSettings.isComplete(needs)) {
      checks.put(
          "safety settings",
          "IMPORTANT: the gateway got %s of them. Make its tool %s"
              .formatted(needs.isEmpty() ? "none" : "only some", SAFETY_SETTINGS));
    } else if (tool == Tool.OTHER) {
      checks.put(
          "safety settings",
          "IMPORTANT: the gateway got none of them, unless its image reads the variables of"
              + " ib-gateway-docker. Its tool must "
              + SAFETY_SETTINGS);
    }
  }
}
