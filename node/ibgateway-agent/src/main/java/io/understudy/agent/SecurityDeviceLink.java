package io.understudy.agent;

import java.awt.Rectangle;
import java.awt.event.MouseEvent;
import javax.swing.JTextPane;
import javax.swing.text.BadLocationException;
import org.jspecify.annotations.Nullable;

/**
 * The link from the page that waits for a phone to the list of devices: text in a pane, so it is
 * clicked where it stands.
 */
final class SecurityDeviceLink {
  static final String TEXT = "Change security device";

  private SecurityDeviceLink() {}

  /** The pane with the link; null if the page has none. */
  static @Nullable JTextPane pane(WindowSnapshot snapshot) {
    for (JTextPane pane : snapshot.all(JTextPane.class)) {
      if (offset(pane) >= 0) {
        return pane;
      }
    }
    return null;
  }

  static void follow(JTextPane pane) {
    Rectangle place;
    try {
      place = pane.modelToView(offset(pane) + TEXT.length() / 2);
    } catch (BadLocationException e) {
      return;
    }
    if (place == null) {
      return;
    }
    for (int kind :
        new int[] {
          MouseEvent.MOUSE_MOVED,
          MouseEvent.MOUSE_PRESSED,
          MouseEvent.MOUSE_RELEASED,
          MouseEvent.MOUSE_CLICKED
        }) {
      boolean moved = kind == MouseEvent.MOUSE_MOVED;
      pane.dispatchEvent(
          new MouseEvent(
              pane,
              kind,
              System.currentTimeMillis(),
              0,
              place.x + 1,
              place.y + place.height / 2,
              moved ? 0 : 1,
              false,
              moved ? MouseEvent.NOBUTTON : MouseEvent.BUTTON1));
    }
  }

  private static int offset(JTextPane pane) {
    return WindowSnapshot.content(pane)
        .toLowerCase(java.util.Locale.ROOT)
        .indexOf("change security device");
  }
}
