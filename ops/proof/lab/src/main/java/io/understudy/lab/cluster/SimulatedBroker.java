package io.understudy.lab.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The broker that stands in for IBKR, as its own process: controlled and queried over its control
 * interface.
 */
public final class SimulatedBroker {
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
  private static final JsonMapper JSON = new JsonMapper();

  private final Optional<LabProcess> process;
  private final URI uri;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(CALL_LIMIT).build();

  private SimulatedBroker(Optional<LabProcess> process, URI uri) {
    this.process = process;
    this.uri = uri;
  }

  /** One that was started elsewhere. */
  public static SimulatedBroker running(URI uri) {
    return new SimulatedBroker(Optional.empty(), uri);
  }

  static SimulatedBroker launch(
      LabProcesses processes, Host host, Installation installation, Path directory, String users) {
    int port = FreePorts.next();
    Path usersFile = PrivateFiles.write(directory.resolve("broker-users.json"), users);
    ImmutableList<String> command =
        JavaCommand.of("-Xmx160m")
            .program(
                installation,
                Installation.BROKER,
                "io.understudy.simulator.BrokerMain",
                "--host",
                host.address(),
                "--port",
                Integer.toString(port),
                "--users",
                usersFile.toString(),
                "--events",
                BrokerJournal.file(directory).toString());
    LabProcess process =
        processes.start("the simulated broker", host, command, directory.resolve("broker.log"));
    return new SimulatedBroker(
        Optional.of(process), URI.create("http://" + host.address() + ":" + port));
  }

  public void awaitReady() {
    if (process.isPresent()) {
      process.orElseThrow().awaitReady(START_LIMIT, this::answers);
    } else if (!Waiting.until(START_LIMIT, this::answers)) {
      throw new LabException("The simulated broker does not answer at " + uri);
    }
  }

  public URI uri() {
    return uri;
  }

  /** What it saw and counted so far. */
  public JsonNode report() {
    return call("GET", "report", "");
  }

  /** Whether it enforces IBKR's request limits. */
  boolean limitsRequests() {
    return call("GET", "limits", "").path("on").asBoolean();
  }

  /** The numbers of all orders that it has of the user, by the ids that the client gave them. */
  public ImmutableListMultimap<String, String> orders(String user) {
    return call("GET", "orders/" + user, "")
        .valueStream()
        .collect(
            ImmutableListMultimap.toImmutableListMultimap(
                order -> order.path("order_ref").asText(),
                order -> order.path("orderId").asText()));
  }

  /** The user's {@code positions}, {@code orders} and {@code executions}, at one moment. */
  public JsonNode book(String user) {
    return call("GET", "book/" + user, "");
  }

  /** Keeps so many of the newest orders and executions, and returns the others as a book. */
  public JsonNode archive(String user, int kept) {
    return call("POST", "archive/" + user, "{\"keep\": %d}".formatted(kept));
  }

  /** Fills so much of the order with that permanent id. */
  public void fill(String user, long order, int quantity) {
    var _ =
        call(
            "POST",
            "fills/" + user,
            "{\"orderId\": %d, \"quantity\": %d}".formatted(order, quantity));
  }

  /** The account's owner sells without a trading program. */
  public void sellByHand(String user, int conid, int quantity) {
    var _ =
        call(
            "POST",
            "manual-trades/" + user,
            "{\"conid\": %d, \"quantity\": %d}".formatted(conid, -quantity));
  }

  /** Changes a position without an execution; the body is JSON, as the simulator describes it. */
  public void adjust(String user, String change) {
    var _ = call("POST", "adjustments/" + user, change);
  }

  /** IB Gateway no longer lists the user's executions so far. */
  public void passMidnight(String user) {
    var _ = call("POST", "midnight/" + user, "{}");
  }

  /** The user's logins to the Web API end, and IB Gateway's next restart needs a whole login. */
  public void endWeek(String user) {
    var _ = call("POST", "end-of-week/" + user, "{}");
    var _ = call("POST", "end-of-day/" + user, "{}");
  }

  public boolean hasLockedAnyUser() {
    return call("GET", "users", "").findValuesAsText("locked").contains("true");
  }

  /** Replaces the positions of an account; the body is a JSON array as in the users file. */
  public void setPositions(String user, String account, String positions) {
    var _ = call("POST", "positions/" + user + "/" + account, positions);
  }

  /** Forgets the user's failed logins. */
  public void forgive(String user) {
    var _ = call("POST", "users/" + user, "{\"unlock\": true, \"resetBudget\": true}");
  }

  /**
   * Changes fields of the user; the body is JSON, as the simulator's documentation describes it.
   */
  public void change(String user, String fields) {
    var _ = call("POST", "users/" + user, fields);
  }

  /** The owner confirms the login on the phone. Returns whether one was waiting. */
  @CanIgnoreReturnValue
  public boolean tap(String user) {
    return call("POST", "push/" + user + "/approve", "").path("approved").asBoolean();
  }

  /** Its clock is ahead of all others by that much. */
  public void shiftClock(Duration offset) {
    var _ =
        call(
            "POST",
            "clock",
            JSON.createObjectNode().put("offset", offset.toSeconds() + "s").toString());
  }

  /** Adds a fault, as the simulator's documentation describes them. */
  public void addFault(String fault) {
    var _ = call("POST", "faults", fault);
  }

  /** Whether a fault of that kind is in force, and not used up. */
  public boolean hasFault(String kind) {
    return call("GET", "faults", "").findValuesAsText("kind").contains(kind);
  }

  public void removeFaults(String kind) {
    var _ = call("DELETE", "faults/" + kind, "");
  }

  public void removeFaults() {
    var _ = call("DELETE", "faults", "");
  }

  /** Whether the user has confirmed, on IBKR's website, that users log in from a node's address. */
  public void confirmAddress(String node, boolean confirmed) {
    var _ =
        call(
            "POST",
            "addresses",
            JSON.createObjectNode().put("address", node).put("confirmed", confirmed).toString());
  }

  /** Makes the gateway program of a node itself misbehave, for example {@code hang}. */
  public void tellGateway(String node, String fault) {
    var _ =
        call(
            "POST",
            "gateways",
            JSON.createObjectNode().put("source", node).put("fault", fault).toString());
  }

  /** IB Gateway ends as for its daily restart, perhaps before it has answered. */
  public void restartGateway(String node) {
    try {
      tellGateway(node, "restart");
    } catch (LabException e) {
      if (!String.valueOf(e.getMessage()).contains("no gateway is present")) {
        throw e;
      }
    }
  }

  /** Somebody takes the brokerage session of the user on another device. */
  public void logInElsewhere(String user) {
    var _ = call("POST", "third-party-login/" + user, "{\"kind\": \"tws\"}");
  }

  public void logOutElsewhere(String user) {
    var _ = call("POST", "third-party-logout/" + user, "{}");
  }

  /** That person leaves. A gateway that has taken the session back keeps it. */
  public void leaveElsewhere(String user) {
    var _ = call("POST", "third-party-logout/" + user, "{\"ifHeld\": true}");
  }

  private boolean answers() {
    try {
      return send("GET", "report", "").statusCode() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  private JsonNode call(String method, String path, String body) {
    try {
      HttpResponse<String> response = send(method, path, body);
      if (response.statusCode() != 200) {
        throw new LabException(
            "The simulated broker answered " + path + " with " + response.body());
      }
      return JSON.readTree(response.body());
    } catch (IOException e) {
      throw new LabException(
          "The simulated broker does not answer " + path + process.map(LabProcess::last).orElse(""),
          e);
    }
  }

  private HttpResponse<String> send(String method, String path, String body) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(uri().resolve("/simulator/" + path))
            .timeout(CALL_LIMIT)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("Interrupted", e);
    }
  }
}
