package io.understudy.controller.verb.cluster;

import io.understudy.bundle.authority.Rotation;
import io.understudy.bundle.authority.Signal;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Revokes certificates. */
@Command(name = "revoke", description = "Revoke certificates before they expire.")
final class ClusterRevokeVerb extends VerbGroup {
  private final Understudy root;

  ClusterRevokeVerb(Understudy root) {
    this.root = root;
  }

  @Override
  protected String withoutVerb(String name) {
    return "Say what to revoke.";
  }

  @Command(
      name = "operator",
      description = {
        "All certificates of an operator, or one of them.",
        "Operators who are no longer in the cluster file are refused anyway."
      })
  int operator(
      @Mixin AuthorityOptions options,
      @Parameters(paramLabel = "NAME", description = "The operator's name.") String name,
      @Option(
              names = "--serial",
              paramLabel = "HEX",
              description = "Only this certificate, e.g. a previous one.")
          @Nullable String serial) {
    AuthorityOperation operation = new AuthorityOperation(root, options);
    if (serial != null) {
      return operation.change(
          (authority, _) -> authority.planRevocation(name, serial),
          (authority, _) -> authority.revoke(name, serial));
    }
    Rotation all = new Rotation.OperatorCertificate(name);
    return operation.change(
        (authority, cluster) -> authority.plan(all, Signal.REVOKE, cluster),
        (authority, cluster) -> authority.carryOut(all, Signal.REVOKE, cluster));
  }
}
