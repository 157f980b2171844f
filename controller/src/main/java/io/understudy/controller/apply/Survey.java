package io.understudy.controller.apply;

import com.google.common.collect.ImmutableList;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a host differs from its bundle.
 *
 * @param fresh no installation has been completed there
 * @param differences in the words of {@code install.sh --check}
 * @param lacksProgram how to get IBKR's program; empty if the host has it or needs none
 * @param interruptions why it will be cut off from other hosts for a while
 * @param ahead it has newer packages than those that it was offered
 * @param engine what the bundle's check of the engines has found: lines that begin with a kind
 */
record Survey(
    boolean fresh,
    ImmutableList<String> differences,
    String lacksProgram,
    ImmutableList<String> interruptions,
    boolean ahead,
    boolean serverDue,
    boolean daemonDue,
    ImmutableList<String> engine) {

  /** From the output of {@code install.sh}. */
  static Survey of(boolean fresh, String output) {
    return new Survey(
        fresh,
        after("differs: ", output.lines()),
        output
            .lines()
            .filter(line -> line.startsWith("IBKR's gateway program is missing"))
            .findFirst()
            .orElse(""),
        after("interrupts: ", output.lines()),
        output.contains("kept: package "),
        output.contains("restart due: understudy-zookeeper.service"),
        output.contains("restart due: understudyd.service"),
        after("engine ", output.lines()));
  }

  private static ImmutableList<String> after(String prefix, Stream<String> lines) {
    return lines
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .collect(ImmutableList.toImmutableList());
  }

  /** Why the daemon must not be restarted: that stops or starts the engine. */
  Optional<String> engineErrors() {
    return Optional.of(String.join("\n  ", after("error: ", engine.stream())))
        .filter(errors -> !errors.isEmpty() && restartsDaemon())
        .map(errors -> "the engine would not run as it does by hand:\n  " + errors);
  }

  /** What will change for an engine, and what will not move with it. */
  ImmutableList<String> engineNotes() {
    return after("note: ", engine.stream());
  }

  /** Whether that gateway's engine has files there that the cluster has never copied. */
  boolean hasUncopiedState(String gateway) {
    return engine.contains("state: " + gateway);
  }

  boolean differs() {
    return !differences.isEmpty() || !lacksProgram.isEmpty();
  }

  boolean done() {
    return !differs() && !serverDue && !daemonDue;
  }

  /** Whether the programs that a running daemon uses would be replaced. */
  boolean upgrades() {
    return !fresh
        && differences.stream()
            .anyMatch(each -> each.matches("packages .*understudy-(node|runtime)_.*"));
  }

  /** Whether the agent of the user's own gateway goes, without which a leader cannot log out. */
  boolean retiresGateway() {
    return differences.stream().anyMatch(each -> each.endsWith(".gateway.conf is gone"));
  }

  boolean replacesProgram() {
    return !fresh
        && differences.stream().anyMatch(each -> each.startsWith("replacement for IBKR's program"));
  }

  /** A forecast for the plan; install.sh decides. */
  boolean restartsDaemon() {
    return !fresh
        && (daemonDue
            || upgrades()
            || replacesProgram()
            || retiresGateway()
            || differences.stream()
                .anyMatch(each ->
                    each.matches("file .*/(understudyd\\.(yaml|service)|engine-[^/]*\\.conf)")));
  }

  ImmutableList<String> missingSecrets() {
    return differences.stream()
        .filter(each -> each.matches("secret [\\w.-]+"))
        .map(each -> each.substring("secret ".length()))
        .collect(ImmutableList.toImmutableList());
  }
}
