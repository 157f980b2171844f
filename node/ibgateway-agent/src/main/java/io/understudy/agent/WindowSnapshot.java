package io.understudy.agent;

import java.awt.Component;
import java.awt.Container;
import java.awt.Dialog;
import java.awt.Frame;
import java.awt.Window;
import java.util.ArrayList;
import java.util.List;
import javax.swing.AbstractButton;
import javax.swing.JEditorPane;
import javax.swing.JFrame;
import javax.swing.JLabel;
import javax.swing.JList;
import javax.swing.JMenu;
import javax.swing.JMenuBar;
import javax.swing.JPasswordField;
import javax.swing.JTextField;
import javax.swing.JToggleButton;
import javax.swing.JTree;
import javax.swing.text.BadLocationException;
import javax.swing.text.JTextComponent;
import org.jspecify.annotations.Nullable;

/**
 * What one window shows at one moment: its visible components in the order of the tree, by type and
 * text. The program's own classes are subclasses of Swing's with names that change. Event thread
 * only.
 */
final class WindowSnapshot {
  private static final int COMPONENTS_MAX = 20_000;

  final Window window;
  final String title;
  final List<Component> components = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();
  private final String titleKey;
  private final List<String> textKeys = new ArrayList<>();

  WindowSnapshot(Window window) {
    this.window = window;
    this.title = title(window);
    this.titleKey = PlainText.key(title);
    gather(window);
  }

  private static String title(Window window) {
    String title =
        window instanceof Frame
            ? ((Frame) window).getTitle()
            : window instanceof Dialog ? ((Dialog) window).getTitle() : "";
    return title == null ? "" : title;
  }

  private void gather(Container container) {
    for (Component component : container.getComponents()) {
      if (!component.isVisible() || components.size() >= COMPONENTS_MAX) {
        continue;
      }
      components.add(component);
      String text = text(component);
      if (!text.isEmpty()) {
        texts.add(text);
        textKeys.add(PlainText.key(text));
      }
      if (component instanceof Container) {
        gather((Container) component);
      }
    }
  }

  /** Whether it may hold what was typed; the program may lock a field while it checks that. */
  static boolean isField(Component component) {
    return component instanceof JTextField || takesInput(component);
  }

  /** A pane with markup is a message, although Swing makes it editable by default. */
  static boolean takesInput(Component component) {
    boolean isMessage =
        component instanceof JEditorPane
            && ((JEditorPane) component).getContentType().equals("text/html");
    return !isMessage
        && component instanceof JTextComponent
        && ((JTextComponent) component).isEditable();
  }

  /** What a label or a text that is not a field says; empty for everything else. */
  static String text(Component component) {
    if (component instanceof JLabel) {
      String text = ((JLabel) component).getText();
      return text == null ? "" : text;
    }
    if (component instanceof JTextComponent && !isField(component)) {
      return content((JTextComponent) component);
    }
    return "";
  }

  /** For a page with markup, this returns its text and not its source. */
  static String content(JTextComponent component) {
    try {
      return component.getDocument().getText(0, component.getDocument().getLength());
    } catch (BadLocationException e) {
      return "";
    }
  }

  boolean isFrame() {
    return window instanceof Frame;
  }

  boolean isTitled(String part) {
    return titleKey.contains(PlainText.key(part));
  }

  boolean isTitledExactly(String whole) {
    return titleKey.equals(PlainText.key(whole));
  }

  /** Whether one of the texts contains that. */
  boolean says(String part) {
    String key = PlainText.key(part);
    for (String text : textKeys) {
      if (text.contains(key)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the title or one of the texts contains that. */
  boolean mentions(String part) {
    return isTitled(part) || says(part);
  }

  /** Whether a text is that and nothing else. */
  boolean saysExactly(String whole) {
    return textKeys.contains(PlainText.key(whole));
  }

  /** All texts as they are, however long. */
  String wholeText() {
    return String.join("\n", texts);
  }

  /** All texts in one line. */
  String text() {
    return PlainText.line(String.join(" ", texts));
  }

  <T extends Component> List<T> all(Class<T> type) {
    List<T> found = new ArrayList<>();
    for (Component component : components) {
      if (type.isInstance(component)) {
        found.add(type.cast(component));
      }
    }
    return found;
  }

  boolean has(Class<? extends Component> type) {
    return !all(type).isEmpty();
  }

  /** The button with one of these captions, the earlier caption first; null if there is none. */
  @Nullable AbstractButton button(String... captions) {
    for (String caption : captions) {
      for (AbstractButton button : all(AbstractButton.class)) {
        if (!(button instanceof JToggleButton) && isCaptioned(button, caption)) {
          return button;
        }
      }
    }
    return null;
  }

  @Nullable JToggleButton toggle(String... captions) {
    for (String caption : captions) {
      for (JToggleButton toggle : all(JToggleButton.class)) {
        if (isCaptioned(toggle, caption)) {
          return toggle;
        }
      }
    }
    return null;
  }

  static boolean isCaptioned(AbstractButton button, String caption) {
    return button.getText() != null
        && PlainText.key(button.getText()).equals(PlainText.key(caption));
  }

  /** Fields that an operator could type into, without passwords. */
  List<JTextComponent> fields() {
    List<JTextComponent> fields = new ArrayList<>();
    for (JTextComponent field : all(JTextComponent.class)) {
      if (takesInput(field) && !(field instanceof JPasswordField)) {
        fields.add(field);
      }
    }
    return fields;
  }

  @Nullable JPasswordField passwordField() {
    List<JPasswordField> fields = all(JPasswordField.class);
    return fields.isEmpty() ? null : fields.get(0);
  }

  /** The entries of the first list. */
  List<String> entries() {
    List<String> entries = new ArrayList<>();
    for (JList<?> list : all(JList.class)) {
      for (int i = 0; i < list.getModel().getSize(); i++) {
        entries.add(String.valueOf(list.getModel().getElementAt(i)).trim());
      }
      return entries;
    }
    return entries;
  }

  boolean hasTree() {
    return has(JTree.class);
  }

  @Nullable JMenu menu(String caption) {
    JMenuBar bar = window instanceof JFrame ? ((JFrame) window).getJMenuBar() : null;
    for (int i = 0; bar != null && i < bar.getMenuCount(); i++) {
      if (bar.getMenu(i) != null && isCaptioned(bar.getMenu(i), caption)) {
        return bar.getMenu(i);
      }
    }
    return null;
  }
}
