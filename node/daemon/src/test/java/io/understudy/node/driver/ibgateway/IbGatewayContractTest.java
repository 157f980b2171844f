package io.understudy.node.driver.ibgateway;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.GatewayProgramContract;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/** The contract on IB Gateway, as the simulator's stand-in plays it with real windows. */
@SystemTier
final class IbGatewayContractTest extends GatewayProgramContract {
  private final Path folder;
  private final PlayedDesktop ibkr;
  private final IbGatewaySettings settings;

  IbGatewayContractTest() throws IOException {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    folder = Files.createTempDirectory("ib-gateway");
    ibkr = PlayedDesktop.install(folder);
    settings = ibkr.settings();
  }

  /** The node leads as long as the test runs. */
  private static final class Leader implements LeaseGuard {
    @Override
    public boolean permits(GatewayId gateway, Epoch epoch) {
      return true;
    }

    @Override
    public Duration left(GatewayId gateway) {
      return Duration.ofSeconds(30);
    }
  }

  @Override
  protected GatewayDriver create() {
    return new IbGatewayDriver(
        settings,
        InstantSource.system(),
        new Leader(),
        new IbkrLimits(settings.stateDirectory(), InstantSource.system(), _ -> true),
        new OrderWatch());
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
  protected void holdUpLogins() {
    ibkr.control("faults", "{\"kind\": \"login-hang\"}");
  }

  @Override
  protected void restTwoOrders() throws Exception {
    ibkr.control("users/" + PlayedDesktop.USER, TWO_ORDERS);
  }

  @Override
  protected void fillFirstOrder() throws Exception {
    ibkr.control("fills/" + PlayedDesktop.USER, FIRST_ORDER);
  }

  @Override
  protected void closeBroker() throws IOException {
    ibkr.close();
    PrivateFiles.deleteTree(folder);
  }
}
