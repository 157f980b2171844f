package io.understudy.node.driver.webapi;

import io.understudy.node.spi.GatewayContract;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.testing.SystemTier;
import java.io.IOException;

/** The contract on IBKR's Web API, as the simulated broker plays it. */
@SystemTier
final class WebApiContractTest extends GatewayContract {
  private final PlayedWebApi ibkr;

  WebApiContractTest() throws Exception {
    ibkr = PlayedWebApi.open();
  }

  @Override
  protected GatewayDriver create() {
    return ibkr.driver();
  }

  @Override
  protected int submissions() {
    return ibkr.report().path("submissions").asInt();
  }

  @Override
  protected String code() {
    return "";
  }

  @Override
  protected void holdUpLogins() throws Exception {
    ibkr.control("faults", "{\"kind\": \"hang\", \"path\": \"/oauth/live_session_token\"}");
  }

  @Override
  protected void restTwoOrders() throws Exception {
    ibkr.control("users/" + PlayedWebApi.USER, TWO_ORDERS);
  }

  @Override
  protected void fillFirstOrder() throws Exception {
    ibkr.control("fills/" + PlayedWebApi.USER, FIRST_ORDER);
  }

  @Override
  protected void closeBroker() throws IOException {
    ibkr.close();
  }
}
