package io.understudy.bundle.authority;

/** Describes the steps of rotations by the stages before and after. Pure. */
final class Steps {
  private static final String TUNNEL = "`understudy cluster rotate wireguard`";
  private static final String AUTHORITIES =
      "`understudy cluster rotate certificates --authorities`";

  private Steps() {}

  static Step tunnel(State.Tunnels before, State.Tunnels after) {
    String old = before.current();
    String fresh = before.other();
    return switch (after.stage()) {
      case INTRODUCED ->
          before.stage() == TunnelStage.STEADY
              ? Step.of(
                  "New keys are made for a second interface, %s. All traffic stays on %s."
                      .formatted(fresh, old),
                  "%s; %s listens on %s. Check that it has handshakes (`wg show %s`), then run %s again."
                      .formatted(Step.EVERYWHERE, fresh, port(fresh), fresh, TUNNEL))
              : Step.of(
                  "Hosts send over %s again; %s stays up beside it.".formatted(old, fresh),
                  "%s. Then run %s to go on, or with --abort to drop %s."
                      .formatted(Step.EVERYWHERE, TUNNEL, fresh));
      case PREFERRED ->
          new Step(
              "Every host already has %s, with recent handshakes.".formatted(fresh),
              "Hosts send over %s. %s stays up for hosts that still send over it."
                  .formatted(fresh, old),
              "%s. Then run %s again.".formatted(Step.EVERYWHERE, TUNNEL));
      case STEADY -> alone(before, after);
    };
  }

  private static Step alone(State.Tunnels before, State.Tunnels after) {
    String kept = after.current();
    String dropped = after.other();
    String end = Step.EVERYWHERE + ". That ends the rotation.";
    return before.stage() == TunnelStage.PREFERRED
        ? new Step(
            "Every host already sends over %s: one that does not would lose its tunnel."
                .formatted(kept),
            "%s is dropped, and its keys are deleted.".formatted(dropped),
            end)
        : new Step(
            "Every host sends over %s, as it did before the rotation.".formatted(kept),
            "%s is dropped, and its keys are deleted.".formatted(dropped),
            end);
  }

  static Step authorities(State.Authorities before, State.Authorities after) {
    return switch (after.stage()) {
      case TRUSTED ->
          Step.of(
              "New authorities are made, number %d. Hosts trust them alongside the old ones, which still issue certificates."
                  .formatted(after.current() + 1),
              "%s. Then run %s again.".formatted(Step.EVERYWHERE, AUTHORITIES));
      case ISSUED ->
          new Step(
              "Every host already trusts authorities %d.".formatted(after.current() + 1),
              "All certificates are reissued by authorities %d. Those of the old ones are still trusted."
                  .formatted(after.current() + 1),
              "%s. Then run %s again.".formatted(Step.EVERYWHERE, AUTHORITIES));
      case STEADY ->
          before.stage() == AuthorityStage.ISSUED
              ? new Step(
                  "Every host and every operator already has the new certificates: old ones will no"
                      + " longer be trusted.",
                  "Authorities %d are no longer trusted, and their keys and certificates are deleted."
                      .formatted(before.current()),
                  Step.EVERYWHERE + ". That ends the rotation.")
              : Step.of(
                  "The new authorities are dropped; they have issued nothing.",
                  Step.EVERYWHERE + ". That ends the rotation.");
    };
  }

  static Step operator(String name, OperatorStage before, OperatorStage after) {
    String again = "`understudy cluster rotate operator " + name + "`";
    return switch (after) {
      case ISSUED ->
          Step.of(
              "%s gets a new certificate. The previous one stays valid.".formatted(name),
              "Run `understudy cluster apply`, copy the folders of %s's devices, and check that `understudy status` works there. Then run %s again."
                  .formatted(name, again));
      case STEADY ->
          before == OperatorStage.ISSUED
              ? new Step(
                  "%s already uses the new certificate.".formatted(name),
                  "All previous certificates of %s are revoked.".formatted(name),
                  "Run `understudy cluster apply`: the nodes refuse them from then on.")
              : Step.of(
                  "%s gets a new certificate. The revoked ones stay revoked.".formatted(name),
                  "Run `understudy cluster apply`, and copy the folders of %s's devices."
                      .formatted(name));
      case REVOKED ->
          Step.of(
              "All certificates of %s are revoked, and none is issued.".formatted(name),
              "Run `understudy cluster apply` at once: each node refuses %1$s and the tunnels of %1$s's devices from then on. For a new certificate run %2$s."
                  .formatted(name, again));
    };
  }

  static Step certificates() {
    return Step.of(
        "All certificates are reissued by the same authorities. The previous ones stay valid until"
            + " they expire.",
        Step.EVERYWHERE + ". That ends the rotation.");
  }

  private static String port(String interfaceName) {
    return interfaceName.equals(State.Tunnels.FIRST)
        ? "the port of each host's endpoint itself"
        : "the port after that of each host's endpoint, which provider firewalls must allow";
  }
}
