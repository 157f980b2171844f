package io.understudy.simulator.desktop;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.simulator.broker.OneTimeCodes;
import io.understudy.simulator.gateway.PresenceLink;
import io.understudy.simulator.tws.ApiFault;
import io.understudy.simulator.tws.ApiServer;
import io.understudy.simulator.tws.OrderIds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The stand-in of an image like ib-gateway-docker: IB Gateway together with a tool that logs it in,
 * without windows. As IBC 3.24 does, it begins again after a fault of IBKR and after its daily
 * restart, takes a lost session back, and answers an existing session by its setting. After a wrong
 * password, a lock or a missed notification, it does nothing more. As in the image, a proxy holds
 * the port all the time.
 *
 * <p>It reads the image's variables, and {@code TWOFACTOR_CODE} of ibg-controller. Its own are
 * {@code SIMULATOR_BROKER}, {@code SIMULATOR_NAME}, {@code SIMULATOR_PORT}, {@code
 * SIMULATOR_START_SECONDS} for the time that IB Gateway needs to show its form, and {@code
 * SIMULATOR_ORDERS}, a file with orders for the next start.
 */
public final class LoginTool {
  private static final Duration POLL = Duration.ofMillis(200);

  /** A real tool was reported to need 10 to 13 s for each start of IB Gateway. */
  private static final Duration NEW_START = Duration.ofSeconds(11);

  private final Map<String, String> variables;
  private final BrokerLink link;
  private final OrderIds ids = OrderIds.inMemory();
  private volatile Optional<ApiServer> api = Optional.empty();
  private volatile ApiFault fault = ApiFault.NONE;
  private volatile boolean unknownWindow;
  private volatile boolean restartDue;

  private LoginTool(Map<String, String> variables) {
    this.variables = variables;
    this.link =
        new BrokerLink(URI.create(get("SIMULATOR_BROKER")), get("SIMULATOR_NAME"), "127.0.0.1");
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    new LoginTool(System.getenv()).run();
    System.exit(0);
  }

  private String get(String name) {
    return variables.getOrDefault(name, "");
  }

  private void run() throws IOException, InterruptedException {
    ServerSocket proxy = new ServerSocket(Integer.parseInt(get("SIMULATOR_PORT")));
    var _ = Thread.ofPlatform().daemon().name("proxy").start(() -> accept(proxy));
    Path orders = Path.of(get("SIMULATOR_ORDERS"));
    if (Files.isRegularFile(orders)) {
      Files.readAllLines(orders).forEach(this::obey);
      Files.delete(orders);
    }
    new PresenceLink(URI.create(get("SIMULATOR_BROKER")), link::headers, this::obey).start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::logOut, "log-out"));
    Duration start = Duration.ofSeconds(Long.parseLong("0" + get("SIMULATOR_START_SECONDS")));
    Thread.sleep(start);
    String token = "";
    while (true) {
      try {
        JsonNode opened = token.isEmpty() ? logIn() : link.open("token", token);
        if (!takeSession(opened) || !serve()) {
          return;
        }
        token = restartDue ? link.close(true).path("token").asText() : "";
      } catch (IOException e) {
        System.out.println("Login failed, cold restart in progress: " + e.getMessage());
        token = "";
      }
      restartDue = false;
      Thread.sleep(Collections.max(List.of(NEW_START, start)));
    }
  }

  private JsonNode logIn() throws IOException, InterruptedException {
    while (unknownWindow) {
      Thread.sleep(POLL);
    }
    String file = get("TWS_PASSWORD_FILE");
    String password =
        file.isEmpty() ? get("TWS_PASSWORD") : Files.readString(Path.of(file)).strip();
    String paper = Boolean.toString(!get("TRADING_MODE").equals("live"));
    JsonNode answer =
        link.login(
            Map.of(
                "ACTION",
                "LOGIN",
                "user",
                get("TWS_USERID"),
                "password",
                password,
                "paper",
                paper));
    if (answer.path("state").asText().equals("code")) {
      String code = OneTimeCodes.at(get("TWOFACTOR_CODE"), Instant.now());
      answer =
          link.login(
              Map.of("ACTION", "CODE", "loginId", answer.path("loginId").asText(), "code", code));
    }
    String id = answer.path("loginId").asText();
    boolean notified = answer.path("state").asText().equals("push");
    while (answer.path("state").asText().equals("push")) {
      Thread.sleep(POLL);
      answer = link.login(Map.of("ACTION", "POLL", "loginId", id, "by", "program"));
    }
    if (!answer.path("state").asText().equals("finished")) {
      String outcome = answer.path("outcome").asText(answer.path("state").asText());
      if (notified || outcome.matches("bad-credentials|spurious|locked")) {
        System.out.println("The login waits at a window: " + outcome);
        Thread.sleep(Long.MAX_VALUE);
      }
      throw new IOException(outcome);
    }
    return link.open("loginId", answer.path("loginId").asText());
  }

  /**
   * A new login goes on once beside another session, unless it is secondary or waits for a user.
   */
  private boolean takeSession(JsonNode opened) throws IOException {
    return !isRefused(opened)
        || (action().startsWith("primary") && !isRefused(link.call("continue")));
  }

  private static boolean isRefused(JsonNode state) {
    return state.path("state").asText().equals("refused");
  }

  private String action() {
    return get("EXISTING_SESSION_DETECTED_ACTION");
  }

  /** Returns whether the tool goes on, with a new start of the gateway. */
  private boolean serve() throws IOException, InterruptedException {
    boolean readOnly = get("READ_ONLY_API").equals("yes");
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (ApiServer opened =
        ApiServer.open(
            new ApiServer.Settings(any, 200, readOnly, true, 32, _ -> true), link, ids)) {
      String master = get("TWS_MASTER_CLIENT_ID");
      opened.setMasterClient(
          master.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(master)));
      opened.setFault(fault);
      api = Optional.of(opened);
      String state = "";
      while (!restartDue && !state.matches("ended|yielded")) {
        Thread.sleep(POLL);
        state = keepSession();
      }
      return !state.equals("yielded");
    } finally {
      api = Optional.empty();
    }
  }

  private String keepSession() {
    try {
      String state = link.call("look").path("state").asText();
      if (state.equals("taken")) {
        var _ = link.call("relogin");
      } else if (state.matches("asked|refused")) {
        boolean keeps = action().equals("primary");
        var _ = link.call(keeps ? "continue" : "yield");
        return keeps ? state : "yielded";
      }
      return state;
    } catch (IOException _) {
      // The API's clients learn of it; the gateway waits until IBKR is back.
      return "";
    }
  }

  private void logOut() {
    try {
      if (link.loggedIn()) {
        var _ = link.close(false);
      }
    } catch (IOException e) {
      System.err.println("The logout was not confirmed: " + e.getMessage());
    }
  }

  /** Those of {@link Orders} that make sense without windows. */
  private void obey(String order) {
    List<String> words = List.of(order.split(" ", 2));
    switch (words.getFirst()) {
      case "api" -> {
        fault = ApiFault.parse(words.getLast()).orElse(fault);
        api.ifPresent(open -> open.setFault(fault));
      }
      case "lose-answer" -> api.ifPresent(ApiServer::loseAnswer);
      case "at-login" -> unknownWindow = true;
      case "dismiss" -> unknownWindow = false;
      case "restart" -> restartDue = true;
      default -> System.err.println("Ignored an unknown order: " + order);
    }
  }

  private void accept(ServerSocket proxy) {
    try {
      while (true) {
        Socket client = proxy.accept();
        var _ = Thread.ofVirtual().start(() -> forward(client));
      }
    } catch (IOException e) {
      System.err.println("The proxy has ended: " + e.getMessage());
    }
  }

  private void forward(Socket client) {
    Optional<ApiServer> open = api;
    try (client) {
      if (open.isPresent()) {
        Socket inner = new Socket(InetAddress.getLoopbackAddress(), open.get().port());
        var _ = Thread.ofVirtual().start(() -> copy(inner, client));
        copy(client, inner);
      }
    } catch (IOException _) {
      // The client sees the end of its connection, as it does behind socat.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      var _ = from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // Either side has left.
    }
  }
}
