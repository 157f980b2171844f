package io.understudy.lab.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import java.time.Duration;
import java.time.Instant;

/**
 * What {@code understudy interruptions -o json} says of the only gateway.
 *
 * @param entries oldest first
 */
public record Interruptions(Instant from, Instant to, ImmutableList<Interruption> entries) {
  private static final JsonMapper JSON = new JsonMapper();

  /** One interruption. */
  public record Interruption(
      Instant from, Instant to, String kind, String cause, int logins, String sentence) {
    public boolean isUnknown() {
      return kind.equals("unknown");
    }

    @Override
    public String toString() {
      return "%s (%s) from %s for %d s"
          .formatted(cause, kind, from, Duration.between(from, to).toSeconds());
    }
  }

  public static Interruptions of(CommandLine.Ran ran) {
    JsonNode report;
    try {
      report = JSON.readTree(ran.output()).at("/gateways/0");
    } catch (JsonProcessingException e) {
      throw new LabException(ran.shown() + " printed something else than JSON: " + ran.output(), e);
    }
    if (!report.has("from")) {
      throw new LabException(ran.shown() + " shows no record: " + ran.output());
    }
    return new Interruptions(
        time(report, "from"),
        time(report, "to"),
        report
            .path("interruptions")
            .valueStream()
            .map(each ->
                new Interruption(
                    time(each, "from"),
                    time(each, "to"),
                    each.path("kind").asText(),
                    each.path("cause").asText(),
                    each.path("logins").asInt(),
                    each.path("sentence").asText()))
            .collect(ImmutableList.toImmutableList()));
  }

  private static Instant time(JsonNode parent, String field) {
    return Instant.parse(parent.path(field).asText());
  }
}
