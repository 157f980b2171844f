package io.understudy.node.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.testing.GrpcCleanupRule;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/**
 * {@link GrpcCleanupRule} for JUnit Jupiter. It shuts channels and servers down after the {@code
 * AfterEach} methods, and fails the test if one of them does not terminate.
 */
public final class GrpcCleanup implements AfterEachCallback {
  private final GrpcCleanupRule rule = new GrpcCleanupRule();

  public ManagedChannel register(ManagedChannel channel) {
    return rule.register(channel);
  }

  public Server register(Server server) {
    return rule.register(server);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Statement nothing =
        new Statement() {
          @Override
          public void evaluate() {}
        };
    assertDoesNotThrow(rule.apply(nothing, Description.EMPTY)::evaluate);
  }
}
