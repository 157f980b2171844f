package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The judge must be able to fail. */
final class AuditTest {
  private static final String ENGINE =
      """
      {"at":1,"event":"numbered","reference":"week-1","id":1}
      {"at":2,"event":"placed","reference":"week-1"}
      {"at":3,"event":"booked","execution":"e1"}
      {"at":3,"event":"books","positions":{"265598":105}}
      """;
  private static final String BROKER =
      """
      {"positions": [{"conid": 265598, "quantity": 105}],
       "orders": [{"reference": "week-1"}], "executions": [{"id": "e1"}]}
      """;

  @Test
  void booksThatAgreeHaveNoFinding() throws Exception {
    assertThat(findings(ENGINE + "{\"at\":4,\"eve", BROKER)).isEmpty();
  }

  @Test
  void findsAnOrderThatWasPlacedTwice() throws Exception {
    assertThat(
            findings(
                ENGINE,
                BROKER.replace("\"orders\": [", "\"orders\": [{\"reference\": \"week-1\"},")))
        .containsExactly("the order week-1 was placed twice");
  }

  @Test
  void findsAnIdThatChangedAWorkingOrder() throws Exception {
    String again =
        """
        {"at":4,"event":"numbered","reference":"week-2","id":1}
        {"at":5,"event":"placed","reference":"week-2"}
        """;

    assertThat(findings(ENGINE + again, BROKER))
        .containsExactly(
            "the engine was given the order id 1 twice",
            "the order week-2 was confirmed, and IBKR does not have it");
  }

  @Test
  void anOrderThatWasLostOnItsWayMayGetItsIdAgain() throws Exception {
    String lost =
        """
        {"at":0,"event":"numbered","reference":"week-1","id":1}
        """;

    assertThat(findings(lost + ENGINE, BROKER)).isEmpty();
  }

  @Test
  void findsAMissedFillEvenIfThePositionsAgree() throws Exception {
    assertThat(
            findings(
                ENGINE, BROKER.replace("\"executions\": [", "\"executions\": [{\"id\": \"e0\"},")))
        .containsExactly("the engine has missed the fill e0");
  }

  @Test
  void findsBooksThatDiffer() throws Exception {
    assertThat(findings(ENGINE, BROKER.replace("105", "98")))
        .containsExactly("the engine's books say {265598=105}, and IBKR holds {265598=98}");
  }

  private static List<String> findings(String engine, String broker) throws Exception {
    Audit audit = new Audit(EngineLog.EMPTY.grownTo(engine), new JsonMapper().readTree(broker));
    return Stream.concat(audit.ofOrders().stream(), audit.ofBooks().stream()).toList();
  }
}
