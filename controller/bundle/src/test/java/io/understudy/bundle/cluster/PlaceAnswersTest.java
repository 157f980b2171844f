package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.settings.ConfigException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlaceAnswersTest {
  private static final List<String> KEYS =
      List.of("state: [\"t_db\", \"t_new\"]", "state-max-mib: 4096", "local: [\"/opt/t/dumps\"]");

  private static TradingEngine engine(String keys) throws ConfigException {
    return ClusterFileEditor.check(
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts: {alpha: {role: primary, address: 10.77.0.1}}
            gateways:
              live: {driver: web-api, mode: live, relay-port: 4001, engine: {compose: /opt/t/compose.yaml, %s}}
            operators: {anna: {role: operator, host: alpha}}
            """
                .formatted(keys),
            "")
        .engines()
        .getFirst();
  }

  @Test
  void volumesPatternsAndVolumesWithoutANameMayStay() throws Exception {
    TradingEngine engine =
        engine(
            "local: [t_graphs, /opt/t/dumps/, '/opt/t/**/*.csv', 'db:/data'], code: [/opt/t/app/]");

    assertThat(engine.local())
        .containsExactly(
            "/var/lib/docker/volumes/t_graphs/_data",
            "/opt/t/dumps",
            "/opt/t/**/*.csv",
            "db:/data");
    assertThat(engine.code()).containsExactly("/opt/t/app");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          local: ['*.csv']                    | engine.local
          local: ['/**']                      | names no place
          local: [/opt/t/../x]                | names no place
          local: ["/opt/t/a'b"]               | engine.local
          code: ['/opt/t/*']                  | engine.code
          state: [t_db], local: [t_db]        | t_db is also in engine.state
          state: [/opt/t/a], code: [/opt/t/a] | /opt/t/a is also in engine.state
          local: [/opt/t/a], code: [/opt/t/a] | /opt/t/a is also in engine.local
          """)
  void anAnswerThatIsUnclearIsRefused(String keys, String sentence) {
    assertThatThrownBy(() -> engine(keys)).hasMessageContaining(sentence);
  }

  @Test
  void theCopierLeavesOutOnlyTheAnswersThatAreNearerThanTheState() throws Exception {
    TradingEngine engine =
        engine(
            "state: [/opt/t/data], state-except: [ticks], local: [/opt/t/data/cache, '/opt/**', /opt/t/data2], code: [/opt/t, /opt/t/data/rules]");

    assertThat(engine.exclusions())
        .containsExactly("ticks", "/opt/t/data/cache", "/opt/t/data/rules");
  }

  @Test
  void answersAreAddedToAnEngineOnOneLine() {
    String other = "gateways:\n  paper: {engine: {state: []}}\n";

    assertThat(
            ClusterFileEditor.withEngineKeys(
                other + "  live: {engine: {state: [t_db], local: [], state-max-mib: 9}}\n",
                "live",
                KEYS))
        .contains(
            other
                + "  live: {engine: {state: [t_db, \"t_new\"], local: [\"/opt/t/dumps\"], state-max-mib: 4096}}\n");
  }

  @Test
  void answersAreAddedToAnEngineOnSeveralLinesWhichKeepTheirComments() {
    assertThat(
            ClusterFileEditor.withEngineKeys(
                """
                gateways:
                  live:
                    engine: # 📈
                      compose: /opt/t/compose.yaml
                      state:
                        - t_db # the ledger
                operators: {}
                """,
                "live",
                KEYS))
        .contains(
            """
            gateways:
              live:
                engine: # 📈
                  state-max-mib: 4096
                  local: ["/opt/t/dumps"]
                  compose: /opt/t/compose.yaml
                  state:
                    - t_db # the ledger
                    - "t_new"
            operators: {}
            """);
  }
}
