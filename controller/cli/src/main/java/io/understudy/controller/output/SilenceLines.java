package io.understudy.controller.output;

import io.understudy.v1.Silence;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.SilenceOnNode;
import io.understudy.v1.SilenceOnNode.Outcome;
import io.understudy.v1.Silences;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The silenced alerts in a status, and what a command has done to them. */
public final class SilenceLines {
  /** How far a change has got. */
  public enum Extent {
    /** Every node is known to be as requested. */
    ALL,
    SOME,
    /** No change was sent to any node. */
    NONE,
    UNKNOWN
  }

  private SilenceLines() {}

  /** No line if nothing is silenced, and that is known of all nodes. */
  static List<String> of(Silences silences, Canvas canvas) {
    List<String> lines = new ArrayList<>();
    for (Silence silence : silences.getActiveList()) {
      boolean everywhere = silence.getNodesList().containsAll(silences.getReadList());
      lines.add(
          line(
              silence,
              everywhere ? "" : " only on " + String.join(", ", silence.getNodesList()),
              canvas));
    }
    if (silences.getOmitted() > 0) {
      lines.add("and " + silences.getOmitted() + " more silences, which end earlier");
    }
    new TreeMap<>(silences.getUnreadMap())
        .forEach((node, why) -> lines.add("silences on " + node + " are not known: " + why));
    return lines;
  }

  private static String line(Silence silence, String where, Canvas canvas) {
    String subject = silence.getAlert().isEmpty() ? "each alert" : silence.getAlert();
    return subject
        + (silence.getMatchers().isEmpty() ? "" : " with " + silence.getMatchers())
        + " is "
        + canvas.paint(Style.BUSY, "silenced")
        + where
        + " until "
        + Times.dateTime(silence.getEndsAt(), canvas.zone())
        + (silence.getCreatedBy().isEmpty() ? "" : ", by " + silence.getCreatedBy())
        + (silence.getComment().isEmpty() ? "" : ": " + silence.getComment());
  }

  public static Extent extent(SilenceChange change) {
    List<SilenceOnNode> nodes = change.getNodesList();
    if (nodes.stream().anyMatch(SilenceLines::confirmed)) {
      return nodes.stream().allMatch(SilenceLines::confirmed) ? Extent.ALL : Extent.SOME;
    }
    return nodes.stream().allMatch(node -> node.getOutcome() == Outcome.OUTCOME_NOT_REACHED)
        ? Extent.NONE
        : Extent.UNKNOWN;
  }

  private static boolean confirmed(SilenceOnNode node) {
    return node.getOutcome() == Outcome.OUTCOME_DONE
        || node.getOutcome() == Outcome.OUTCOME_NOT_SILENCED;
  }

  static void print(Canvas canvas, SilenceChange change) {
    Extent extent = extent(change);
    canvas.println(summary(canvas, change, extent));
    for (SilenceOnNode node : change.getNodesList()) {
      canvas.println("  " + node.getNode() + ": " + onNode(node, change.hasEndsAt()));
    }
    if (change.hasEndsAt() && (extent == Extent.ALL || extent == Extent.SOME)) {
      scope(change).forEach(line -> canvas.println("  " + line));
    }
    for (Silence other : change.getOthersList()) {
      canvas.println("  still in force: " + line(other, "", canvas));
    }
    if (extent == Extent.SOME) {
      canvas.println(
          "Alertmanagers pass the change on when they reach each other. `understudy status` shows"
              + " whether they have.");
    }
    canvas.stream().flush();
  }

  private static List<String> scope(SilenceChange change) {
    if (change.getMadeCount() == 0) {
      return List.of("it covers all nodes and severities, because an older version has made it");
    }
    List<String> lines = new ArrayList<>();
    change.getMadeList().stream()
        .filter(silence -> !silence.getMatchers().isEmpty())
        .forEach(silence -> lines.add("only for: " + silence.getMatchers()));
    if (!change.getFiring()) {
      lines.add("it does not fire now, so only --node and --gateway limit where the silence holds");
    }
    if (change.getFollowersCount() > 0) {
      lines.add("it no longer holds back: " + String.join(", ", change.getFollowersList()));
    }
    return List.copyOf(lines);
  }

  private static String summary(Canvas canvas, SilenceChange change, Extent extent) {
    String alert =
        change.getAlert() + (change.getGateway().isEmpty() ? "" : " of " + change.getGateway());
    String done = done(canvas, change, alert);
    return switch (extent) {
      case ALL -> canvas.paint(Style.GOOD, "Done") + ": " + done;
      case SOME ->
          canvas.paint(Style.BUSY, "Done in part")
              + ": on %d of %d nodes, %s"
                  .formatted(
                      change.getNodesList().stream().filter(SilenceLines::confirmed).count(),
                      change.getNodesCount(),
                      done);
      case NONE ->
          canvas.paint(Style.BAD, "Not done")
              + ": no Alertmanager answers; run `sudo understudy cluster doctor` on a node";
      case UNKNOWN ->
          canvas.paint(Style.BAD, "Outcome unknown")
              + ": no Alertmanager has confirmed the change; repeat the command";
    };
  }

  private static String done(Canvas canvas, SilenceChange change, String alert) {
    if (change.hasEndsAt()) {
      return alert + " is silenced until " + Times.dateTime(change.getEndsAt(), canvas.zone());
    }
    return change.getNodesList().stream().anyMatch(n -> n.getOutcome() == Outcome.OUTCOME_DONE)
        ? "the silence of " + alert + " has ended"
        : alert + " had no silence to end";
  }

  private static String onNode(SilenceOnNode node, boolean silencing) {
    return switch (node.getOutcome()) {
      case OUTCOME_DONE -> silencing ? "silenced" : "ended";
      case OUTCOME_NOT_SILENCED -> "has no such silence";
      case OUTCOME_NOT_REACHED -> "not changed: " + node.getFailure();
      case OUTCOME_UNKNOWN, OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
          "not confirmed: " + node.getFailure();
    };
  }
}
