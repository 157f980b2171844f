package io.understudy.agent;

import java.awt.Color;
import java.awt.FlowLayout;
import java.awt.Frame;
import java.awt.Window;
import java.awt.event.WindowAdapter;
import java.awt.event.WindowEvent;
import java.util.function.Consumer;
import javax.swing.ButtonGroup;
import javax.swing.JButton;
import javax.swing.JComponent;
import javax.swing.JDialog;
import javax.swing.JFrame;
import javax.swing.JLabel;
import javax.swing.JList;
import javax.swing.JMenu;
import javax.swing.JMenuBar;
import javax.swing.JMenuItem;
import javax.swing.JPasswordField;
import javax.swing.JTable;
import javax.swing.JTextArea;
import javax.swing.JTextField;
import javax.swing.JToggleButton;
import javax.swing.SwingUtilities;

/**
 * Windows for the agent to find, in a JVM of their own. Says on its output what was done to it.
 * Written in Java 8, like {@link KnownWindows}, because it runs in each Java that the agent
 * supports.
 */
public final class PlayedProgram {
  private PlayedProgram() {}

  public static void main(String[] arguments) {
    SwingUtilities.invokeLater(() -> {
      if (arguments[0].equals("login")) {
        loginForm();
      } else if (arguments[0].equals("rows")) {
        KnownWindows.show();
      } else if (arguments[0].equals("table")) {
        mainWindow(connections());
      } else if (arguments[0].equals("unknown")) {
        dialog(
            "Something new",
            new JLabel("Delete all orders of U1234567?"),
            new JTextField("typed by someone"),
            locked("typed and locked"),
            pressed("OK", window -> {}));
      } else {
        throw new IllegalArgumentException(arguments[0]);
      }
    });
  }

  private static JTextField locked(String text) {
    JTextField field = new JTextField(text);
    field.setEditable(false);
    return field;
  }

  static void say(String line) {
    System.out.println(line);
  }

  /** A button that says that it was pressed, and closes its window. */
  static JButton pressed(String caption, Consumer<Window> then) {
    JButton button = new JButton(caption);
    button.addActionListener(event -> {
      Window window = SwingUtilities.getWindowAncestor(button);
      say("pressed " + caption);
      window.dispose();
      then.accept(window);
    });
    return button;
  }

  static void dialog(String title, JComponent... components) {
    show(new JDialog((Frame) null, title, false), components);
  }

  static void show(JDialog dialog, JComponent... components) {
    dialog.setLayout(new FlowLayout());
    for (JComponent component : components) {
      dialog.add(component);
    }
    dialog.pack();
    dialog.setVisible(true);
  }

  /** Needs API and mode to be chosen first; the change of the mode empties its fields. */
  private static void loginForm() {
    JFrame frame = new JFrame("IBKR Gateway");
    frame.setLayout(new FlowLayout());
    JToggleButton api = new JToggleButton("IB API");
    JToggleButton live = new JToggleButton("Live Trading", true);
    JToggleButton paper = new JToggleButton("Paper Trading");
    ButtonGroup modes = new ButtonGroup();
    modes.add(live);
    modes.add(paper);
    JTextField user = new JTextField(10);
    JPasswordField password = new JPasswordField(10);
    JButton submit = new JButton("Log In");
    paper.addActionListener(event -> {
      user.setText("");
      password.setText("");
      submit.setText("Paper Log In");
    });
    submit.addActionListener(event -> {
      say(
          submit.getText()
              + " api="
              + api.isSelected()
              + " "
              + user.getText()
              + "/"
              + new String(password.getPassword()));
      devices(frame);
    });
    for (JComponent component :
        new JComponent[] {
          new JLabel("LOGIN"), api, live, paper, user, password, submit, new JButton("More Options")
        }) {
      frame.add(component);
    }
    frame.setDefaultCloseOperation(JFrame.EXIT_ON_CLOSE);
    frame.pack();
    frame.setVisible(true);
  }

  private static void devices(JFrame form) {
    JList<String> list = new JList<>(new String[] {" IB Key", " Mobile Authenticator app"});
    list.setSelectedIndex(0);
    show(
        new JDialog(form, "Second Factor Authentication", true),
        new JTextArea("Select second factor device") {
          private static final long serialVersionUID = 1L;

          {
            setEditable(false);
          }
        },
        list,
        pressed(
            "OK",
            window -> {
              say("chose" + list.getSelectedValue());
              SwingUtilities.invokeLater(() -> code(form));
            }),
        pressed("Cancel", window -> {}));
  }

  private static void code(JFrame form) {
    JTextField field = new JTextField(6);
    show(
        new JDialog(form, "Second Factor Authentication", true),
        new JLabel("Enter Mobile Authenticator app code"),
        field,
        pressed(
            "OK",
            window -> {
              say("code " + field.getText());
              form.dispose();
              SwingUtilities.invokeLater(PlayedProgram::mainWindow);
            }));
  }

  /** Two green rows of 20 pixels, of which the second one names an account. */
  private static JTable connections() {
    JTable table = new JTable(new String[][] {{""}, {"U1234567"}}, new String[] {"Status"});
    table.setRowHeight(20);
    table.setBackground(Color.GREEN);
    return table;
  }

  static void mainWindow(JComponent... contents) {
    JFrame frame = new JFrame("IBKR Gateway");
    for (JComponent content : contents) {
      frame.add(content);
    }
    JMenuBar bar = new JMenuBar();
    for (String name : new String[] {"File", "Configure", "Help"}) {
      bar.add(new JMenu(name)).add(new JMenuItem("Settings"));
    }
    bar.setBackground(Color.BLUE);
    frame.setJMenuBar(bar);
    frame.setDefaultCloseOperation(JFrame.DO_NOTHING_ON_CLOSE);
    frame.addWindowListener(
        new WindowAdapter() {
          @Override
          public void windowClosing(WindowEvent event) {
            say("session ended");
            // As a program that still has to say goodbye.
            new Thread(() -> System.exit(0)).start();
          }
        });
    frame.setSize(300, 200);
    frame.setVisible(true);
  }
}
