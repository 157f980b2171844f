package io.understudy.lab.trading;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import java.time.Duration;

/** Compares the outage in a drill's report with the one that the lab's own clients saw. */
public final class DrillOutage {
  /**
   * The probing client asks four times a second, with a patience of a second. The shortest outage
   * contains a login or a request to IBKR, so a client that missed one differs by more than this.
   */
  private static final Duration CLIENT_ERROR = Duration.ofSeconds(5);

  private DrillOutage() {}

  /**
   * Returns the report's longest outage, there or back. Fails unless it agrees with {@code seen}.
   */
  public static Duration confirmed(JsonNode report, Duration seen) {
    JsonNode client = report.path("client");
    if (client.path("doubled").asInt(-1) != 0) {
      throw new LabException("The drill's client had doubled answers, or did not run: " + client);
    }
    Duration there = seconds(client.path("outage"));
    JsonNode back = client.path("fallBackOutage");
    Duration outage = back.isNumber() && seconds(back).compareTo(there) > 0 ? seconds(back) : there;
    if (outage.minus(seen).abs().compareTo(CLIENT_ERROR) > 0) {
      throw new LabException(
          "The drill's client saw no answer for %s, the lab's for %s"
              .formatted(Narrator.seconds(outage), Narrator.seconds(seen)));
    }
    return outage;
  }

  /** A figure of the report. */
  public static Duration seconds(JsonNode number) {
    if (!number.isNumber()) {
      throw new LabException("The report lacks a figure");
    }
    return Duration.ofMillis(Math.round(number.asDouble() * 1000));
  }
}
