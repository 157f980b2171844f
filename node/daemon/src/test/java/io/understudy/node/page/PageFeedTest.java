package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.DriverWaits.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** What the page makes of the loop's statuses when it is slower than the loop. */
class PageFeedTest {

  @Test
  void phasesThatPassedMeanwhileAreToldInTheirOrder() throws Exception {
    ClusterScript cluster = new ClusterScript().claimed(7).cell(A, Phase.CLAIMING, 7).elected(A, B);
    FakeNodeControl control = new FakeNodeControl(cluster.status());
    Semaphore polls = new Semaphore(0);
    Semaphore answers = new Semaphore(1);
    try (PageFeed feed = new PageFeed(slow(control, polls, answers))) {
      polls.acquire(2);
      control.publish(cluster.cell(A, Phase.FENCING, 7).status());
      control.publish(cluster.cell(A, Phase.LOGGING_IN, 7).status());
      answers.release(Integer.MAX_VALUE);
      List<String> _ =
          await("the steps")
              .until(
                  () ->
                      new ObjectMapper()
                          .readTree(feed.document())
                          .at("/timeline/takeovers/0/steps")
                          .findValuesAsText("name"),
                  List.of("CLAIM", "FENCE", "LOGIN")::equals);
    }
  }

  /** The page's own thread gets each answer only when there is a permit for it. */
  private static NodeControl slow(NodeControl control, Semaphore polls, Semaphore answers) {
    return (NodeControl)
        Proxy.newProxyInstance(
            NodeControl.class.getClassLoader(),
            new Class<?>[] {NodeControl.class},
            (_, method, arguments) -> {
              if (method.getName().equals("status")
                  && Thread.currentThread().getName().equals("page-lane")) {
                polls.release();
                answers.acquire();
              }
              return method.invoke(control, arguments);
            });
  }
}
