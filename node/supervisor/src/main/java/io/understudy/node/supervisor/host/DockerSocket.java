package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Json;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads from Docker's API, because each run of the program {@code docker} costs as much as fifty
 * requests. It speaks HTTP/1.0, so an answer has no chunks, and ends with its connection.
 */
public final class DockerSocket {
  private static final int ANSWER_MAX = 8 << 20;
  private static final String UNIX = "unix://";

  private final Path path;

  private DockerSocket(Path path) {
    this.path = path;
  }

  /** Empty if {@code DOCKER_HOST} names no socket. */
  public static Optional<DockerSocket> find() {
    return Optional.of(System.getenv().getOrDefault("DOCKER_HOST", UNIX + "/var/run/docker.sock"))
        .filter(host -> host.startsWith(UNIX))
        .map(host -> Path.of(host.substring(UNIX.length())))
        .filter(Files::exists)
        .map(DockerSocket::new);
  }

  /**
   * The labels of each container that has all of these, by its id.
   *
   * @param all also those that neither run, are paused nor restart
   */
  Map<String, Map<String, String>> list(List<String> labels, boolean all, Duration end)
      throws IOException {
    return list((all ? "all=1&" : "") + "filters=" + filter(Map.of("label", labels)), end);
  }

  /** The same for the newest containers that Docker does not show as started yet. */
  Map<String, Map<String, String>> listCreated(List<String> labels, int limit, Duration end)
      throws IOException {
    String filter = filter(Map.of("label", labels, "status", List.of("created")));
    return list("limit=" + limit + "&filters=" + filter, end);
  }

  private Map<String, Map<String, String>> list(String query, Duration end) throws IOException {
    Json listed =
        get("/containers/json?" + query, end).orElseThrow(() -> new IOException("no list"));
    Map<String, Map<String, String>> found = new LinkedHashMap<>();
    listed
        .items()
        .forEach(each -> found.put(each.get("Id").text(), Container.labelsOf(each.get("Labels"))));
    return found;
  }

  /** Empty if the container is gone. This waits for a start of it that is under way. */
  Optional<Json> inspect(String id, Duration end) throws IOException {
    return get("/containers/" + id + "/json", end);
  }

  private static String filter(Map<String, List<String>> conditions) {
    JsonObject filter = new JsonObject();
    conditions.forEach((key, values) -> filter.add(key, Json.arrayOf(values)));
    return URLEncoder.encode(filter.toString(), UTF_8);
  }

  private Optional<Json> get(String target, Duration end) throws IOException {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        Selector selector = Selector.open()) {
      // A hung Docker accepts nothing, and a blocking call would wait once its backlog is full.
      channel.configureBlocking(false);
      request(channel, target);
      channel.register(selector, SelectionKey.OP_READ);
      ByteBuffer bytes = ByteBuffer.allocate(8_192);
      for (int count = 0; count >= 0; count = channel.read(bytes.clear())) {
        received.write(bytes.array(), 0, count);
        if (Clocks.hasPassed(end) || received.size() > ANSWER_MAX) {
          throw new IOException("no whole answer in time");
        }
        if (count == 0) {
          selector.select(Math.max(1, Clocks.until(end).toMillis()));
        }
      }
    }
    String answer = received.toString(UTF_8);
    if (hasStatus(answer, 404)) {
      return Optional.empty();
    }
    Optional<Json> body = Json.parse(answer.substring(answer.indexOf("\r\n\r\n") + 1));
    if (!hasStatus(answer, 200) || body.isEmpty()) {
      throw new IOException("a refusal, or no JSON");
    }
    return body;
  }

  private void request(SocketChannel channel, String target) throws IOException {
    ByteBuffer request = UTF_8.encode("GET " + target + " HTTP/1.0\r\nHost: docker\r\n\r\n");
    if (!channel.connect(UnixDomainSocketAddress.of(path))
        || channel.write(request) < request.limit()) {
      throw new IOException("the request was not taken");
    }
  }

  private static boolean hasStatus(String answer, int status) {
    return answer.startsWith("HTTP/1.") && answer.startsWith(" " + status, "HTTP/1.0".length());
  }

  /**
   * Passes events on until Docker ends the stream.
   *
   * @param accepted runs once Docker has taken the request
   */
  public void follow(Runnable accepted, Consumer<DockerEvent> listener) throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      // Docker subscribes only after it has answered, and repeats what lies between.
      Instant since = Instant.now();
      request(
          channel,
          "/events?since="
              + since.getEpochSecond()
              + "."
              + Long.toString(1_000_000_000L + since.getNano()).substring(1)
              + "&filters="
              + filter(Map.of("event", DockerEvent.FOLLOWED)));
      BufferedReader lines = new BufferedReader(Channels.newReader(channel, UTF_8));
      if (!hasStatus(String.valueOf(lines.readLine()), 200)) {
        throw new IOException("a refusal");
      }
      accepted.run();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("{")) {
          Json.parse(line).map(DockerEvent::parse).ifPresent(listener);
        }
      }
    }
  }
}
