package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.understudy.node.core.model.GatewayId;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What an operator reads about the windows that the agent reports. */
class AgentLinkTest {
  @TempDir Path directory;

  @Test
  @Timeout(30)
  void warnsOnceOfEachWindowThatConcernsAnOperator() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(AgentLink.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    Path socket = directory.resolve("agent.socket");
    AgentLink.Right none = new AgentLink.Right(0, Duration.ZERO, Duration.ZERO);
    try (AgentLink _ = AgentLink.listen(new GatewayId("live"), socket, () -> none, _ -> {});
        SocketChannel agent = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      String lines =
          """
          window\t1\tmain\tIBKR Gateway\t\t
          window\t2\tpassword-notice\tPassword Notice\t5 days left\t
          window\t3\ttip-of-the-day\tTip of the Day\t\t
          window\t4\tapp-locked\tLocked\t\t
          window\t4\tapp-locked\tLocked\tsince 12:00\t
          renew\t1
          """;
      var _ = agent.write(StandardCharsets.UTF_8.encode(lines));
      assertThat(agent.read(ByteBuffer.allocate(64))).as("the last line's answer").isPositive();
    } finally {
      logger.detachAppender(log);
    }

    assertThat(log.list)
        .filteredOn(event -> event.getLevel().equals(Level.WARN))
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "Found a warning in IB Gateway gateway=live window=\"Password Notice: 5 days left\"",
            "Left a window of IB Gateway to an operator gateway=live kind=app-locked window=\"Locked\"");
  }
}
