package io.understudy.agent;

import java.util.Arrays;
import java.util.List;
import javax.swing.AbstractButton;
import javax.swing.JPasswordField;
import javax.swing.JToggleButton;
import javax.swing.text.JTextComponent;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the login form: the kind of API, live or paper, then user and password, since a change
 * of the mode may empty the fields. The form builds its controls late, so each step waits until it
 * shows the effect of the one before. Submits nothing.
 */
final class LoginForm implements Task {
  private static final String LIVE_BUTTON = "Log In";
  private static final String PAPER_BUTTON = "Paper Log In";

  /** The toggles come up to 9 s after the form; a form without them has a mode all the same. */
  private static final long TOGGLES_MAX = 10_000_000_000L;

  /** A choice is repeated if it appears selected but has not changed the button after this time. */
  private static final long CAPTION_MAX = 2_000_000_000L;

  private final boolean paper;
  private final char[] user;
  private final char[] password;
  private final long begun = System.nanoTime();
  private boolean modeClicked;
  private String awaited = "its login form";

  /**
   * @param user overwritten when the task ends, like the password
   */
  LoginForm(boolean paper, char[] user, char[] password) {
    this.paper = paper;
    this.user = user;
    this.password = password;
  }

  /** The button that submits; null if this is not a login form. */
  static @Nullable AbstractButton button(WindowSnapshot snapshot) {
    return snapshot.button(LIVE_BUTTON, PAPER_BUTTON);
  }

  @Override
  public boolean step(Screen screen) throws Refusal {
    WindowSnapshot form = screen.find(WindowKind.LOGIN_FORM);
    if (form == null) {
      awaited = "its login form";
      return false;
    }
    JToggleButton api = form.toggle("IB API", "TWS/API");
    if (api != null && !api.isSelected()) {
      awaited = "the choice IB API";
      api.doClick(0);
      return false;
    }
    if (!isModeChosen(form)) {
      return false;
    }
    List<JTextComponent> fields = form.fields();
    if (fields.isEmpty()) {
      awaited = "a field for the user name";
      return false;
    }
    JPasswordField passwordField = form.passwordField();
    AbstractButton button = button(form);
    if (passwordField == null || button == null) {
      // The window has changed since it was recognised.
      awaited = "its login form";
      return false;
    }
    boolean hasUser = holds(fields.get(0), user);
    boolean hasPassword = holds(passwordField, password);
    awaited = "an enabled button \"" + button.getText() + "\": check the user name and password";
    return hasUser && hasPassword && button.isEnabled();
  }

  /** The button's caption tells the mode, and changes some time after the choice. */
  private boolean isModeChosen(WindowSnapshot form) {
    String caption = paper ? PAPER_BUTTON : LIVE_BUTTON;
    JToggleButton mode = form.toggle(paper ? "Paper Trading" : "Live Trading");
    long waited = System.nanoTime() - begun;
    if (mode == null) {
      awaited = "the choice " + (paper ? "Paper Trading" : "Live Trading");
      return waited > TOGGLES_MAX && form.button(caption) != null;
    }
    awaited = "the button \"" + caption + "\"";
    boolean isChosen = form.button(caption) != null;
    if (!modeClicked && (!mode.isSelected() || (!isChosen && waited > CAPTION_MAX))) {
      modeClicked = true;
      mode.doClick(0);
      return false;
    }
    return isChosen;
  }

  /** Types what the field does not hold yet; true if there was nothing to do. */
  private static boolean holds(JTextComponent field, char[] value) {
    char[] present =
        field instanceof JPasswordField
            ? ((JPasswordField) field).getPassword()
            : field.getText().toCharArray();
    try {
      if (Arrays.equals(present, value)) {
        return true;
      }
      Typing.unseen(field, value);
      return false;
    } finally {
      Arrays.fill(present, '\0');
    }
  }

  /** Empties the fields of a form that will not be submitted. */
  static void forget(WindowSnapshot form) {
    for (JTextComponent field : form.fields()) {
      field.setText("");
    }
    for (JPasswordField field : form.all(JPasswordField.class)) {
      field.setText("");
    }
  }

  void wipe() {
    Arrays.fill(user, '\0');
    Arrays.fill(password, '\0');
  }

  @Override
  public String awaited() {
    return awaited;
  }
}
