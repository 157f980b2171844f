package io.understudy.node.supervisor.played;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The three requests of Docker's API that list, inspect and follow containers. As Go's server does,
 * it answers HTTP/1.0 without chunks, and closes the connection.
 */
final class PlayedDockerSocket implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern LIMIT = Pattern.compile("\\?limit=(\\d+)&");
  private static final Pattern INSPECT = Pattern.compile("/containers/(.+)/json");

  private record Follower(SocketChannel channel, List<String> actions) {}

  private final PlayedDocker docker;
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Follower> followers = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final AtomicInteger listings = new AtomicInteger();
  private final AtomicInteger inspections = new AtomicInteger();
  private volatile boolean refusesFollowers;
  private volatile boolean listingsFail;

  PlayedDockerSocket(PlayedDocker docker, Path path) throws IOException {
    this.docker = docker;
    server.bind(UnixDomainSocketAddress.of(path));
    threads.execute(this::accept);
  }

  int followers() {
    return followers.size();
  }

  int listings() {
    return listings.get();
  }

  int inspections() {
    return inspections.get();
  }

  void failListings() {
    listingsFail = true;
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel channel = server.accept();
        threads.execute(() -> answer(channel));
      }
    } catch (IOException _) {
      // The test is over.
    }
  }

  private void answer(SocketChannel channel) {
    try {
      String request = new BufferedReader(Channels.newReader(channel, UTF_8)).readLine();
      docker.requests.pass(() -> {});
      if (request == null
          || docker.isDown()
          || !answer(channel, URLDecoder.decode(request.split(" ", -1)[1], UTF_8))) {
        channel.close();
      }
    } catch (IOException _) {
      close(channel);
    } catch (RuntimeException | AssertionError e) {
      failures.add(e);
    }
  }

  /** Returns whether the connection stays open. */
  private boolean answer(SocketChannel channel, String target) throws IOException {
    Matcher inspect = INSPECT.matcher(target);
    if (inspect.matches()) {
      inspections.incrementAndGet();
      Optional<JsonNode> shown = docker.find(inspect.group(1)).map(docker::inspected);
      docker.inspections.pass(() -> {});
      send(channel, head(shown.isPresent() ? 200 : 404) + shown.map(String::valueOf).orElse("{}"));
      return false;
    }
    JsonNode filters = JSON.readTree(target.replaceFirst(".*filters=", ""));
    if (target.startsWith("/containers/json?")) {
      listings.incrementAndGet();
      send(
          channel,
          listingsFail
              ? head(500) + "{\"message\": \"context deadline exceeded\"}"
              : head(200) + list(filters, target));
      return false;
    }
    assertThat(target).as("a request that is played").startsWith("/events?");
    synchronized (followers) {
      if (refusesFollowers) {
        return false;
      }
      send(channel, head(200));
      followers.add(
          new Follower(
              channel, filters.required("event").valueStream().map(JsonNode::asText).toList()));
    }
    return true;
  }

  /** A container must have all labels. */
  private JsonNode list(JsonNode filters, String target) {
    ArrayNode listed = JSON.createArrayNode();
    JsonNode labels = filters.required("label");
    boolean onlyNew = filters.at("/status/0").asText().equals("created");
    Matcher limit = LIMIT.matcher(target);
    (onlyNew ? docker.created() : docker.containers)
        .stream()
            .filter(container -> onlyNew || target.contains("?all=1&") || container.runs())
            .filter(container ->
                labels.valueStream().map(JsonNode::asText).allMatch(container::hasLabel))
            .limit(limit.find() ? Long.parseLong(limit.group(1)) : Long.MAX_VALUE)
            .map(PlayedContainer::inspected)
            .forEach(shown ->
                listed
                    .addObject()
                    .put("Id", shown.path("Id").asText())
                    .put("State", shown.at("/State/Status").asText())
                    .set("Labels", shown.at("/Config/Labels")));
    return listed;
  }

  private static String head(int status) {
    return "HTTP/1.0 " + status + " -\r\nContent-Type: application/json\r\n\r\n";
  }

  private static void send(SocketChannel channel, String text) throws IOException {
    Channels.newOutputStream(channel).write(text.getBytes(UTF_8));
  }

  /** A Docker that hangs reports nothing. */
  void report(String action, String id, JsonNode labels) {
    Instant now = Instant.now();
    ObjectNode event = JSON.createObjectNode().put("Type", "container").put("Action", action);
    event.put("timeNano", now.getEpochSecond() * 1_000_000_000L + now.getNano());
    event.putObject("Actor").put("ID", id).set("Attributes", labels);
    synchronized (followers) {
      for (Follower follower : docker.requests.hasBegun() ? List.<Follower>of() : followers) {
        try {
          if (follower.actions.contains(action)) {
            send(follower.channel, event + "\n");
          }
        } catch (IOException _) {
          followers.remove(follower);
          close(follower.channel);
        }
      }
    }
  }

  /** Ends each stream of events, as Docker's end does. */
  void hangUp() {
    synchronized (followers) {
      followers.forEach(follower -> close(follower.channel));
      followers.clear();
    }
  }

  /**
   * Returns when each follower has dealt with all events so far. It reads one line after the other,
   * and these blank lines are more than the buffers between the two can hold.
   */
  void flush() {
    synchronized (followers) {
      for (Follower follower : followers) {
        try {
          int kibibytes =
              4 * follower.channel.getOption(StandardSocketOptions.SO_SNDBUF) / 1_024 + 64;
          send(follower.channel, (" ".repeat(1_023) + "\n").repeat(kibibytes));
        } catch (IOException _) {
          // That agent has ended.
        }
      }
    }
  }

  void hangUpDuring(Runnable change) {
    refusesFollowers = true;
    hangUp();
    change.run();
    refusesFollowers = false;
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.close();
    hangUp();
    assertThat(failures).isEmpty();
  }
}
