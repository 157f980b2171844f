package io.understudy.simulator.desktop;

import ibgateway.GatewayFrame;
import io.understudy.simulator.desktop.Scenario.Setting;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.swing.ButtonGroup;
import javax.swing.JButton;
import javax.swing.JCheckBox;
import javax.swing.JLabel;
import javax.swing.JPasswordField;
import javax.swing.JTextField;
import javax.swing.JToggleButton;
import javax.swing.SwingUtilities;
import javax.swing.Timer;
import javax.swing.event.DocumentEvent;
import javax.swing.event.DocumentListener;
import twslaunch.jtscomponents.JtsButton;

/**
 * The login form. Choosing another trading mode empties the fields and renames the button. A form
 * is used once: after a refused login a new one is opened. Built on the event thread.
 */
final class LoginForm {
  /** What was typed when the login button was pressed. */
  record Credentials(String user, String password, boolean paper) {}

  private final Scenario scenario;
  private final JTextField user = new JTextField(20);
  private final JPasswordField password = new JPasswordField(20);
  private final JToggleButton live;
  private final JToggleButton paper;
  private final JButton submit;
  private final CompletableFuture<Credentials> credentials = new CompletableFuture<>();
  private final GatewayFrame frame;
  private boolean locked;

  private LoginForm(Scenario scenario) {
    this.scenario = scenario;
    frame = new GatewayFrame(scenario.caption(scenario.get(Setting.LOGIN_TITLE)));
    live = new JToggleButton(scenario.caption("Live Trading"), true);
    paper = new JToggleButton(scenario.caption("Paper Trading"));
    submit = new JtsButton(scenario.caption("Log In"));
    submit.setEnabled(false);
    submit.addActionListener(_ -> submit());
    ButtonGroup modes = new ButtonGroup();
    for (JToggleButton mode : new JToggleButton[] {live, paper}) {
      modes.add(mode);
      mode.addActionListener(_ -> changeMode());
    }
    DocumentListener typing = new Typing();
    user.getDocument().addDocumentListener(typing);
    password.getDocument().addDocumentListener(typing);
  }

  /** Opens a form; it has ended the process when it was closed. */
  static CompletableFuture<LoginForm> open(Scenario scenario) {
    CompletableFuture<LoginForm> opened = new CompletableFuture<>();
    var _ =
        Prompt.show(prompt -> {
          LoginForm form = new LoginForm(scenario);
          form.frame.addWindowListener(new ExitOnClose());
          form.fill();
          opened.complete(form);
          return form.frame;
        });
    return opened;
  }

  private void fill() {
    JToggleButton api = new JToggleButton("IB API", true);
    JToggleButton fix = new JToggleButton("FIX CTCI");
    ButtonGroup kinds = new ButtonGroup();
    kinds.add(api);
    kinds.add(fix);
    int late = (int) scenario.time(Setting.TOGGLES_AFTER).toMillis();
    live.setVisible(late == 0);
    paper.setVisible(late == 0);
    if (late > 0) {
      later(
          late,
          () -> {
            live.setVisible(true);
            paper.setVisible(true);
          });
    }
    var _ =
        Prompt.fill(
            frame,
            new JLabel("LOGIN"),
            api,
            fix,
            new JLabel("Trading Mode"),
            live,
            paper,
            user,
            password,
            new JCheckBox("Use SSL", true),
            submit,
            new JtsButton("More Options"));
  }

  private final class Typing implements DocumentListener {
    @Override
    public void insertUpdate(DocumentEvent event) {
      submit.setEnabled(complete());
    }

    @Override
    public void removeUpdate(DocumentEvent event) {
      submit.setEnabled(complete());
    }

    @Override
    public void changedUpdate(DocumentEvent event) {
      // Only styled text changes without a change of its letters.
    }
  }

  /** A name with a blank counts as one with characters that are not allowed. */
  private boolean complete() {
    return !locked && user.getText().matches("\\S+") && password.getDocument().getLength() > 0;
  }

  private void changeMode() {
    user.setText("");
    password.setText("");
    submit.setText(scenario.caption(paper.isSelected() ? "Paper Log In" : "Log In"));
  }

  private static void later(int millis, Runnable action) {
    Timer timer = new Timer(Math.max(1, millis), _ -> action.run());
    timer.setRepeats(false);
    timer.start();
  }

  /** The mode counts that the button's caption names. */
  private void submit() {
    submit.setEnabled(false);
    char[] typed = password.getPassword();
    credentials.complete(
        new Credentials(
            user.getText(),
            new String(typed),
            submit.getText().toLowerCase(Locale.ROOT).contains("paper")));
    Arrays.fill(typed, '\0');
  }

  Credentials await() throws InterruptedException {
    try {
      return credentials.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The program logs in by itself, so the button stays disabled. */
  void lock() {
    SwingUtilities.invokeLater(() -> locked = true);
  }

  GatewayFrame frame() {
    return frame;
  }

  void close() {
    SwingUtilities.invokeLater(frame::dispose);
  }

  /** A frame without fields stays, and only a new process helps. */
  void leaveShell() {
    SwingUtilities.invokeLater(() -> {
      var _ = Prompt.fill(frame, new JLabel(" "));
    });
  }
}
