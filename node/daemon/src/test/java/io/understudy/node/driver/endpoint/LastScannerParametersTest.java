package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LastScannerParametersTest {
  @Test
  void onlyARequestWithoutATurnGetsTheLastAnswer() {
    Response noTurn = Response.problem(503, "no turn");
    Iterator<Response> answers =
        List.of(noTurn, Response.of(200, Response.JSON, "{}"), noTurn, Response.notServing())
            .iterator();
    RequestStage stage = new LastScannerParameters((_, _) -> answers.next());
    Request request = Request.of("GET", "/v1/api/iserver/scanner/params");
    assertThat(
            Stream.generate(() -> stage.send(request, new Caller(() -> true, () -> true)).status())
                .limit(4))
        .containsExactly(503, 200, 200, 503);
  }
}
