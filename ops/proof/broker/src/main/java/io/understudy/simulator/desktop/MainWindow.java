package io.understudy.simulator.desktop;

import ibgateway.GatewayFrame;
import java.util.function.Consumer;
import javax.swing.JLabel;
import javax.swing.JMenu;
import javax.swing.JMenuBar;
import javax.swing.JMenuItem;
import javax.swing.JTable;
import javax.swing.SwingUtilities;

/**
 * The main window. It opens before the user is logged in, as "Loading...", and gets its title at
 * the end.
 */
final class MainWindow {
  private static final String[][] MENUS = {
    {"File", "Gateway Logs", "API Logs", "Gateway Layout/Settings", "Close"},
    {"Configure", "Settings", "Automatic Encryption"},
    {"Help", "About Gateway", "Redundant Backup Status"}
  };

  private final GatewayFrame frame;
  private final JLabel api;
  private final Prompt shown;

  private MainWindow(GatewayFrame frame, JLabel api, Consumer<String> menu) {
    this.frame = frame;
    this.api = api;
    this.shown =
        Prompt.show(_ -> {
          frame.setJMenuBar(menus(menu));
          frame.addWindowListener(new ExitOnClose());
          return Prompt.fill(
              frame,
              new JLabel("Purpose"),
              new JLabel("Status"),
              new JLabel("API Server"),
              api,
              new JTable(
                  new String[][] {{"Market Data Farm", "ON: usfarm"}},
                  new String[] {"Purpose", "Status"}),
              new JLabel("IBKR GATEWAY"));
        });
  }

  /** Opens the window; {@code menu} receives entries such as {@code File/Close}. */
  static MainWindow open(Consumer<String> menu) {
    return new MainWindow(new GatewayFrame("Loading..."), new JLabel("disconnected"), menu);
  }

  private static JMenuBar menus(Consumer<String> chosen) {
    JMenuBar bar = new JMenuBar();
    for (String[] entries : MENUS) {
      JMenu menu = new JMenu(entries[0]);
      for (int i = 1; i < entries.length; i++) {
        JMenuItem item = new JMenuItem(entries[i]);
        String path = entries[0] + "/" + entries[i];
        item.setEnabled(!path.equals("Configure/Settings"));
        item.addActionListener(_ -> chosen.accept(path));
        menu.add(item);
      }
      bar.add(menu);
    }
    return bar;
  }

  /** IBC asks for the configuration at once, and gets it only now. */
  void loggedIn(String title) {
    SwingUtilities.invokeLater(() -> {
      frame.setTitle(title);
      frame.getJMenuBar().getMenu(1).getItem(0).setEnabled(true);
    });
  }

  void showApi(boolean connected) {
    SwingUtilities.invokeLater(() -> api.setText(connected ? "connected" : "disconnected"));
  }

  void close() {
    shown.close();
  }
}
