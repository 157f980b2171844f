package io.understudy.node.driver.totp;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.google.common.base.CharMatcher;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import java.security.InvalidKeyException;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret of IBKR's one-time codes: HMAC-SHA1, 6 digits, steps of 30 s.
 *
 * <p>Accepts plain base32, an {@code otpauth://totp/…} URI, and an unencrypted export of the 2FAS
 * app. No message repeats any part of the text. Immutable; any thread.
 */
public final class TotpSecret {
  /** The format of the secret. */
  public enum Form {
    BASE32("bare base32"),
    OTPAUTH_URI("an otpauth:// URI"),
    TWO_FAS_EXPORT("an export of the 2FAS app");

    private final String words;

    Form(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }

  /** Invisible characters, such as a byte-order mark. */
  private static final CharMatcher AROUND =
      CharMatcher.whitespace()
          .or(
              CharMatcher.forPredicate(
                  character -> Character.getType(character) == Character.FORMAT));

  private static final TimeBasedOneTimePasswordGenerator GENERATOR =
      new TimeBasedOneTimePasswordGenerator(
          TotpStep.LENGTH, 6, TimeBasedOneTimePasswordGenerator.TOTP_ALGORITHM_HMAC_SHA1);

  private final Form form;
  private final SecretKeySpec key;
  private final Optional<String> remark;

  /**
   * @param doubt a possible mistake, independent of the key itself
   */
  private TotpSecret(Form form, String key, Optional<String> doubt) throws DriverException {
    Base32Key base32 = Base32Key.parse(key);
    this.form = form;
    this.key = new SecretKeySpec(base32.bytes(), "RAW");
    this.remark = remark(base32).or(() -> doubt);
  }

  private static Optional<String> remark(Base32Key key) {
    int length = key.characters().length();
    return length == Base32Key.LENGTH_USUAL
        ? Optional.empty()
        : Optional.of(
            "the secret key has %d characters, and IBKR's have %d: compare it with the original"
                .formatted(length, Base32Key.LENGTH_USUAL));
  }

  /**
   * Reads any of the accepted formats.
   *
   * @throws DriverException (permanent) with one sentence that says what to do
   */
  public static TotpSecret parse(String text) throws DriverException {
    String trimmed = AROUND.trimFrom(text);
    String lower = trimmed.toLowerCase(Locale.ROOT);
    if (trimmed.isEmpty()) {
      throw unusable("is empty");
    }
    if (lower.startsWith("otpauth-migration:")) {
      throw unusable(
          "is a transfer code of Google Authenticator, which is not supported; put the secret key"
              + " itself into the file");
    }
    if (lower.startsWith("otpauth:")) {
      OtpauthUri uri = OtpauthUri.parse(trimmed);
      return new TotpSecret(Form.OTPAUTH_URI, uri.secret(), Issuer.doubt(uri.issuer()));
    }
    if (trimmed.startsWith("{") || trimmed.startsWith("[")) {
      TwoFasExport.Choice choice = TwoFasExport.choiceForIbkr(trimmed);
      return new TotpSecret(Form.TWO_FAS_EXPORT, choice.secret(), choice.doubt());
    }
    return new TotpSecret(Form.BASE32, trimmed, Optional.empty());
  }

  public Form form() {
    return form;
  }

  /** A possible mistake in a usable secret, as words to follow a colon. */
  public Optional<String> remark() {
    return remark;
  }

  /** The code of a time step. */
  public Secret codeAt(TotpStep step) {
    try {
      return Secret.of(GENERATOR.generateOneTimePasswordString(key, step.begin(), Locale.ROOT));
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("HMAC-SHA1 refused a key of a length that was checked", e);
    }
  }

  @Override
  public String toString() {
    return "[secret]";
  }

  static DriverException unusable(String what) {
    return DriverException.permanentError("The TOTP secret " + what);
  }
}
