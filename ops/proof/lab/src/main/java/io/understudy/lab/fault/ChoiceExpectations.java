package io.understudy.lab.fault;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.RestProgram;
import io.understudy.lab.trading.RestProgram.Answer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/** What a program chooses for one brokerage session, and whether later sessions have it too. */
final class ChoiceExpectations {
  private static final String SECOND_ACCOUNT = "U1234567";
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  private final ScenarioWorld world;

  ChoiceExpectations(ScenarioWorld world) {
    this.world = world;
  }

  void suppress(String messageId, String host) {
    var _ = firstAnswer(program -> program.suppress(world.node(host), messageId));
  }

  /** The user gets a second account for this. */
  void selectAnotherAccount(String host) {
    world
        .cluster()
        .broker()
        .change(
            LabCluster.USER,
            "{\"accounts\": [\"%s\", \"%s\"]}".formatted(LabCluster.ACCOUNT, SECOND_ACCOUNT));
    var _ = firstAnswer(program -> program.select(world.node(host), SECOND_ACCOUNT));
  }

  void expectOtherAccount(String host) {
    Answer answer =
        firstAnswer(program -> program.read(world.node(host), "/iserver/accounts").join());
    if (!answer.text().contains("\"selectedAccount\":\"" + SECOND_ACCOUNT + "\"")) {
      throw new LabException("Account " + SECOND_ACCOUNT + " is not selected: " + answer);
    }
  }

  /** IBKR answers a new order with a question, or else with the order's number. */
  void expectOrder(String host, boolean questioned) {
    String id = "single-" + System.nanoTime();
    Answer answer = firstAnswer(program -> program.place(world.node(host), id));
    if (questioned ? !answer.text().contains("messageIds") : answer.orderNumber().isEmpty()) {
      throw new LabException("The order was answered with " + answer);
    }
  }

  /** Repeats the request only while no node serves, so that it is among the first of a session. */
  private static Answer firstAnswer(Function<RestProgram, Answer> request) {
    Deque<Answer> answers = new ArrayDeque<>();
    try (RestProgram program = new RestProgram()) {
      var _ =
          Waiting.until(
              Waiting.PATIENCE,
              RETRY_PAUSE,
              () -> {
                answers.addLast(request.apply(program));
                return answers.getLast().status() != 0 && answers.getLast().status() != 503;
              });
    }
    if (answers.getLast().status() != 200) {
      throw new LabException("The request ended with " + answers.getLast());
    }
    return answers.getLast();
  }
}
