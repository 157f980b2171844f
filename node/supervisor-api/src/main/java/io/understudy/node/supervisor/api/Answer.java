package io.understudy.node.supervisor.api;

/** A supervisor's answer. Its sentences are for people; decisions use only its type and fields. */
public sealed interface Answer
    permits Answer.Ok, Answer.Warning, Answer.Refusal, Answer.Code, RunStatus {
  Ok OK = new Ok("");

  /** The text is what the request has asked for, or empty. */
  record Ok(String text) implements Answer {}

  /** A start may not succeed. */
  record Warning(String sentence) implements Answer {}

  record Refusal(String sentence) implements Answer {}

  enum Code implements Answer {
    /** The gateway has ended, but only because it was killed. */
    KILLED("ok killed"),
    /** A job still runs. */
    BUSY("busy"),
    /** The supervisor is still finding the answer. */
    NOT_KNOWN_YET("unknown");

    final String line;

    Code(String line) {
      this.line = line;
    }
  }
}
