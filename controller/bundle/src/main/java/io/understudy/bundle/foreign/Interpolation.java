package io.understudy.bundle.foreign;

import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces {@code $NAME}, {@code ${NAME:-default}} and their relatives as compose does. */
final class Interpolation {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\$(?:(?<dollar>\\$)|(?<bare>[A-Za-z_]\\w*)"
              + "|\\{(?:(?<braced>[A-Za-z_]\\w*)(?<operator>}|:?[-+?]))?)");
  private static final int DEPTH_MAX = 32;

  /** Variables that repeat each other double in length with each line. */
  private static final int GROWTH_MAX = 1 << 15;

  private final Variables variables;
  private final Path file;
  private final int line;

  private Interpolation(Variables variables, Path file, int line) {
    this.variables = variables;
    this.file = file;
    this.line = line;
  }

  /** The file and the line are those that a refusal names. */
  static Value of(String text, Variables variables, Path file, int line) throws ConfigException {
    return new Interpolation(variables, file, line).replaced(text, 0);
  }

  private Value replaced(String text, int depth) throws ConfigException {
    if (depth > DEPTH_MAX) {
      throw tooLarge();
    }
    StringBuilder result = new StringBuilder();
    Value firstDoubt = Value.of("");
    Matcher reference = REFERENCE.matcher(text);
    int done = 0;
    while (reference.find(done)) {
      result.append(text, done, reference.start());
      done = reference.end();
      String operator = reference.group("operator");
      Value part;
      if (reference.group("dollar") != null) {
        part = Value.of("$");
      } else if (reference.group("bare") != null) {
        part = required(reference.group("bare"));
      } else if (operator == null) {
        throw malformed();
      } else if (operator.equals("}")) {
        part = required(reference.group("braced"));
      } else {
        int end = closingBrace(text, reference.start());
        part = chosen(reference.group("braced"), operator, text.substring(done, end), depth);
        done = end + 1;
      }
      result.append(part.text());
      firstDoubt = firstDoubt.isCertain() ? part : firstDoubt;
      if (result.length() > text.length() + GROWTH_MAX) {
        throw tooLarge();
      }
    }
    return firstDoubt.withText(result.append(text, done, text.length()).toString());
  }

  private Value required(String name) {
    return variables.get(name).orElseGet(() -> Value.fromShell(name));
  }

  private Value chosen(String name, String operator, String other, int depth)
      throws ConfigException {
    Optional<Value> value = variables.get(name);
    boolean set =
        value.filter(each -> !operator.startsWith(":") || !each.text().isEmpty()).isPresent();
    Value result;
    if (operator.endsWith("+")) {
      result = set ? replaced(other, depth + 1) : Value.of("");
    } else if (set) {
      result = value.orElseThrow();
    } else {
      // With "?", compose starts only if the shell has the variable.
      result = operator.endsWith("-") ? replaced(other, depth + 1) : Value.fromShell(name);
    }
    return value.filter(each -> !each.isCertain()).orElse(result).withText(result.text());
  }

  /**
   * Compose counts braces within the line, and overlooks the character after an opening one. If
   * they do not balance, it takes the last closing one.
   */
  private int closingBrace(String text, int start) throws ConfigException {
    int open = 0;
    int last = -1;
    boolean overlooked = false;
    for (int i = start; i < text.length() && text.charAt(i) != '\n'; i++) {
      char character = text.charAt(i);
      if (character == '}') {
        last = i;
        if (!overlooked && --open == 0) {
          break;
        }
      }
      overlooked = !overlooked && character == '{';
      open += overlooked ? 1 : 0;
    }
    if (last < 0) {
      throw malformed();
    }
    return last;
  }

  private ConfigException tooLarge() {
    return Refusal.at(file, line, "has too many nested variables (write the value itself)");
  }

  private ConfigException malformed() {
    return Refusal.at(
        file, line, "has a ${ that does not start a variable (write $$ for a dollar sign)");
  }
}
