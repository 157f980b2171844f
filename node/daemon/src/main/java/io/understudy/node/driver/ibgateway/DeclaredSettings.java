package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Precaution;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;

/**
 * What the operator's file says of the program's own settings.
 *
 * @param bypassed the precautions that are lifted; empty if the file lacks the key
 * @param masterClient empty for the daemon's own
 * @param apiLog empty if the file lacks the key
 * @param queuesOrders whether orders wait in the program while IBKR is away; empty for no
 */
public record DeclaredSettings(
    Optional<ImmutableList<Precaution>> bypassed,
    Optional<Integer> masterClient,
    Optional<Boolean> apiLog,
    Optional<Boolean> queuesOrders) {
  /** The defaults, for a file without any of these keys. */
  static final DeclaredSettings USUAL =
      new DeclaredSettings(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  static final String READ_ONLY = "read-only";
  static final String PORT = "the port";

  private static final String API = "API/Settings";
  private static final String PRECAUTIONS = GatewayKeys.IB_BYPASS_PRECAUTIONS.name();
  private static final String MASTER = GatewayKeys.IB_MASTER_CLIENT_ID.name();
  private static final String LOG = GatewayKeys.IB_API_LOG.name();
  private static final String QUEUE = "Maintain and resubmit orders when connection is restored";

  static DeclaredSettings of(GatewayConfig gateway) {
    return new DeclaredSettings(
        gateway.find(GatewayKeys.IB_BYPASS_PRECAUTIONS),
        gateway.find(GatewayKeys.IB_MASTER_CLIENT_ID),
        gateway.chosen(GatewayKeys.IB_API_LOG),
        gateway.chosen(GatewayKeys.IB_QUEUE_ORDERS));
  }

  /** The keys of the file that override a value that was set by hand. */
  ImmutableSet<String> keys() {
    ImmutableSet.Builder<String> keys = ImmutableSet.builder();
    bypassed.ifPresent(_ -> keys.add(PRECAUTIONS));
    masterClient.ifPresent(_ -> keys.add(MASTER));
    apiLog.ifPresent(_ -> keys.add(LOG));
    return keys.build();
  }

  /**
   * Every control, page by page. Users may rely on a precaution, master client or log that was set
   * by hand, so that stays until the file has its key. The API itself shows its port and whether it
   * is read-only, so those controls are not required.
   *
   * @param everDeclared the keys that the file has or once had: a removed value is undone
   */
  ImmutableList<Control> controls(
      int port, boolean readOnly, LocalTime restart, Set<String> everDeclared) {
    ImmutableList.Builder<Control> all = ImmutableList.builder();
    String master = masterClient.orElse(ApiSession.MASTER_CLIENT_ID).toString();
    all.add(
        Control.box(READ_ONLY, API, "Read-Only API", readOnly, /* fresh= */ true).requiredIf(false),
        Control.field(PORT, API, "Socket port", Integer.toString(port)).requiredIf(false),
        Control.field(MASTER, API, "Master API client ID", master)
            .enforcedIf(everDeclared.contains(MASTER))
            .requiredIf(masterClient.isPresent()),
        Control.box(
                LOG, API, "Create API message log file", apiLog.orElse(false), /* fresh= */ false)
            .enforcedIf(everDeclared.contains(LOG)),
        Control.box("queue-orders", API, QUEUE, queuesOrders.orElse(false), /* fresh= */ true)
            .requiredIf(queuesOrders.isPresent()));
    for (Precaution each : Precaution.values()) {
      String name = PRECAUTIONS + " " + each.word();
      boolean named = bypassed.filter(list -> list.contains(each)).isPresent();
      all.add(
          Control.box(name, "API/Precautions", each.caption(), named, /* fresh= */ false)
              .enforcedIf(everDeclared.contains(PRECAUTIONS)));
    }
    return all.addAll(Control.restart(restart)).build();
  }
}
