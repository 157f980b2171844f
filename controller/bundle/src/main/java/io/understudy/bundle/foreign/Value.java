package io.understudy.bundle.foreign;

/**
 * A text as a program receives it. It may be a secret.
 *
 * @param doubt why the program may receive another text
 * @param variable the shell's variable behind {@link Doubt#SHELL}. It may be a piece of a password,
 *     as in {@code a$b}
 */
record Value(String text, Doubt doubt, String variable) {
  enum Doubt {
    NONE,
    /** It depends on a variable that no file sets, or that the shell sets differently. */
    SHELL,
    /** Compose and {@code docker run --env-file} read it differently. */
    TWO_READINGS,
    /** YAML reads it as a number or a date, which compose then spells in its own way. */
    NUMBER
  }

  static Value of(String text) {
    return new Value(text, Doubt.NONE, "");
  }

  static Value fromShell(String variable) {
    return new Value("", Doubt.SHELL, variable);
  }

  Value with(Doubt other) {
    return new Value(text, other, variable);
  }

  Value withText(String other) {
    return new Value(other, doubt, variable);
  }

  boolean isCertain() {
    return doubt == Doubt.NONE;
  }

  @Override
  public String toString() {
    return "Value[" + doubt + "]";
  }
}
