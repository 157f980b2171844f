package io.understudy.agent;

import java.awt.Component;
import java.awt.Container;
import java.awt.Window;
import java.util.Collections;
import javax.swing.AbstractButton;
import javax.swing.CellRendererPane;
import javax.swing.JComponent;
import javax.swing.JList;
import javax.swing.JTable;

/**
 * What a window consists of, for an operator who must find out what it wants: types, captions and
 * texts, never what stands in a field, a list or a table. Event thread only.
 */
final class ComponentDump {
  private static final int LINES_MAX = 200;
  private static final int TEXT_MAX = 200;

  private final StringBuilder text = new StringBuilder();
  private int lines;

  private ComponentDump() {}

  static String of(Window window) {
    ComponentDump dump = new ComponentDump();
    dump.add(window, 0);
    return dump.text.toString();
  }

  private void add(Component component, int depth) {
    if (++lines > LINES_MAX) {
      if (lines == LINES_MAX + 1) {
        text.append("...\n");
      }
      return;
    }
    text.append(String.join("", Collections.nCopies(depth, " ")))
        .append(type(component))
        .append(words(component))
        .append(component.isVisible() ? "" : " hidden")
        .append(component.isEnabled() ? "" : " disabled")
        .append('\n');
    // A pane for cells keeps the value that was painted last, for example of a combo box.
    if (component instanceof Container
        && !(component instanceof CellRendererPane)
        && !(component instanceof JTable)
        && !(component instanceof JList)) {
      for (Component child : ((Container) component).getComponents()) {
        add(child, depth + 1);
      }
    }
  }

  /** The toolkit's class, and the program's own one if it is another. */
  private static String type(Component component) {
    Class<?> own = component.getClass();
    Class<?> known = own;
    while (!known.getName().startsWith("java") && known.getSuperclass() != null) {
      known = known.getSuperclass();
    }
    return known.getSimpleName() + (known == own ? "" : "(" + own.getName() + ")");
  }

  private static String words(Component component) {
    String words = "";
    if (component instanceof Window) {
      words = new WindowSnapshot((Window) component).title;
    } else if (component instanceof AbstractButton) {
      words = ((AbstractButton) component).getText();
    } else if (WindowSnapshot.isField(component)) {
      return " [a field]";
    } else if (component instanceof JComponent) {
      words = WindowSnapshot.text(component);
    }
    String line = words == null ? "" : PlainText.line(words);
    return line.isEmpty()
        ? ""
        : " \"" + (line.length() <= TEXT_MAX ? line : line.substring(0, TEXT_MAX) + "...") + "\"";
  }
}
