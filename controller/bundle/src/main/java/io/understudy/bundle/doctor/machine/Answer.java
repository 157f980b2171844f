package io.understudy.bundle.doctor.machine;

import java.util.function.Function;

/** A machine's answer to a question, or why there is none. */
public sealed interface Answer<T> {
  /** The answer. */
  record Known<T>(T value) implements Answer<T> {}

  /**
   * There is no answer.
   *
   * @param sentence a clause, e.g. what the command said on standard error
   */
  record Unknown<T>(Cause cause, String sentence) implements Answer<T> {}

  /** Why there is no answer. */
  enum Cause {
    /** The command is not installed, or the file does not exist. */
    ABSENT,
    /** Only root may ask. */
    NOT_PERMITTED,
    /** The deadline passed. */
    TIMED_OUT,
    /** Anything else. */
    FAILED
  }

  static <T> Answer<T> known(T value) {
    return new Known<>(value);
  }

  static <T> Answer<T> unknown(Cause cause, String sentence) {
    return new Unknown<>(cause, sentence);
  }

  /** The same answer with its value converted. */
  default <R> Answer<R> map(Function<T, R> onward) {
    return switch (this) {
      case Known<T>(T value) -> new Known<>(onward.apply(value));
      case Unknown<T>(Cause cause, String sentence) -> new Unknown<>(cause, sentence);
    };
  }

  default T orElse(T other) {
    return this instanceof Known<T>(T value) ? value : other;
  }
}
