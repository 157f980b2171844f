package io.understudy.node.driver.clientportal;

import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayProgramContract;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The contract on IBKR's Client Portal Gateway, as the simulated broker plays it. */
@SystemTier
final class ClientPortalContractTest extends GatewayProgramContract {
  private final Path folder;
  private final PlayedIbkr ibkr;

  ClientPortalContractTest() throws IOException {
    folder = Files.createTempDirectory("client-portal");
    ibkr = PlayedIbkr.open(folder);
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
    return ibkr.freshCode();
  }

  @Override
  protected void holdUpLogins() throws Exception {
    ibkr.fault("{\"kind\": \"login-hang\"}");
  }

  @Override
  protected void restTwoOrders() throws Exception {
    ibkr.control("POST", "users/" + PlayedIbkr.USER, TWO_ORDERS);
  }

  @Override
  protected void fillFirstOrder() throws Exception {
    ibkr.control("POST", "fills/" + PlayedIbkr.USER, FIRST_ORDER);
  }

  @Override
  protected void closeBroker() throws IOException {
    ibkr.close();
    PrivateFiles.deleteTree(folder);
  }
}
