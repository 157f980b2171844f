package io.understudy.agent;

/** What may be pressed in a window of one kind, and when. */
final class Answer {
  /** When the agent presses a button by itself. */
  enum When {
    /** Never: the window is reported. */
    NEVER,
    ALWAYS,
    /** Only with a fresh lease. */
    LEADING,
    /** The first button while the program is being closed, the second one otherwise. */
    BY_CLOSING,
    /** Only while the agent changes the port. */
    CHANGING_PORT,
    /** Only when the daemon asks for it, and with a fresh lease. */
    CHOSEN
  }

  final When when;
  final String choice;
  final String[] captions;

  private Answer(When when, String choice, String... captions) {
    this.when = when;
    this.choice = choice;
    this.captions = captions;
  }

  static Answer report() {
    return new Answer(When.NEVER, "");
  }

  /** Presses the first of these buttons that the window has. */
  static Answer press(String... captions) {
    return new Answer(When.ALWAYS, "", captions);
  }

  static Answer pressIfLeading(String... captions) {
    return new Answer(When.LEADING, "", captions);
  }

  static Answer exitOnly(String whileClosing, String otherwise) {
    return new Answer(When.BY_CLOSING, "", whileClosing, otherwise);
  }

  static Answer portOnly(String caption) {
    return new Answer(When.CHANGING_PORT, "", caption);
  }

  static Answer choice(String name, String... captions) {
    return new Answer(When.CHOSEN, name, captions);
  }

  boolean isAutomatic() {
    return when != When.NEVER && when != When.CHOSEN;
  }
}
