package io.understudy.node.config;

import io.understudy.node.spi.DriverException;
import io.understudy.settings.Format;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a secret is for, which decides the form that it must have. Sentences about a secret lack
 * their subject: the file, or the name of the secret.
 */
public enum SecretKind {
  /** The name of IBKR's user. */
  USERNAME,
  /** The password of IBKR's user. */
  PASSWORD,
  /** The key from which one-time codes are made. */
  TOTP,
  /** The token of the bot that sends alerts. */
  TELEGRAM_TOKEN,
  /** All keys of IBKR's Web API for one user. */
  WEB_API_KEYS,
  /** Any other secret of one line. */
  LINE;

  private static final Pattern BOT_TOKEN = Pattern.compile("[0-9]+:[A-Za-z0-9_-]+");

  /**
   * Reports a possible mistake in a usable text, in one sentence.
   *
   * @throws Format.Rejected when it cannot
   */
  Optional<String> remark(String text, TotpCheck totp) throws Format.Rejected {
    return switch (this) {
      case USERNAME -> {
        var _ = TypedLine.username(text);
        yield Optional.empty();
      }
      case PASSWORD -> TypedLine.remark(TypedLine.secret(text));
      case TOTP -> {
        try {
          yield totp.remark(text);
        } catch (DriverException e) {
          throw new Format.Rejected(String.valueOf(e.getMessage()));
        }
      }
      case TELEGRAM_TOKEN -> {
        if (!BOT_TOKEN.matcher(TypedLine.secret(text)).matches()) {
          throw new Format.Rejected(
              "is not a Telegram bot token (expected: the token from @BotFather: digits, a colon, then letters, digits, - or _)");
        }
        yield Optional.empty();
      }
      case WEB_API_KEYS -> {
        var _ = ConsumerKeyFiles.packed(text);
        yield Optional.empty();
      }
      case LINE -> {
        var _ = TypedLine.secret(text);
        yield Optional.empty();
      }
    };
  }

  /**
   * Does the same for a secret as it was saved or typed, before the node stores it.
   *
   * @throws Format.Rejected when it cannot be used
   */
  public Optional<String> remark(byte[] saved, TotpCheck totp) throws Format.Rejected {
    return remark(SecretFile.text(saved), totp);
  }
}
