package io.understudy.node.driver.totp;

import com.google.common.base.CharMatcher;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/** The check behind {@code understudyd totp verify FILE}. */
public final class TotpVerify {
  /**
   * The result of the check.
   *
   * @param usable whether codes can be made
   * @param sentence for the terminal; contains neither the secret nor a code
   */
  public record Result(boolean usable, String sentence) {}

  /** One hour each way: a clock that was set by hand to the wrong zone is still recognised. */
  private static final int STEPS_MAX = 125;

  private TotpVerify() {}

  /**
   * A possible mistake in a usable secret.
   *
   * @throws DriverException permanent, if the secret cannot be used; the message says why
   */
  public static Optional<String> remark(String text) throws DriverException {
    return TotpSecret.parse(text).remark();
  }

  /** Reads the secret and makes a code for the step at {@code wall}, which it discards. */
  public static Result verify(SecretSource file, Instant wall) {
    try (Secret text = file.read()) {
      TotpSecret secret = TotpSecret.parse(text.reveal());
      try (Secret code = secret.codeAt(TotpStep.at(wall))) {
        boolean sixDigits = code.reveal().length() == 6;
        return new Result(
            sixDigits,
            sixDigits
                ? "Usable: "
                    + secret.form().words()
                    + ", HMAC-SHA1, 6 digits, 30 s; "
                    + secret.remark().orElse("--code compares it with the phone")
                : "Unusable: the secret does not make codes of 6 digits");
      }
    } catch (DriverException e) {
      return new Result(false, "Unusable: " + e.getMessage());
    }
  }

  /**
   * Compares a code that the user's phone showed at {@code wall}. It is usable if it is the code of
   * that step, or of the one before, which may have ended while the user was typing.
   */
  public static Result compare(SecretSource file, Secret typed, Instant wall) {
    String code = CharMatcher.whitespace().removeFrom(typed.reveal());
    if (!code.matches("[0-9]{6}")) {
      return new Result(false, "That is not a code (expected: the 6 digits that the phone shows)");
    }
    try (Secret text = file.read()) {
      TotpSecret secret = TotpSecret.parse(text.reveal());
      long now = TotpStep.at(wall).number();
      return IntStream.rangeClosed(0, STEPS_MAX)
          .flatMap(distance -> IntStream.of(-distance, distance))
          .filter(offset -> secret.codeAt(new TotpStep(now + offset)).reveal().equals(code))
          .mapToObj(TotpVerify::matchAt)
          .findFirst()
          .orElse(
              new Result(
                  false,
                  "No match within an hour of this machine's clock: the phone has another secret, or"
                      + " the code was mistyped"));
    } catch (DriverException e) {
      return new Result(false, "Unusable: " + e.getMessage());
    }
  }

  private static Result matchAt(int offset) {
    if (offset == 0) {
      return new Result(true, "Match: the phone has the same secret, and the clocks agree");
    }
    if (offset == -1) {
      return new Result(
          true,
          "Match with the previous time step: the phone has the same secret; if the code was still"
              + " fresh, this machine's clock is up to 1 step (30 s) ahead");
    }
    int steps = Math.abs(offset);
    return new Result(
        false,
        "The phone has the same secret, but this machine's clock is %d time step%s (%d s) %s the phone's: set the clock that is wrong"
            .formatted(
                steps,
                steps == 1 ? "" : "s",
                steps * TotpStep.LENGTH.toSeconds(),
                offset < 0 ? "ahead of" : "behind"));
  }
}
