package io.understudy.node.driver.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.net.UrlEscapers;
import io.understudy.node.config.MonitoringFile;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Monitoring;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One node's Prometheus (API v1) and Alertmanager (API v2). */
public final class HttpMonitoring implements Monitoring {
  public static final Duration PATIENCE = Duration.ofSeconds(5);

  /** The bundle's rules raise it beside each alert that holds others back. */
  private static final String INHIBITOR = "Inhibitor";

  private final NodeId node;
  private final JsonCalls.Program prometheus;
  private final JsonCalls.Program alertmanager;

  private HttpMonitoring(MonitoringFile.Programs programs, JsonCalls calls) {
    node = programs.node();
    prometheus = calls.to("Prometheus", programs.prometheus());
    alertmanager = calls.to("Alertmanager", programs.alertmanager());
  }

  /**
   * The nodes that this {@link MonitoringFile} names. Without the file, nothing is set up.
   *
   * @param patience for each call
   */
  public static Source namedIn(Path file, NodeId self, Duration patience) {
    Supplier<JsonCalls> calls = Suppliers.memoize(() -> new JsonCalls(patience));
    return () ->
        MonitoringFile.read(file).stream()
            .sorted(Comparator.comparing(programs -> !programs.node().equals(self)))
            .<Monitoring>map(programs -> new HttpMonitoring(programs, calls.get()))
            .collect(ImmutableList.toImmutableList());
  }

  @Override
  public NodeId node() {
    return node;
  }

  @Override
  public ImmutableSetMultimap<String, String> rules() throws DriverException {
    JsonNode groups = prometheus.get("/api/v1/rules?type=alert").path("data").path("groups");
    ImmutableSetMultimap<String, String> rules =
        groups
            .valueStream()
            .flatMap(group -> group.path("rules").valueStream())
            .filter(rule -> !rule.path("name").asText().equals(INHIBITOR))
            .collect(
                ImmutableSetMultimap.toImmutableSetMultimap(
                    rule -> rule.path("name").asText(),
                    rule -> rule.path("labels").path("severity").asText()));
    if (rules.isEmpty()) {
      throw prometheus.failure("has no rules");
    }
    return rules;
  }

  @Override
  public ImmutableList<FiringAlert> firing() throws DriverException {
    JsonNode list = alertmanager.get("/api/v2/alerts");
    if (!list.isArray()) {
      throw alertmanager.failure("sent no list of alerts");
    }
    Map<String, Alert> byFingerprint = new HashMap<>();
    list.forEach(each -> byFingerprint.put(each.path("fingerprint").asText(), cause(alert(each))));
    return list.valueStream()
        .map(each ->
            new FiringAlert(
                alert(each),
                !each.path("status").path("silencedBy").isEmpty(),
                Optional.ofNullable(
                    byFingerprint.get(each.path("status").path("inhibitedBy").path(0).asText()))))
        .collect(ImmutableList.toImmutableList());
  }

  private static Alert alert(JsonNode alert) {
    return new Alert(
        alert
            .path("labels")
            .propertyStream()
            .collect(
                ImmutableMap.toImmutableMap(
                    Map.Entry::getKey, label -> label.getValue().asText())));
  }

  /** The alert that an inhibitor stands for. Any other stands for itself. */
  private static Alert cause(Alert source) {
    return source.name().equals(INHIBITOR)
        ? new Alert(
            ImmutableMap.<String, String>builder()
                .putAll(source.labels())
                .put("alertname", source.label("inhibitor"))
                .put("severity", source.label("inhibitor_severity"))
                .buildKeepingLast())
        : source;
  }

  @Override
  public ImmutableList<StoredSilence> silences() throws DriverException {
    JsonNode list = alertmanager.get("/api/v2/silences");
    if (!list.isArray()) {
      throw alertmanager.failure("sent no list of silences");
    }
    try {
      return list.valueStream()
          .filter(silence -> !state(silence).equals("expired"))
          .map(HttpMonitoring::entry)
          .collect(ImmutableList.toImmutableList());
    } catch (DateTimeParseException _) {
      throw alertmanager.failure("sent a silence without an end");
    }
  }

  private static String state(JsonNode silence) {
    return silence.path("status").path("state").asText();
  }

  private static StoredSilence entry(JsonNode silence) {
    return new StoredSilence(
        silence.path("id").asText(),
        new Silence(
            silence
                .path("matchers")
                .valueStream()
                .map(HttpMonitoring::matcher)
                .collect(ImmutableSet.toImmutableSet()),
            Instant.parse(silence.path("endsAt").asText()),
            silence.path("createdBy").asText(),
            silence.path("comment").asText()),
        state(silence).equals("active"));
  }

  private static Matcher matcher(JsonNode matcher) {
    return new Matcher(
        matcher.path("name").asText(),
        matcher.path("value").asText(),
        matcher.path("isRegex").asBoolean(),
        matcher.path("isEqual").asBoolean(true));
  }

  @Override
  public void add(Silence silence) throws DriverException {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            // Alertmanager replaces a start in the past by its own present, whatever our clock
            // says.
            .put("startsAt", "2000-01-01T00:00:00Z")
            .put("endsAt", silence.endsAt().toString())
            .put("createdBy", silence.author())
            .put("comment", silence.comment());
    ArrayNode matchers = body.putArray("matchers");
    for (Matcher matcher : silence.matchers()) {
      matchers
          .addObject()
          .put("name", matcher.label())
          .put("value", matcher.value())
          .put("isRegex", matcher.regex())
          .put("isEqual", matcher.equal());
    }
    alertmanager.post("/api/v2/silences", body);
  }

  @Override
  public void end(String id) throws DriverException {
    alertmanager.delete("/api/v2/silence/" + UrlEscapers.urlPathSegmentEscaper().escape(id));
  }
}
