package io.understudy.node.core.records;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.drill.LastDrill;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.ElectionView;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.TotpStep;
import java.time.Instant;
import java.util.Optional;

/**
 * A gateway's records in coordination as read together, each with the version that a guarded write
 * checks.
 */
@Immutable
@RecordBuilder
public record GatewayRecords(
    ElectionView election,
    Versioned<Optional<Claim>> claim,
    Versioned<Optional<Custody>> custody,
    Versioned<LoginLedger> ledger,
    Versioned<Directives> directives,
    Versioned<HighWaterMarks> marks,
    Versioned<LastDrill> drill,
    Versioned<Optional<EngineHolder>> engine)
    implements GatewayRecordsBuilder.With {

  GatewayRecords withSteps(ImmutableList<TotpStep> used) {
    LoginLedger all = ledger.value();
    for (TotpStep step : used) {
      all = all.steps().contains(step) ? all : all.withStep(step);
    }
    return all.equals(ledger.value()) ? this : withLedger(new Versioned<>(all, ledger.version()));
  }

  /**
   * FirstLoginOnRequest: a gateway that no node has ever led, and for which no operator has ever
   * given a command, is new. It counts as logged out, so that an operator decides when it logs in
   * for the first time: that ends every other session of the username. The login is on record as a
   * command, so this holds once.
   */
  public GatewayRecords withFirstLoginOnRequest() {
    boolean isNew = claim.value().isEmpty() && directives.value().equals(Directives.NONE);
    return isNew
        ? withDirectives(new Versioned<>(Directives.NONE.withLoggedOut(true), directives.version()))
        : this;
  }

  /** As they are shown by a node that holds these prohibitions. Never written. */
  GatewayRecords withHeld(ImmutableList<Prohibition> held) {
    return withDirectives(new Versioned<>(directives.value().withHeld(held), directives.version()));
  }

  /** Whether the gateway is logged out because no operator has let it log in yet. */
  public boolean awaitsFirstLogin() {
    return claim.value().isEmpty()
        && directives.value().loggedOut()
        && directives.value().completed().stream()
            .noneMatch(request -> request.command().equals(Prohibition.Kind.LOGOUT.command()));
  }

  /** Present if no drill is on record: the time of the oldest command, at first that of a login. */
  public Optional<Instant> undrilledSince() {
    return directives.value().completed().stream()
        .findFirst()
        .map(Directives.CompletedRequest::at)
        .filter(_ -> drill.value().equals(LastDrill.NONE));
  }

  /** The operators' directives without those of a drill. */
  public Directives operatorsDirectives() {
    Directives all = directives.value();
    return drill.value().underWay().map(own -> own.without(all)).orElse(all);
  }

  /** A value and its version in coordination. */
  @Immutable(containerOf = "T")
  public record Versioned<T>(T value, int version) {}
}
