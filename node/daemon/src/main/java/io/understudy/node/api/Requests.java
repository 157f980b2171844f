package io.understudy.node.api;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.protobuf.Timestamp;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.wire.ProhibitionMessages;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.ReconcileRequest;
import io.understudy.v1.ResetHighWaterMarksRequest;
import io.understudy.v1.SetAutomationRequest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks the fields of a request and converts it into a command. Pure; the core checks everything
 * else.
 *
 * @param gateways the existing ones
 */
record Requests(ImmutableSortedSet<GatewayId> gateways) {
  static final int REASON_MAX = 500;
  static final int ACCEPT_MAX = 200;
  private static final int ACCEPT_ID_MAX = 200;
  private static final int CODE_MAX = 16;
  private static final int OVERRULE_MAX = 20;
  private static final int OVERRULE_CODE_MAX = 64;
  private static final Pattern REQUEST_ID = Pattern.compile("[\\x21-\\x7e]{1,64}");
  private static final CharMatcher CONTROL = CharMatcher.javaIsoControl();

  /** Whether a command needs a reason. A dry run never does. */
  enum ReasonRule {
    REQUIRED,
    OPTIONAL
  }

  Command login(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.Login(meta(request, caller, ReasonRule.REQUIRED));
  }

  Command logout(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.Logout(meta(request, caller, ReasonRule.REQUIRED));
  }

  Command haltTrading(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.HaltTrading(meta(request, caller, ReasonRule.REQUIRED));
  }

  Command resumeTrading(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.ResumeTrading(meta(request, caller, ReasonRule.REQUIRED));
  }

  Command unlockLogins(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.UnlockLogins(
        meta(request, caller, ReasonRule.REQUIRED), request.getBeyondCap());
  }

  Command startEngine(MutationRequest request, ApiCaller caller) throws RefusedException {
    return new Command.StartEngine(
        meta(request, caller, ReasonRule.REQUIRED), request.getEmptyState());
  }

  Command resetMarks(ResetHighWaterMarksRequest request, ApiCaller caller) throws RefusedException {
    int account = limit("account", request.getAccount(), 0, HighWaterMarks.ACCOUNTS_MAX);
    return new Command.ResetMarks(
        meta(request.getMutation(), caller, ReasonRule.REQUIRED),
        account == 0 ? Optional.empty() : Optional.of(account));
  }

  Command failover(FailoverRequest request, ApiCaller caller) throws RefusedException {
    Command.Meta meta = meta(request.getMutation(), caller, ReasonRule.REQUIRED);
    Optional<NodeId> target =
        request.getTarget().isEmpty()
            ? Optional.empty()
            : Optional.of(node("target", request.getTarget()));
    checkOverrule("overrule", request.getOverruleList());
    return new Command.Failover(
        meta, target, request.getForce(), ImmutableList.copyOf(request.getOverruleList()));
  }

  static void checkOverrule(String field, List<String> codes) throws RefusedException {
    check(
        codes.size() <= OVERRULE_MAX
            && codes.stream().allMatch(code -> code.length() <= OVERRULE_CODE_MAX),
        field,
        "%s: too much (expected: at most %d codes of checks)".formatted(field, OVERRULE_MAX));
  }

  Command reconcile(ReconcileRequest request, ApiCaller caller) throws RefusedException {
    ImmutableList<String> accept = ImmutableList.copyOf(request.getAcceptList());
    check(
        accept.size() <= ACCEPT_MAX,
        "accept",
        "accept: " + accept.size() + " ids (expected: at most " + ACCEPT_MAX + ")");
    for (String id : accept) {
      check(
          !id.isBlank() && id.length() <= ACCEPT_ID_MAX && CONTROL.matchesNoneOf(id),
          "accept",
          "accept: an id is empty, too long or not printable (expected: ids of discrepancies)");
    }
    ReasonRule rule = accept.isEmpty() ? ReasonRule.OPTIONAL : ReasonRule.REQUIRED;
    return new Command.Reconcile(meta(request.getMutation(), caller, rule), accept);
  }

  Command setAutomation(SetAutomationRequest request, ApiCaller caller) throws RefusedException {
    ReasonRule rule = request.getPaused() ? ReasonRule.REQUIRED : ReasonRule.OPTIONAL;
    return new Command.SetAutomation(
        meta(request.getMutation(), caller, rule), request.getPaused());
  }

  /** The id of a gateway that exists. */
  GatewayId gateway(String id) throws RefusedException {
    GatewayId gateway = name("gateway", "gateway", () -> new GatewayId(id));
    if (!gateways.contains(gateway)) {
      throw new RefusedException(
          new Rejection.UnknownGateway(
              "There is no gateway '%s' (known: %s)".formatted(id, known())));
    }
    return gateway;
  }

  /** A one-time code from an operator; no message contains it. */
  static String code(String code) throws RefusedException {
    check(
        !code.isBlank()
            && code.length() <= CODE_MAX
            && CharMatcher.inRange('!', '~').matchesAllOf(code),
        "code",
        "code: not a one-time code (expected: 1 to " + CODE_MAX + " printable characters)");
    return code;
  }

  Command.Meta meta(MutationRequest request, ApiCaller caller, ReasonRule rule)
      throws RefusedException {
    GatewayId gateway = gateway(request.getGateway());
    check(
        REQUEST_ID.matcher(request.getRequestId()).matches(),
        "request_id",
        "request_id: %s (expected: 1 to 64 printable characters without spaces)"
            .formatted(request.getRequestId().isEmpty() ? "missing" : "malformed"));
    return new Command.Meta(
        gateway,
        request.getRequestId(),
        epoch("expected_epoch", request.getExpectedEpoch()),
        reason(request, rule),
        caller.name(),
        request.getDryRun(),
        seen(request),
        lasts(request));
  }

  private static Optional<Duration> lasts(MutationRequest request) throws RefusedException {
    Optional<Duration> lasts = ProhibitionMessages.lasts(request.getLasts());
    check(
        lasts.isPresent() || !request.hasLasts(),
        "lasts",
        "lasts: out of range (expected: 1 second to 7 days)");
    return lasts;
  }

  private static Optional<ImmutableSet<String>> seen(MutationRequest request)
      throws RefusedException {
    List<String> ids = request.getSeen().getRequestIdsList();
    check(
        ids.size() <= ProhibitionMessages.LISTED_MAX
            && ids.stream().allMatch(REQUEST_ID.asMatchPredicate()),
        "seen",
        "seen: malformed (expected: at most " + ProhibitionMessages.LISTED_MAX + " request ids)");
    return request.hasSeen() ? Optional.of(ImmutableSet.copyOf(ids)) : Optional.empty();
  }

  /** A line for the history. */
  static String sentence(String text) throws RefusedException {
    check(
        !text.isBlank() && text.length() <= Sentence.LENGTH_MAX && CONTROL.matchesNoneOf(text),
        "sentence",
        "sentence: empty, too long or not printable (expected: one line of at most %d characters)"
            .formatted(Sentence.LENGTH_MAX));
    return text.strip();
  }

  static String reason(String required) throws RefusedException {
    return reason(MutationRequest.newBuilder().setReason(required).build(), ReasonRule.REQUIRED);
  }

  private static String reason(MutationRequest request, ReasonRule rule) throws RefusedException {
    String reason = request.getReason().strip();
    check(
        !reason.isEmpty() || rule == ReasonRule.OPTIONAL || request.getDryRun(),
        "reason",
        "reason: missing (expected: why, for the history)");
    check(
        reason.length() <= REASON_MAX,
        "reason",
        "reason: %d characters (expected: at most %d)".formatted(reason.length(), REASON_MAX));
    check(
        CONTROL.matchesNoneOf(reason),
        "reason",
        "reason: contains control characters (expected: one line of text)");
    return reason;
  }

  static NodeId node(String field, String id) throws RefusedException {
    return name(field, "node", () -> new NodeId(id));
  }

  private static <T> T name(String field, String owner, Supplier<T> parse) throws RefusedException {
    try {
      return parse.get();
    } catch (IllegalArgumentException e) {
      String sentence =
          "%s: not a %s's name (expected: 1 to 32 of a-z 0-9 -, beginning with a letter)"
              .formatted(field, owner);
      throw new RefusedException(new Rejection.InvalidField(field, sentence));
    }
  }

  static Epoch epoch(String field, long number) throws RefusedException {
    check(number >= 0, field, field + ": too large (expected: an epoch that was shown, or 0)");
    return new Epoch(number);
  }

  private String known() {
    return gateways.isEmpty()
        ? "none yet"
        : gateways.stream().map(GatewayId::value).collect(Collectors.joining(", "));
  }

  static void check(boolean holds, String field, String sentence) throws RefusedException {
    if (!holds) {
      throw new RefusedException(new Rejection.InvalidField(field, sentence));
    }
  }

  static Instant time(String field, Timestamp time) throws RefusedException {
    try {
      return WireTimes.instant(time);
    } catch (DateTimeException | ArithmeticException _) {
      throw new RefusedException(new Rejection.InvalidField(field, field + ": not a valid time"));
    }
  }

  /** How many entries the caller wants; 0 asks for the standard number. */
  static int limit(String field, int asked, int standard, int max) throws RefusedException {
    check(
        asked >= 0 && asked <= max,
        field,
        "%s: %s (expected: 0 to %d)".formatted(field, Integer.toUnsignedString(asked), max));
    return asked == 0 ? standard : asked;
  }
}
