package io.understudy.controller.verb;

import io.grpc.StatusException;
import io.understudy.controller.client.Mutation;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneBlockingV2Stub;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import java.time.Duration;
import java.util.Optional;

/** The request of a changing verb: how it is explained, and how it is sent. */
public interface Intent {
  /** Says what would happen; throws when the command makes no sense for this gateway. */
  Plan plan(Cluster cluster, Gateway gateway);

  /** The verb's name if it only forbids something, which any node may accept at any time. */
  default Optional<String> prohibition() {
    return Optional.empty();
  }

  /** How long the prohibition lasts from now on; empty: until an operator ends it. */
  default Optional<Duration> lasts() {
    return Optional.empty();
  }

  Mutation.Conversation send(ControlPlaneBlockingV2Stub stub, MutationRequest request)
      throws InterruptedException, StatusException;
}
