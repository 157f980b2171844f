package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.understudy.node.api.ApiCaller;
import io.understudy.node.api.CallerRole;
import io.understudy.node.api.InProcessApi;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.records.Phase;
import io.understudy.node.page.PageApi.Answer;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the HTTP API does for callers that are admitted. */
class PageApiTest {
  private static final Optional<ApiCaller> ANNA =
      Optional.of(new ApiCaller("anna", CallerRole.OPERATOR));
  private static final String REASON = "{'reason':'why'}";

  private final ClusterScript cluster = new ClusterScript();
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final InProcessApi services = new InProcessApi(control);
  private final AtomicLong nanos = new AtomicLong();
  private final PageApi api = new PageApi(services.desk(), nanos::get);

  @AfterEach
  void close() {
    services.close();
  }

  private Answer post(String verb, String body) throws Exception {
    return api.post("/api/" + verb, ANNA, body.replace('\'', '"').getBytes(UTF_8))
        .get(30, TimeUnit.SECONDS);
  }

  private JsonNode live() {
    return api.status(ANNA).body().at("/gateways/0");
  }

  @ParameterizedTest
  @CsvSource({
    "halt, HaltTrading",
    "unhalt, ResumeTrading",
    "authenticate, Login",
    "logout, Logout",
    "unlock, UnlockLogins",
    "failover, Failover",
    "start-engine, StartEngine"
  })
  void aCommandReachesTheLoopWithItsOperatorAndReason(String verb, String kind) throws Exception {
    assertThat(post(verb, "{}").body().at("/error/message").asText()).startsWith("reason: missing");
    assertThat(post(verb, REASON).status()).isEqualTo(202);
    assertThat(control.submitted())
        .singleElement()
        .satisfies(command -> {
          assertThat(command.getClass().getSimpleName()).isEqualTo(kind);
          assertThat(command.meta().operator()).isEqualTo("anna");
          assertThat(command.meta().reason()).isEqualTo("why");
        });
  }

  @Test
  void ownFieldsArePassedOn() throws Exception {
    assertThat(post("logout", "{'reason':'TWS','seconds':3600}").status()).isEqualTo(202);
    assertThat(post("failover", "{'reason':'slow','target':'b'}").status()).isEqualTo(202);
    assertThat(post("accept", "{'reason':'sold','ids':['1-a']}").status()).isEqualTo(202);
    ImmutableList<Command> commands = control.submitted();
    assertThat(commands.get(0).meta().lasts()).contains(Duration.ofHours(1));
    assertThat(((Command.Failover) commands.get(1)).target()).contains(B);
    assertThat(((Command.Failover) commands.get(1)).force()).isFalse();
    assertThat(((Command.Reconcile) commands.get(2)).accept()).containsExactly("1-a");
  }

  private void leaderIsGone(String code) {
    control.publish(cluster.claimed(4).custodyAlone(B, 4).gone(B).notReady(A, code, "x").status());
  }

  @Test
  void aTakeoverIsForcedOnceUnderTheEpochThatWasSeen() throws Exception {
    String takeover = "{'reason':'off','requestId':'t','epoch':4,'silentLeader':'b'}";
    leaderIsGone("HeldAlone");
    assertThat(live().path("silentLeader").asText()).isEqualTo("b");
    var viewer = Optional.of(new ApiCaller("vera", CallerRole.VIEWER));
    for (String path : ImmutableList.of("/api/takeover", "/api/start-engine")) {
      assertThat(api.post(path, viewer, new byte[0]).get().status()).isEqualTo(403);
    }

    assertThat(post("takeover", takeover).status()).isEqualTo(202);
    var forced = (Command.Failover) control.submitted().getFirst();
    assertThat(forced.force()).isTrue();
    assertThat(forced.target()).contains(A);
    assertThat(forced.meta().expectedEpoch().number()).isEqualTo(4);

    control.publish(cluster.claimed(5).custodyAlone(A, 5).cell(A, Phase.LOGGING_IN, 5).status());
    assertThat(live().path("silentLeader").isNull()).isTrue();
    assertThat(post("takeover", takeover).status()).as("a repetition").isEqualTo(202);
    assertThat(post("takeover", takeover.replace("'t'", "'u'")).status()).isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          HeldAlone   | 'epoch':4                    | INVALID_FIELD    | silentLeader: not the name
          HeldAlone   | 'epoch':4,'silentLeader':'a' | INVALID_FIELD    | silentLeader: not the name
          HeldAlone   | 'silentLeader':'b'           | INVALID_FIELD    | epoch: missing
          HeldAlone   | 'epoch':3,'silentLeader':'b' | STALE_EPOCH      | The leadership has changed
          HolderHeard | 'epoch':4,'silentLeader':'b' | LEADER_HEARD     | A standby still hears node b
          NoLease     | 'epoch':4,'silentLeader':'b' | NO_SILENT_LEADER | No standby waits
          """)
  void aTakeoverNeedsASilentLeaderItsNameAndItsEpoch(
      String reason, String fields, String code, String sentence) throws Exception {
    leaderIsGone(reason);
    JsonNode error = post("takeover", "{'reason':'off'," + fields + "}").body().path("error");
    assertThat(error.path("code").asText()).isEqualTo(code);
    assertThat(error.path("message").asText()).startsWith(sentence);
    assertThat(control.submitted()).isEmpty();
    assertThat(live().path("silentLeader").isNull()).isEqualTo(!reason.equals("HeldAlone"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          halt     | {'reason':'x','seconds':0}        | 400 | seconds: out of range
          halt     | {'reason':'x','seconds':604801}   | 400 | seconds: out of range
          halt     | {'reason':'x','seconds':'1h'}     | 400 | seconds: wrong type
          halt     | {'reason':'x','requestId':'a b'}  | 400 | requestId: malformed
          halt     | {'reason':'x','gateway':'other'}  | 404 | There is no gateway
          halt     | {'reason':'x'} {}                 | 400 | body: not JSON
          halt     | []                                | 400 | body: not an object
          unhalt   | {'reason':'x','seconds':60}       | 400 | body: has an unknown field
          accept   | {'reason':'x'}                    | 400 | ids: missing
          code     | {'code':''}                       | 400 | code: not a one-time code
          code     | {'code':'123456'}                 | 409 | No login on this node is waiting
          shutdown | {}                                | 404 | No such command
          """)
  void aWrongRequestGetsOneSentenceAndDoesNothing(
      String verb, String body, int status, String sentence) throws Exception {
    Answer answer = post(verb, body);
    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.body().at("/error/message").asText()).startsWith(sentence);
    assertThat(control.submitted()).isEmpty();
    assertThat(api.status(ANNA).body().path("operations")).isEmpty();
  }

  @Test
  void theStatusSaysHowALoginWent() throws Exception {
    assertThat(live().path("login").isNull()).isTrue();
    String id = post("authenticate", REASON).body().path("requestId").asText();
    assertThat(live().at("/login/state").asText()).isEqualTo("running");
    assertThat(post("authenticate", REASON).status()).isEqualTo(409);

    control.publish(cluster.accepted(id).claimed(1).cell(A, Phase.SERVING, 1).status());
    await("the end").until(() -> live().at("/login/state").asText().equals("done"));
    assertThat(live().at("/login/message").asText()).isEqualTo("node a serves live under epoch 1");
    assertThat(live().path("ordersPass").asBoolean()).isTrue();
    assertThat(live().path("loginInProgress").asBoolean()).isFalse();
    assertThat(post("authenticate", REASON).status()).isEqualTo(202);
  }

  @ParameterizedTest
  @EnumSource(names = {"CLAIMING", "FENCING", "LOGGING_IN", "VERIFYING"})
  void aLoginThatTheClusterBeganIsInProgressToo(Phase phase) throws Exception {
    for (var node : ImmutableList.of(A, B)) {
      control.publish(new ClusterScript().elected(node).cell(node, phase, 1).status());
      assertThat(live().path("loginInProgress").asBoolean()).isTrue();
      Answer answer = post("authenticate", REASON);
      assertThat(answer.status()).isEqualTo(409);
      assertThat(answer.body().at("/error/code").asText()).isEqualTo("LOGIN_IN_PROGRESS");
    }
    assertThat(control.submitted()).isEmpty();
  }

  @Test
  void thePagesLoginIsLeftToTheRuleOfTheCommand() throws Exception {
    String anyway = "{'reason':'awake','anyway':true}";
    cluster.cell(A, Phase.LOGGING_IN, 1).reason(A, "IbkrAway", "next login in three hours");
    control.publish(cluster.status());
    assertThat(post("authenticate", REASON).status()).isEqualTo(409);

    assertThat(post("authenticate", anyway).status()).isEqualTo(202);
    assertThat(control.submitted()).singleElement().isInstanceOf(Command.Login.class);
  }

  @Test
  void aLoginThatWaitsForAnOperatorOrIsOldNewsIsNotInProgress() {
    for (ClusterScript each :
        ImmutableList.of(
            new ClusterScript().cell(A, Phase.NEEDS_OPERATOR, 1),
            new ClusterScript().cell(A, Phase.LOGGING_IN, 1).reason(A, "AutomationPaused", "waits"),
            new ClusterScript().elected(B).cell(B, Phase.LOGGING_IN, 1).connected(false))) {
      control.publish(each.status());
      assertThat(live().path("loginInProgress").asBoolean()).isFalse();
    }
  }

  @Test
  void aHaltThatHasEndedIsNotDoneInTheListAndItsIdGetsAnError() throws Exception {
    String halt = "{'reason':'risk','requestId':'kill-switch'}";
    cluster.elected(A, B);
    assertThat(post("halt", halt).status()).isEqualTo(202);
    cluster.prohibited(
        new Prohibition(
            ClusterScript.LIVE,
            Prohibition.Kind.HALT,
            "kill-switch",
            "anna",
            "risk",
            cluster.now()));
    control.publish(cluster.status());
    await("the end").until(() -> newestState().equals("done"));

    control.publish(cluster.connected(false).status());
    assertThat(newestState()).isEqualTo("unknown");
    cluster.connected(true).directives(all -> all.withTradingHalted(false)).accepted("u", "unhalt");
    control.publish(cluster.status());
    assertThat(newestState()).isEqualTo("ended");

    var again = api.post("/api/halt", ANNA, halt.replace('\'', '"').getBytes(UTF_8));
    await("the answer")
        .until(() -> {
          control.publish(cluster.status());
          return again.isDone();
        });
    assertThat(again.get().status()).isEqualTo(409);
    assertThat(again.get().body().path("state").asText()).isEqualTo("failed");
    assertThat(again.get().body().at("/error/message").asText()).contains("is NOT halted");
  }

  private String newestState() {
    return api.status(ANNA).body().at("/operations/0/state").asText();
  }

  @Test
  void aStandbyNamesTheLeader() throws Exception {
    control.answerWith(
        new CommandAnswer.Rejected(new Rejection.NotLeader(Optional.of(B), "b:7443", "b leads")));
    Answer answer = post("authenticate", REASON);
    assertThat(answer.status()).isEqualTo(421);
    assertThat(answer.body().at("/error/leader").asText()).isEqualTo("b");
    assertThat(live().path("loginInProgress").asBoolean()).isFalse();
  }

  @Test
  void aScriptThatRepeatsOneCommandCannotUseUpTheHalts() throws Exception {
    for (int i = 0; i < PageApi.COMMANDS_A_MINUTE_MAX; i++) {
      assertThat(post("unlock", "{}").status()).isEqualTo(400);
    }
    assertThat(post("unlock", REASON).status()).isEqualTo(429);
    assertThat(post("halt", REASON).status()).isEqualTo(202);
    nanos.set(Duration.ofMinutes(1).toNanos());
    assertThat(post("unlock", REASON).status()).isEqualTo(202);
  }
}
