package io.understudy.node.supervisor.played;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;

/** One run of {@code program.sh}, which waits for its output and its exit status. */
final class ProgramCall {
  private final Socket socket;
  private final ImmutableList<String> words;

  ProgramCall(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    ImmutableList.Builder<String> read = ImmutableList.builder();
    for (int left = Integer.parseInt(readWord()); left > 0; left--) {
      read.add(readWord());
    }
    words = read.build();
  }

  private String readWord() throws IOException {
    ByteArrayOutputStream word = new ByteArrayOutputStream();
    for (int next = socket.getInputStream().read();
        next != 0;
        next = socket.getInputStream().read()) {
      if (next < 0) {
        throw new EOFException();
      }
      word.write(next);
    }
    return word.toString(UTF_8);
  }

  String program() {
    return words.getFirst();
  }

  boolean has(String word) {
    return words.contains(word);
  }

  /** The value of each such option. */
  List<String> values(String option) {
    return IntStream.range(1, words.size())
        .filter(at -> words.get(at - 1).equals(option))
        .mapToObj(words::get)
        .toList();
  }

  /** The arguments that are neither an option nor the value of one of these options. */
  List<String> operands(List<String> optionsWithValue) {
    return IntStream.range(1, words.size())
        .filter(at -> !words.get(at).startsWith("-"))
        .filter(at -> !optionsWithValue.contains(words.get(at - 1)))
        .mapToObj(words::get)
        .toList();
  }

  /** Whether the process still answers. One that was killed never does, however late it ends. */
  boolean callerLives() {
    try {
      send("alive");
      return socket.getInputStream().read() >= 0;
    } catch (IOException _) {
      return false;
    }
  }

  void print(String line) throws IOException {
    send("print " + line + "\n");
  }

  void exit(int status) throws IOException {
    send("exit " + status);
  }

  private void send(String message) throws IOException {
    socket.getOutputStream().write((message + "\0").getBytes(UTF_8));
  }

  AssertionError notPlayed() {
    return new AssertionError("This call is not played: " + words);
  }
}
