package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Ints;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.Precaution;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Takes over IB Gateway's precautions, master client, API log, time zone and heap. A name counts
 * only with the program that reads it.
 */
final class ProgramKeys {
  /** IBC's names. ib-gateway-docker writes one variable into all of them. */
  private static final ImmutableMap<String, Precaution> BYPASSES =
      ImmutableMap.of(
          "BypassOrderPrecautions", Precaution.ORDER_PRECAUTIONS,
          "BypassBondWarning", Precaution.BOND,
          "BypassNegativeYieldToWorstConfirmation", Precaution.NEGATIVE_YIELD,
          "BypassCalledBondWarning", Precaution.CALLED_BOND,
          "BypassSameActionPairTradeWarning", Precaution.SAME_ACTION_PAIR_TRADE,
          "BypassPriceBasedVolatilityRiskWarning", Precaution.VOLATILITY_RISK,
          "BypassUSStocksMarketDataInSharesWarning", Precaution.MARKET_DATA_IN_SHARES,
          "BypassRedirectOrderWarning", Precaution.REDIRECT_ORDER,
          "BypassNoOverfillProtectionPrecaution", Precaution.NO_OVERFILL_PROTECTION);

  /** How ibcontroller's variables for them end. */
  private static final ImmutableMap<String, String> NEWER =
      ImmutableMap.of(
          "BypassOrderPrecautions", "ORDER_PRECAUTIONS",
          "BypassBondWarning", "BOND_WARNING",
          "BypassNegativeYieldToWorstConfirmation", "NEGATIVE_YIELD_TO_WORST",
          "BypassCalledBondWarning", "CALLED_BOND_WARNING",
          "BypassSameActionPairTradeWarning", "SAME_ACTION_PAIR_TRADE",
          "BypassPriceBasedVolatilityRiskWarning", "PRICE_BASED_VOLATILITY",
          "BypassRedirectOrderWarning", "REDIRECT_ORDER_WARNING",
          "BypassNoOverfillProtectionPrecaution", "NO_OVERFILL_PROTECTION");

  private static final int NODES_MASTER_CLIENT = 10_007;
  private static final int HEAP_MIN = 256;
  private static final int HEAP_MAX = 65_536;

  private final Settings settings;
  private final Function<List<String>, Optional<Setting>> certain;
  private final Map<String, String> checks;
  private final Map<String, String> remarks;
  private final Map<String, String> keys = new LinkedHashMap<>();

  /**
   * @param certain gives the first of these settings unless it is in doubt, and marks them as used
   */
  ProgramKeys(
      Settings settings,
      Function<List<String>, Optional<Setting>> certain,
      Map<String, String> checks,
      Map<String, String> remarks) {
    this.settings = settings;
    this.certain = certain;
    this.checks = checks;
    this.remarks = remarks;
  }

  /** By the key's name in the section {@code ib-gateway}: its value as YAML. */
  ImmutableMap<String, String> of(ForeignProgram program) {
    switch (program.name()) {
      case ForeignProgram.DOCKER -> {
        precautions(
            name -> either("BYPASS_WARNING", "IBKR_API_PRECAUTIONS_BYPASS_" + NEWER.get(name)));
        masterClient(either("TWS_MASTER_CLIENT_ID", "IBKR_MASTER_API_CLIENT_ID"));
        zoneAndHeap(either("TIME_ZONE", "IBC_TIME_ZONE"));
      }
      case ForeignProgram.IBC -> {
        precautions(name -> name);
        masterClient("OverrideTwsMasterClientID");
        // With CUSTOM_CONFIG the image writes no time zone, but still sets the heap.
        zoneAndHeap("TZ");
      }
      case ForeignProgram.IBGA -> {
        // Any value turns it on.
        setting("IB_APILOG").ifPresent(_ -> put(GatewayKeys.IB_API_LOG, "true"));
        zoneAndHeap("IB_TIMEZONE");
      }
      default -> {}
    }
    return ImmutableMap.copyOf(keys);
  }

  /** The name that ibcontroller has for a variable, if that is set. */
  private String either(String older, String newer) {
    return settings.get(newer).isPresent() ? newer : older;
  }

  private Optional<Setting> setting(String... names) {
    return certain.apply(List.of(names));
  }

  private void put(Key<?> key, String yaml) {
    keys.put(key.name(), yaml);
  }

  private void precautions(Function<String, String> nameOf) {
    List<String> lifted = new ArrayList<>();
    BYPASSES.forEach((name, precaution) -> {
      if (setting(nameOf.apply(name)).filter(this::lifts).isPresent()) {
        lifted.add(precaution.word());
      }
    });
    if (!lifted.isEmpty()) {
      put(GatewayKeys.IB_BYPASS_PRECAUTIONS, lifted.toString());
    }
  }

  /** Only a word that the tool takes for yes, and only if no file says otherwise. */
  private boolean lifts(Setting setting) {
    if (ForeignProgram.NO.contains(setting.word())) {
      return false;
    }
    boolean clear =
        (setting.word().equals("yes")
                || (setting.word().equals("true") && setting.name().startsWith("IBKR_")))
            && settings.stated().stream()
                .filter(other -> other.name().equals(setting.name()))
                .noneMatch(other -> ForeignProgram.disagree(other, setting));
    if (clear) {
      checks.put(setting.name(), "is now bypass-precautions in cluster.yaml: keep what you need");
    } else {
      remarks.put(
          setting.name(),
          "is not yes in all files, so no precaution is lifted: see ib-gateway.bypass-precautions");
    }
    return clear;
  }

  private void masterClient(String name) {
    number(name, 0, Integer.MAX_VALUE, GatewayKeys.IB_MASTER_CLIENT_ID)
        .filter(id -> id != NODES_MASTER_CLIENT)
        .ifPresent(id -> {
          put(GatewayKeys.IB_MASTER_CLIENT_ID, id.toString());
          checks.put(
              name,
              "is now master-client-id in cluster.yaml, so the node cannot read fills: remove it"
                  + " unless a program needs it");
        });
  }

  private void zoneAndHeap(String zoneName) {
    setting(zoneName, "TZ").ifPresent(this::zone);
    number("JAVA_HEAP_SIZE", HEAP_MIN, HEAP_MAX, GatewayKeys.IB_JAVA_OPTIONS)
        .ifPresent(mebibytes -> put(GatewayKeys.IB_JAVA_OPTIONS, "[-Xmx" + mebibytes + "m]"));
  }

  /** IBGA has the names as the program's list shows them, with blanks. */
  private void zone(Setting setting) {
    String zone = setting.text().strip().replace(' ', '_');
    if (ZoneId.getAvailableZoneIds().contains(zone)) {
      put(GatewayKeys.IB_TIME_ZONE, zone);
    } else {
      refuse(setting, "time zone like America/New_York", GatewayKeys.IB_TIME_ZONE);
    }
  }

  private Optional<Integer> number(String name, int min, int max, Key<?> key) {
    Optional<Setting> setting = setting(name);
    Optional<Integer> number =
        setting.map(each -> Ints.tryParse(each.word())).filter(n -> n >= min && n <= max);
    if (setting.isPresent() && number.isEmpty()) {
      refuse(setting.get(), "number from " + min + " to " + max, key);
    }
    return number;
  }

  private void refuse(Setting setting, String expected, Key<?> key) {
    remarks.put(setting.name(), "is not a " + expected + ": set " + key.path() + " yourself");
  }
}
