package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RequestLines;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Declaration;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A deployment's connection to one supervisor. That supervisor takes the connection's end for an
 * interruption, unless {@link Request.Verb#DEPLOYED} has come first.
 */
final class SupervisorLine implements Closeable {
  private final Path socket;
  private final SocketChannel channel;
  private final BufferedReader answers;

  SupervisorLine(Declaration agent) throws HostException {
    socket = agent.socket();
    try {
      channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
    } catch (IOException e) {
      throw unanswered(String.valueOf(e.getMessage()));
    }
    answers = new BufferedReader(Channels.newReader(channel, UTF_8));
  }

  /** A supervisor that hangs is killed, so this does not wait permanently. */
  void ask(Request request) throws HostException {
    try {
      channel.write(UTF_8.encode(RequestLines.format(request) + "\n"));
      String line = Objects.requireNonNullElse(answers.readLine(), "");
      if (AnswerLines.parse(request, line) instanceof Answer.Refusal refusal) {
        throw unanswered(refusal.sentence());
      }
    } catch (IOException e) {
      throw unanswered(String.valueOf(e.getMessage()));
    }
  }

  private HostException unanswered(String reason) {
    return new HostException(
        "the supervisor at "
            + socket
            + " does not take the deployment: "
            + reason
            + " (after an upgrade, restart understudyd on that node)");
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
