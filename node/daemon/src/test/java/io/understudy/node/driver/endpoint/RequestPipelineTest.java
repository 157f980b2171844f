package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Sessions;
import io.understudy.node.spi.ChoiceStore.Choices;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RequestPipelineTest {
  private final PlayedGate gate = new PlayedGate();
  private final ScriptedIbkr ibkr = new ScriptedIbkr();
  private final FakeChoiceStore store = new FakeChoiceStore();
  private final Sessions sessions = new Sessions();
  private volatile boolean leads = true;
  private Endpoints endpoints;

  @BeforeEach
  void open(@TempDir Path folder) {
    endpoints = new Endpoints(new IbkrLimits(folder, InstantSource.system(), _ -> leads));
  }

  @AfterEach
  void close() {
    endpoints.close();
  }

  @Test
  void aSessionIsPreparedBeforeAnyProgramAsks() {
    store.stored = new Choices(ImmutableSet.of(), "U2", "");
    ibkr.answers("account", "{'set': true}");
    var _ = loggedIn(true);

    await("the account is selected").until(() -> ibkr.bodies("account").size() == 1);
    sessions.accounts(ImmutableSet.of("U1", "U2"));
    await("the lists are asked for").until(() -> !ibkr.bodies("account/trades").isEmpty());
    assertThat(ibkr.bodies("account/orders")).isNotEmpty();

    sessions.begin();
    await("the account is selected again").until(() -> ibkr.bodies("account").size() == 2);
  }

  @Test
  void anOrderBeforeTheVerdictIsToBeRepeatedAndBeginsItsSearch() {
    gate.compare();
    sessions.accounts(ImmutableSet.of("U1"));
    gate.refuseOrders(true);
    Caller early = new Caller(() -> true, () -> true, Optional.empty(), ReadsOnly.reason(gate));
    Request order = ScriptedIbkr.post("account/U1/orders", "{'orders': [{'cOID': 'one'}]}");

    Response answer = loggedIn(true).send(order, early);

    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.header("Retry-After")).contains("1");
    await("the lists are asked for").until(() -> !ibkr.bodies("account/trades").isEmpty());
    assertThat(ibkr.bodies("account/U1/orders")).isEmpty();
  }

  @Test
  void anOrderWithoutAnIdPassesWhileTheSearchAfterALoginHangs() {
    CompletableFuture<Response> list = new CompletableFuture<>();
    ibkr.answers("account/orders", list::join);
    ibkr.answers("account/U1/orders", "[{'order_id': '7', 'order_status': 'Submitted'}]");
    RequestStage stages = loggedIn(true);
    sessions.accounts(ImmutableSet.of("U1"));
    Request named = ScriptedIbkr.post("account/U1/orders", "{'orders': [{'cOID': 'one'}]}");
    var _ = stages.send(named, new Caller(() -> !list.isDone(), () -> false));
    await("the list is asked for").until(() -> !ibkr.bodies("account/orders").isEmpty());

    Response answer =
        stages.send(
            ScriptedIbkr.post("account/U1/orders", "{'orders': [{}]}"), ScriptedIbkr.PROGRAM);

    list.complete(ScriptedIbkr.answer(500, ""));
    assertThat(answer.text()).contains("Submitted");
  }

  @Test
  void theSearchAfterALoginEndsWithTheLease() {
    CompletableFuture<Caller> search = new CompletableFuture<>();
    RequestStage exchange =
        (request, caller) -> {
          if (request.page().equals(OrderPages.LIST)) {
            search.complete(caller);
          }
          return ScriptedIbkr.answer(200, "{}");
        };
    gate.compare();
    sessions.accounts(ImmutableSet.of("U1"));
    Caller early = new Caller(() -> true, () -> true, Optional.empty(), ReadsOnly.reason(gate));
    var _ = loggedIn(exchange, true).send(ScriptedIbkr.post("account/U1/orders", "{}"), early);
    await("the list is asked for").until(search::isDone);
    assertThat(search.join().isAdmitted()).isTrue();

    leads = false;

    assertThat(search.join().isAdmitted()).isFalse();
  }

  @Test
  void withoutTheOptionEachOrderPassesAsItIs() {
    String body = "{ 'orders': [{'cOID': 'one'}, {}] }";
    Request order = ScriptedIbkr.post("account/U1/orders", body).withHeader("Idempotency-Key", "k");
    ibkr.answers("account/U1/orders", "[{'order_id': '7', 'order_status': 'Submitted'}]");
    RequestStage stages = loggedIn(false);

    var _ = stages.send(order, ScriptedIbkr.PROGRAM);
    var _ = stages.send(order, ScriptedIbkr.PROGRAM);

    assertThat(ibkr.bodies("account/U1/orders")).containsExactly(body, body);
    assertThat(ibkr.takePages()).hasSize(2);
  }

  @Test
  void whileOrdersAreRefusedAProgramStillLearnsThatIbkrHasARepeatedOne() {
    ibkr.answers("account/orders", "{'orders': [], 'snapshot': true}");
    ibkr.answers("account/trades", "[]");
    ibkr.answers("account/U1/orders", "[{'order_id': '7', 'order_status': 'Submitted'}]");
    Request order = ScriptedIbkr.post("account/U1/orders", "{'orders': [{'cOID': 'one'}]}");
    RequestStage stages = loggedIn(true);
    await("the order is placed").until(() -> stages.send(order, ScriptedIbkr.PROGRAM).ok());

    gate.refuseOrders(true);

    assertThat(stages.send(order, ScriptedIbkr.PROGRAM).text()).contains("\"order_id\":\"7\"");
    assertThat(ibkr.bodies("account/U1/orders")).hasSize(1);
  }

  private RequestStage loggedIn(boolean ordersOnce) {
    return loggedIn(ibkr, ordersOnce);
  }

  private RequestStage loggedIn(RequestStage exchange, boolean ordersOnce) {
    EndpointSettings settings =
        new EndpointSettings(
            PlayedEndpoint.GATEWAY, Optional.empty(), Optional.empty(), ordersOnce, 1);
    RequestPipeline stages =
        new RequestPipeline(exchange, settings, gate, store, sessions, endpoints);
    sessions.watch(stages);
    sessions.begin();
    return stages;
  }
}
