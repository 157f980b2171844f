package io.understudy.node.loop;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.reflect.Reflection;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.spi.FakeProhibitionStore;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.Tunnels;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A daemon with many gateways stops, while all of them are slow. */
class StopUnderLoadTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final ImmutableList<GatewayId> GATEWAYS =
      IntStream.range(0, 50)
          .mapToObj(number -> new GatewayId("g" + number))
          .collect(ImmutableList.toImmutableList());

  private final Clocks clocks = new Clocks(InstantSource.system());
  private final Mailbox mailbox = new Mailbox();
  private final AtomicInteger starts = new AtomicInteger();
  private final CountDownLatch allAreFenced = new CountDownLatch(GATEWAYS.size());
  private final EffectRunner effects =
      new EffectRunner(
          new FakeEnsemble(ImmutableList.of()).driver(),
          GATEWAYS.stream().collect(ImmutableMap.toImmutableMap(id -> id, this::lanes)),
          new PeerLanes(new DeafPeers(), Tunnels.NONE, clocks, mailbox),
          new FakeProhibitionStore(),
          mailbox,
          clocks,
          new Calls());

  @AfterEach
  void close() {
    effects.close();
  }

  private CellLanes lanes(GatewayId id) {
    CellDrivers cell =
        PlainDrivers.of(
            id,
            slowGateway(),
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.empty(),
            Tolerances.EXACT,
            new FakeRelay(),
            LIMIT,
            LIMIT);
    return new CellLanes(
        cell, new DeafPeers(), new EpochGuard(clocks::monotonic), clocks, mailbox, _ -> {});
  }

  /** Neither its start nor its fence ends before the fences of all gateways have begun. */
  private GatewayDriver slowGateway() {
    FakeGateway quick = new FakeGateway(new NodeId("a"), new FakeBroker());
    return Reflection.newProxy(
        GatewayDriver.class,
        (_, method, arguments) -> {
          if (method.getName().equals("start")) {
            starts.incrementAndGet();
            var _ = awaitUninterruptibly(allAreFenced, LIMIT);
            throw DriverException.transientError("it got no turn");
          }
          if (method.getName().equals("fence")) {
            allAreFenced.countDown();
            if (!awaitUninterruptibly(allAreFenced, LIMIT)) {
              throw DriverException.transientError("it does not end");
            }
          }
          return method.invoke(quick, arguments);
        });
  }

  private void startAll() {
    GATEWAYS.forEach(id -> effects.run(new Effect.StartGateway(new EffectId(1), id)));
  }

  private void awaitEnds() throws InterruptedException {
    for (int ends = 0; ends < GATEWAYS.size(); ) {
      MonotonicTime now = clocks.monotonic();
      int more = mailbox.take(now, now.plus(LIMIT.multipliedBy(2))).size();
      assertThat(more).isPositive();
      ends += more;
    }
  }

  @Test
  void allProgramsAreEndedAtOnce() {
    assertThat(effects.fenceEverything()).isTrue();
  }

  @Test
  void startsThatWaitForTheirTurnAreCutShortAndNoOtherBegins() throws Exception {
    startAll();
    await().until(() -> starts.get() == GATEWAYS.size());

    effects.startNoMore();
    awaitEnds();
    assertThat(allAreFenced.getCount()).isZero();

    startAll();
    awaitEnds();
    assertThat(starts).hasValue(GATEWAYS.size());
  }
}
