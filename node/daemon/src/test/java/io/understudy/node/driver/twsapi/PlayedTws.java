package io.understudy.node.driver.twsapi;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for the API of an IB Gateway, on loopback. */
final class PlayedTws implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  /** What the gateway does about a request; an exception ends the connection. */
  interface Play {
    /**
     * Writes what the gateway would.
     *
     * @param request "hello", or the fields of the request, each with a bar behind it
     */
    void answer(String request, OutputStream out) throws IOException;
  }

  private final ServerSocket server;
  private final Play play;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<Socket> open = new CopyOnWriteArrayList<>();

  PlayedTws(Play play) throws IOException {
    this.play = play;
    server = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    var _ = Thread.ofPlatform().daemon().name("played-tws").start(this::acceptAll);
  }

  /** Answers with the recorded messages. */
  PlayedTws(Recording recording) throws IOException {
    this((request, out) -> out.write(recording.answer(request)));
  }

  int port() {
    return server.getLocalPort();
  }

  /** All requests so far, of all clients. */
  List<String> requests() {
    return requests;
  }

  /** Fails if a client keeps its connection or its thread. */
  void checkNothingLeft() {
    await()
        .atMost(DEADLINE)
        .untilAsserted(() -> {
          assertThat(open).as("connections that the client left open").isEmpty();
          assertThat(hasReader()).as("a reader still runs").isFalse();
        });
  }

  private boolean hasReader() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("tws-api-" + port()));
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket client = server.accept();
        open.add(client);
        var _ = Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException _) {
      // Closed: the end of the test.
    }
  }

  private void serve(Socket client) {
    try (client) {
      DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
      assertThat(in.readNBytes(4)).isEqualTo("API\0".getBytes(StandardCharsets.US_ASCII));
      assertThat(read(in)).isEqualTo("v100..187");
      play.answer("hello", client.getOutputStream());
      while (true) {
        String request = read(in);
        requests.add(request);
        play.answer(request, client.getOutputStream());
      }
    } catch (IOException _) {
      // The client has gone, or the play ends here.
    } finally {
      var _ = open.remove(client);
    }
  }

  private static String read(DataInputStream in) throws IOException {
    byte[] request = new byte[in.readInt()];
    in.readFully(request);
    return new String(request, StandardCharsets.UTF_8).replace('\0', '|');
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket client : open) {
      client.close();
    }
  }
}
