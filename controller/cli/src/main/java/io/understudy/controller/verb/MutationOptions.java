package io.understudy.controller.verb;

import io.understudy.controller.client.Timeouts;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every verb that changes something and waits for its end. */
public final class MutationOptions {
  @Mixin private final RequestOptions request = new RequestOptions();

  @Option(
      names = "--no-wait",
      negatable = true,
      description = "Return once it is accepted; by default, wait until it has ended.")
  private boolean noWait;

  @Option(
      names = "--wait-timeout",
      paramLabel = "TIME",
      defaultValue = "10m",
      converter = SpanConverter.class,
      description = "How long to wait for the end (default: 10m).")
  private Duration waitTimeout = Duration.ofMinutes(10);

  public RequestOptions request() {
    return request;
  }

  /**
   * The time limits that the options give.
   *
   * @param answer how long to wait for the first answer
   */
  public Timeouts timeouts(Duration answer) {
    return new Timeouts(answer, waitTimeout, !noWait);
  }
}
