package io.understudy.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TakeoverPhasesTest {
  private final List<JsonNode> calls =
      new ArrayList<>(List.of(fills(0, 500), positions(1, "daemon"), fills(2, 2), fills(7, 500)));

  @Test
  void oneReadingOfThePositionsIsNoWaitForRivals() {
    calls.addAll(List.of(positions(8, "client"), fills(12, 500)));

    assertThat(TakeoverPhases.rivals(calls, at(20), at(13))).isZero();
  }

  @Test
  void theWaitBeginsAtTheFirstListWithFillsAfterThePositions() {
    calls.addAll(List.of(positions(8, "daemon"), fills(12, 500)));

    assertThat(TakeoverPhases.rivals(calls, at(20), at(13))).hasSeconds(6);
  }

  @Test
  void theTimeInWhichProgramsCatchUpIsNoWaitForRivals() {
    calls.addAll(List.of(positions(8, "daemon"), fills(12, 500)));

    assertThat(TakeoverPhases.rivals(calls, at(12), at(13))).hasSeconds(1);
  }

  private static JsonNode positions(int second, String caller) {
    return call(second, "/v1/api/portfolio2/U1/positions").put("caller", caller);
  }

  private static JsonNode fills(int second, int bytes) {
    return call(second, "/v1/api/iserver/account/trades").put("bytes", bytes);
  }

  private static ObjectNode call(int second, String path) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("at", at(second).toString())
        .put("path", path)
        .put("status", 200);
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
