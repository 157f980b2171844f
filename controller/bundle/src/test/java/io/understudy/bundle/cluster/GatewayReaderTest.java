package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.collect.ImmutableList;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.GatewayKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster file takes the daemon's keys of a gateway, by the daemon's rules. */
final class GatewayReaderTest {
  private static final String USUAL = "mode: live, relay-port: 4001, ";
  private static final String TOTP = USUAL + "second-factor: totp, ";
  private static final String WEB_API = USUAL + "driver: web-api, ";

  private static String onlyProblem(String keys) {
    ConfigException refusal =
        catchThrowableOfType(ConfigException.class, () -> Gateways.cluster("live", keys));
    assertThat(refusal.problems()).hasSize(1);
    return refusal
        .problems()
        .getFirst()
        .toString()
        .replace("gateways.live.", "")
        .replace(" (line 1)", "");
  }

  @Test
  void aFenceTimeoutThatWasWrittenForAShortLeaseNeedsNoKillGrace() throws ConfigException {
    Gateway gateway =
        Gateways.cluster("live", TOTP + "timings: {fence-timeout: 1s}")
            .gateways()
            .values()
            .asList()
            .getFirst();
    assertThat(gateway.values().get(GatewayKeys.KILL_GRACE)).hasMillis(500);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          relay: {listen: "10.77.0.1:4001"}    | relay.listen: is derived by render (set relay-port of the gateway instead)
          client-portal: {listen-port: 5001}   | client-portal.listen-port: is derived by render (set program-port of the gateway instead)
          password-file: /etc/hunter2          | password-file: does not belong in this file, which holds no secrets (remove it; apply asks for it on the nodes)
          timings: {fence-timeout: 7500ms}     | timings.fence-timeout: 7500ms (expected: at most a quarter of the cluster's session timeout less 100ms to shut the relay, 7400ms)
          timings: {kill-grace: 3s}            | timings.kill-grace: 3s (expected: at most half of fence-timeout and of logout-timeout, 2500ms)
          client-portal: {page-timeout: 1m}    | timings.login-timeout: 90s (expected: at least client-portal.page-timeout + pre-submit-delay + the wait for the second factor, 95s)
          login-budget: {failures-max: 6}      | login-budget.failures-max: 6 (expected: 1 to 5)
          client-portal: {java: java}          | client-portal.java: java (expected: an absolute path on the nodes, without spaces or quotes)
          client-portal: {browser: [chromium]} | client-portal.browser: a list (expected: chromium, htmlunit)
          client-portal: {browser: {engine: x}} | client-portal.browser.engine: x (expected: chromium, htmlunit)
          client-portal: {selectors: {code: a}} | client-portal.selectors.code: a single value (expected: a list)
          """)
  void whatTheDaemonWouldRefuseOrRenderDerivesIsOneProblem(String keys, String problem) {
    assertThat(onlyProblem(TOTP + keys)).isEqualTo(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                    | units: missing (expected: units like [engine.service], or compose with a compose file)
          units: []                             | units: 0 items (expected: 1 to 16)
          units: engine.service                 | units: a single value (expected: a list)
          units: [engine]                       | units[0]: engine (expected: a system unit like engine.service or job.timer)
          units: [a@.service]                   | units[0]: a@.service (expected: a system unit like engine.service or job.timer)
          units: [--all.service]                | units[0]: --all.service (expected: a system unit like engine.service or job.timer)
          units: [understudyd.service]          | units[0]: understudyd.service must also run on a standby (name only the engine's units)
          compose: /opt/$x/%i.yml               | compose: /opt/$x/%i.yml (expected: an absolute path on the nodes, made of letters, digits and . _ + -)
          compose: /a.yml, state: [/a/../etc]   | state[0]: /a/../etc (expected: an absolute path on the nodes, made of letters, digits and . _ + -, or the name of a Docker volume)
          compose: /a.yml, state: [/var/lib/]   | state[0]: /var/lib belongs to the system (name a folder that holds only the engine's state)
          compose: /a.yml, state: [/a/b/, /a]   | state: /a overlaps /a/b of the engine of live (name each folder once)
          compose: /a.yml, health: "http://a:0" | health: http://a:0 (expected: http://HOST:PORT/PATH, without a query)
          compose: /a.yml, copy-interval: 5s    | copy-interval: no longer exists, because each change is copied (remove it)
          compose: /a.yml, socket: /run/a       | socket: is derived by render (remove it; it follows from units or compose)
          """)
  void aMistakeInAnEngineIsOneProblem(String keys, String problem) {
    assertThat(onlyProblem(TOTP + "engine: {" + keys + "}")).isEqualTo("engine." + problem);
  }

  @Test
  void theJobOfATimerBelongsToNoOtherEngine() {
    String paper = "mode: paper, relay-port: 4002, program-port: 5002, second-factor: none, ";

    assertThat(
            onlyProblem(
                TOTP
                    + "engine: {units: [a.timer]}}, paper: {"
                    + paper
                    + "engine: {units: [a.service]}"))
        .isEqualTo(
            "gateways.paper.engine.units: a.service is already part of the engine of live (name it once)");
  }

  @Test
  void aComposeProjectMayHaveTimersAndNamedVolumes() {
    TradingEngine engine =
        Gateways.of("live", TOTP + "engine: {compose: /a.yml, units: [a.timer], state: [a_ledger]}")
            .engine()
            .orElseThrow();

    assertThat(engine.guardedUnits()).containsExactly("a.timer", "a.service");
    assertThat(engine.state()).containsExactly("/var/lib/docker/volumes/a_ledger/_data");
  }

  @Test
  void aGatewayHasAnEngineOnlyIfItDeclaresOne() {
    assertThat(Gateways.of("live", TOTP).engine()).isEmpty();
    assertThat(
            Gateways.of(
                    "live", TOTP + "engine: {compose: /a.yml, state: [/home/a/.b/, /home/a/.bc]}")
                .engine()
                .map(TradingEngine::state))
        .contains(ImmutableList.of("/home/a/.b", "/home/a/.bc"));
  }

  @Test
  void theShortFormIsTheLongOne() {
    assertThat(Gateways.of("live", TOTP + "client-portal: {browser: htmlunit}"))
        .isEqualTo(
            Gateways.of(
                "live",
                USUAL
                    + "second-factor: {kind: totp}, client-portal: {browser: {engine: htmlunit}}"));
  }

  @ParameterizedTest
  @CsvSource({"true, TRUE", "True, TRUE", "FALSE, FALSE", "auto, AUTO"})
  void countOrdersTakesTruthValuesAndAuto(String written, CountOrders value) {
    assertThat(
            Gateways.of("live", WEB_API + "web-api: {count-orders: " + written + "}")
                .values()
                .chosen(GatewayKeys.WEB_COUNT_ORDERS))
        .contains(value);
  }

  @Test
  void aValueForEachNodeNamesNodes() {
    assertThat(onlyProblem(WEB_API + "web-api: {local-address: {gamma: 192.0.2.1}}"))
        .isEqualTo(
            "web-api.local-address: gamma is not a node in this file (expected: alpha, beta)");
  }

  @Test
  void oneLocalAddressForTwoNodesAndAHiddenProgramAreWarnings() throws ConfigException {
    assertThat(Gateways.cluster("live", WEB_API + "web-api: {local-address: 192.0.2.1}").warnings())
        .containsExactly(
            "gateways.live.web-api.local-address: every node must have the address 192.0.2.1 (or write one for each: {NODE: ADDRESS})");
    assertThat(Gateways.cluster("live", TOTP + "client-portal: {java: /home/anna/java}").warnings())
        .containsExactly(
            "gateways.live: systemd hides /home/anna/java from the daemon (move it to /srv)");
  }
}
