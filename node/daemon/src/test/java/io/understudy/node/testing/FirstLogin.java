package io.understudy.node.testing;

import static io.understudy.node.testing.DriverWaits.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.StreamObserver;
import io.understudy.node.testing.TestAuthority.PemFiles;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.LoginRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** What an operator does with a new cluster: without it, the gateway stays logged out. */
public final class FirstLogin {
  private static final Duration START_MAX = Duration.ofMinutes(2);

  private FirstLogin() {}

  /** Returns when the daemon on that port of this machine has accepted the login. */
  public static void order(int apiPort, PemFiles operator) throws IOException {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1",
                apiPort,
                TlsChannelCredentials.newBuilder()
                    .keyManager(operator.certificate().toFile(), operator.key().toFile())
                    .trustManager(operator.authority().toFile())
                    .build())
            .build();
    try {
      await("the login is accepted").atMost(START_MAX).until(() -> accepts(channel));
    } finally {
      var _ = channel.shutdownNow();
    }
  }

  private static boolean accepts(ManagedChannel channel) throws InterruptedException {
    CompletableFuture<Progress> first = new CompletableFuture<>();
    StreamObserver<LoginRequest> call =
        ControlPlaneGrpc.newStub(channel)
            .login(
                new StreamObserver<>() {
                  @Override
                  public void onNext(Progress progress) {
                    var _ = first.complete(progress);
                  }

                  @Override
                  public void onError(Throwable error) {
                    var _ = first.completeExceptionally(error);
                  }

                  @Override
                  public void onCompleted() {
                    var _ = first.completeExceptionally(new IllegalStateException("no progress"));
                  }
                });
    call.onNext(
        LoginRequest.newBuilder()
            .setStart(
                MutationRequest.newBuilder()
                    .setGateway("live")
                    .setRequestId("first")
                    .setReason("first day"))
            .build());
    try {
      var _ = first.get();
      return true;
    } catch (ExecutionException _) {
      // It is still starting, or not elected yet.
      return false;
    }
  }
}
