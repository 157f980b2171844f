package io.understudy.agent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.swing.AbstractButton;
import javax.swing.JList;
import javax.swing.JTextPane;
import javax.swing.text.JTextComponent;

/** The requests that end with one click, which only a leader may make. */
final class Tasks {
  /** Buttons may be built after their window. */
  private static final long BUTTON_MAX = 2_000_000_000L;

  private Tasks() {}

  /** Submits the login form. */
  static Task submit(long epoch) {
    return new Task() {
      @Override
      public boolean step(Screen screen) throws Refusal {
        WindowSnapshot form = screen.find(WindowKind.LOGIN_FORM);
        return form != null && screen.click(LoginForm.button(form), epoch, screen::sessionMayBegin);
      }

      @Override
      public String awaited() {
        return "an enabled button of its login form";
      }
    };
  }

  /** Chooses the one entry of the list of second factors that begins with that name. */
  static Task device(long epoch, String name) {
    return new Task() {
      private boolean selected;

      @Override
      public boolean step(Screen screen) throws Refusal {
        WindowSnapshot snapshot = screen.find(WindowKind.DEVICE_LIST);
        if (snapshot == null) {
          return false;
        }
        if (!selected) {
          screen.requireLease(epoch);
          JList<?> list = snapshot.all(JList.class).get(0);
          list.setSelectedIndex(only(snapshot.entries(), name));
          selected = true;
          return false;
        }
        return screen.click(snapshot.button("OK"), epoch, () -> {});
      }

      @Override
      public String awaited() {
        return "its list of second factors";
      }
    };
  }

  private static int only(List<String> entries, String name) throws Task.Refusal {
    List<Integer> fitting = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (PlainText.key(entries.get(i)).startsWith(PlainText.key(name))) {
        fitting.add(i);
      }
    }
    if (fitting.size() != 1) {
      throw new Task.Refusal(
          (fitting.isEmpty() ? "No second factor is named " : "Several second factors begin with ")
              + name
              + " (offered: "
              + PlainText.line(String.join(", ", entries))
              + ")");
    }
    return fitting.get(0);
  }

  /** Types a one-time code and confirms it. */
  static final class Code implements Task {
    private final long epoch;
    private final char[] code;
    private boolean typed;

    Code(long epoch, char[] code) {
      this.epoch = epoch;
      this.code = code;
    }

    @Override
    public boolean step(Screen screen) throws Refusal {
      WindowSnapshot snapshot = screen.find(WindowKind.CODE_PAGE);
      if (snapshot == null) {
        return false;
      }
      if (!typed) {
        screen.requireLease(epoch);
        JTextComponent field = CodePage.field(snapshot);
        if (field == null) {
          // The window has changed since it was recognised.
          return false;
        }
        Typing.unseen(field, code);
        typed = true;
      }
      return screen.click(snapshot.button("OK"), epoch, () -> {});
    }

    void wipe() {
      Arrays.fill(code, '\0');
    }

    @Override
    public String awaited() {
      return "a page for the one-time code";
    }
  }

  /** Answers a window that needs a decision. */
  static Task choose(long epoch, String word, String choice) throws Task.Refusal {
    WindowKind kind = null;
    for (WindowKind each : WindowKind.values()) {
      kind = each.word().equals(word) ? each : kind;
    }
    Answer answer = kind == null ? null : kind.choice(choice);
    if (kind == null || answer == null) {
      throw new Task.Refusal("No answer " + choice + " to a window " + word);
    }
    WindowKind wanted = kind;
    return new Task() {
      private final long begun = System.nanoTime();

      @Override
      public boolean step(Screen screen) throws Refusal {
        WindowSnapshot snapshot = screen.find(wanted);
        if (snapshot == null) {
          throw new Refusal("The window is gone");
        }
        JTextPane link = SecurityDeviceLink.pane(snapshot);
        if (link != null && answer.captions[0].equals(SecurityDeviceLink.TEXT)) {
          screen.requireLease(epoch);
          SecurityDeviceLink.follow(link);
          return true;
        }
        AbstractButton button = snapshot.button(answer.captions);
        if (button == null && System.nanoTime() - begun > BUTTON_MAX) {
          throw new Refusal("The gateway program did not show " + awaited());
        }
        return screen.click(button, epoch, () -> {});
      }

      @Override
      public String awaited() {
        return "a window "
            + word.replace('-', ' ')
            + " with the button "
            + String.join(" or ", answer.captions).toLowerCase(Locale.ROOT);
      }
    };
  }

  /** Whether a button can be pressed now. */
  static boolean isReady(AbstractButton button) {
    return button.isEnabled() && button.isShowing();
  }
}
