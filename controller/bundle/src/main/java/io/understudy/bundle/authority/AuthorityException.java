package io.understudy.bundle.authority;

/**
 * The authority's folder cannot be used, or the request is not possible now. The message tells an
 * operator what, where, and the remedy; it never contains a secret. Nothing was changed.
 */
public final class AuthorityException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public AuthorityException(String sentence) {
    super(sentence, null, false, false);
  }

  public String sentence() {
    String message = getMessage();
    return message == null ? "" : message;
  }
}
