package io.understudy.simulator.desktop;

import java.awt.Component;
import java.util.Properties;
import java.util.function.Consumer;
import javax.swing.ButtonGroup;
import javax.swing.JCheckBox;
import javax.swing.JLabel;
import javax.swing.JPanel;
import javax.swing.JRadioButton;
import javax.swing.JTextField;
import javax.swing.JTree;
import javax.swing.tree.DefaultMutableTreeNode;
import javax.swing.tree.TreePath;
import twslaunch.feature.messages.MessageDialog;

/**
 * The dialog behind <em>Configure, Settings</em>: a tree, and a panel that follows what is chosen
 * in it. Port, read-only mode and master client take effect, the daily restart is only saved, and
 * the other controls only exist.
 */
final class ConfigurationDialog {
  private static final String[] BYPASSES = {
    "Bypass Order Precautions for API Orders",
    "Bypass Bond warning for API Orders",
    "Bypass negative yield to worst confirmation for API Orders",
    "Bypass Called Bond warning for API Orders",
    "Bypass \"same action pair trade\" warning for API orders",
    "Bypass price-based volatility risk warning for API Orders",
    "Bypass US Stocks market data in shares warning for API Orders",
    "Bypass Redirect Order warning for Stock API Orders",
    "Bypass No Overfill Protection precaution for destinations where implied natively"
  };

  private final JTextField port = new JTextField(6);
  private final JTextField master = new JTextField(6);
  private final JCheckBox readOnly = new JCheckBox("Read-Only API");
  private final JTextField time = new JTextField(5);
  private final JRadioButton restart = new JRadioButton("Auto restart");
  private final JRadioButton logoff = new JRadioButton("Auto logoff");
  private final JRadioButton morning = new JRadioButton("AM");
  private final JRadioButton evening = new JRadioButton("PM");
  private final JPanel panel = new JPanel();

  private ConfigurationDialog(Properties configuration) {
    port.setName("Socket port");
    port.setText(configuration.getProperty("port"));
    master.setText(configuration.getProperty("master-client"));
    readOnly.setSelected(Boolean.parseBoolean(configuration.getProperty("read-only")));
    time.setText(configuration.getProperty("time", "11:45"));
    either(morning, evening, configuration.getProperty("morning", "false"));
    either(restart, logoff, configuration.getProperty("restart", "false"));
  }

  private static void either(JRadioButton first, JRadioButton second, String isFirst) {
    ButtonGroup group = new ButtonGroup();
    group.add(first);
    group.add(second);
    (Boolean.parseBoolean(isFirst) ? first : second).setSelected(true);
  }

  /** Shows the dialog, and gives {@code changed} what was chosen with OK or Apply. */
  static void show(String title, Properties configuration, Consumer<Properties> changed) {
    ConfigurationDialog dialog = new ConfigurationDialog(configuration);
    Prompt prompt =
        Prompt.show(shown ->
            Prompt.fill(
                new MessageDialog(Texts.noOwner(), title),
                dialog.tree(),
                dialog.panel,
                shown.button("OK"),
                shown.button("Apply"),
                shown.button("Cancel")));
    var _ =
        Thread.ofVirtual()
            .name("configuration")
            .start(() -> {
              try {
                String pressed = prompt.await();
                if (pressed.equals("OK") || pressed.equals("Apply")) {
                  dialog.confirm(configuration, changed);
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private void confirm(Properties before, Consumer<Properties> changed)
      throws InterruptedException {
    Properties chosen = new Properties();
    chosen.putAll(before);
    chosen.setProperty("read-only", Boolean.toString(readOnly.isSelected()));
    chosen.setProperty("master-client", master.getText().strip());
    chosen.setProperty("time", time.getText());
    chosen.setProperty("morning", Boolean.toString(morning.isSelected()));
    chosen.setProperty("restart", Boolean.toString(restart.isSelected()));
    if (!port.getText().equals(before.getProperty("port"))) {
      String pressed =
          Prompt.show(prompt ->
                  Prompt.fill(
                      new MessageDialog(Texts.noOwner(), "IBKR Gateway"),
                      new JLabel("Do you want to apply the new socket port setting?"),
                      prompt.button("Yes"),
                      prompt.button("No")))
              .await();
      if (pressed.equals("Yes")) {
        chosen.setProperty("port", port.getText());
      }
    }
    changed.accept(chosen);
  }

  private JTree tree() {
    DefaultMutableTreeNode root = new DefaultMutableTreeNode("Configuration");
    DefaultMutableTreeNode api = new DefaultMutableTreeNode("API");
    api.add(new DefaultMutableTreeNode("Settings"));
    api.add(new DefaultMutableTreeNode("Precautions"));
    root.add(api);
    root.add(new DefaultMutableTreeNode("Lock and Exit"));
    JTree tree = new JTree(root);
    tree.addTreeSelectionListener(event -> choose(event.getPath()));
    return tree;
  }

  private void choose(TreePath path) {
    Component[] shown =
        switch (String.valueOf(path.getLastPathComponent())) {
          case "Settings" ->
              new Component[] {
                readOnly,
                new JLabel("Socket port"),
                port,
                new JLabel("Master API client ID"),
                master,
                new JCheckBox("Create API message log file"),
                new JCheckBox("Include market data in API log file")
              };
          case "Precautions" -> boxes();
          case "Lock and Exit" -> lockAndExit();
          default -> new Component[0];
        };
    panel.removeAll();
    for (Component component : shown) {
      panel.add(component);
    }
    panel.revalidate();
    panel.repaint();
  }

  private static Component[] boxes() {
    Component[] boxes = new Component[BYPASSES.length];
    for (int i = 0; i < BYPASSES.length; i++) {
      boxes[i] = new JCheckBox(BYPASSES[i]);
    }
    return boxes;
  }

  private Component[] lockAndExit() {
    return new Component[] {
      new JLabel("Set Auto " + (restart.isSelected() ? "Restart" : "Log Off") + " Time (HH:MM)"),
      time,
      morning,
      evening,
      restart,
      logoff
    };
  }
}
