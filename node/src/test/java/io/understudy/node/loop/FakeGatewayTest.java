package io.understudy.node.loop;

import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayProgramContract;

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
}
