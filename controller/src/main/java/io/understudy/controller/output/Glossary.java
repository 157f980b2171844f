package io.understudy.controller.output;

import io.understudy.v1.Phase;
import java.util.List;
import java.util.stream.Stream;

/** The terms that this program and the nodes use, for new users. */
public final class Glossary {
  private static final List<Word> WORDS =
      List.of(
          new Word(
              "gateway",
              "The program through which one IBKR username is logged in. IBKR allows one login at a"
                  + " time, so only one node has it logged in."),
          new Word(
              "leader",
              "The node that may log in. The others are standbys: they run, stay logged out, and"
                  + " one of them takes over when the leader is lost."),
          new Word(
              "lease",
              "How long the leader may act without hearing from the cluster. It is renewed"
                  + " constantly; when it runs out, that node has already stopped its gateway."),
          new Word(
              "epoch",
              "The number of a leader's term; it only grows. Commands carry the one that you saw,"
                  + " and are refused if another node has become the leader since."),
          new Word(
              "custody",
              "The cluster's record of which node may be logged in at IBKR. The next leader logs in"
                  + " only when it is cleared, or when that node has certainly stopped."),
          new Word(
              "gate",
              "The leader's entry point for trading programs. Open: orders pass. Shut: no order"
                  + " passes, even if the gateway is logged in. Programs connect to it at the"
                  + " relay."),
          new Word(
              "cede", "To hand over cleanly: log out, confirm it, then let another node lead."),
          new Word(
              "fence",
              "To make sure that a node can no longer do anything at IBKR, before another one logs"
                  + " in. A node that loses touch with the cluster fences itself."),
          new Word(
              "directive",
              "An instruction of an operator that holds until it is withdrawn: paused, logged out,"
                  + " trading halted, switchover."),
          new Word(
              "login budget",
              "How many logins in a row may fail before no node tries again, so that IBKR does not"
                  + " lock the username."),
          new Word(
              "reconcile",
              "To compare the positions at IBKR with those that you expect. Each difference is a"
                  + " discrepancy, and stops orders until it is gone or accepted."),
          new Word(
              "quorum",
              "More than half of the ZooKeeper servers, on which the nodes agree who leads. Without"
                  + " one no node takes over, and what a node reports is stale."));

  private static final List<Phase> PHASES =
      Stream.of(Phase.values()).filter(PhaseWords::known).toList();

  private Glossary() {}

  private record Word(String name, String meaning) {}

  /** The words, and then the phases as a node passes them. */
  public static void print(Canvas canvas) {
    WORDS.forEach(word -> print(canvas, word.name(), word.meaning()));
    canvas.println("");
    canvas.println("Phases, in the order in which a node passes them:");
    canvas.println("");
    PHASES.forEach(phase ->
        print(
            canvas,
            PhaseWords.name(phase),
            phase == Phase.PHASE_SERVING
                ? "is logged in, and lets orders pass"
                : PhaseWords.doing(phase)));
  }

  private static void print(Canvas canvas, String name, String meaning) {
    canvas.println("  " + canvas.paint(Style.BOLD, name) + " ".repeat(16 - name.length()), meaning);
  }
}
