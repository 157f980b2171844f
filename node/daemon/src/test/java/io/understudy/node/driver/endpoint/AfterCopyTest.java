package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AfterCopyTest {
  private final CompletableFuture<Void> copied = new CompletableFuture<>();
  private final RequestStage stage =
      new AfterCopy(
          () -> Optional.of(copied), _ -> {}, (_, _) -> Response.of(200, Response.JSON, "[]"));

  @ParameterizedTest
  @CsvSource({
    "POST, account/U1/orders, 503",
    "POST, account/U1/order/5, 503",
    "POST, reply/abc, 503",
    "POST, account/U1/orders/whatif, 200",
    "POST, secdef/search, 200",
    "DELETE, account/U1/order/5, 200",
    "GET, account/orders, 200"
  })
  void aHaltDropsOnlyWhatWaitsForTheCopy(String method, String page, int status) {
    Request request = Request.of(method, "/v1/api/iserver/" + page);
    Caller halted = new Caller(() -> false, () -> true);

    assertThat(stage.send(request, halted).status()).isEqualTo(status);
    copied.complete(null);
    assertThat(stage.send(request, halted).status()).isEqualTo(200);
  }
}
