package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Refuses calls that come too often, as IBKR documents it: ten calls a second, through a gateway or
 * signed, some endpoints less often, and after a breach nothing at all from that address for
 * fifteen minutes. Too many calls for history are refused one by one, as users report it.
 *
 * <p>Any second counts, not only those of the clock. IBKR counts by user name and shuts out
 * addresses; calls without a session count by their address. The daemon, trading clients and the
 * gateway program itself count together. Not known of IBKR, and therefore not punished:
 *
 * <ul>
 *   <li>limits of single endpoints for the program's own calls, such as its {@code /sso/validate}
 *       after each login;
 *   <li>limits of single endpoints across the addresses of a user name;
 *   <li>a second that the program's own calls fill alone;
 *   <li>the parts of the login page, of which a browser loads many at once. An address that is shut
 *       out does not get them either;
 *   <li>calls while the address is shut out: they do not prolong it.
 * </ul>
 *
 * <p>Guarded by the broker's lock.
 */
final class Pacing {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int PER_SECOND = 10;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int HISTORY_PER_MINUTE = 50;

  /** The longer of the two times that IBKR's pages name. */
  private static final Duration PENALTY = Duration.ofMinutes(15);

  /** A call and its time by the clock that the control API does not shift. */
  private record Counted(Call call, Instant at) {}

  /** Whose calls count together; either part is empty where it makes no difference. */
  private record Party(String user, String address) {}

  /** What is remembered of a party. */
  private static final class Window {
    private final Deque<Counted> lastSecond = new ArrayDeque<>();
    private final Deque<Counted> historyOfLastMinute = new ArrayDeque<>();
    private final Map<EndpointLimit, Counted> lastOfEndpoint = new LinkedHashMap<>();
  }

  private final Clock clock;
  private final Faults faults;
  private final Consumer<Breach> breaches;
  private final Map<Party, Window> windows = new LinkedHashMap<>();
  private final Map<String, Instant> shutOutUntil = new LinkedHashMap<>();
  private boolean on = true;
  private int perSecond = PER_SECOND;
  private Duration penalty = PENALTY;
  private int speed = 1;
  private boolean byFault;

  /**
   * @param clock the true time, whatever the broker shows as its own
   * @param breaches is told each one that shuts an address out
   */
  Pacing(Clock clock, Faults faults, Consumer<Breach> breaches) {
    this.clock = clock;
    this.faults = faults;
    this.breaches = breaches;
  }

  /**
   * Counts a call; returns whether it is refused.
   *
   * @param user whose session the call shows
   */
  boolean refuses(Call call, Optional<String> user) {
    Optional<Fault> fault = faults.find(Fault.Kind.PACING);
    if (byFault && fault.isEmpty()) {
      forget();
    }
    byFault = fault.isPresent();
    if (!on && !byFault) {
      return false;
    }
    Instant now = clock.instant();
    if (now.isBefore(shutOutUntil.getOrDefault(call.address(), Instant.MIN))) {
      return true;
    }
    if (!call.ofWebApi()) {
      return false;
    }
    Counted counted = new Counted(call, now);
    Window here = window(new Party(user.orElse(""), call.address()));
    Window everywhere = user.map(name -> window(new Party(name, ""))).orElse(here);
    Optional<Breach> breach =
        tooMany(everywhere.lastSecond, counted, fault.map(Fault::perSecond).orElse(perSecond))
            .or(() -> tooSoon(here, counted));
    if (breach.isEmpty()) {
      return tooMuchHistory(here.historyOfLastMinute, counted);
    }
    shutOut(call.address());
    everywhere.lastSecond.clear();
    here.lastOfEndpoint.clear();
    breaches.accept(breach.get());
    return true;
  }

  private Window window(Party party) {
    return windows.computeIfAbsent(party, _ -> new Window());
  }

  private boolean within(Duration time, Counted former, Counted latest) {
    return latest.at().isBefore(former.at().plus(time.dividedBy(speed)));
  }

  private void shutOut(String address) {
    shutOutUntil.put(address, clock.instant().plus(penalty.dividedBy(speed)));
  }

  private void forget() {
    windows.clear();
    shutOutUntil.clear();
  }

  private boolean tooMuchHistory(Deque<Counted> counted, Counted latest) {
    if (!latest.call().path().equals(MarketDataApi.HISTORY)) {
      return false;
    }
    counted.removeIf(former -> !within(MINUTE, former, latest));
    if (counted.size() >= HISTORY_PER_MINUTE) {
      return true;
    }
    counted.addLast(latest);
    return false;
  }

  private Optional<Breach> tooMany(Deque<Counted> counted, Counted latest, int allowed) {
    counted.addLast(latest);
    while (counted.size() > allowed + 1 || !within(SECOND, counted.getFirst(), latest)) {
      counted.removeFirst();
    }
    List<Call> calls = counted.stream().map(Counted::call).toList();
    boolean filledByProgram = calls.stream().filter(Call::byItself).count() >= allowed;
    return calls.size() <= allowed || filledByProgram
        ? Optional.empty()
        : Optional.of(new Breach(latest.call().address(), allowed + " calls in a second", calls));
  }

  private Optional<Breach> tooSoon(Window window, Counted latest) {
    Call call = latest.call();
    Optional<EndpointLimit> limit = EndpointLimit.of(call);
    if (limit.isEmpty() || call.byItself()) {
      return Optional.empty();
    }
    return Optional.ofNullable(window.lastOfEndpoint.put(limit.get(), latest))
        .filter(former -> within(limit.get().every(), former, latest))
        .map(former ->
            new Breach(call.address(), limit.get().label(), List.of(former.call(), call)));
  }

  /**
   * Changes the limits: {@code on}, {@code perSecond}, {@code penalty}, and {@code speed}, by which
   * all times are divided; {@code "forgive": true} forgets all calls and lets every address in
   * again, and {@code "shutOut": ADDRESS} shuts one out as if it had called too often.
   */
  void change(JsonNode wanted) {
    int calls = wanted.path("perSecond").asInt(perSecond);
    if (calls < 1) {
      throw new BadInputException("perSecond: " + calls + " (expected: 1 or more)");
    }
    int faster = wanted.path("speed").asInt(speed);
    if (faster < 1) {
      throw new BadInputException("speed: " + faster + " (expected: 1 or more)");
    }
    penalty = wanted.has("penalty") ? Json.duration(wanted.get("penalty").asText()) : penalty;
    perSecond = calls;
    speed = faster;
    on = wanted.path("on").asBoolean(on);
    if (wanted.path("forgive").asBoolean(false)) {
      forget();
    }
    String address = wanted.path("shutOut").asText("");
    if (!address.isEmpty()) {
      shutOut(address);
    }
  }

  ObjectNode toJson() {
    ObjectNode node = Json.object();
    node.put("on", on).put("perSecond", perSecond).put("penalty", penalty.toSeconds() + "s");
    node.put("speed", speed);
    ArrayNode shutOut = node.putArray("shutOut");
    shutOutUntil.forEach((address, until) -> {
      if (clock.instant().isBefore(until)) {
        shutOut.addObject().put("address", address).put("until", until.toString());
      }
    });
    return node;
  }
}
