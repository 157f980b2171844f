package io.understudy.agent;

import java.awt.Component;
import java.awt.EventQueue;
import java.util.ArrayList;
import java.util.List;
import javax.swing.JMenu;
import javax.swing.JMenuItem;
import javax.swing.JTree;
import javax.swing.tree.TreePath;

/**
 * One visit to Configure, Settings: reads the controls that the daemon names, sets them, and
 * presses OK. No file is known to set them reliably. The answer has the values as they were found,
 * so only the next visit shows what the program has kept.
 *
 * <p>Waits are counted in steps of 25 ms or more, so a busy event thread has more time.
 */
final class ProgramSettings implements Task {
  /** The answer for a control that the program does not show. */
  private static final String MISSING = "?";

  private static final int CLICK_AGAIN = 80;
  private static final int CLICKS_MAX = 5;

  /** For a page that shows none of its controls. */
  private static final int PAGE_MAX = 120;

  /** For the rest of a page; no version has every control. */
  private static final int REST_MAX = 4;

  private enum Step {
    /** A dialog that is open already may show values that were never saved. */
    DISCARD,
    OPEN,
    PAGES,
    SAVE
  }

  private final long epoch;
  private final List<Control> controls = new ArrayList<>();
  private final List<String> found = new ArrayList<>();
  private Step step = Step.DISCARD;
  private int waited;
  private int partlyShown;

  /** Controls of one page follow each other in the request. */
  ProgramSettings(long epoch, ProtocolLine request, int first) {
    this.epoch = epoch;
    for (int at = first; !request.text(at).isEmpty(); at += Control.FIELDS) {
      controls.add(new Control(request, at));
    }
  }

  @Override
  public boolean step(Screen screen) throws Refusal {
    screen.requireLease(epoch);
    WindowSnapshot dialog = screen.find(WindowKind.CONFIGURATION);
    if (dialog == null) {
      if (step == Step.SAVE) {
        return true;
      }
      if (step == Step.PAGES) {
        throw new Refusal("The gateway program's configuration closed by itself");
      }
      begin(Step.OPEN);
      open(screen);
    } else if (step == Step.DISCARD || step == Step.SAVE) {
      press(screen, dialog, step == Step.SAVE ? "OK" : "Cancel");
    } else {
      begin(Step.PAGES);
      setPage(screen, dialog);
    }
    return false;
  }

  private void begin(Step next) {
    waited = step == next ? waited : 0;
    step = next;
  }

  private boolean isClickDue() {
    return waited % CLICK_AGAIN == 0 && waited < CLICK_AGAIN * CLICKS_MAX;
  }

  private void press(Screen screen, WindowSnapshot dialog, String caption) throws Refusal {
    if (!isClickDue() || screen.click(dialog.button(caption), epoch, () -> {})) {
      waited++;
    }
  }

  private void open(Screen screen) {
    if (!isClickDue()) {
      waited++;
      return;
    }
    WindowSnapshot main = screen.find(WindowKind.MAIN);
    JMenu configure = main == null ? null : main.menu("Configure");
    for (int i = 0; configure != null && i < configure.getItemCount(); i++) {
      JMenuItem item = configure.getItem(i);
      if (item != null && WindowSnapshot.isCaptioned(item, "Settings") && item.isEnabled()) {
        waited++;
        EventQueue.invokeLater(() -> item.doClick(0));
        return;
      }
    }
  }

  private void setPage(Screen screen, WindowSnapshot dialog) {
    List<Control> page = new ArrayList<>();
    int shown = 0;
    for (Control control : controls.subList(found.size(), controls.size())) {
      if (!control.page.equals(controls.get(found.size()).page)) {
        break;
      }
      page.add(control);
      shown += control.find(dialog) == null ? 0 : 1;
    }
    if (shown < page.size() && waited++ < PAGE_MAX && (shown == 0 || partlyShown++ < REST_MAX)) {
      select(dialog, page.get(0).page.split("/", -1));
      return;
    }
    for (Control control : page) {
      Component component = control.find(dialog);
      String value = component == null ? MISSING : control.set(component);
      if (component != null
          && control.caption.equals("Socket port")
          && !value.equals(control.wanted)) {
        screen.changesPort();
      }
      found.add(value);
    }
    waited = 0;
    partlyShown = 0;
    if (found.size() == controls.size()) {
      step = Step.SAVE;
    } else {
      select(dialog, controls.get(found.size()).page.split("/", -1));
    }
  }

  private static void select(WindowSnapshot dialog, String... names) {
    JTree tree = dialog.all(JTree.class).get(0);
    int matched = 0;
    for (int row = 0; row < tree.getRowCount(); row++) {
      TreePath path = tree.getPathForRow(row);
      String name = PlainText.key(String.valueOf(path.getLastPathComponent()));
      boolean wanted = name.equals(PlainText.key(names[matched]));
      if (wanted && ++matched == names.length) {
        tree.setSelectionPath(path);
        return;
      }
      if (wanted || name.equals("configuration")) {
        tree.expandRow(row);
      }
    }
  }

  @Override
  public String awaited() {
    return step == Step.OPEN || step == Step.PAGES
        ? "its configuration"
        : "a configuration that closes with " + (step == Step.SAVE ? "OK" : "Cancel");
  }

  @Override
  public String result() {
    return String.join("\n", found);
  }
}
