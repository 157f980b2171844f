package io.understudy.agent;

import java.awt.Component;
import javax.swing.JLabel;
import javax.swing.JToggleButton;
import javax.swing.text.JTextComponent;
import org.jspecify.annotations.Nullable;

/** A box or a field of the configuration, and the value that the daemon wants there. */
final class Control {
  /** Its fields in a request: page, kind, caption, value. */
  static final int FIELDS = 4;

  final String page;
  final String caption;
  final String wanted;
  private final String kind;

  Control(ProtocolLine words, int first) {
    page = words.text(first);
    kind = words.text(first + 1);
    caption = words.text(first + 2);
    wanted = words.text(first + 3);
  }

  /** Null if the window does not show it. */
  @Nullable Component find(WindowSnapshot snapshot) {
    return kind.equals("box") ? box(snapshot) : field(snapshot);
  }

  /** Gives the component the wanted value, and returns the one that it had. */
  String set(Component component) {
    if (component instanceof JToggleButton) {
      JToggleButton box = (JToggleButton) component;
      String found = String.valueOf(box.isSelected());
      if (!wanted.isEmpty() && !wanted.equals(found)) {
        box.setSelected(Boolean.parseBoolean(wanted));
      }
      return found;
    }
    JTextComponent field = (JTextComponent) component;
    String found = PlainText.line(field.getText());
    if (kind.equals("empty-field") ? found.isEmpty() : !wanted.equals(found)) {
      field.setText(wanted);
    }
    return found;
  }

  /** Only the whole caption counts: a similar one may lift another precaution. */
  private @Nullable JToggleButton box(WindowSnapshot snapshot) {
    return snapshot.toggle(caption, caption + ".");
  }

  /** The field behind the label that begins like this, or in the container of that name. */
  private @Nullable JTextComponent field(WindowSnapshot snapshot) {
    boolean labelled = false;
    for (Component component : snapshot.components) {
      String label =
          component instanceof JLabel ? WindowSnapshot.text(component) : component.getName();
      for (String each : caption.split("\\|", -1)) {
        labelled |= label != null && PlainText.key(label).startsWith(PlainText.key(each));
      }
      if (labelled && WindowSnapshot.takesInput(component)) {
        return (JTextComponent) component;
      }
    }
    return null;
  }
}
