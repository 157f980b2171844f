package io.understudy.node.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;

/** Each gateway's interruptions as the page's script reads them, with times in milliseconds. */
final class InterruptionsJson {
  private InterruptionsJson() {}

  static ArrayNode of(NodeControl control) {
    ArrayNode gateways = JsonNodeFactory.instance.arrayNode();
    for (GatewayId gateway : control.status().gateways()) {
      ObjectNode json = gateways.addObject().put("gateway", gateway.value());
      try {
        fill(json, control.interruptions(gateway));
      } catch (DriverException e) {
        json.put("problem", e.getMessage());
      }
    }
    return gateways;
  }

  private static void fill(ObjectNode json, InterruptionRecord record) {
    json.put("from", record.from().toEpochMilli()).put("to", record.to().toEpochMilli());
    ArrayNode all = json.putArray("interruptions");
    for (Interruption each : record.interruptions()) {
      all.addObject()
          .put("from", each.from().toEpochMilli())
          .put("to", each.to().toEpochMilli())
          .put("kind", each.kind().word())
          .put("cause", each.code())
          .put("sentence", each.sentence())
          .put("logins", each.logins())
          .put("count", each.count())
          .put("routine", each.routine())
          .put("lost", each.lost().toMillis());
    }
  }
}
