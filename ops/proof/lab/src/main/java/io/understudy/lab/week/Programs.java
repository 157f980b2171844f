package io.understudy.lab.week;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabPositions;
import java.util.stream.IntStream;

/** The trading programs of a storm: two engines on one account. Closing ends them. One thread. */
final class Programs implements AutoCloseable {
  private static final int COUNT = 2;

  /** Enough for the market to go on in a gap. */
  private static final int RESTING = 8;

  static final ImmutableMap<String, Integer> STOCKS =
      ImmutableMap.of(
          "AAPL", LabPositions.AAPL, "MSFT", 272093, "IBM", 8314, "AMZN", 3691937, "SPY", 756733);

  private final ImmutableList<Engine> engines;

  Programs(LabCluster cluster, int seed) {
    ObjectNode user = JsonNodeFactory.instance.objectNode();
    ArrayNode contracts = user.putArray("contracts");
    STOCKS.forEach((symbol, conid) ->
        contracts
            .addObject()
            .put("conid", conid)
            .put("ticker", symbol)
            .put("assetClass", "STK")
            .put("mktPrice", 185.25));
    cluster.broker().change(LabCluster.USER, user.toString());
    engines =
        IntStream.rangeClosed(1, COUNT)
            .mapToObj(number ->
                Engine.start(
                    cluster, (long) seed * COUNT + number, "program-" + number, settings(number)))
            .collect(ImmutableList.toImmutableList());
  }

  ImmutableList<EngineLog> logs() {
    return engines.stream().map(Engine::log).collect(ImmutableList.toImmutableList());
  }

  EngineLog log() {
    return EngineLog.joined(logs());
  }

  /** They send nothing new, and print their resting orders. */
  void idle() {
    engines.forEach(Engine::idle);
  }

  @Override
  public void close() {
    engines.forEach(Engine::stop);
  }

  /**
   * Each books only its own fills. The first one also reads the positions, for the {@link Books}.
   */
  private static ObjectNode settings(int number) {
    ObjectNode settings = JsonNodeFactory.instance.objectNode();
    settings.put("program", number).put("lot", Market.Flow.BUSY.lot()).put("resting", RESTING);
    STOCKS.forEach((symbol, conid) -> {
      settings
          .withArrayProperty("instruments")
          .addObject()
          .put("conid", conid)
          .put("symbol", symbol);
      settings.withArrayProperty("books").addObject().put("instrument", conid).put("quantity", 0);
    });
    settings.put("adopts", number == 1);
    return settings;
  }
}
