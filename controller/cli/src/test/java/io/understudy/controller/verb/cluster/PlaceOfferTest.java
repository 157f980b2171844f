package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.Harness;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What apply does about a database without an answer. */
final class PlaceOfferTest {
  private static final String FILE =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts: {alpha: {role: primary, address: 10.77.0.1}}
      gateways:
        live: {driver: web-api, mode: live, relay-port: 4001, engine: {compose: /opt/t/compose.yaml, state: [t_db]}}
      operators: {anna: {role: operator, host: alpha}}
      """;
  private static final EnginePlace NEW =
      new EnginePlace("db", "postgres", "/var/lib/docker/volumes/t_two/_data", "/data", false);

  private static final String LINE = "\n  state: [\"t_db\", \"t_two\"]\n";

  private final Harness harness;

  PlaceOfferTest(@TempDir Path home) {
    harness = new Harness(home);
  }

  @AfterEach
  void close() {
    harness.close();
  }

  private String apply(String text, boolean asks, EnginePlace place) throws ConfigException {
    Gateway gateway = ClusterFileEditor.check(text, "").gateways().values().asList().getFirst();
    PlaceProposal.Node node = new PlaceProposal.Node(_ -> Optional.empty(), List.of(place));
    return new PlaceOffer(harness.environment(), asks)
        .required(text, gateway, new PlaceProposal(List.of(node), gateway.engine()));
  }

  @Test
  void aNewPlaceIsRefusedWithItsLineUnlessTheOwnerTakesTheProposal() throws Exception {
    harness.terminal.types("");

    assertThatThrownBy(() -> apply(FILE, false, NEW)).hasMessageContaining(LINE);
    assertThat(harness.complained()).isEmpty();
    assertThat(apply(FILE, true, NEW)).contains("state: [t_db, \"t_two\"]");
  }

  @Test
  void aDeclinedProposalIsShownOnce() {
    harness.terminal.types("no");

    Throwable refusal = catchThrowable(() -> apply(FILE, true, NEW));

    assertThat(refusal).hasMessageStartingWith("No host was changed");
    assertThat(harness.complained() + refusal.getMessage())
        .containsOnlyOnce(LINE)
        .containsOnlyOnce("t_two (db");
  }

  @Test
  void aMountThatTheStateLeavesOutIsRefusedWithTheRemedy() throws Exception {
    EnginePlace inner = new EnginePlace("db", "postgres", "/opt/t/lib/pg", "/data", false);

    for (String answer : List.of("code: [/opt/t/lib]", "local: ['/opt/t/l*']")) {
      assertThatThrownBy(() -> apply(FILE.replace("[t_db]", "[/opt/t], " + answer), true, inner))
          .hasMessageContainingAll(
              "/opt/t/lib/pg (db) has no answer: it cannot move", "Mount a named volume")
          .hasMessageNotContaining("the nodes lack");
    }
    harness.terminal.types("");
    assertThat(
            apply(
                FILE.replace("[t_db]", "[/opt/t], code: [/opt/t/lib]"), true, inner.asInherited()))
        .contains("local: [\"/opt/t/lib/pg\"]");
  }

  @Test
  void anInheritedPlaceStopsNothing() throws Exception {
    assertThat(apply(FILE, false, NEW.asInherited())).isEqualTo(FILE);
    assertThat(harness.complained()).contains("local: [\"t_two\"]");

    harness.terminal.types("");
    assertThat(apply(FILE, true, NEW.asInherited())).contains("local: [\"t_two\"]", "[t_db]");
  }

  @Test
  void anEngineWithoutStateIsNotRefused() throws Exception {
    String text = FILE.replace(", state: [t_db]", "");

    assertThat(apply(text, false, NEW)).isEqualTo(text);
  }
}
