package io.understudy.node.driver.rest;

import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;

/**
 * The body of a request that may leave only while its gate is open. The JDK asks for the length
 * when the connection to IBKR stands, which may take seconds, and immediately before it writes the
 * head. It asks for each part of the body when the one before has left. The gate is checked each
 * time.
 */
public record GuardedBody(BodyPublisher bytes, BooleanSupplier admitted) implements BodyPublisher {
  public GuardedBody(byte[] body, BooleanSupplier admitted) {
    this(BodyPublishers.ofByteArray(body), admitted);
  }

  @Override
  public long contentLength() {
    if (!admitted.getAsBoolean()) {
      throw shut();
    }
    return bytes.contentLength();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> connection) {
    bytes.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          private Runnable cancel = () -> {};
          private boolean cut;

          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            cancel = subscription::cancel;
            connection.onSubscribe(subscription);
          }

          @Override
          public void onNext(ByteBuffer part) {
            if (!cut && admitted.getAsBoolean()) {
              connection.onNext(part);
            } else {
              cancel.run();
              onError(shut());
            }
          }

          @Override
          public void onError(Throwable failure) {
            if (!cut) {
              cut = true;
              connection.onError(failure);
            }
          }

          @Override
          public void onComplete() {
            if (!cut) {
              connection.onComplete();
            }
          }
        });
  }

  private static IllegalStateException shut() {
    return new IllegalStateException("the gate was shut before the request had left");
  }
}
