package io.understudy.node.undertaker;

/** The session must not be closed; the message says why in one sentence. */
final class CloseRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  CloseRefusedException(String sentence) {
    super(sentence);
  }
}
