package io.understudy.agent;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One line of the protocol, as fields of characters that can be wiped: some of them are secrets.
 */
final class ProtocolLine {
  private final List<char[]> fields = new ArrayList<>();

  private ProtocolLine() {}

  /**
   * @param line without its end; overwritten
   */
  static ProtocolLine of(byte[] line) throws CharacterCodingException {
    CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line));
    Arrays.fill(line, (byte) 0);
    ProtocolLine words = new ProtocolLine();
    char[] field = new char[text.length()];
    int length = 0;
    for (int i = 0; i < text.length(); i++) {
      char next = text.get(i);
      if (next == '\t') {
        words.fields.add(Arrays.copyOf(field, length));
        length = 0;
      } else if (next == '\\' && i + 1 < text.length()) {
        field[length++] = unescaped(text.get(++i));
      } else {
        field[length++] = next;
      }
    }
    words.fields.add(Arrays.copyOf(field, length));
    Arrays.fill(field, '\0');
    Arrays.fill(text.array(), '\0');
    return words;
  }

  private static char unescaped(char letter) {
    switch (letter) {
      case 't':
        return '\t';
      case 'n':
        return '\n';
      case 'r':
        return '\r';
      default:
        return letter;
    }
  }

  static String line(String... fields) {
    StringBuilder line = new StringBuilder();
    for (String field : fields) {
      if (line.length() > 0) {
        line.append('\t');
      }
      line.append(
          field
              .replace("\\", "\\\\")
              .replace("\t", "\\t")
              .replace("\n", "\\n")
              .replace("\r", "\\r"));
    }
    return line.append('\n').toString();
  }

  /** The field itself, not a copy; empty if the line has fewer. */
  char[] secret(int index) {
    return index < fields.size() ? fields.get(index) : new char[0];
  }

  String text(int index) {
    return new String(secret(index));
  }

  /**
   * @throws NumberFormatException if the field is not a number
   */
  long number(int index) {
    return Long.parseLong(text(index));
  }
}
