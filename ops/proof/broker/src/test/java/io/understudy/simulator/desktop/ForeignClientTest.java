package io.understudy.simulator.desktop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.simulator.Example;
import io.understudy.simulator.tws.ApiServer;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The client library {@code @stoqey/ib}, which others made against the real program, reads the API
 * and trades. It reports every message that is longer or shorter than it should be.
 */
@Timeout(90)
@SystemTier
final class ForeignClientTest {
  private static final Path CLIENTS =
      Path.of("../../../target/clients").toAbsolutePath().normalize();

  @BeforeAll
  static void theClientIsInstalled() throws InterruptedException {
    assumeTrue(
        Files.isDirectory(CLIENTS.resolve("node_modules/@stoqey/ib")),
        "skipped without the client: npm install --prefix " + CLIENTS + " @stoqey/ib@1.6.10");
    assumeTrue(
        Example.succeeds("node", "--version"), "skipped without node: apt-get install nodejs");
  }

  @ParameterizedTest
  @ValueSource(ints = {151, 165, 176, 187, 193, 200})
  void readsTheAccountAndTrades(int version, @TempDir Path folder) throws Exception {
    try (DesktopWorld world = DesktopWorld.withoutSecondFactor()) {
      ApiServer server = world.serve(world.logIn("a"), version, false);

      List<String> said = run(folder, "foreign-client.js", server.port());

      assertThat(said)
          .containsExactly(
              "server " + Math.min(version, 193),
              "accounts U1234567",
              "time true",
              "position U1234567 265598 AAPL 100 180.25",
              "position U1234567 637533641 ESU5 -1 315114.75",
              "openOrder 0 OBDC SELL 1 LMT PreSubmitted",
              "orderStatus 0 PreSubmitted 0 1",
              "summary U1234567 NetLiquidation 14750.50 USD",
              "summary U1234567 TotalCashValue 1000.50 USD",
              "openOrder 1 AAPL BUY 10 MKT PreSubmitted",
              "orderStatus 1 PreSubmitted 0 10",
              "execution AAPL BOT 10 200.5",
              "openOrder 1 AAPL BUY 10 MKT Filled",
              "orderStatus 1 Filled 10 0",
              "openOrder 1 AAPL BUY 10 MKT Filled",
              "orderStatus 1 Filled 10 0",
              "commission 1 USD");
    }
  }

  /** Below version 177 the library misreads completed orders, those of the real program too. */
  @ParameterizedTest
  @ValueSource(ints = {177, 193})
  void previewsPlacesChangesAndCancels(int version, @TempDir Path folder) throws Exception {
    try (DesktopWorld world = DesktopWorld.withoutSecondFactor()) {
      ApiServer server = world.serve(world.logIn("a"), version, false);

      assertThat(run(folder, "foreign-trader.js", server.port()))
          .containsExactly(
              "contract 265598 NASDAQ 0.01",
              "cash U1234567 1000.50",
              "whatIf 1 265598 2005 PreSubmitted",
              "whatIf 2 265598 2005 PreSubmitted",
              "openOrder 4 265598 150 PreSubmitted",
              "openOrder 4 265598 150 Submitted",
              "openOrder 4 265598 151 Submitted",
              "error 4 202 Order Canceled - reason:",
              "completed AAPL mine 151 Cancelled Cancelled by Trader");
      assertThat(world.book().path("orders").findValuesAsText("orderId")).containsExactly("0", "4");
    }
  }

  static ProcessBuilder node(String... arguments) {
    ProcessBuilder builder = new ProcessBuilder("node").redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    builder.environment().put("NODE_PATH", CLIENTS.resolve("node_modules").toString());
    return builder;
  }

  private static List<String> run(Path folder, String name, int port)
      throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    try (InputStream in =
        Objects.requireNonNull(ForeignClientTest.class.getResourceAsStream(name))) {
      Files.write(script, in.readAllBytes());
    }
    Process process = node(script.toString(), Integer.toString(port)).start();
    try (InputStream out = process.getInputStream()) {
      List<String> lines = new String(out.readAllBytes(), UTF_8).lines().toList();
      assertThat(process.waitFor()).as(lines.toString()).isZero();
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }
}
