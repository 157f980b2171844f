package io.understudy.settings.gateway;

import com.google.common.base.Splitter;
import io.understudy.settings.Format;
import java.util.List;
import java.util.Map;

/** The section of a gateway in a sample file. Keys that it does not use are comments. */
final class Sample {
  private static final int WIDTH = 100;

  private final Dialect dialect;
  private final StringBuilder text = new StringBuilder();

  private Sample(Dialect dialect) {
    this.dialect = dialect;
  }

  static String of(Dialect dialect) {
    Sample sample = new Sample(dialect);
    sample.section("", "    ");
    return sample.text.toString();
  }

  /**
   * @param margin what each line begins with; it contains a # in a section that is not used
   */
  private void section(String path, String margin) {
    for (KeyText key : KeyText.below(path, dialect)) {
      if (path.isEmpty()) {
        text.append('\n');
      }
      boolean used = !margin.contains("#") && used(key);
      comment(margin, key.everything() + (key.required() && !used ? " Required." : ""));
      String own = used || margin.contains("#") ? margin : margin + "# ";
      if (key.key().isSection()) {
        line(own + key.key().name() + ":");
        section(key.key().path(), own + "  ");
      } else {
        value(key, own, key.required() && used ? "  # required" : "");
      }
    }
  }

  /**
   * In a cluster file, a copy of a computed default would stop it from following its causes, and a
   * copy of the selectors would hide the corrections of later releases.
   */
  private boolean used(KeyText text) {
    Key<?> key = text.key();
    if (dialect == Dialect.CLUSTER && key.path().equals("client-portal.selectors")) {
      return false;
    }
    // None of its keys has a value, and the schema refuses an empty section.
    if (key.path().equals("positions.scope")) {
      return false;
    }
    if (key.type() instanceof Type.Group group && group.optional()) {
      return false;
    }
    boolean applies =
        key.condition()
            .map(condition ->
                condition.values().stream()
                    .map(Format::printConstant)
                    .anyMatch(shown(new KeyText(condition.key(), dialect))::equals))
            .orElse(true);
    return applies
        && (key.isSection()
            || key.required()
            || text.standard().isPresent()
            || (key.computed() && dialect == Dialect.DAEMON));
  }

  private static String shown(KeyText key) {
    return key.key().example().orElseGet(() -> KeyText.yaml(key.standard().orElseThrow()));
  }

  private void value(KeyText key, String margin, String remark) {
    String name = key.key().name() + ":";
    String line = margin + name + " " + shown(key) + remark;
    Object standard = key.standard().orElse("");
    if (key.key().type() instanceof Type.Windows) {
      line(margin + name + " []");
      line(margin + "# " + name);
      line(margin + "#   - " + shown(key).replace("\n", "\n" + margin + "#     "));
    } else if (standard instanceof Map<?, ?> entries && !entries.isEmpty()) {
      line(margin + name);
      entries.forEach((each, value) -> line(margin + "  " + each + ": " + KeyText.yaml(value)));
    } else if (standard instanceof List<?> items && line.length() > WIDTH) {
      line(margin + name);
      items.forEach(item -> line(margin + "  - " + KeyText.yaml(item)));
    } else {
      line(line);
    }
  }

  private void comment(String margin, String sentences) {
    StringBuilder line = new StringBuilder(margin + "#");
    for (String word : Splitter.on(' ').split(sentences)) {
      if (line.length() + word.length() >= WIDTH) {
        line(line.toString());
        line = new StringBuilder(margin + "#");
      }
      line.append(' ').append(word);
    }
    line(line.toString());
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
