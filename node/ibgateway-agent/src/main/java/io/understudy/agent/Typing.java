package io.understudy.agent;

import java.awt.Color;
import javax.swing.text.JTextComponent;

/** Puts a secret into a field without showing it: an operator may be viewing the display. */
final class Typing {
  private static final Color INVISIBLE = new Color(0, 0, 0, 0);

  private Typing() {}

  static void unseen(JTextComponent field, char[] secret) {
    field.setForeground(INVISIBLE);
    field.setSelectedTextColor(INVISIBLE);
    field.setDisabledTextColor(INVISIBLE);
    field.setText(new String(secret));
  }
}
