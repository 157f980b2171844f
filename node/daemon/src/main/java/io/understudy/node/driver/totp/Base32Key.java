package io.understudy.node.driver.totp;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.BaseEncoding;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.spi.DriverException;
import java.util.List;
import java.util.Locale;

/**
 * A secret key as users copy it: base32 in any case, in one piece or in groups of equal length. Any
 * other form has extra text beside the key, and would give codes that IBKR refuses.
 *
 * @param characters the key itself, in upper case
 */
@Immutable
record Base32Key(String characters) {
  /** The length of IBKR's keys, the 160 bits that RFC 4226 recommends. */
  static final int LENGTH_USUAL = 32;

  /** 80 bits; a shorter key is certainly incomplete. */
  private static final int LENGTH_MIN = 16;

  /** A remainder of 1, 3 or 6 characters is not a whole number of bytes. */
  private static final int BLOCK = 8;

  private static final CharMatcher INVISIBLE =
      CharMatcher.forPredicate(character -> Character.getType(character) == Character.FORMAT);
  private static final CharMatcher SEPARATOR =
      CharMatcher.whitespace()
          .or(
              CharMatcher.forPredicate(
                  character -> Character.getType(character) == Character.DASH_PUNCTUATION));
  private static final CharMatcher BASE32 =
      CharMatcher.inRange('A', 'Z').or(CharMatcher.inRange('2', '7'));

  /**
   * @throws DriverException permanent; the sentence repeats no character of the text
   */
  static Base32Key parse(String text) throws DriverException {
    String line = SEPARATOR.trimFrom(INVISIBLE.removeFrom(text));
    if (line.lines().count() > 1) {
      throw TotpSecret.unusable("has more than one line; put only the secret key in the file");
    }
    String unpadded = CharMatcher.whitespace().or(CharMatcher.is('=')).trimTrailingFrom(line);
    if (unpadded.matches("[0-9]{3} ?[0-9]{3}")) {
      throw TotpSecret.unusable(
          "is a one-time code; put the secret key into the file, not a code generated from it");
    }
    List<String> groups =
        Splitter.on(SEPARATOR).omitEmptyStrings().splitToList(unpadded.toUpperCase(Locale.ROOT));
    String characters = String.join("", groups);
    if (!BASE32.matchesAllOf(characters)) {
      throw TotpSecret.unusable(
          "is not base32 (only A to Z and 2 to 7); copy the secret key again, without a label or"
              + " quotation marks");
    }
    checkGroups(groups, characters);
    checkLength(characters);
    return new Base32Key(characters);
  }

  private static void checkGroups(List<String> groups, String characters) throws DriverException {
    // A word may have the length of the groups and only valid letters.
    boolean labelled =
        groups.size() > 1 && characters.length() - groups.getFirst().length() == LENGTH_USUAL;
    if (labelled || groups.stream().mapToInt(String::length).distinct().count() > 1) {
      throw TotpSecret.unusable(
          "has a word beside it, or a part is missing; put only the complete secret key in the"
              + " file");
    }
  }

  private static void checkLength(String characters) throws DriverException {
    if (characters.length() < LENGTH_MIN) {
      throw TotpSecret.unusable(
          "is too short for a secret key (IBKR's have 32 characters); copy it again");
    }
    switch (characters.length() % BLOCK) {
      case 1, 3, 6 ->
          throw TotpSecret.unusable(
              "has "
                  + characters.length()
                  + " characters, an invalid length for a secret key (IBKR's have 32); copy it again");
      default -> {}
    }
  }

  byte[] bytes() {
    return BaseEncoding.base32().omitPadding().decode(characters);
  }

  @Override
  public String toString() {
    return "[secret]";
  }
}
