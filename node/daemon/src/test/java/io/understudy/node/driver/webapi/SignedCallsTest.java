package io.understudy.node.driver.webapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Reply;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is held back at the last moment, and which signatures the simulated broker refuses. */
@SystemTier
final class SignedCallsTest {
  private static final String STATUS = "/v1/api/iserver/auth/status";
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final PlayedWebApi ibkr = PlayedWebApi.open();
  private final AtomicInteger readings = new AtomicInteger();
  private final SignedCalls calls;
  private volatile Duration ahead = Duration.ZERO;

  SignedCallsTest(@TempDir Path state) throws Exception {
    calls =
        new SignedCalls(
            ibkr.settings(), this::now, new IbkrLimits(state, Clock.systemUTC(), _ -> true));
    assertThat(TokenRequest.run(ibkr.settings(), this::now, calls, () -> false).agreed()).isTrue();
  }

  private Instant now() {
    readings.incrementAndGet();
    return Instant.now().plus(ahead);
  }

  @AfterEach
  void close() throws Exception {
    calls.close();
    ibkr.close();
  }

  /** Signing reads the clock, after the request has had its turn. */
  @Test
  void aRequestThatIsCutAfterItWasSignedDoesNotLeave() {
    assertThat(calls.post(STATUS, "{}", PATIENCE, () -> false)).isInstanceOf(Reply.Answered.class);
    int before = readings.get();

    assertThat(calls.post(STATUS, "{}", PATIENCE, () -> readings.get() > before))
        .isInstanceOf(Reply.Failed.class);
  }

  @Test
  void theBrokerTakesASignatureOnceAndOnlyWhileItIsRight() throws Exception {
    String signature = signature(STATUS);
    assertThat(status(signature)).isEqualTo(200);
    assertThat(status(signature)).as("replayed").isEqualTo(401);
    assertThat(status(signature("/v1/api/tickle"))).as("of another page").isEqualTo(401);
    ahead = Duration.ofMinutes(-10);
    assertThat(status(signature(STATUS))).as("old").isEqualTo(401);
    ahead = Duration.ofHours(25);
    ibkr.passes(ahead);
    assertThat(status(signature(STATUS))).as("with an expired token").isEqualTo(401);
  }

  private String signature(String page) {
    return calls.authorization("POST", calls.address(page)).orElseThrow();
  }

  private int status(String signature) throws Exception {
    URI address = calls.address(STATUS);
    try (HttpClient client = SignedCalls.client(ibkr.settings())) {
      HttpRequest request =
          HttpRequest.newBuilder(address)
              .header("Authorization", signature)
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build();
      return client.send(request, BodyHandlers.discarding()).statusCode();
    }
  }
}
