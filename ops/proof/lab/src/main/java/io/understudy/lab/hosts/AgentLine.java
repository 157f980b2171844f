package io.understudy.lab.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.util.function.Consumer;

/** One connection to the socket of a host's agent, in place of the daemon. */
final class AgentLine implements AutoCloseable {
  /** The socket is in the host's own /run. The alarm limits the wait for an answer. */
  private static final String BRIDGE =
      """
      $agent = IO::Socket::UNIX->new($ARGV[0]) or die "$ARGV[0]: $!\\n";
      $| = 1;
      while ($request = <STDIN>) {
        alarm 120;
        print $agent $request;
        defined($answer = <$agent>) or last;
        alarm 0;
        print $answer;
      }
      """;

  private final Process bridge;
  private final Consumer<String> transcript;

  AgentLine(DebianHost host, String socket, Consumer<String> transcript) {
    this.transcript = transcript;
    ImmutableList<String> command =
        ImmutableList.<String>builder()
            .addAll(host.prefix())
            .add("perl", "-MIO::Socket::UNIX", "-e", BRIDGE, socket)
            .build();
    try {
      bridge = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new LabException("Cannot connect to " + socket, e);
    }
  }

  String ask(String request) {
    send(request);
    return answerTo(request);
  }

  void send(String request) {
    try {
      bridge.getOutputStream().write((request + "\n").getBytes(UTF_8));
      bridge.getOutputStream().flush();
    } catch (IOException e) {
      throw new LabException("The agent's connection has ended before `" + request + "`", e);
    }
  }

  String answerTo(String request) {
    try {
      String answer = bridge.inputReader(UTF_8).readLine();
      if (answer == null) {
        throw new LabException("The agent has not answered `" + request + "`");
      }
      transcript.accept("%s -> %s".formatted(request, answer));
      return answer;
    } catch (IOException e) {
      throw new LabException("Cannot read the agent's answer to `" + request + "`", e);
    }
  }

  @Override
  public void close() {
    bridge.descendants().forEach(ProcessHandle::destroyForcibly);
    bridge.destroyForcibly();
  }
}
