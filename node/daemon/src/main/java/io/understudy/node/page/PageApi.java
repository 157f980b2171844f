package io.understudy.node.page;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.api.ApiCaller;
import io.understudy.node.api.CommandDispatcher;
import io.understudy.node.api.CommandDispatcher.Action;
import io.understudy.node.api.CommandDispatcher.Order;
import io.understudy.node.api.CommandDispatcher.Refusal;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.wire.ShownMessages;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Phase;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.SeenProhibitions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The HTTP API of docs/reference/http-api.md, for callers that are admitted. Any thread; never
 * blocks.
 */
final class PageApi {
  static final int COMMANDS_A_MINUTE_MAX = 60;
  private static final long MINUTE_NANOS = 60_000_000_000L;
  private static final int OPERATIONS_MAX = 50;
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final ImmutableMap<String, Action> ACTIONS =
      ImmutableMap.of(
          "/api/halt", Action.HALT,
          "/api/unhalt", Action.UNHALT,
          "/api/authenticate", Action.LOGIN,
          "/api/logout", Action.LOGOUT,
          "/api/unlock", Action.UNLOCK,
          "/api/failover", Action.FAILOVER,
          "/api/takeover", Action.TAKEOVER,
          "/api/start-engine", Action.START_ENGINE,
          "/api/accept", Action.ACCEPT,
          "/api/code", Action.CODE);
  private static final ImmutableSet<String> COMMON =
      ImmutableSet.of("gateway", "reason", "requestId", "epoch", "seen", "dryRun");

  private static final ImmutableSet<String> CARRIED_OUT = ImmutableSet.of("done", "degraded");

  private static final ImmutableSet<Phase> LOGIN_PHASES =
      ImmutableSet.of(
          Phase.PHASE_CLAIMING, Phase.PHASE_FENCING, Phase.PHASE_LOGGING_IN, Phase.PHASE_VERIFYING);

  /** The fields that have a different name in the gRPC service, which validates them. */
  private static final ImmutableMap<String, String> FIELD_NAMES =
      ImmutableMap.of(
          "lasts",
          "seconds",
          "request_id",
          "requestId",
          "expected_epoch",
          "epoch",
          "accept",
          "ids");

  record Answer(int status, ObjectNode body) {}

  /** A command, and how it went. */
  private record Sent(Order order, ApiCaller caller, ObjectNode operation) {}

  private final CommandDispatcher desk;
  private final LongSupplier nanos;
  private final Deque<Sent> operations = new ArrayDeque<>();
  private final Map<String, Sent> logins = new HashMap<>();
  private final Map<String, Integer> commands = new HashMap<>();
  private long minuteBegan;

  PageApi(CommandDispatcher desk, LongSupplier nanos) {
    this.desk = desk;
    this.nanos = nanos;
    this.minuteBegan = nanos.getAsLong();
  }

  static Answer error(int status, String code, String message) {
    ObjectNode body = JSON.createObjectNode();
    body.putObject("error").put("code", code).put("message", message);
    return new Answer(status, body);
  }

  synchronized Answer status(Optional<ApiCaller> caller) {
    Cluster cluster = desk.cluster();
    ObjectNode json = JSON.createObjectNode();
    json.put("cluster", cluster.getName()).put("node", cluster.getAnsweredBy());
    json.put("stale", cluster.getStale());
    json.put("operator", caller.filter(Action.HALT::allows).map(ApiCaller::name).orElse(null));
    ArrayNode gateways = json.putArray("gateways");
    for (Gateway gateway : cluster.getGatewaysList()) {
      ObjectNode each = gateways.addObject().put("id", gateway.getId());
      each.put("leader", gateway.getLeader()).put("epoch", gateway.getEpoch());
      each.put("level", ShownMessages.word(gateway.getVerdict().getLevel()));
      each.put("message", gateway.getVerdict().getSentence());
      each.put("ordersPass", gateway.getCellsList().stream().anyMatch(PageApi::passes));
      each.put("halted", gateway.getDirectives().getTradingHalted());
      each.put("loggedOut", gateway.getDirectives().getLoggedOut());
      each.put("loginInProgress", loggingIn(cluster, gateway));
      each.put("codeRequested", desk.awaitsCode(gateway.getId()));
      each.put("silentLeader", SilentLeader.of(gateway).orElse(null));
      each.put("leaderHeard", SilentLeader.heard(gateway));
      ArrayNode seen = each.putArray("seen");
      gateway.getCellsList().stream()
          .filter(cell -> cell.getNode().equals(cluster.getAnsweredBy()))
          .forEach(cell -> cell.getCompliance().getKnownList().forEach(seen::add));
      Sent login = logins.get(gateway.getId());
      each.set("login", login == null ? JSON.nullNode() : shown(login));
    }
    ArrayNode recent = json.putArray("operations");
    operations.forEach(sent -> recent.add(shown(sent)));
    return new Answer(200, json);
  }

  /** "done" describes the present. */
  private ObjectNode shown(Sent sent) {
    ObjectNode shown = sent.operation().deepCopy();
    if (CARRIED_OUT.contains(shown.path("state").asText())) {
      desk.lapse(sent.order(), sent.caller())
          .ifPresent(lapse ->
              shown
                  .put("state", lapse.certain() ? "ended" : "unknown")
                  .put("message", lapse.sentence()));
    }
    return shown;
  }

  private static boolean passes(Cell cell) {
    return cell.getPhase() == Phase.PHASE_SERVING && cell.getGateOpen() && !cell.getRefusesOrders();
  }

  /**
   * Whether a login is in progress on any node. A node that is cut off knows only its own phase.
   */
  private boolean loggingIn(Cluster cluster, Gateway gateway) {
    Sent login = logins.get(gateway.getId());
    return (login != null && login.operation().path("state").asText().equals("running"))
        || gateway.getCellsList().stream()
            .filter(cell -> !cluster.getStale() || cell.getNode().equals(cluster.getAnsweredBy()))
            .anyMatch(PageApi::logsIn)
        || desk.awaitsCode(gateway.getId());
  }

  /** A paused login does not go on by itself, and the core's refusal names the remedy. */
  private static boolean logsIn(Cell cell) {
    return LOGIN_PHASES.contains(cell.getPhase())
        && !cell.getWhy().getCode().equals(ReasonCode.AUTOMATION_PAUSED.text());
  }

  /** Completes when the command is accepted or refused. */
  synchronized CompletableFuture<Answer> post(String path, Optional<ApiCaller> who, byte[] body) {
    Action action = ACTIONS.get(path);
    if (action == null) {
      return now(error(404, "NOT_FOUND", "No such command (known: " + ACTIONS.keySet() + ")"));
    }
    if (who.filter(action::allows).isEmpty()) {
      return now(
          error(403, "PERMISSION_DENIED", "Commands need the pass or certificate of an operator"));
    }
    ApiCaller caller = who.orElseThrow();
    if (!withinRate(caller, action)) {
      return now(error(429, "TOO_MANY_REQUESTS", "Too many commands: try again in a minute"));
    }
    try {
      JsonNode fields = fields(action, body);
      String gateway = gateway(fields);
      if (action == Action.CODE) {
        return now(
            desk.code(gateway, text(fields, "code"), caller)
                .map(PageApi::refused)
                .orElseGet(() ->
                    new Answer(
                        202, JSON.createObjectNode().put("message", "The code was received"))));
      }
      if (action == Action.TAKEOVER) {
        return takeOver(order(action, gateway, fields), text(fields, "silentLeader"), caller);
      }
      boolean anyway = field(fields, "anyway", JsonNode::isBoolean, "true or false").asBoolean();
      return start(order(action, gateway, fields), caller, anyway);
    } catch (WrongField e) {
      return now(error(400, "INVALID_FIELD", String.valueOf(e.getMessage())));
    }
  }

  /** Forces a takeover only for a caller who has named the silent leader and its epoch. */
  private CompletableFuture<Answer> takeOver(Order asked, String named, ApiCaller caller)
      throws WrongField {
    MutationRequest request = asked.mutation();
    if (request.getExpectedEpoch() <= 0) {
      throw new WrongField("epoch: missing (expected: the epoch from the status)");
    }
    Optional<Gateway> found =
        desk.cluster().getGatewaysList().stream()
            .filter(each -> each.getId().equals(request.getGateway()))
            .findFirst();
    if (found.isEmpty()) {
      // The service has the words for an unknown gateway.
      return start(asked, caller, /* anyway= */ false);
    }
    Gateway gateway = found.orElseThrow();
    Order order = new Order(asked.action(), request, gateway.getLeader(), asked.accept());
    boolean outdated = request.getExpectedEpoch() != gateway.getEpoch();
    if (outdated && sentBefore(request)) {
      // Under a past epoch, the node can only report how it went.
      return start(order, caller, /* anyway= */ false);
    }
    if (outdated) {
      return now(
          error(
              409, "STALE_EPOCH", "The leadership has changed: check the status, then try again"));
    }
    if (SilentLeader.heard(gateway)) {
      return now(
          error(
              409,
              "LEADER_HEARD",
              "A standby still hears node %s, which may be trading: wait for its return, or switch its host off and try again"
                  .formatted(gateway.getCustody().getNode())));
    }
    Optional<String> silent = SilentLeader.of(gateway);
    if (silent.isEmpty()) {
      return now(
          error(409, "NO_SILENT_LEADER", "No standby waits for a forced takeover: see the status"));
    }
    if (!silent.orElseThrow().equals(named)) {
      throw new WrongField(
          "silentLeader: not the name of the silent leader (expected: %s)"
              .formatted(silent.orElseThrow()));
    }
    return start(order, caller, /* anyway= */ false);
  }

  private boolean sentBefore(MutationRequest request) {
    return operations.stream()
        .filter(sent -> sent.order().action() == Action.TAKEOVER)
        .map(sent -> sent.order().mutation())
        .anyMatch(before ->
            before.getRequestId().equals(request.getRequestId())
                && before.getExpectedEpoch() == request.getExpectedEpoch());
  }

  /** Counts each action by itself, so that a script that repeats logins cannot use up the halts. */
  private boolean withinRate(ApiCaller caller, Action action) {
    if (nanos.getAsLong() - minuteBegan >= MINUTE_NANOS) {
      minuteBegan = nanos.getAsLong();
      commands.clear();
    }
    return commands.merge(caller.name() + " " + action, 1, Integer::sum) <= COMMANDS_A_MINUTE_MAX;
  }

  /**
   * @param anyway leaves a login to the core alone, as the command line does. Without it, a script
   *     that repeats logins cannot end each pause of an outage, and so spend the day's logins.
   */
  private CompletableFuture<Answer> start(Order order, ApiCaller caller, boolean anyway) {
    MutationRequest request = order.mutation();
    boolean login = order.action() == Action.LOGIN && !request.getDryRun();
    Cluster cluster = desk.cluster();
    if (login
        && !anyway
        && cluster.getGatewaysList().stream()
            .filter(each -> each.getId().equals(request.getGateway()))
            .anyMatch(each -> loggingIn(cluster, each))) {
      return now(error(409, "LOGIN_IN_PROGRESS", "A login is in progress: see GET /api/status"));
    }
    ObjectNode operation = JSON.createObjectNode().put("requestId", request.getRequestId());
    operation.put("action", order.action().name().toLowerCase(Locale.ROOT));
    operation.put("gateway", request.getGateway()).put("operator", caller.name());
    operation.put("state", "running").put("message", "").put("provisional", false);
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    desk.start(
        order,
        caller,
        progress -> progressed(operation, progress, answer),
        refusal -> failed(operation, refusal, answer));
    // Only a request with wrong fields is answered by now, since the others wait for this monitor.
    if (!answer.isDone() && !request.getDryRun()) {
      Sent sent = new Sent(order, caller, operation);
      operations.addFirst(sent);
      if (operations.size() > OPERATIONS_MAX) {
        operations.removeLast();
      }
      if (login) {
        logins.put(request.getGateway(), sent);
      }
    }
    return answer;
  }

  private synchronized void progressed(
      ObjectNode operation, Progress progress, CompletableFuture<Answer> answer) {
    operation.put("provisional", progress.getProvisional());
    operation.put("message", progress.getReason().getSentence());
    if (progress.hasResult()) {
      String outcome = progress.getResult().getOutcome().name().replace("OUTCOME_", "");
      operation.put("state", outcome.toLowerCase(Locale.ROOT));
      operation.put("message", progress.getResult().getSentence());
    }
    Result result = progress.getResult();
    if (result.getRepeated() && result.getOutcome() != Result.Outcome.OUTCOME_DONE) {
      // A script may check only the HTTP status.
      Answer failed = error(409, "NOT_IN_EFFECT", result.getSentence());
      failed.body().setAll(operation);
      answer.complete(failed);
    }
    boolean dry = operation.path("state").asText().equals("dry_run");
    answer.complete(new Answer(dry ? 200 : 202, operation.deepCopy()));
  }

  private synchronized void failed(
      ObjectNode operation, Refusal refusal, CompletableFuture<Answer> answer) {
    operation.put("state", refusal.reason().equals("OUTCOME_UNKNOWN") ? "unknown" : "refused");
    operation.put("message", refusal.sentence());
    answer.complete(refused(refusal));
  }

  private static Answer refused(Refusal refusal) {
    int status =
        switch (refusal.status()) {
          case "INVALID_ARGUMENT" -> 400;
          case "NOT_FOUND" -> 404;
          case "ABORTED", "FAILED_PRECONDITION" ->
              refusal.reason().equals("NOT_LEADER") ? 421 : 409;
          case "RESOURCE_EXHAUSTED" -> 429;
          case "UNAVAILABLE" -> 503;
          case "DEADLINE_EXCEEDED" -> 504;
          default -> 500;
        };
    Answer answer = error(status, refusal.reason(), refusal.sentence());
    ObjectNode error = answer.body().withObjectProperty("error");
    refusal.metadata().forEach(error::put);
    String field = refusal.metadata().getOrDefault("field", "");
    String name = FIELD_NAMES.get(field);
    if (name != null) {
      error.put("field", name).put("message", refusal.sentence().replace(field + ":", name + ":"));
    }
    return answer;
  }

  private static JsonNode fields(Action action, byte[] body) throws WrongField {
    JsonNode fields;
    try {
      fields = body.length == 0 ? JSON.createObjectNode() : JSON.readTree(body);
    } catch (IOException _) {
      // The parser's message may quote a one-time code.
      throw new WrongField("body: not JSON (expected: one object)");
    }
    if (!fields.isObject()) {
      throw new WrongField("body: not an object (expected: one JSON object)");
    }
    ImmutableSet.Builder<String> names = ImmutableSet.builder();
    ImmutableSet<String> known =
        switch (action) {
          case CODE -> names.add("gateway", "code").build();
          case HALT, LOGOUT -> names.addAll(COMMON).add("seconds").build();
          case FAILOVER -> names.addAll(COMMON).add("target").build();
          case TAKEOVER -> names.addAll(COMMON).add("silentLeader").build();
          case START_ENGINE -> names.addAll(COMMON).add("emptyState").build();
          case ACCEPT -> names.addAll(COMMON).add("ids").build();
          case LOGIN -> names.addAll(COMMON).add("anyway").build();
          case UNHALT, UNLOCK -> COMMON;
        };
    if (!fields.properties().stream().allMatch(field -> known.contains(field.getKey()))) {
      throw new WrongField("body: has an unknown field (expected: " + known + ")");
    }
    return fields;
  }

  private String gateway(JsonNode fields) throws WrongField {
    Cluster cluster = desk.cluster();
    return !fields.has("gateway") && cluster.getGatewaysCount() == 1
        ? cluster.getGateways(0).getId()
        : text(fields, "gateway");
  }

  private static Order order(Action action, String gateway, JsonNode fields) throws WrongField {
    MutationRequest.Builder request =
        MutationRequest.newBuilder()
            .setGateway(gateway)
            .setRequestId(
                fields.has("requestId") ? text(fields, "requestId") : UUID.randomUUID().toString())
            .setReason(text(fields, "reason"))
            .setExpectedEpoch(number(fields, "epoch"))
            .setEmptyState(
                field(fields, "emptyState", JsonNode::isBoolean, "true or false").asBoolean())
            .setDryRun(field(fields, "dryRun", JsonNode::isBoolean, "true or false").asBoolean());
    if (fields.has("seen")) {
      request.setSeen(SeenProhibitions.newBuilder().addAllRequestIds(texts(fields, "seen")));
    }
    if (fields.has("seconds")) {
      request.getLastsBuilder().setSeconds(number(fields, "seconds"));
    }
    ImmutableList<String> ids = texts(fields, "ids");
    if (action == Action.ACCEPT && ids.isEmpty()) {
      throw new WrongField("ids: missing (expected: the ids of the differences)");
    }
    return new Order(action, request.build(), text(fields, "target"), ids);
  }

  private static String text(JsonNode fields, String name) throws WrongField {
    return field(fields, name, JsonNode::isTextual, "a string").asText();
  }

  private static long number(JsonNode fields, String name) throws WrongField {
    return field(fields, name, n -> n.isIntegralNumber() && n.canConvertToLong(), "a whole number")
        .asLong();
  }

  private static ImmutableList<String> texts(JsonNode fields, String name) throws WrongField {
    Predicate<JsonNode> strings =
        list -> list.isArray() && ImmutableList.copyOf(list).stream().allMatch(JsonNode::isTextual);
    return ImmutableList.copyOf(field(fields, name, strings, "a list of strings")).stream()
        .map(JsonNode::asText)
        .collect(ImmutableList.toImmutableList());
  }

  private static JsonNode field(
      JsonNode fields, String name, Predicate<JsonNode> fits, String expected) throws WrongField {
    if (fields.has(name) && !fits.test(fields.path(name))) {
      throw new WrongField("%s: wrong type (expected: %s)".formatted(name, expected));
    }
    return fields.path(name);
  }

  private static CompletableFuture<Answer> now(Answer answer) {
    return CompletableFuture.completedFuture(answer);
  }

  private static final class WrongField extends Exception {
    private static final long serialVersionUID = 1;

    WrongField(String sentence) {
      super(sentence);
    }
  }
}
