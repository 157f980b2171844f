package io.understudy.agent;

import java.awt.Component;
import java.util.List;
import javax.swing.JPasswordField;
import javax.swing.text.JTextComponent;
import org.jspecify.annotations.Nullable;

/** The page that wants a one-time code: a text that asks for it, and a field behind it. */
final class CodePage {
  private CodePage() {}

  /**
   * The field for the code; null if this is not such a page. The heading may be a text component,
   * too, and a login form that became this page may still have its own fields before the heading.
   */
  static @Nullable JTextComponent field(WindowSnapshot snapshot) {
    boolean asked = false;
    for (Component component : snapshot.components) {
      String text = PlainText.key(WindowSnapshot.text(component));
      asked |= text.contains("enter") || text.contains("code");
      if (asked && WindowSnapshot.takesInput(component) && !(component instanceof JPasswordField)) {
        return (JTextComponent) component;
      }
    }
    List<JTextComponent> fields = snapshot.fields();
    return snapshot.passwordField() == null && fields.size() == 1 ? fields.get(0) : null;
  }
}
