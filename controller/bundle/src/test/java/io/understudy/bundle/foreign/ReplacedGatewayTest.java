package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplacedGatewayTest {
  private static final String IBEAM =
      "portal: {image: voyz/ibeam, container_name: ibeam, env_file: env.list, ports: ['5000:5000', '5001:5001']}";

  @TempDir private Path root;

  private Owner besideIbeam(String... services) throws Exception {
    return new Owner(root)
        .file("env.list", "IBEAM_ACCOUNT=anna", "IBEAM_PASSWORD=portal")
        .chooses(Mode.LIVE)
        .services(IBEAM, String.join("\n", services));
  }

  private static String changes(Owner owner) throws Exception {
    return String.join("\n", owner.imports().changes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          environment: {URL: 'https://portal:5000/v1/api?key=hunter2'}  | in URL, replace https://portal:5000 with https://10.77.0.1:5000.
          environment: {URL: 'http://ibeam:5002/v1/api'}                | in URL, replace http://ibeam:5002 with https://10.77.0.1:5000.
          environment: {URL: 'wss://host.docker.internal:5000/ws'}      | replace wss://host.docker.internal:5000 with wss://10.77.0.1:5000.
          environment: {IB_HOST: 172.17.0.1, IB_PORT: 5000}             | in IB_HOST, replace 172.17.0.1 with 10.77.0.1.
          environment: {IB_HOST: ibeam}                                 | bot must call the port 5000.
          command: [run, '--at=ibeam:5000']                             | in its command, replace ibeam:5000 with 10.77.0.1:5000.
          environment: {READY: 'http://ibeam:5001/readyz'}              | in READY, which will no longer answer
          links: ['portal:ib'], command: 'run ib:5000'                  | replace ib:5000 with
          links: ['portal:ib']                                          | Remove portal:ib from the links of bot.
          depends_on: {portal: {condition: service_started}}            | Remove portal from the depends_on of bot.
          network_mode: 'service:portal', command: 'run localhost:5000' | replace localhost:5000 with
          network_mode: 'container:ibeam'                               | Remove the network_mode of bot, or the whole service
          network_mode: bridge                                          | Remove the network_mode of bot.
          env_file: env.list                                            | If bot calls it, give it the address https://10.77.0.1:5000.
          environment: {BROKER: portal, DB: 'host.docker.internal:5432'} | If bot calls it
          networks: [a, b]                                              | bot must be on the network a, and its other
          """)
  void eachCallerIsNamedWithWhatLeadsItToTheRelay(String trader, String said) throws Exception {
    Owner owner = besideIbeam("bot: {image: bot, %s}".formatted(trader));

    assertThat(changes(owner))
        .contains("Remove the service portal.", said, "bridge.name: br-engine")
        .doesNotContain("hunter2");
    assertThat(owner.cluster().gateways().values())
        .singleElement()
        .satisfies(gateway ->
            assertThat(gateway.values().find(GatewayKeys.CONTAINER_NETWORK)).contains("br-engine"));
  }

  @Test
  void theFirewallAdmitsNoBridgeThatNoCallerNeeds() throws Exception {
    Owner owner =
        besideIbeam(
            "db: {image: postgres}",
            "bot: {image: bot, network_mode: host, command: 'run localhost:5000'}");

    assertThat(changes(owner)).contains("bot calls it").doesNotContain("If db", "br-engine");
    assertThat(owner.imports().gateways().getFirst().bridged()).isFalse();
  }

  @Test
  void theBridgeIsTheCallersWayOut() throws Exception {
    Owner owner =
        besideIbeam(
                "page: {image: page}",
                "bot: {image: bot, networks: [inner, outer], command: 'run ibeam:5000'}")
            .edits("services:", "networks: {inner: {internal: true}}\nservices:");

    assertThat(changes(owner))
        .contains("    outer:\n", "page must be on the network outer")
        .doesNotContain("bot must");
  }

  @Test
  void aCallerOfPaperIsNeverSentToLive() throws Exception {
    Owner owner =
        new Owner(root)
            .services(
                Owner.GATEWAY.replace("live", "both"),
                "a: {environment: {IB_HOST: gw, IB_PORT: 4004}}",
                "b: {environment: {IB_HOST: gw}}")
            .adds("ports: ['4001:4003', '4002:4004']");

    assertThat(changes(owner))
        .contains(
            "a calls it: in IB_PORT, replace 4004 with 4002.",
            "b must call the port 4001 for live or 4002 for paper.");
    assertThat(owner.cluster().gateways()).hasSize(2);
  }

  @Test
  void aTraderWithTheGatewaysVariablesIsNotRemoved() throws Exception {
    Owner owner =
        new Owner(root)
            .file("e", "TWS_USERID=anna", "TRADING_MODE=live")
            .services("a: {build: a, env_file: e, depends_on: [b]}", "b: {build: b, env_file: e}");

    assertThat(changes(owner)).contains("Remove the service b.", "If a calls it");
  }

  @Test
  void onlyTheRelayTakesAPublishedPortAndOnlyThatOfTheApi() throws Exception {
    assertThat(
            besideIbeam("page: {image: page, ports: ['5002-5003:80-81', '${P}']}")
                .imports()
                .gateways())
        .singleElement()
        .returns(5000, GatewayDraft::relayPort)
        .returns(5004, GatewayDraft::programPort);
    assertThat(
            besideIbeam("page: {image: page, ports: ['5000:80']}")
                .edits("'5000:5000', '5001:5001'", "'4001:5001'")
                .imports()
                .gateways())
        .singleElement()
        .returns(4002, GatewayDraft::relayPort)
        .returns(5002, GatewayDraft::programPort);
  }
}
