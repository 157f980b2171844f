package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeployVerdictTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                                  | ""                                          | TRADES  | is healthy
          ""                                  | engine {health: 'unchecked'}                | STARTED | no health check
          ""                                  | engine {unhealthy_services: 'web'}          | PENDING | of web on b fails
          ""                                  | engine {starting_services: 'bot'}           | PENDING | of bot on b has not passed
          ""                                  | engine {stopped: 'web'}                     | TRADES  | web stays stopped
          ""                                  | engine {stopped: 'bot' health: 'unchecked'} | HELD    | bot stays stopped
          ""                                  | engine {health: 'unhealthy'}                | PENDING | not well
          ""                                  | engine {condition: 'starting'}              | PENDING | not well
          ""                                  | engine {failing_service: 'bot exited'}      | PENDING | bot exited
          ""                                  | gate_open: false                            | PENDING | no order passes
          ""                                  | refuses_orders: true                        | PENDING | no order passes
          ""                                  | phase: PHASE_NEEDS_OPERATOR                 | HELD    | no order passes
          leader: ''                          | ""                                          | PENDING | no node
          leader: 'c'                         | node: 'c'                                   | HELD    | was left out
          directives {trading_halted: true}   | ""                                          | HELD    | the halt stays
          directives {logged_out: true}       | ""                                          | HELD    | the logout stays
          engine_taken_down: true             | ""                                          | HELD    | `down` stays
          verdict {advice {code: 'ProjectDown'}} | ""                                       | HELD    | `down` stays
          """)
  void onlyAWellEngineBehindAnOpenGateTrades(
      String ofGateway, String ofCell, DeployVerdict.Kind kind, String words) throws Exception {
    Cell.Builder cell = Cell.newBuilder();
    TextFormat.merge(
        "node: 'b' gate_open: true phase: PHASE_SERVING engine {condition: 'running' health: 'healthy'}",
        cell);
    TextFormat.merge(ofCell, cell);
    Gateway.Builder gateway = Gateway.newBuilder().setLeader("b").addCells(cell);
    TextFormat.merge(ofGateway, gateway);

    DeployVerdict verdict = DeployVerdict.of(gateway.build(), Set.of("a", "b"));

    assertThat(verdict.kind()).isEqualTo(kind);
    assertThat(verdict.sentence()).contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          0 | ""                                           | STARTED | no health check says whether it trades; no program is connected
          1 | ""                                           | STARTED | no health check says whether it trades; a program is connected
          1 | health: 'unchecked'                          | STARTED | no health check says whether it trades; a program is connected
          0 | health: 'unchecked' healthy_services: 'db'   | STARTED | the health check of db passes; no program is connected
          1 | health: 'unchecked' healthy_services: 'bot'  | TRADES  | the health check of bot passes; a program is connected
          0 | health: 'healthy' healthy_services: 'db'     | TRADES  | healthy by engine.health; the health check of db passes
          1 | health: 'unchecked' unhealthy_services: 'bot' healthy_services: 'db' | PENDING | of bot on b fails
          """)
  void itTradesOnlyIfACheckShowsThat(
      int connections, String ofEngine, DeployVerdict.Kind kind, String words) throws Exception {
    Cell.Builder cell = Cell.newBuilder().setRelayConnections(connections);
    TextFormat.merge("node: 'b' gate_open: true phase: PHASE_SERVING", cell);
    if (!ofEngine.isEmpty()) {
      TextFormat.merge("condition: 'running' " + ofEngine, cell.getEngineBuilder());
    }

    DeployVerdict verdict =
        DeployVerdict.of(Gateway.newBuilder().setLeader("b").addCells(cell).build(), Set.of("b"));

    assertThat(verdict.kind()).isEqualTo(kind);
    assertThat(verdict.sentence()).contains(words);
  }
}
