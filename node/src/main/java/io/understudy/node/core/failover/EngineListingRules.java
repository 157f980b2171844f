package io.understudy.node.core.failover;

import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.KnownTrades;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.Trades;
import io.understudy.node.core.failover.EngineWork.Listings;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Asks IBKR what {@link KnownTrades} needs: now and then while the engine runs, and once before it
 * starts from a copy that may be old.
 */
final class EngineListingRules {
  /** The Web API lists orders once in five seconds, for all programs together. */
  private static final Duration EVERY = Duration.ofSeconds(30);

  private static final Duration POSITIONS_EVERY = Duration.ofMinutes(5);

  private static final Duration AFTER_GIVING_WAY = Duration.ofSeconds(2);

  private EngineListingRules() {}

  static void observe(EnginePass engine) {
    CellPass cell = engine.cell;
    Listings listings = engine.term().listings();
    if (!(listings.inFlight().map(EngineWork.Listing::effect).flatMap(cell::outcome).orElse(null)
        instanceof Observation.TradesListed end)) {
      return;
    }
    Optional<StateStamp> copy = listings.inFlight().orElseThrow().copy();
    Optional<EngineWork.Checked> checked = listings.checked();
    Optional<KnownTrades> known = listings.known();
    MonotonicTime positionsAt = listings.positionsAt();
    if (end.trades().isPresent()) {
      Trades listed = end.trades().orElseThrow();
      KnownTrades before =
          known.or(() -> engine.holder().map(EngineHolder::trades)).orElse(KnownTrades.NONE);
      if (copy.isPresent()) {
        checked =
            copy.map(
                one -> new EngineWork.Checked(one, before.objection(one, listed, cell.now.wall())));
      } else {
        known = Optional.of(before.with(listed, cell.now.wall()));
        positionsAt =
            listed.positions().isPresent() ? engine.now().plus(POSITIONS_EVERY) : positionsAt;
      }
    }
    MonotonicTime next = engine.now().plus(end.trades().isPresent() ? EVERY : AFTER_GIVING_WAY);
    engine.keep(
        engine.term().with(new Listings(Optional.empty(), next, positionsAt, checked, known)));
  }

  static void apply(EnginePass engine) {
    boolean needed = engine.settings.state().filter(state -> !state.alwaysStarts()).isPresent();
    if (needed && engine.run().instance().isPresent() && engine.cell.switchover().isEmpty()) {
      list(engine, Optional.empty());
    }
  }

  static void check(EnginePass engine, StateStamp copy) {
    list(engine, Optional.of(copy));
  }

  private static void list(EnginePass engine, Optional<StateStamp> copy) {
    CellPass cell = engine.cell;
    Listings listings = engine.term().listings();
    if (listings.inFlight().isPresent() || !gatewayIsFree(cell) || !cell.due(listings.nextAt())) {
      return;
    }
    Optional<Instant> since = copy.map(one -> one.begunAt().minus(KnownTrades.MARGIN));
    boolean positions = !engine.now().isBefore(listings.positionsAt());
    EffectId effect =
        cell.effect(
            id -> new Effect.ListTrades(id, cell.gateway(), cell.epoch(), since, positions));
    engine.keep(
        engine
            .term()
            .with(
                new Listings(
                    Optional.of(new EngineWork.Listing(effect, copy)),
                    listings.nextAt(),
                    listings.positionsAt(),
                    listings.checked(),
                    listings.known())));
  }

  /** A listing and any other call of the gateway would cut each other short. */
  private static boolean gatewayIsFree(CellPass cell) {
    return cell.stage() instanceof Stage.Serving serving
        && serving.recheck().isEmpty()
        && cell.watch().last().recheck().isEmpty()
        && !AccountRules.isReading(cell)
        && cell.status().session() == GatewayStatus.SessionState.ESTABLISHED
        && cell.status().shutOutUntil().isEmpty()
        && cell.mayUseSession();
  }
}
