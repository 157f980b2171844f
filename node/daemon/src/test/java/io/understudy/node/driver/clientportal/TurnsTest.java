package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.program.AbortSignal;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TurnsTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofMillis(100);

  private final AbortSignal aborts = new AbortSignal();
  private final Turns turns = new Turns();

  private Turns.Turn taken() throws DriverException {
    return turns.toLogIn(aborts.begin(), SHORT);
  }

  @Test
  void theSecondLoginWaitsUntilTheFirstIsOver() throws Exception {
    Turns.Turn taken = taken();
    CompletableFuture<Turns.Turn> second = waiting();
    taken.close();

    assertThat(second.get(20, TimeUnit.SECONDS)).isNotNull();
  }

  @Test
  void whoeverWaitsTooLongIsToldThatNothingWasBegun() throws Exception {
    var _ = taken();

    assertThatThrownBy(
            () -> {
              try (Turns.Turn _ = turns.toLogIn(aborts.begin(), SHORT)) {
                // Not reached.
              }
            })
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("nothing was started");
  }

  @Test
  void aFenceEndsTheWait() throws Exception {
    var _ = taken();
    CompletableFuture<Turns.Turn> second = waiting();
    aborts.abort();

    assertThat(second.handle((_, error) -> error).get(20, TimeUnit.SECONDS))
        .hasRootCauseInstanceOf(DriverException.class)
        .hasMessageContaining("cancelled");
  }

  @Test
  void startsAndLoginsDoNotWaitForEachOther() throws Exception {
    var _ = taken();

    try (Turns.Turn turn = turns.toStart(aborts.begin(), SHORT)) {
      assertThat(turn).isNotNull();
    }
  }

  @Test
  void whatNoLoginWaitsForWaitsUntilNobodyLogsIn() throws Exception {
    Turns.Turn taken = taken();

    assertThatThrownBy(() -> turns.betweenLogins(() -> false, SHORT))
        .isInstanceOf(DriverException.class);
    taken.close();

    assertThat(turns.betweenLogins(() -> false, SHORT)).isNotNull();
    assertThatThrownBy(this::taken).isInstanceOf(DriverException.class);
  }

  private CompletableFuture<Turns.Turn> waiting() {
    AbortSignal.Work work = aborts.begin();
    return CompletableFuture.supplyAsync(() -> {
      try {
        return turns.toLogIn(work, LONG);
      } catch (DriverException e) {
        throw new CompletionException(e);
      }
    });
  }

  @Test
  void twoGatewaysOfANodeKeepABrowserReady() {
    Turns.Turn first = turns.placeOfReadyBrowser().orElseThrow();
    assertThat(turns.placeOfReadyBrowser()).isPresent();
    assertThat(turns.placeOfReadyBrowser()).isEmpty();

    first.close();
    assertThat(turns.placeOfReadyBrowser()).isPresent();
  }
}
