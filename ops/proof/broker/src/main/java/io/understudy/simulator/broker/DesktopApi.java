package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.HttpRequest;
import io.understudy.simulator.http.HttpResponse;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * What the stand-in of IB Gateway asks IBKR for once its user has passed the {@link LoginService}.
 * This protocol is the simulator's own; the real one is not known.
 *
 * <p>{@code POST /simulator/desktop/VERB} with a JSON object that holds the {@code session}; {@code
 * open} gets a {@code loginId} or the {@code token} of a restart instead. Each answer says how the
 * session stands, see {@link DesktopSessions}, and {@code sync} adds what the username owns, unless
 * the program already has that {@code revision}.
 *
 * <p>Guarded by the broker's lock.
 */
final class DesktopApi {
  static final String PREFIX = "/simulator/desktop/";

  /** Requests that only read, as those of the Web API below {@code /portfolio} do. */
  private static final Set<String> READING =
      Set.of("reqPositions", "reqAccountSummary", "reqAccountUpdates");

  private final Clock clock;
  private final Faults faults;
  private final Judge judge;
  private final Report report;
  private final LoginService loginDesk;
  private final DesktopSessions sessions;
  private final RestartTokens tokens = new RestartTokens();
  private final int loginPort;
  private final DesktopOrders orders;

  DesktopApi(
      Clock clock,
      Faults faults,
      Judge judge,
      Report report,
      LoginService loginDesk,
      BrokerageSessions desk,
      int loginPort) {
    this.loginPort = loginPort;
    this.clock = clock;
    this.faults = faults;
    this.judge = judge;
    this.report = report;
    this.loginDesk = loginDesk;
    this.sessions = new DesktopSessions(desk, judge);
    this.orders = new DesktopOrders(judge);
  }

  RestartTokens tokens() {
    return tokens;
  }

  HttpResponse answer(HttpRequest request) {
    try {
      ObjectNode body = Json.parseObject(request.text());
      String verb = request.path().substring(PREFIX.length());
      String source = Sources.of(request, Optional.empty());
      if (verb.equals("peek")) {
        return loginDesk
            .userOf(body.path("loginId").asText(""))
            .map(user -> HttpResponse.json(200, sessions.peek(user)))
            .orElseGet(() -> problem(404, "unknown login"));
      }
      if (verb.equals("open")) {
        String address = body.path("address").asText(request.remote().getHostAddress());
        return open(body, source, address);
      }
      return sessions
          .find(body.path("session").asText(""))
          .map(session -> act(verb, body, session))
          .orElseGet(() -> HttpResponse.json(200, Json.object().put("state", "ended")));
    } catch (BadInputException e) {
      return problem(400, String.valueOf(e.getMessage()));
    }
  }

  private HttpResponse open(ObjectNode body, String source, String address) {
    Instant now = clock.instant();
    if (faults.active(Fault.Kind.OUTAGE)) {
      return problem(503, "servers not ready");
    }
    String token = body.path("token").asText("");
    Optional<User> user =
        token.isEmpty()
            ? loginDesk.dispatch(body.path("loginId").asText("")).map(LoginAttempt::user)
            : tokens.redeem(token, now).filter(known -> !known.lockedAt(now));
    if (user.isEmpty()) {
      return problem(403, token.isEmpty() ? "the login is not finished" : "the token has expired");
    }
    if (token.isEmpty()) {
      tokens.loggedIn(user.get(), now);
    } else {
      report.login(now, user.get().name(), source, "restarted");
    }
    journal("open", user.get().name(), source, now);
    DesktopSessions.Desktop opened = sessions.open(user.get(), source, address, now);
    return HttpResponse.json(
        200,
        sessions
            .toJson(opened)
            .put("session", opened.id())
            .put("loginPort", loginPort)
            .put("user", user.get().name())
            .put("paper", user.get().paper()));
  }

  private HttpResponse act(String verb, ObjectNode body, DesktopSessions.Desktop desktop) {
    Instant now = clock.instant();
    desktop.session().touch(now);
    if (faults.active(Fault.Kind.OUTAGE)) {
      sessions.cutOff(desktop);
      if (verb.equals("relogin") || verb.equals("continue")) {
        return problem(503, "servers not ready");
      }
    } else if (!faults.away()) {
      sessions.recover(desktop, now);
    }
    if (!verb.equals("sync") && !verb.equals("look")) {
      journal(verb, desktop.session().user().name(), desktop.session().source(), now);
    }
    switch (verb) {
      case "sync" -> {
        return sync(body, desktop, now);
      }
      case "look" -> {}
      case "continue" -> sessions.goOn(desktop, now);
      case "relogin" -> sessions.relogin(desktop, now);
      case "yield" -> sessions.giveUp(desktop, now);
      case "close" -> {
        return close(body, desktop, now);
      }
      case "place", "change" -> {
        return place(body, desktop, now);
      }
      case "cancel" -> {
        return cancel(body, desktop, now);
      }
      default -> throw new BadInputException("unknown: " + verb);
    }
    return HttpResponse.json(200, sessions.toJson(desktop));
  }

  private void journal(String verb, String user, String source, Instant now) {
    report.event(
        "desktop", now, Json.object().put("verb", verb).put("user", user).put("source", source));
  }

  /** A client's request names itself in {@code use}; without one the program asks on its own. */
  private HttpResponse sync(ObjectNode body, DesktopSessions.Desktop desktop, Instant now) {
    String use = body.path("use").asText("");
    if (!use.isEmpty()) {
      used(desktop, use, now);
      journal(use, desktop.session().user().name(), desktop.session().source(), now);
    }
    User user = desktop.session().user();
    ObjectNode answer = sessions.toJson(desktop);
    answer.put("connected", connected(desktop));
    answer.put("time", now.toEpochMilli()).put("lag", faults.lag().toMillis());
    answer.put("user", user.name()).put("paper", user.paper());
    faults.labels().forEach(answer.putArray("faults")::add);
    ObjectNode owned = user.holdings().snapshot();
    if (!owned.path("revision").equals(body.path("revision"))) {
      answer.setAll(owned);
    }
    return HttpResponse.json(200, answer);
  }

  private void used(DesktopSessions.Desktop desktop, String what, Instant now) {
    SsoSession session = desktop.session();
    boolean use = !READING.contains(what);
    judge.clientCalled(session.user().name(), session.source(), what, use, now);
  }

  /** Whether IBKR can be reached: faults without a path, and reset windows, cut the line. */
  private boolean connected(DesktopSessions.Desktop desktop) {
    return !faults.away() && faults.takeFor(PREFIX, PREFIX, desktop.session().source()).isEmpty();
  }

  private HttpResponse close(ObjectNode body, DesktopSessions.Desktop desktop, Instant now) {
    ObjectNode answer = Json.object().put("state", "ended");
    if (body.path("restart").asBoolean(false)) {
      answer.put("token", tokens.issue(desktop.session().user(), now));
    }
    report.count(Report.Counter.LOGOUTS);
    sessions.close(desktop);
    return HttpResponse.json(200, answer);
  }

  private HttpResponse place(ObjectNode body, DesktopSessions.Desktop desktop, Instant now) {
    used(desktop, "placeOrder", now);
    if (!desktop.holds() || !connected(desktop)) {
      return problem(409, "no session");
    }
    int permId = body.path("orderId").asInt();
    if (permId == 0) {
      permId = orders.place(desktop.session(), body.path("order"), now);
    } else {
      orders.change(desktop.session(), permId, body.path("order"), now);
    }
    return HttpResponse.json(200, Json.object().put("orderId", permId));
  }

  private HttpResponse cancel(ObjectNode body, DesktopSessions.Desktop desktop, Instant now) {
    used(desktop, "cancelOrder", now);
    Optional<ObjectNode> order =
        OrderRows.find(desktop.session().user().holdings().orders(), body.path("orderId").asInt());
    boolean works =
        desktop.holds()
            && connected(desktop)
            && order.filter(OrderRows::canBeCancelled).isPresent();
    if (works) {
      OrderRows.cancel(order.orElseThrow());
    }
    return HttpResponse.json(200, Json.object().put("cancelled", works));
  }

  private static HttpResponse problem(int status, String text) {
    return HttpResponse.json(status, Json.object().put("error", text));
  }
}
