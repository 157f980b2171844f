package io.understudy.simulator.desktop;

import static io.understudy.testing.Waits.await;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import ibgateway.GWClient;
import java.awt.Component;
import java.awt.Container;
import java.awt.Frame;
import java.awt.Window;
import java.awt.event.WindowEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import javax.swing.AbstractButton;
import javax.swing.JDialog;
import javax.swing.JFrame;
import javax.swing.JLabel;
import javax.swing.JList;
import javax.swing.JMenu;
import javax.swing.JMenuItem;
import javax.swing.JTree;
import javax.swing.SwingUtilities;
import javax.swing.text.JTextComponent;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs the program and uses its windows as a person would: {@code WindowScript SETTINGS STEP...}.
 *
 * <p>Steps: {@code window TITLE}, {@code gone TITLE}, {@code text PART}, {@code label TEXT}, {@code
 * press CAPTION}, {@code type INDEX TEXT} into one of the editable fields, {@code code}, {@code
 * select ROW}, {@code menu MENU/ENTRY}, {@code tree ENTRY}, {@code close TITLE}. Each waits until
 * it is possible, and is printed when it is done.
 */
public final class WindowScript {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private WindowScript() {}

  public static void main(String[] arguments) throws Exception {
    GWClient.main(new String[] {arguments[0]});
    for (String step : List.of(arguments).subList(1, arguments.length)) {
      String[] words = step.split(" ", 2);
      make(step, () -> tried(words[0], words.length > 1 ? words[1] : ""));
      System.out.println(step);
    }
    System.out.println("done");
  }

  private static void make(String step, Callable<Boolean> attempt) throws Exception {
    try {
      await(step)
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(20))
          .until(() -> {
            FutureTask<Boolean> made = new FutureTask<>(attempt);
            SwingUtilities.invokeLater(made);
            return made.get();
          });
    } catch (ConditionTimeoutException _) {
      System.out.println("NOT POSSIBLE: " + step + "\n" + dump());
      Runtime.getRuntime().halt(3);
    }
  }

  private static boolean tried(String verb, String argument) throws Exception {
    return switch (verb) {
      case "window" -> window(argument).isPresent();
      case "gone" -> window(argument).isEmpty();
      case "text" -> all(c -> textOf(c).contains(argument)).findFirst().isPresent();
      case "label" -> all(c -> textOf(c).equals(argument)).findFirst().isPresent();
      case "press" -> press(argument);
      case "type" -> type(Integer.parseInt(argument.substring(0, 1)), argument.substring(2));
      case "code" -> type(0, code());
      case "select" -> select(argument);
      case "tree" -> tree(argument);
      case "menu" -> menu(argument);
      case "close" -> close(argument);
      default -> throw new IllegalArgumentException(verb);
    };
  }

  private static String titleOf(Window window) {
    return switch (window) {
      case Frame frame -> frame.getTitle();
      case JDialog dialog -> dialog.getTitle();
      default -> "";
    };
  }

  private static Optional<Window> window(String title) {
    return showing().stream().filter(window -> titleOf(window).equals(title)).findFirst();
  }

  private static List<Window> showing() {
    return Arrays.stream(Window.getWindows()).filter(Window::isShowing).toList();
  }

  private static Stream<Component> all(Predicate<Component> wanted) {
    List<Component> found = new ArrayList<>();
    // The newest window is the one that a person would look at.
    showing().reversed().forEach(window -> collect(window, found));
    return found.stream().filter(Component::isShowing).filter(wanted);
  }

  private static void collect(Container container, List<Component> found) {
    for (Component component : container.getComponents()) {
      found.add(component);
      if (component instanceof Container inner) {
        collect(inner, found);
      }
    }
  }

  private static String textOf(Component component) {
    return switch (component) {
      case JLabel label -> String.valueOf(label.getText());
      case JTextComponent text -> String.valueOf(text.getText());
      default -> "";
    };
  }

  private static boolean press(String caption) {
    Optional<AbstractButton> button =
        all(c -> c instanceof AbstractButton b && b.isEnabled() && caption.equals(b.getText()))
            .map(AbstractButton.class::cast)
            .findFirst();
    button.ifPresent(found -> SwingUtilities.invokeLater(found::doClick));
    return button.isPresent();
  }

  /** The newest window with editable fields is meant. */
  private static boolean type(int index, String text) {
    for (Window window : showing().reversed()) {
      List<Component> found = new ArrayList<>();
      collect(window, found);
      found.removeIf(c -> !(c instanceof JTextComponent t && t.isEditable() && t.isShowing()));
      if (!found.isEmpty()) {
        if (found.get(index) instanceof JTextComponent field) {
          field.setText(text);
        }
        return true;
      }
    }
    return false;
  }

  private static boolean select(String row) {
    for (Component component : all(c -> c instanceof JList).toList()) {
      JList<?> list = (JList<?>) component;
      for (int i = 0; i < list.getModel().getSize(); i++) {
        if (row.equals(list.getModel().getElementAt(i))) {
          list.setSelectedIndex(i);
          return true;
        }
      }
    }
    return false;
  }

  private static boolean close(String title) {
    Optional<Window> window = window(title);
    window.ifPresent(
        found -> found.dispatchEvent(new WindowEvent(found, WindowEvent.WINDOW_CLOSING)));
    return window.isPresent();
  }

  private static boolean menu(String path) {
    String[] names = path.split("/", 2);
    for (Window window : showing()) {
      if (window instanceof JFrame frame && frame.getJMenuBar() != null) {
        for (int i = 0; i < frame.getJMenuBar().getMenuCount(); i++) {
          JMenu menu = frame.getJMenuBar().getMenu(i);
          for (Component item : menu.getMenuComponents()) {
            if (menu.getText().equals(names[0])
                && item instanceof JMenuItem entry
                && entry.isEnabled()
                && entry.getText().equals(names[1])) {
              SwingUtilities.invokeLater(entry::doClick);
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  /** Chooses an entry of a tree. */
  private static boolean tree(String path) {
    for (Component component : all(c -> c instanceof JTree).toList()) {
      JTree tree = (JTree) component;
      for (int row = 0; row < tree.getRowCount(); row++) {
        tree.expandRow(row);
        String entry = String.valueOf(tree.getPathForRow(row).getLastPathComponent());
        if (entry.equals(path)) {
          tree.setSelectionRow(row);
          return true;
        }
      }
    }
    return false;
  }

  private static String code() throws Exception {
    return new TimeBasedOneTimePasswordGenerator()
        .generateOneTimePasswordString(
            new SecretKeySpec(DesktopProgramTest.secret(), "RAW"), Instant.now());
  }

  private static String dump() {
    StringBuilder text = new StringBuilder();
    for (Window window : showing()) {
      text.append(window.getClass().getName()).append(' ').append(titleOf(window)).append('\n');
    }
    return text.toString();
  }
}
