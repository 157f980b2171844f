package io.understudy.controller.output;

import io.understudy.v1.Advice;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.HealthVerdict;

/** Shows the daemon's verdict on each gateway, and its advice. */
public final class VerdictLines {
  private VerdictLines() {}

  /** Whether {@code status} ends with 3. */
  public static boolean degraded(Cluster cluster) {
    return cluster.getStale()
        || cluster.getGatewaysList().stream()
            .anyMatch(gateway -> gateway.getVerdict().getDegraded());
  }

  static void print(Canvas canvas, Cluster cluster) {
    for (Advice advice : cluster.getAdviceList()) {
      HealthLevel level = advice.getLevel();
      line(
          canvas,
          style(level).mark() + word(level) + ": ",
          code(advice) + advice.getAbout() + ": " + advice.getSentence());
    }
    for (Gateway gateway : cluster.getGatewaysList()) {
      HealthVerdict verdict = gateway.getVerdict();
      String label =
          verdict.getDegraded()
              ? Style.BAD.mark() + "Degraded"
              : style(verdict.getLevel()).mark() + word(verdict.getLevel());
      line(canvas, label + ": ", gateway.getId() + ": " + verdict.getSentence());
      verdict
          .getAdviceList()
          .forEach(each -> line(canvas, "  - ", code(each) + each.getSentence()));
    }
  }

  private static void line(Canvas canvas, String label, String text) {
    canvas.println(label, Times.local(text, canvas.zone()));
  }

  private static String code(Advice advice) {
    return advice.getCode().isEmpty() ? "" : advice.getCode() + ": ";
  }

  private static String word(HealthLevel level) {
    return switch (level) {
      case HEALTH_LEVEL_WELL -> "OK";
      case HEALTH_LEVEL_INFO, HEALTH_LEVEL_UNSPECIFIED -> "Note";
      case HEALTH_LEVEL_WARNING, UNRECOGNIZED -> "Warning";
      case HEALTH_LEVEL_CRITICAL -> "Critical";
    };
  }

  private static Style style(HealthLevel level) {
    return switch (level) {
      case HEALTH_LEVEL_WELL -> Style.GOOD;
      case HEALTH_LEVEL_INFO, HEALTH_LEVEL_UNSPECIFIED -> Style.PLAIN;
      case HEALTH_LEVEL_WARNING, UNRECOGNIZED -> Style.BUSY;
      case HEALTH_LEVEL_CRITICAL -> Style.BAD;
    };
  }
}
