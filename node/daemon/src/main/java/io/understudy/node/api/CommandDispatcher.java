package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.understudy.node.core.ports.Command;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.spi.Secret;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import io.understudy.v1.ReconcileRequest;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The commands of the gRPC service for callers without gRPC: the same rights, checks and
 * operations. Any thread; never blocks.
 */
public final class CommandDispatcher {
  /** What can be asked for, and the method whose rights it needs. */
  public enum Action {
    HALT,
    UNHALT,
    LOGIN,
    LOGOUT,
    UNLOCK,
    FAILOVER,
    /** A forced failover to the standby of a silent leader. */
    TAKEOVER,
    START_ENGINE,
    ACCEPT,
    CODE;

    public boolean allows(ApiCaller caller) {
      MethodDescriptor<?, ?> method =
          switch (this) {
            case HALT -> ControlPlaneGrpc.getHaltTradingMethod();
            case UNHALT -> ControlPlaneGrpc.getResumeTradingMethod();
            case LOGIN, CODE -> ControlPlaneGrpc.getLoginMethod();
            case LOGOUT -> ControlPlaneGrpc.getLogoutMethod();
            case UNLOCK -> ControlPlaneGrpc.getUnlockLoginsMethod();
            case FAILOVER, TAKEOVER -> ControlPlaneGrpc.getFailoverMethod();
            case START_ENGINE -> ControlPlaneGrpc.getStartEngineMethod();
            case ACCEPT -> ControlPlaneGrpc.getReconcileMethod();
          };
      return AccessTable.allowed(method).contains(caller.role());
    }
  }

  /** A request; {@code target} is for a failover, {@code accept} for differences. */
  public record Order(
      Action action, MutationRequest mutation, String target, ImmutableList<String> accept) {}

  /** A refusal: the name of the gRPC status, and the stable reason with its metadata. */
  public record Refusal(
      String status, String reason, String sentence, ImmutableMap<String, String> metadata) {}

  /** Why an earlier result no longer describes the cluster. */
  public record Lapse(boolean certain, String sentence) {}

  private final ApiServices services;

  CommandDispatcher(ApiServices services) {
    this.services = services;
  }

  public Cluster cluster() {
    return services.picture();
  }

  public boolean awaitsCode(String gateway) {
    return services.control().status().codeRequested().entrySet().stream()
        .anyMatch(entry -> entry.getKey().value().equals(gateway) && entry.getValue());
  }

  /** Submits the order. It ends with a progress that has a result, or with a refusal. */
  public void start(
      Order order, ApiCaller caller, Consumer<Progress> progress, Consumer<Refusal> refused) {
    requireRight(order.action(), caller);
    Follower follower = new Follower(progress, refused);
    try {
      services.operations().start(command(order, caller), follower);
    } catch (RefusedException e) {
      follower.failed(RefusalStatus.status(e.rejection()));
    }
  }

  /** Says so if an order that was carried out is no longer in effect, or may not be. */
  public Optional<Lapse> lapse(Order order, ApiCaller caller) {
    Command command;
    try {
      command = command(order, caller);
    } catch (RefusedException _) {
      return Optional.empty();
    }
    NodeStatus status = services.control().status();
    boolean lasting = command.forbids().or(command::ends).isPresent();
    if (lasting && !Present.held(command, status) && !Present.known(command, status, Instant.MIN)) {
      return Optional.of(new Lapse(/* certain= */ false, Present.unknown(status)));
    }
    return Present.lapsed(command, status).map(why -> new Lapse(/* certain= */ true, why));
  }

  /** Gives a one-time code to the login that waits on this node. */
  public Optional<Refusal> code(String gateway, String code, ApiCaller caller) {
    requireRight(Action.CODE, caller);
    try {
      var id = services.requests().gateway(gateway);
      Secret secret = Secret.of(Requests.code(code));
      if (services.control().provideCode(id, secret)) {
        return Optional.empty();
      }
      secret.close();
      return Optional.of(
          new Refusal(
              "FAILED_PRECONDITION",
              "CODE_NOT_AWAITED",
              "No login on this node is waiting for a code: send it to the leader when it asks",
              ImmutableMap.of()));
    } catch (RefusedException e) {
      return Optional.of(refusal(RefusalStatus.status(e.rejection())));
    }
  }

  private static void requireRight(Action action, ApiCaller caller) {
    if (!action.allows(caller)) {
      throw new IllegalArgumentException(caller + " may not ask for " + action);
    }
  }

  private Command command(Order order, ApiCaller caller) throws RefusedException {
    Requests requests = services.requests();
    MutationRequest mutation = order.mutation();
    return switch (order.action()) {
      case HALT -> requests.haltTrading(mutation, caller);
      case UNHALT -> requests.resumeTrading(mutation, caller);
      case LOGIN -> requests.login(mutation, caller);
      case LOGOUT -> requests.logout(mutation, caller);
      case UNLOCK -> requests.unlockLogins(mutation, caller);
      case FAILOVER, TAKEOVER ->
          requests.failover(
              FailoverRequest.newBuilder()
                  .setMutation(mutation)
                  .setTarget(order.target())
                  .setForce(order.action() == Action.TAKEOVER)
                  .build(),
              caller);
      case START_ENGINE -> requests.startEngine(mutation, caller);
      case ACCEPT ->
          requests.reconcile(
              ReconcileRequest.newBuilder()
                  .setMutation(mutation)
                  .addAllAccept(order.accept())
                  .build(),
              caller);
      case CODE -> throw new IllegalArgumentException("a code is not a command");
    };
  }

  private static Refusal refusal(StatusRuntimeException error) {
    Status status = Objects.requireNonNull(StatusProto.fromThrowable(error));
    try {
      ErrorInfo info = status.getDetails(0).unpack(ErrorInfo.class);
      return new Refusal(
          error.getStatus().getCode().name(),
          info.getReason(),
          status.getMessage(),
          ImmutableMap.copyOf(info.getMetadataMap()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a refusal without its reason", e);
    }
  }

  private record Follower(Consumer<Progress> steps, Consumer<Refusal> refused)
      implements ProgressSink {
    @Override
    public void progress(Progress progress) {
      steps.accept(progress);
    }

    @Override
    public void done(Progress last) {
      steps.accept(last);
    }

    @Override
    public void failed(StatusRuntimeException error) {
      refused.accept(refusal(error));
    }

    @Override
    public void flush() {
      // Nothing is ever delayed.
    }

    @Override
    public boolean gone() {
      return false;
    }
  }
}
