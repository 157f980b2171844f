package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.WorkingOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CancellationsTest {
  private final List<String> sent = new ArrayList<>();

  private static WorkingOrder order(String id, String account, String kind) {
    Instrument description = new Instrument("X", kind, "", "", "", "");
    return new WorkingOrder(id, account, "1", "BUY", "1", "Submitted", "", description);
  }

  private Reply ibkr(String method, String path) {
    sent.add(method + " " + path.replace("/v1/api/iserver/account/", ""));
    return PlayedPages.reply(
        200, path.endsWith("/1") ? "{'error': 'OrderID 1 is filled'}" : "{'msg': 'submitted'}");
  }

  @Test
  void eachOrderIsCancelledInItsAccountAndARefusalStopsNoOther() {
    ImmutableList<WorkingOrder> orders =
        ImmutableList.of(order("1", "U1", "STK"), order("", "U1", "STK"), order("2", "U2", "FUT"));

    assertThat(Cancellations.send(this::ibkr, orders, () -> false))
        .containsOnlyKeys("1", "")
        .containsEntry("1", "IBKR refused: OrderID 1 is filled");
    assertThat(sent)
        .containsExactly(
            "DELETE U1/order/1", "DELETE U2/order/2?manualIndicator=true&extOperator=understudy");
  }

  @Test
  void anAccountThatRefusesToCancelAllStopsNoOther() {
    Pages.Source refusing =
        (method, path) -> path.contains("U1") ? PlayedPages.reply(503, "{}") : ibkr(method, path);

    assertThatThrownBy(
            () -> Cancellations.sendForAll(refusing, ImmutableSet.of("U1", "U2"), () -> false))
        .hasMessageContaining("503 (U1)");
    assertThat(sent).singleElement().asString().startsWith("DELETE U2/order/-1?");
  }

  @Test
  void nothingIsSentAfterACut() {
    ImmutableList<WorkingOrder> orders =
        ImmutableList.of(order("2", "U1", "STK"), order("3", "U1", "STK"));

    assertThat(Cancellations.send(this::ibkr, orders, () -> !sent.isEmpty()))
        .containsExactly(entry("3", "IBKR was not asked"));
    assertThat(sent).hasSize(1);
  }
}
