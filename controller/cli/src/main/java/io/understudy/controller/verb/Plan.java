package io.understudy.controller.verb;

/**
 * What a command is about to do to one gateway.
 *
 * @param sentence for the operator who confirms it
 * @param reasonNeeded because the cluster records it in its history
 */
public record Plan(String sentence, Caution caution, boolean reasonNeeded) {
  /** How it is confirmed. */
  public sealed interface Caution {}

  /** Not at all. */
  public record None() implements Caution {}

  /** With yes or no. */
  public record YesNo() implements Caution {}

  /** By typing a name: for what can log out a live account. */
  public record TypeName(String what, String name) implements Caution {}
}
