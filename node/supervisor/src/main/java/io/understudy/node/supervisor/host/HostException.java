package io.understudy.node.supervisor.host;

/** Docker, Compose or systemd has not done what it was asked. The message is one sentence. */
public final class HostException extends Exception {
  private static final long serialVersionUID = 1L;

  public HostException(String sentence) {
    super(sentence, null, false, false);
  }

  public String sentence() {
    return String.valueOf(getMessage());
  }
}
