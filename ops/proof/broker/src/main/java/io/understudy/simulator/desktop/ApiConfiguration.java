package io.understudy.simulator.desktop;

import io.understudy.simulator.desktop.Scenario.Setting;
import io.understudy.simulator.tws.ApiServer;
import io.understudy.simulator.tws.OrderPolicy;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;

/** What the values of the configuration dialog do to the API. */
final class ApiConfiguration {
  private ApiConfiguration() {}

  static void apply(Properties values, Scenario scenario, ApiServer api) {
    boolean careful = !isOn(values, "bypass-order-precautions");
    api.setReadOnly(isOn(values, "read-only"));
    api.setMasterClient(masterClient(values));
    api.setPolicy(
        new OrderPolicy(
            careful,
            !isOn(values, "bypass-redirect"),
            careful && scenario.is(Setting.CONFIRM_ORDERS, "yes")
                ? Optional.of(() -> confirms(scenario))
                : Optional.empty(),
            isOn(values, "queue-orders")));
  }

  static boolean isOn(Properties values, String name) {
    return Boolean.parseBoolean(values.getProperty(name));
  }

  private static OptionalInt masterClient(Properties values) {
    String id = values.getProperty("master-client", "");
    return id.matches("[0-9]{1,10}") && Long.parseLong(id) <= Integer.MAX_VALUE
        ? OptionalInt.of(Integer.parseInt(id))
        : OptionalInt.empty();
  }

  private static boolean confirms(Scenario scenario) {
    try {
      Prompt window = new NoticeTable(scenario).show("order-confirmation").orElseThrow();
      return window.await().equals("Accept and Continue");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
