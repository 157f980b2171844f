package io.understudy.agent;

import java.awt.Dialog;
import java.awt.Window;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.WeakHashMap;
import javax.swing.AbstractButton;
import javax.swing.JMenuItem;
import javax.swing.JPasswordField;
import javax.swing.JToggleButton;

/**
 * The windows as an operator gets them, from a snapshot taken now. A window's name changes with its
 * title, text and buttons, and no other window gets it, even with the same text. So a press reaches
 * exactly what was listed. Event thread only.
 */
final class OpenWindows {
  private static final int WINDOWS_MAX = 200;
  private static final int BUTTONS_MAX = 12;
  private static final int CAPTION_MAX = 80;

  private final Map<Window, UUID> salts = new WeakHashMap<>();

  /** A line for each window: name, kind, password, title, text and buttons, separated by tabs. */
  String list() throws Task.Refusal {
    List<Window> showing = Screen.showing();
    if (showing.size() > WINDOWS_MAX) {
      throw new Task.Refusal("The program has more than " + WINDOWS_MAX + " windows open");
    }
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < showing.size(); i++) {
      WindowSnapshot snapshot = new WindowSnapshot(showing.get(i));
      List<String> fields = new ArrayList<>();
      fields.add(name(snapshot));
      fields.add(WindowKind.of(snapshot).word());
      fields.add(password(snapshot, showing.subList(i + 1, showing.size())));
      fields.add(PlainText.line(snapshot.title));
      fields.add(snapshot.text());
      fields.addAll(captions(snapshot));
      lines.add(String.join("\t", fields));
    }
    return String.join("\n", lines);
  }

  /** The one button with that caption in the window of that name. */
  AbstractButton button(String name, String caption) throws Task.Refusal {
    List<AbstractButton> found = new ArrayList<>();
    for (Window window : Screen.showing()) {
      WindowSnapshot snapshot = new WindowSnapshot(window);
      if (name(snapshot).equals(name)) {
        for (AbstractButton button : buttons(snapshot)) {
          if (caption(button).equals(caption)) {
            found.add(button);
          }
        }
      }
    }
    if (found.size() != 1) {
      throw new Task.Refusal(
          found.isEmpty()
              ? "The window has closed or changed"
              : "The window has several buttons with that caption");
    }
    return found.get(0);
  }

  /** The captions of the buttons that can be pressed. */
  static List<String> captions(WindowSnapshot snapshot) {
    List<String> captions = new ArrayList<>();
    for (AbstractButton button : buttons(snapshot)) {
      captions.add(caption(button));
    }
    return captions;
  }

  private static List<AbstractButton> buttons(WindowSnapshot snapshot) {
    List<AbstractButton> buttons = new ArrayList<>();
    for (AbstractButton button : snapshot.all(AbstractButton.class)) {
      if (!(button instanceof JToggleButton || button instanceof JMenuItem)
          && Tasks.isReady(button)
          && !caption(button).isEmpty()
          && buttons.size() < BUTTONS_MAX) {
        buttons.add(button);
      }
    }
    return buttons;
  }

  private static String caption(AbstractButton button) {
    String caption = button.getText() == null ? "" : PlainText.line(button.getText());
    return caption.substring(0, Math.min(caption.length(), CAPTION_MAX));
  }

  /** Whether the window has a field for a password, and whether mouse and keys reach it. */
  private static String password(WindowSnapshot snapshot, List<Window> later) {
    JPasswordField field = snapshot.passwordField();
    if (field == null) {
      return "none";
    }
    for (Window window : later) {
      if (window instanceof Dialog && ((Dialog) window).isModal()) {
        return "covered";
      }
    }
    AbstractButton submit = LoginForm.button(snapshot);
    return field.isEnabled() || (submit != null && submit.isEnabled()) ? "open" : "covered";
  }

  private String name(WindowSnapshot snapshot) {
    UUID salt = salts.computeIfAbsent(snapshot.window, window -> UUID.randomUUID());
    String all =
        salt + "\n" + snapshot.title + "\n" + snapshot.wholeText() + "\n" + captions(snapshot);
    return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
  }
}
