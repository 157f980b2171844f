package io.understudy.node.driver.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.reflect.TypeToken;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.records.RelayRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Bridges the differences between the records of released versions and today's. */
final class OlderLines {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final ImmutableMap<String, String> REACHABILITIES =
      ImmutableMap.of("THERE", "UP", "AWAY", "OUTAGE");

  private OlderLines() {}

  /**
   * What stands for a field that the writer did not know: nothing, false, zero, an enum's first
   * value, or a record of these. Other types get null, which only an optional accepts.
   */
  static JsonNode empty(TypeToken<?> type) {
    Class<?> raw = type.getRawType();
    if (raw.isRecord() && Shape.of(raw).transparent()) {
      return empty(type.resolveType(Shape.of(raw).parts().getFirst().type()));
    } else if (raw.isRecord() || Map.class.isAssignableFrom(raw)) {
      return JSON.objectNode();
    } else if (Collection.class.isAssignableFrom(raw)) {
      return JSON.arrayNode();
    } else if (raw.isEnum()) {
      return JSON.textNode(((Enum<?>) raw.getEnumConstants()[0]).name());
    } else if (raw == boolean.class) {
      return JSON.booleanNode(false);
    } else if (raw == Duration.class) {
      return JSON.textNode(Duration.ZERO.toString());
    } else if (raw == String.class) {
      return JSON.textNode("");
    }
    return raw == int.class || raw == long.class ? JSON.numberNode(0) : JSON.nullNode();
  }

  /** The record that stands for one that is gone. A listing for the engine counts for nothing. */
  static String alternative(JsonNode node) {
    String name = node.path(LineWriter.TYPE).asText();
    if (node instanceof ObjectNode fields && name.equals("ListTrades")) {
      fields.retain("id", "gateway");
      return "ProbeEngine";
    } else if (node instanceof ObjectNode fields && name.equals("TradesListed")) {
      fields.retain("effect").put("sentence", "");
      return "EffectFinished";
    }
    return name;
  }

  /** Today's name of an enum's constant. */
  static String constant(String name, Class<?> type) {
    return type == Reachability.class ? REACHABILITIES.getOrDefault(name, name) : name;
  }

  /** Changes the given fields. Goes by the record's name, since not every record is public. */
  static ObjectNode withoutFormerFields(ObjectNode fields, Class<?> record) {
    if (record.getSimpleName().equals("Outage")) {
      fields.remove("dropped");
    } else if (record.getSimpleName().equals("LoginLedger") && fields.has("lastStep")) {
      fields.putArray("steps").add(fields.remove("lastStep"));
    } else if (record == LoginAttempt.class) {
      if (fields.has("ibkrFault")) {
        fields.set("ranToEnd", fields.remove("ibkrFault"));
      }
      asCause(fields, "stuck");
    } else if (record == LoginResult.class) {
      asCause(fields, "atUnknownWindow");
    } else if (record == EngineSettings.State.class && fields.has("alwaysStarts")) {
      fields.put("afterCrash", fields.remove("alwaysStarts").asBoolean() ? "ALWAYS" : "IF_CURRENT");
      fields.remove(List.of("interval", "ageMax"));
    } else if (record == CellSettings.class) {
      move(fields, "failuresMax", "loginBudget", "failuresMax");
      move(fields, "backoff", "loginBudget", "backoff");
      move(fields, "clockSkewMax", "loginBudget", "clockSkewMax");
      fields.remove(List.of("drains", "asksSuccessor"));
    } else if (record.getSimpleName().equals("CellState")) {
      move(fields, "since", "phaseStart", "at");
      move(fields, "sinceWall", "phaseStart", "wall");
      move(fields, "sinceEffect", "phaseStart", "firstEffect");
      move(fields, "epoch", "term", "epoch");
      move(fields, "report", "term", "report");
      move(fields, "standAgainAt", "candidacy", "standAgainAt");
      move(fields, "cedes", "candidacy", "cedes");
      move(fields, "nextProbeAt", "looks", "nextAt");
    } else if (record.getSimpleName().equals("CellRecord") && fields.path("relay").isTextual()) {
      move(fields, "relay", "relay", "address");
    } else if (record == HeldSecret.class && fields.has("mark")) {
      fields.set("fingerprint", fields.remove("mark"));
    } else if (record == RelayRecord.class) {
      fields.remove("readsClientAddress");
    } else if (record == EngineHolder.class) {
      fields.remove("trades");
    } else if (record.getSimpleName().equals("Term") && fields.has("listings")) {
      fields.remove(List.of("listings", "served"));
    }
    return fields;
  }

  /** For a flag that has since become one of a login's causes. */
  private static void asCause(ObjectNode fields, String former) {
    if (fields.has(former) && fields.remove(former).asBoolean()) {
      fields.put("cause", LoginCause.STUCK.name());
    }
  }

  /** For a field that has since become part of an inner record. */
  private static void move(ObjectNode fields, String former, String inner, String name) {
    if (fields.has(former)) {
      JsonNode value = fields.remove(former);
      fields.withObjectProperty(inner).set(name, value);
    }
  }
}
