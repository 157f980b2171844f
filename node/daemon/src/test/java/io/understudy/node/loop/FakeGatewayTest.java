package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayProgramContract;
import java.util.Optional;

/** The contract on the fake. */
final class FakeGatewayTest extends GatewayProgramContract {
  private final FakeBroker broker = new FakeBroker();

  /** It keeps no state besides its program, so each run has the same one. */
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), broker);

  @Override
  protected GatewayDriver create() {
    return gateway;
  }

  @Override
  protected int submissions() {
    return broker.logins();
  }

  @Override
  protected String code() {
    return "123456";
  }

  @Override
  protected void holdUpLogins() {
    gateway.stallsLogins(true);
  }

  @Override
  protected void restTwoOrders() {
    gateway.lists(Optional.of(ImmutableList.of(order("71"), order("72"))));
  }

  @Override
  protected void fillFirstOrder() {
    gateway.fills("71");
  }

  private static WorkingOrder order(String id) {
    Instrument apple = new Instrument("AAPL", "STK", "USD", "", "", "");
    return new WorkingOrder(id, "U1", "265598", "BUY", "10", "Submitted", "mine-" + id, apple);
  }
}
