package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Instant;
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

  @Test
  void findsAnOrderThatPassedInAHalt() throws Exception {
    String engine =
        """
        {"at":10,"event":"sent","reference":"week-1","request":"place"}
        {"at":20,"event":"sent","reference":"week-1","request":"place"}
        {"at":31,"event":"changed","reference":"week-0","sent":30}
        """;
    Audit audit = audit(engine, BROKER);

    assertThat(audit.ofStop(Instant.ofEpochMilli(9), Instant.ofEpochMilli(25), "during a halt"))
        .containsExactly("the order week-1 reached IBKR during a halt");
    assertThat(audit.ofStop(Instant.ofEpochMilli(15), Instant.ofEpochMilli(25), "during a halt"))
        .isEmpty();
    assertThat(audit.ofStop(Instant.ofEpochMilli(25), Instant.ofEpochMilli(35), "during a halt"))
        .containsExactly("the order week-0 reached IBKR during a halt");
  }

  @Test
  void aRepetitionThatIsConfirmedInAHaltCountsOnlyIfTheOrderArrivedThen() throws Exception {
    String engine =
"""
{"at":10,"event":"sent","reference":"week-1","request":"place"}
{"at":21,"event":"placed","reference":"week-1","sent":20}
""";
    String broker = "{\"orders\": [{\"reference\": \"week-1\", \"arrived\": 11}]}";
    Instant done = Instant.ofEpochMilli(15);

    assertThat(audit(engine, broker).ofStop(done, Instant.MAX, "in a halt")).isEmpty();
    assertThat(audit(engine, broker.replace("11", "16")).ofStop(done, Instant.MAX, "in a halt"))
        .containsExactly("the order week-1 reached IBKR in a halt");
  }

  @Test
  void findsRestingOrdersThatDiffer() throws Exception {
    String order =
        """
        "reference":"week-1","side":"BUY","quantity":200,"conid":8314,"filled":100,"price":180.5\
        """;
    String engine = "{\"at\":1,\"event\":\"resting\",\"orders\":[{" + order + "}]}\n";
    String broker = "{\"orders\":[{\"status\":\"Submitted\"," + order + "}]}";

    assertThat(audit(engine, broker).ofResting()).isEmpty();
    assertThat(audit(engine, broker.replace("180.5", "181")).ofResting()).hasSize(2);
    assertThat(audit(engine, broker.replace("Submitted", "Cancelled")).ofResting())
        .containsExactly("IBKR lacks the order week-1 (BUY 200 of 8314, 100 filled, at 180.50)");
  }

  @Test
  void findsAnOrderThatItsProgramGaveUpWithoutReason() throws Exception {
    String ended = ENGINE + "{\"at\":4,\"event\":\"ended\",\"reference\":\"week-1\"}\n";
    String withStatus = BROKER.replace("\"week-1\"", "\"week-1\", \"status\": \"X\"");

    assertThat(findings(ended, withStatus.replace("X", "Filled"))).isEmpty();
    assertThat(findings(ended, withStatus.replace("X", "Submitted")))
        .containsExactly("the order week-1 works, unknown to its program");
    assertThat(findings(ended, withStatus.replace("X", "Cancelled")))
        .containsExactly("the order week-1 was cancelled, and not by its program");
  }

  private static Audit audit(String engine, String broker) throws Exception {
    return new Audit(EngineLog.EMPTY.withLines(engine), new JsonMapper().readTree(broker));
  }

  private static List<String> findings(String engine, String broker) throws Exception {
    Audit audit = audit(engine, broker);
    return Stream.concat(audit.ofOrders().stream(), audit.ofBooks().stream()).toList();
  }
}
