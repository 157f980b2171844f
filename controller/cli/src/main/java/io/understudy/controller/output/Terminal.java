package io.understudy.controller.output;

import java.util.Optional;

/** The user's terminal, if there is one. */
public interface Terminal {
  /** Whether standard output goes to a screen. */
  boolean outIsScreen();

  /** Whether standard output still has a reader. */
  boolean outIsRead();

  /** Whether standard error goes to a screen: live progress and prompts are shown there. */
  boolean errIsScreen();

  /**
   * Whether the operator can be asked: standard input is a keyboard, and the question is visible.
   */
  boolean canAsk();

  /** The width of the screen, where known. */
  Optional<Integer> columns();

  /** The height of the screen, where known. */
  Optional<Integer> rows();

  /** Updates the size of the screen. */
  void measure();

  /** The next line of standard input; empty at its end. */
  Optional<String> readLine();

  /** As {@link #readLine()}, without echo on a keyboard. */
  Optional<String> readSecret();
}
