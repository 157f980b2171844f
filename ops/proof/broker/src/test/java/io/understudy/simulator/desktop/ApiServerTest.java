package io.understudy.simulator.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.simulator.tws.ApiFault;
import io.understudy.simulator.tws.ApiServer;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The API over loopback, with a real broker behind it. */
@Timeout(60)
final class ApiServerTest {
  private static final String VERSIONS = "v100..187";

  /** The last of the notices after a start. */
  private static final String STARTED = "4|2|-1|2158";

  private static final String BUY_AT_MARKET =
      "3|1|265598|AAPL|STK||0|||SMART||USD|||||BUY|10|MKT|||DAY||U1234567||0|mine|1|";

  private static final String BUY_BELOW =
      "3|1|265598|AAPL|STK||0|||SMART||USD|||||BUY|10|LMT|1.5||GTC||U1234567||0|mine|1|";

  private DesktopWorld world;
  private BrokerLink link;
  private ApiServer server;

  @BeforeEach
  void logIn() throws IOException {
    world = DesktopWorld.withoutSecondFactor();
    link = world.logIn("a");
    server = world.serve(link, 200, false);
  }

  @AfterEach
  void end() {
    world.close();
  }

  private static List<String> ids(List<String> messages) {
    return messages.stream().map(message -> message.substring(0, message.indexOf('|'))).toList();
  }

  @Test
  void helloAndStartMayComeInOnePieceOrByteByByte() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(ApiTalk.hello(VERSIONS));
    all.writeBytes(ApiTalk.frame("71|2|7||"));
    try (ApiTalk atOnce = new ApiTalk(server.port());
        ApiTalk slow = new ApiTalk(server.port())) {
      atOnce.sendRaw(all.toByteArray());
      assertThat(atOnce.read()).matches("187\\|\\d{8} \\d\\d:\\d\\d:\\d\\d GMT\\|");
      assertThat(atOnce.read()).isEqualTo("15|1|U1234567|");
      assertThat(atOnce.read()).isEqualTo("9|1|1|");
      assertThat(atOnce.read()).isEqualTo("4|2|-1|2104|Market data farm connection is OK:usfarm||");

      all.reset();
      all.writeBytes(ApiTalk.hello(VERSIONS));
      all.writeBytes(ApiTalk.frame("71|2|8||"));
      for (byte one : all.toByteArray()) {
        slow.sendRaw(new byte[] {one});
      }
      assertThat(slow.readTo("15")).hasSize(2);
    }
  }

  @Test
  void theLowerOfBothHighestVersionsIsAgreedOn() throws IOException {
    try (ApiTalk old = new ApiTalk(server.port());
        ApiTalk tomorrow = new ApiTalk(server.port());
        ApiTalk onlyNewer = new ApiTalk(server.port())) {
      old.sendRaw(ApiTalk.hello("v100..151"));
      assertThat(old.read()).startsWith("151|");
      tomorrow.sendRaw(ApiTalk.hello("v157..225 +PACEAPI"));
      assertThat(tomorrow.read()).startsWith("200|");
      onlyNewer.sendRaw(ApiTalk.hello("v201..225"));
      assertThatThrownBy(onlyNewer::read).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void accountIsReadAsRecorded() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      client.send("61|1|");
      assertThat(client.readTo("62"))
          .containsExactly(
              "61|3|U1234567|265598|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|100|180.25|",
              "61|3|U1234567|637533641|ES|FUT|20250919|0.0||50||USD|ESU5|ES|-1|315114.75|",
              "62|1|");
      client.send("62|1|9|All|TotalCashValue,NetLiquidation,AccountType|");
      assertThat(client.readTo("64"))
          .containsExactly(
              "63|1|9|U1234567|AccountType|INDIVIDUAL||",
              "63|1|9|U1234567|NetLiquidation|14750.50|USD|",
              "63|1|9|U1234567|TotalCashValue|1000.50|USD|",
              "64|1|9|");
      client.send("49|1|");
      assertThat(client.read()).matches("49\\|1\\|\\d{10}\\|");
      client.send("16|1|");
      List<String> orders = client.readTo("53");
      assertThat(ids(orders)).containsExactly("5", "3", "53");
      assertThat(orders.getFirst()).startsWith("5|0|853200900|OBDC|OPT|").contains("|SELL|1|LMT|");
      client.send("5|1|");
      assertThat(client.read()).as("its own orders").isEqualTo("53|1|");
    }
  }

  @Test
  void marketOrderIsFilledInTheRecordedSequence() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      client.send(BUY_AT_MARKET);

      List<String> messages = client.readTo("59");

      assertThat(ids(messages)).containsExactly("5", "3", "11", "5", "3", "5", "3", "59");
      assertThat(messages.get(1)).startsWith("3|1|PreSubmitted|0|10|0|");
      assertThat(messages.get(4)).startsWith("3|1|Filled|10|0|200.5|");
      client.send("61|1|");
      assertThat(client.readTo("62").getFirst()).contains("|AAPL|NMS|110|182.0909|");
      client.send("7|3|5|||||||");
      assertThat(ids(client.readTo("55"))).containsExactly("11", "59", "55");
    }
  }

  @Test
  void restingOrderIsFilledInPartsOrCancelled() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      client.send(BUY_BELOW);
      List<String> placed = client.readTo("3|1|Submitted");
      String permId = placed.getLast().split("\\|", -1)[6];
      var _ = world.control("fills/ana", "{\"orderId\": " + permId + ", \"quantity\": 4}");
      assertThat(client.readTo("59").get(2)).startsWith("3|1|Submitted|4|6|1.5|");

      client.send("4|1|1||");
      assertThat(client.readTo("3|1|Cancelled|4|6|")).hasSize(1);
      assertThat(client.read()).isEqualTo("4|2|1|202|Order Canceled - reason:||");
      client.send("4|1|99||");
      assertThat(client.read()).startsWith("4|2|99|10147|");
    }
  }

  @Test
  void clientIdIsGoodForOneConnection() throws IOException {
    try (ApiTalk first = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = first.readTo(STARTED);
      try (ApiTalk second = ApiTalk.start(server.port(), VERSIONS, 7)) {
        assertThat(second.readTo("4").getLast()).startsWith("4|2|-1|326|");
        assertThatThrownBy(second::read).isInstanceOf(EOFException.class);
      }
    }
  }

  @Test
  void takenSessionIsReportedAndSoIsItsReturn() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      BrokerLink other = world.logIn("b");
      assertThat(other.call("look").path("state").asText()).isEqualTo("refused");
      assertThat(other.call("continue").path("state").asText()).isEqualTo("held");
      assertThat(client.read()).startsWith("4|2|-1|1100|");

      assertThat(link.call("relogin").path("state").asText()).isEqualTo("held");
      assertThat(client.read()).startsWith("4|2|-1|1102|");
    }
  }

  @Test
  void readOnlyModeRefusesWhateverChangesSomething() throws IOException {
    ApiServer readOnly = world.serve(link, 187, true);
    try (ApiTalk client = ApiTalk.start(readOnly.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      client.send("8|1|1|");
      assertThat(client.read()).startsWith("4|2|-1|321|").contains("Read-Only");
      client.send(BUY_AT_MARKET);
      assertThat(client.read()).startsWith("4|2|-1|321|");
    }
  }

  @Test
  void faultsAreSwitchedOnAndOff() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      var _ = client.readTo(STARTED);
      client.patience(500);
      server.setFault(ApiFault.NO_TIME);
      client.send("49|1|");
      assertThatThrownBy(client::read).isInstanceOf(SocketTimeoutException.class);
      client.send("17|1|");
      assertThat(client.read()).isEqualTo("15|1|U1234567|");
      server.setFault(ApiFault.NO_NEW_CONNECTIONS);
      assertSilent();
      client.send("17|1|");
      assertThat(client.read()).isEqualTo("15|1|U1234567|");
      server.setFault(ApiFault.HELLO_ONLY);
      client.send("17|1|");
      assertThatThrownBy(client::read).isInstanceOf(SocketTimeoutException.class);
    }
    server.setFault(ApiFault.MUTE);
    assertSilent();
    server.setFault(ApiFault.FULL);
    try (ApiTalk refused = new ApiTalk(server.port())) {
      assertThatThrownBy(refused::read).isInstanceOf(IOException.class);
    }
    server.setFault(ApiFault.WEDGED_BY_BAD_HELLO);
    try (ApiTalk bad = new ApiTalk(server.port())) {
      bad.sendRaw(new byte[] {'G', 'E', 'T', ' '});
      assertThatThrownBy(bad::read).isInstanceOf(IOException.class);
    }
    assertSilent();
    server.setFault(ApiFault.NONE);
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 7)) {
      assertThat(client.read()).startsWith("187|");
    }
  }

  private void assertSilent() throws IOException {
    try (ApiTalk client = ApiTalk.start(server.port(), VERSIONS, 9)) {
      client.patience(500);
      assertThatThrownBy(client::read).isInstanceOf(SocketTimeoutException.class);
    }
  }
}
