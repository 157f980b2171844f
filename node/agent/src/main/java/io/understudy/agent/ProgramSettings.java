package io.understudy.agent;

import java.awt.Component;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import javax.swing.JLabel;
import javax.swing.JMenu;
import javax.swing.JMenuItem;
import javax.swing.JToggleButton;
import javax.swing.JTree;
import javax.swing.text.JTextComponent;
import javax.swing.tree.TreePath;
import org.jspecify.annotations.Nullable;

/**
 * Sets what the daemon relies on where an operator would, behind Configure, Settings: the API's
 * port, whether the API is read-only, its master client, and the daily restart. No file is known to
 * set them reliably.
 */
final class ProgramSettings implements Task {
  private static final DateTimeFormatter HALF_DAY =
      DateTimeFormatter.ofPattern("hh:mm", Locale.ROOT);

  /** For the page of the restart: the API's settings are saved without it, too. */
  private static final long PAGE_MAX = TimeUnit.SECONDS.toNanos(3);

  private final long epoch;
  private final String port;
  private final boolean readOnly;
  private final LocalTime restart;
  private final String masterClient;
  private final List<String> missing = new ArrayList<>();
  private Step step = Step.API;
  private boolean opened;
  private long apiSetAt;
  private String awaited = "its main window";

  private enum Step {
    API,
    RESTART,
    SAVE,
    CLOSING
  }

  ProgramSettings(long epoch, int port, boolean readOnly, LocalTime restart, int masterClient) {
    this.epoch = epoch;
    this.port = String.valueOf(port);
    this.readOnly = readOnly;
    this.restart = restart;
    this.masterClient = String.valueOf(masterClient);
  }

  @Override
  public boolean step(Screen screen) throws Refusal {
    screen.demandLease(epoch);
    Look settings = screen.find(WindowKind.CONFIGURATION);
    if (settings == null && step == Step.CLOSING) {
      if (!missing.isEmpty()) {
        throw new Refusal("The gateway program's settings lack " + String.join(" and ", missing));
      }
      return true;
    }
    if (settings == null) {
      open(screen);
    } else if (step == Step.API) {
      setApi(screen, settings);
    } else if (step == Step.RESTART) {
      setRestart(settings);
    } else if (step == Step.SAVE) {
      awaited = "the button OK of its configuration";
      screen.click(settings.button("OK"), epoch, () -> step = Step.CLOSING);
    }
    return false;
  }

  private void setApi(Screen screen, Look settings) {
    JTextComponent field = field(settings, "Socket port");
    if (field == null) {
      awaited = "the page API, Settings of its configuration";
      select(settings, "API", "Settings");
      return;
    }
    if (!field.getText().trim().equals(port)) {
      field.setText(port);
      screen.changesPort();
    }
    JToggleButton box = settings.toggle("Read-Only API");
    if (box == null) {
      missing.add("Read-Only API");
    } else {
      box.setSelected(readOnly);
    }
    JTextComponent master = field(settings, "Master API client ID");
    if (master == null) {
      missing.add("Master API client ID");
    } else if (master.getText().trim().isEmpty()) {
      // A user's program may rely on being the master client.
      master.setText(masterClient);
    }
    apiSetAt = System.nanoTime();
    step = Step.RESTART;
    select(settings, "Lock and Exit");
  }

  private void setRestart(Look settings) {
    // The label follows what is chosen.
    JTextComponent field = field(settings, "Set Auto Log Off");
    field = field == null ? field(settings, "Set Auto Restart") : field;
    JToggleButton half = settings.toggle(restart.getHour() < 12 ? "AM" : "PM");
    JToggleButton restarts = settings.toggle("Auto restart");
    if (field != null && half != null && restarts != null) {
      step = Step.SAVE;
      field.setText(restart.format(HALF_DAY));
      half.setSelected(true);
      restarts.setSelected(true);
    } else if (System.nanoTime() - apiSetAt > PAGE_MAX) {
      missing.add("Auto restart");
      step = Step.SAVE;
    }
  }

  private void open(Screen screen) {
    Look main = screen.find(WindowKind.MAIN);
    JMenu configure = main == null ? null : main.menu("Configure");
    if (!opened && configure != null) {
      for (int i = 0; i < configure.getItemCount(); i++) {
        JMenuItem item = configure.getItem(i);
        if (item != null && Look.isCaptioned(item, "Settings") && item.isEnabled()) {
          opened = true;
          awaited = "its configuration";
          java.awt.EventQueue.invokeLater(() -> item.doClick(0));
        }
      }
    }
  }

  /** The field behind the label that begins like this. */
  private static @Nullable JTextComponent field(Look settings, String label) {
    boolean labelled = false;
    for (Component component : settings.components) {
      labelled |=
          component instanceof JLabel
              && Plain.key(Look.text(component)).startsWith(Plain.key(label));
      if (labelled
          && component instanceof JTextComponent
          && ((JTextComponent) component).isEditable()) {
        return (JTextComponent) component;
      }
    }
    return null;
  }

  private static void select(Look settings, String... names) {
    JTree tree = settings.all(JTree.class).get(0);
    int found = 0;
    for (int row = 0; row < tree.getRowCount(); row++) {
      TreePath path = tree.getPathForRow(row);
      String name = Plain.key(String.valueOf(path.getLastPathComponent()));
      boolean wanted = name.equals(Plain.key(names[found]));
      if (wanted && ++found == names.length) {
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
    return awaited;
  }
}
