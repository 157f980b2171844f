package io.understudy.lab.trading;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** A limit order to buy shares, which rests at the broker until the lab fills it. */
public record RestingOrder(SimulatedBroker broker, long permanentId, int shares) {
  private static final String REFERENCE = "resting-1";
  private static final String REFUSED = "refused-1";
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** Places it through the relay of that node, and returns when the broker has it. */
  public static RestingOrder place(LabCluster cluster, LabNode through, int shares) {
    if (cluster.settings().drivers().getFirst().speaksTws()) {
      try (Socket socket = connect(through)) {
        TwsApi.place(socket, REFERENCE, shares);
      } catch (IOException e) {
        throw new LabException("No order passed through node " + through.id() + ": " + e, e);
      }
    } else {
      try (RestProgram program = new RestProgram()) {
        // 503: not passed on yet, which happens just after a login.
        var _ =
            Waiting.until(
                Waiting.PATIENCE,
                RETRY_PAUSE,
                () -> program.place(through, REFERENCE, shares).status() != 503);
      }
    }
    ImmutableList<String> numbers = cluster.broker().orders(LabCluster.USER).get(REFERENCE);
    if (numbers.size() != 1) {
      throw new LabException("The broker has the order " + numbers.size() + " times");
    }
    return new RestingOrder(cluster.broker(), Long.parseLong(numbers.getFirst()), shares);
  }

  /** Sends an order that the relay must refuse, and returns the answer. */
  public static String refused(LabCluster cluster, LabNode through) {
    String answer;
    if (cluster.settings().drivers().getFirst().speaksTws()) {
      try (Socket socket = connect(through)) {
        answer = TwsApi.placing(socket).noticeFor(REFUSED);
      } catch (IOException e) {
        throw new LabException("Node " + through.id() + " did not answer an order: " + e, e);
      }
    } else {
      try (RestProgram program = new RestProgram()) {
        RestProgram.Answer given = program.place(through, REFUSED);
        answer = given.status() + " " + given.text();
      }
    }
    if (!answer.contains("refuses orders")
        || cluster.broker().orders(LabCluster.USER).containsKey(REFUSED)) {
      throw new LabException("Node " + through.id() + " did not refuse an order: " + answer);
    }
    return answer;
  }

  private static Socket connect(LabNode through) throws IOException {
    Socket socket = new Socket(through.host().address(), through.endpoints().relay());
    socket.setSoTimeout((int) Waiting.PATIENCE.toMillis());
    return socket;
  }

  public void fill() {
    broker.fill(LabCluster.USER, permanentId, shares);
  }
}
