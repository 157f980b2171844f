package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Tool;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What may run inside a kept gateway's container. A program there calls the API without the relay,
 * so no halt stops it.
 */
final class GatewayImage {
  /** TBOT's connection to IB Gateway. PlusGenie/ib-gateway-docker starts both in one container. */
  private static final ImmutableList<String> OF_A_BOT =
      ImmutableList.of("TBOT_IBKR_IPADDR", "TBOT_IBKR_PORT", "TBOT_IBKR_CLIENTID");

  private static final int CLIENT_PORTAL_PORT = 5000;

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

  /** Its name may be that of IB Gateway, so its ports and its callers decide. */
  void refuseClientPortal() throws ConfigException {
    Set<Integer> ports = service.ports().keySet();
    boolean webApi = ports.contains(CLIENT_PORTAL_PORT);
    boolean twsApi = !Collections.disjoint(ports, OwnGateway.API_PORTS);
    for (ComposeService caller : kept.engine().values()) {
      webApi |= caller.mentions(Pattern.quote(kept.gateway) + ":[0-9]+/v1/api");
      twsApi |= caller.mentions(KeptPorts.USUAL_API_PORTS);
    }
    if (webApi && !twsApi && ToolSettings.tool(service.image(), Map.of()) == Tool.OTHER) {
      throw Refusal.of(
          kept.files,
          kept.gateway,
          "looks like a Client Portal Gateway, by its port %d or a call of its /v1/api, and only IB Gateway can be kept: let the node run it, with `sudo understudy setup --driver client-portal` and no --import. If it is IB Gateway, publish the port of its API"
              .formatted(CLIENT_PORTAL_PORT));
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
          Import.SAFETY_SETTINGS,
          "IMPORTANT: the gateway got %s of them. Make its tool %s"
              .formatted(needs.isEmpty() ? "none" : "only some", SAFETY_SETTINGS));
    } else if (tool == Tool.OTHER) {
      checks.put(
          Import.SAFETY_SETTINGS,
          "IMPORTANT: the gateway got none of them, unless its image reads the variables of"
              + " ib-gateway-docker. Its tool must "
              + SAFETY_SETTINGS);
    }
  }
}
