package io.understudy.agent;

/**
 * Something that the daemon has asked for and that may take several scans of the screen. Event
 * thread only.
 */
interface Task {
  /**
   * Proceeds as far as the windows allow, and never waits.
   *
   * @return whether it is done
   * @throws Refusal if it will not be done
   */
  boolean step(Screen screen) throws Refusal;

  /** What it still waits for, as the end of "The gateway program did not show …". */
  String awaited();

  /** The answer, once it is done. */
  default String result() {
    return "";
  }

  /** Why a request was not carried out; one sentence without secrets. */
  final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    final String sentence;

    Refusal(String sentence) {
      super(sentence);
      this.sentence = sentence;
    }
  }
}
