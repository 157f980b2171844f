package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.HttpResponse;
import java.util.List;

/** Market data without prices: enough to see which requests IBKR would accept. */
final class MarketDataApi {
  static final String SNAPSHOT = "/iserver/marketdata/snapshot";
  static final String HISTORY = "/iserver/marketdata/history";

  private static final int CONIDS_MAX = 100;

  private MarketDataApi() {}

  /** The session must hold the brokerage session. */
  static HttpResponse answer(Call call, SsoSession session) {
    if (!session.accountsAsked()) {
      return error(500, "Please query /accounts first");
    }
    return call.path().equals(SNAPSHOT) ? snapshot(call) : history();
  }

  /** Like IBKR's first answer about a contract, it names the contract and has no fields. */
  private static HttpResponse snapshot(Call call) {
    List<String> conids = List.of(call.request().query().getOrDefault("conids", "").split(",", -1));
    if (conids.size() > CONIDS_MAX) {
      // The status of the pacing limits, although the pace plays no part.
      return error(429, "Exceed number of conids");
    }
    ArrayNode rows = Json.array();
    for (String conid : conids) {
      if (!conid.matches("[0-9]{1,10}")) {
        return error(400, "Bad Request: conids");
      }
      rows.addObject().put("conidEx", conid).put("conid", Long.parseLong(conid));
    }
    return HttpResponse.json(200, rows);
  }

  private static HttpResponse history() {
    ObjectNode node = Json.object().put("points", 0);
    node.putArray("data");
    return HttpResponse.json(200, node);
  }

  private static HttpResponse error(int status, String text) {
    return HttpResponse.json(status, Json.object().put("error", text));
  }
}
