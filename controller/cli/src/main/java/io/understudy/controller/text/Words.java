package io.understudy.controller.text;

import java.lang.Character.UnicodeBlock;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Text of any origin on a screen: what may be shown, how wide it is, and where it breaks. */
public final class Words {
  /** These turn the direction of whatever follows them. */
  private static final String TURNING = "\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";

  /** Unicode leaves these to each program; in ours they mark styles. */
  private static final int MARK_FIRST = 0xfdd0;

  private static final int MARK_LAST = 0xfdef;

  /** No character before this one is wide, or has no width. */
  private static final int FIRST_SPECIAL = 0x300;

  /** Letters of which two make a flag, which is as wide as they are. */
  private static final int FIRST_OF_FLAG = 0x1f1e6;

  private static final int LAST_OF_FLAG = 0x1f1ff;

  private static final HexFormat HEX = HexFormat.of();

  private Words() {}

  /**
   * The text on one line, with characters that would control the screen escaped as in source text:
   * {@code \n}, {@code \u001b}.
   */
  public static String visible(String text) {
    if (text.codePoints().noneMatch(Words::acts)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    text.codePoints()
        .forEach(character -> {
          if (!acts(character)) {
            shown.appendCodePoint(character);
          } else {
            switch (character) {
              case '\n' -> shown.append("\\n");
              case '\r' -> shown.append("\\r");
              case '\t' -> shown.append("\\t");
              default -> shown.append("\\u").append(HEX.toHexDigits((char) character));
            }
          }
        });
    return shown.toString();
  }

  private static boolean acts(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      case Character.FORMAT -> TURNING.indexOf(character) >= 0;
      default -> marks(character);
    };
  }

  private static boolean marks(int character) {
    return character >= MARK_FIRST && character <= MARK_LAST;
  }

  /** How many columns it takes. */
  public static int width(String text) {
    return text.codePoints().map(Words::width).sum();
  }

  private static int width(int character) {
    if (character < FIRST_SPECIAL) {
      return 1;
    }
    return switch (Character.getType(character)) {
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
      default -> marks(character) || joins(character) ? 0 : wide(character) ? 2 : 1;
    };
  }

  /** Vowels and final consonants that join the syllable before them. */
  private static boolean joins(int character) {
    return (character >= '\u1160' && character <= '\u11ff')
        || (character >= '\ud7b0' && character <= '\ud7ff');
  }

  private static boolean wide(int character) {
    if (character >= FIRST_OF_FLAG && character <= LAST_OF_FLAG) {
      return false;
    }
    UnicodeBlock block = UnicodeBlock.of(character);
    if (UnicodeBlock.HALFWIDTH_AND_FULLWIDTH_FORMS.equals(block)) {
      return character <= '\uff60' || (character >= '\uffe0' && character <= '\uffe6');
    }
    return switch (UnicodeScript.of(character)) {
      case HAN, HIRAGANA, KATAKANA, HANGUL, BOPOMOFO, YI -> true;
      default ->
          UnicodeBlock.CJK_SYMBOLS_AND_PUNCTUATION.equals(block)
              || Character.isEmojiPresentation(character);
    };
  }

  /** Breaks at blanks, and within a word only when it is wider than a line. */
  public static List<String> broken(String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    int used = 0;
    for (String word : text.split(" ", -1)) {
      int wanted = width(word);
      if (used > 0 && used + 1 + wanted > width) {
        lines.add(line.toString());
        line.setLength(0);
        used = 0;
      }
      if (used > 0) {
        line.append(' ');
        used++;
      }
      for (int character : word.codePoints().toArray()) {
        if (used > 0 && used + width(character) > width) {
          lines.add(line.toString());
          line.setLength(0);
          used = 0;
        }
        line.appendCodePoint(character);
        used += width(character);
      }
    }
    lines.add(line.toString());
    return lines;
  }
}
