package io.understudy.node.core.model;

import com.google.errorprone.annotations.Immutable;

/**
 * Why something is so: a CamelCase code for machines and one sentence (no full stop) for people.
 * {@link ReasonCode} has the codes that other parts act on.
 */
@Immutable
public record Reason(String code, String sentence) {
  public Reason {
    sentence = Sentence.cut(sentence);
  }

  public Reason(ReasonCode code, String sentence) {
    this(code.text(), sentence);
  }

  /** The code, if other parts act on it; otherwise {@link ReasonCode#OTHER}. */
  public ReasonCode known() {
    return ReasonCode.of(code);
  }

  public boolean is(ReasonCode expected) {
    return known() == expected;
  }

  @Override
  public String toString() {
    return code + ": " + sentence;
  }
}
