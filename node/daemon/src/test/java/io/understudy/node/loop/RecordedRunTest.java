package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.driver.journal.FileJournal;
import io.understudy.node.driver.journal.JournalReplay;
import io.understudy.node.testing.ServerSpecs;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What two real nodes decided is decided again, from their journals alone. */
@SystemTier
class RecordedRunTest {
  private static final int TICK_MILLIS = 200;

  @TempDir private Path journals;
  private final Map<NodeId, TestNode> nodes = new ConcurrentHashMap<>();
  private final FakeBroker broker = new FakeBroker();

  @Test
  void theJournalsOfASwitchoverBetweenTwoNodesReplayExactly() throws Exception {
    try (TestingServer server = new TestingServer(ServerSpecs.withTick(TICK_MILLIS), true)) {
      TestNode a = node(server, "a");
      a.logsInFirst();
      await("a serves").until(a::serves);
      TestNode b = node(server, "b");
      await("a sees that b is ready").until(() -> a.sees(b));
      CommandAnswer answer =
          a.ask(
              new Command.Failover(
                  new Command.Meta(
                      TestNode.LIVE,
                      UUID.randomUUID().toString(),
                      Epoch.NONE,
                      "test",
                      "tester",
                      false),
                  Optional.of(b.id),
                  false));
      assertThat(answer).isInstanceOf(CommandAnswer.Accepted.class);
      await("b serves").until(b::serves);
      await("a stands by").until(a::standsBy);
      for (TestNode node : nodes.values()) {
        node.stop();
      }
    }
    assertReplays("a");
    assertReplays("b");
  }

  private TestNode node(TestingServer server, String name) throws Exception {
    return new TestNode(
        name,
        server.getConnectString(),
        broker,
        nodes,
        SecondFactorKind.TOTP,
        new FileJournal(journals.resolve(name)),
        TestNode.SESSION_TIMEOUT,
        ComparisonSettings.DEFAULT);
  }

  private void assertReplays(String name) throws Exception {
    JournalReplay.Result result = JournalReplay.replay(journals.resolve(name), "test");
    assertThat(result.sentence()).contains("every decision was the same");
    assertThat(result.lives()).isEqualTo(1);
    assertThat(result.passes()).isGreaterThan(20);
  }
}
