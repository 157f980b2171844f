package io.understudy.simulator.desktop;

import io.understudy.simulator.desktop.Scenario.Setting;
import java.awt.Component;
import java.awt.Dimension;
import java.awt.GridLayout;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import javax.swing.ButtonGroup;
import javax.swing.JButton;
import javax.swing.JCheckBox;
import javax.swing.JLabel;
import javax.swing.JPanel;
import javax.swing.JRadioButton;
import javax.swing.JTextField;
import javax.swing.JToggleButton;
import javax.swing.JTree;
import javax.swing.tree.DefaultMutableTreeNode;
import twslaunch.feature.messages.MessageDialog;
import twslaunch.jtscomponents.JtsButton;

/**
 * The dialog behind <em>Configure, Settings</em>: a tree, and a page that follows what is chosen in
 * it. All values are saved, and {@link ApiConfiguration} says which of them take effect.
 */
final class ConfigurationDialog {
  /** Names and captions. IBC compares captions exactly, and only some end in a full stop. */
  private static final String[][] BYPASSES = {
    {"order-precautions", "Order Precautions for API Orders"},
    {"bond", "Bond warning for API Orders."},
    {"negative-yield", "negative yield to worst confirmation for API Orders."},
    {"called-bond", "Called Bond warning for API Orders"},
    {"pair-trade", "\"same action pair trade\" warning for API orders."},
    {"volatility", "price-based volatility risk warning for API Orders."},
    {"shares", "US Stocks market data in shares warning for API Orders"},
    {"redirect", "Redirect Order warning for Stock API Orders"},
    {"overfill", "No Overfill Protection precaution for destinations where implied natively."},
    {"marketable", "Route Marketable to BBO warning for API orders"}
  };

  private final Properties saved;
  private final Scenario scenario;
  private final Map<String, JToggleButton> toggles = new LinkedHashMap<>();
  private final Map<String, JTextField> fields = new LinkedHashMap<>();
  private final Map<String, Component> pages;
  private final JPanel shown = new JPanel();

  private ConfigurationDialog(Properties saved, Scenario scenario) {
    this.saved = saved;
    this.scenario = scenario;
    this.pages =
        Map.of("Settings", api(), "Precautions", precautions(), "Lock and Exit", lockAndExit());
  }

  /** Shows the dialog, and gives {@code changed} what was chosen with OK or Apply. Event thread. */
  static void show(
      Properties saved, Scenario scenario, LostClicks lost, Consumer<Properties> changed) {
    if (lost.loses("menu")) {
      return;
    }
    ConfigurationDialog dialog = new ConfigurationDialog(saved, scenario);
    Prompt prompt = Prompt.show(opening -> dialog.window(opening, lost, changed));
    var _ =
        Thread.ofVirtual()
            .name("configuration")
            .start(() -> {
              try {
                var _ = prompt.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private MessageDialog window(Prompt prompt, LostClicks lost, Consumer<Properties> changed) {
    JButton apply = new JtsButton("Apply");
    apply.addActionListener(_ -> changed.accept(chosen()));
    JButton ok = new JtsButton("OK");
    ok.addActionListener(_ -> {
      if (!lost.loses("ok")) {
        if (!lost.loses("save")) {
          changed.accept(chosen());
        }
        prompt.answer("OK");
      }
    });
    // The pages are swapped in later, and the window keeps its size.
    shown.setPreferredSize(new Dimension(600, 280));
    return Prompt.fill(
        new MessageDialog(ReadOnlyTexts.noOwner(), "Trader Workstation Configuration"),
        tree(),
        shown,
        ok,
        apply,
        prompt.button("Cancel"));
  }

  private Properties chosen() {
    Properties chosen = new Properties();
    toggles.forEach((name, box) -> chosen.setProperty(name, Boolean.toString(box.isSelected())));
    fields.forEach((name, field) -> chosen.setProperty(name, field.getText().strip()));
    return chosen;
  }

  private JTree tree() {
    DefaultMutableTreeNode root = new DefaultMutableTreeNode("Configuration");
    DefaultMutableTreeNode api = new DefaultMutableTreeNode("API");
    api.add(new DefaultMutableTreeNode("Settings"));
    api.add(new DefaultMutableTreeNode("Precautions"));
    root.add(api);
    root.add(new DefaultMutableTreeNode("Lock and Exit"));
    JTree tree = new JTree(root);
    tree.addTreeSelectionListener(event -> {
      String name = String.valueOf(event.getPath().getLastPathComponent());
      shown.removeAll();
      shown.add(pages.getOrDefault(name, new JPanel()));
      shown.revalidate();
      shown.repaint();
    });
    return tree;
  }

  private JPanel api() {
    return column(
        box("read-only", "Read-Only API"),
        labelled("port", "Socket port"),
        box("api-log", "Create API message log file"),
        box("api-log-market-data", "Include market data in API log file"),
        labelled("master-client", "Master API client ID"),
        box("queue-orders", "Maintain and resubmit orders when connection is restored"));
  }

  private JPanel precautions() {
    JPanel page = column();
    for (String[] bypass : BYPASSES) {
      page.add(box("bypass-" + bypass[0], "Bypass " + bypass[1]));
    }
    return page;
  }

  /** IBC looks for the controls two levels above the label. */
  private JPanel lockAndExit() {
    String action = ApiConfiguration.isOn(saved, "restart") ? "Restart" : "Log Off";
    return column(
        row(new JLabel("Set Auto " + action + " Time (HH:MM)"), field("time", "11:45")),
        either("morning", "AM", "PM"),
        either("restart", caption("auto-restart", "Auto restart"), "Auto logoff"));
  }

  private JCheckBox box(String name, String caption) {
    JCheckBox box = new JCheckBox(caption(name, caption), ApiConfiguration.isOn(saved, name));
    toggles.put(name, box);
    return box;
  }

  /** The container has the name, not the field. */
  private JPanel labelled(String name, String label) {
    JPanel row = row(new JLabel(caption(name, label)), field(name, ""));
    row.setName(caption(name, label));
    return row;
  }

  private String caption(String name, String usual) {
    return scenario.is(Setting.RENAMED_CONTROL, name) ? "A caption of a later version" : usual;
  }

  private JTextField field(String name, String usual) {
    JTextField field = new JTextField(saved.getProperty(name, usual), 6);
    fields.put(name, field);
    return field;
  }

  private JPanel either(String name, String on, String off) {
    JRadioButton first = new JRadioButton(on, ApiConfiguration.isOn(saved, name));
    JRadioButton second = new JRadioButton(off, !first.isSelected());
    ButtonGroup group = new ButtonGroup();
    group.add(first);
    group.add(second);
    toggles.put(name, first);
    return row(first, second);
  }

  private static JPanel row(Component first, Component second) {
    JPanel row = new JPanel();
    row.add(first);
    row.add(second);
    return row;
  }

  private static JPanel column(Component... components) {
    JPanel column = new JPanel(new GridLayout(0, 1));
    for (Component component : components) {
      column.add(component);
    }
    return column;
  }
}
