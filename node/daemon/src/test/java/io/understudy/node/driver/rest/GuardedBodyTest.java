package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class GuardedBodyTest {
  @Test
  void noPartOfABodyLeavesAfterTheGateWasShut() {
    AtomicInteger parts = new AtomicInteger();
    CompletableFuture<Boolean> end = new CompletableFuture<>();

    new GuardedBody(new byte[100_000], () -> parts.get() < 2)
        .subscribe(
            new Flow.Subscriber<ByteBuffer>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
              }

              @Override
              public void onNext(ByteBuffer part) {
                parts.incrementAndGet();
              }

              @Override
              public void onError(Throwable failure) {
                end.completeExceptionally(failure);
              }

              @Override
              public void onComplete() {
                end.complete(true);
              }
            });

    assertThat(parts).hasValue(2);
    assertThat(end).isCompletedExceptionally();
  }
}
