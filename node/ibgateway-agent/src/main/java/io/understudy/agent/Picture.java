package io.understudy.agent;

import java.awt.Color;
import java.awt.Component;
import java.awt.Graphics;
import java.awt.Graphics2D;
import java.awt.Point;
import java.awt.Rectangle;
import java.awt.Window;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import javax.imageio.ImageIO;
import javax.swing.AbstractButton;
import javax.swing.JComboBox;
import javax.swing.JList;
import javax.swing.JTable;
import javax.swing.RootPaneContainer;

/**
 * A picture of all windows as they lie on the screen. Whatever may hold a value that was typed, or
 * names an account, is painted over. Event thread only.
 */
final class Picture {
  private static final int SIDE_MAX = 2_048;
  private static final int TITLE_HEIGHT = 18;
  private static final Color BLANK = new Color(0x9a, 0xa5, 0xb1);

  private Picture() {}

  /** A PNG in Base64. */
  static String of(List<Window> windows) throws IOException {
    Rectangle all = new Rectangle(0, -TITLE_HEIGHT, 1, 1);
    for (Window window : windows) {
      all = all.union(window.getBounds());
    }
    BufferedImage image =
        new BufferedImage(
            Math.min(all.width, SIDE_MAX),
            Math.min(all.height, SIDE_MAX),
            BufferedImage.TYPE_INT_RGB);
    for (Window window : windows) {
      Graphics2D screen = image.createGraphics();
      try {
        screen.translate(-all.x, -all.y);
        paint(new WindowSnapshot(window), screen);
      } finally {
        screen.dispose();
      }
    }
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(image, "png", png);
    return Base64.getEncoder().encodeToString(png.toByteArray());
  }

  /**
   * The display has no window manager, so a window has no title bar, and Java would print one over
   * its first row. Here the title stands above the window.
   */
  private static void paint(WindowSnapshot snapshot, Graphics2D screen) {
    Component content =
        snapshot.window instanceof RootPaneContainer
            ? ((RootPaneContainer) snapshot.window).getRootPane()
            : snapshot.window;
    Point corner = content.getLocationOnScreen();
    int width = content.getWidth();
    screen.clipRect(corner.x, corner.y - TITLE_HEIGHT, width, content.getHeight() + TITLE_HEIGHT);
    screen.setColor(Color.DARK_GRAY);
    screen.fillRect(corner.x, corner.y - TITLE_HEIGHT, width, TITLE_HEIGHT);
    screen.setColor(Color.WHITE);
    screen.drawString(PlainText.line(snapshot.title), corner.x + 4, corner.y - 5);
    Graphics place = screen.create(corner.x, corner.y, width, content.getHeight());
    try {
      content.printAll(place);
    } finally {
      place.dispose();
    }
    screen.setColor(BLANK);
    boolean isMain = WindowKind.of(snapshot) == WindowKind.MAIN;
    for (Component component : snapshot.components) {
      if (!component.isShowing()) {
        continue;
      }
      if (isMain && component instanceof JTable) {
        blankAccounts((JTable) component, screen);
      } else if (mayHoldValue(component)) {
        screen.fill(new Rectangle(component.getLocationOnScreen(), component.getSize()));
      }
    }
  }

  /** The main window's table tells the state of the connections, and nothing is typed there. */
  private static void blankAccounts(JTable table, Graphics2D screen) {
    Point corner = table.getLocationOnScreen();
    Rectangle visible = table.getVisibleRect();
    for (int row = Math.max(0, table.rowAtPoint(visible.getLocation()));
        row < table.getRowCount() && table.getCellRect(row, 0, true).y < visible.getMaxY();
        row++) {
      for (int column = 0; column < table.getColumnCount(); column++) {
        if (PlainText.namesAccount(String.valueOf(table.getValueAt(row, column)))) {
          Rectangle cell = table.getCellRect(row, column, true);
          cell.translate(corner.x, corner.y);
          screen.fill(cell);
        }
      }
    }
  }

  private static boolean mayHoldValue(Component component) {
    if (WindowSnapshot.isField(component)
        || (component instanceof JComboBox && ((JComboBox<?>) component).isEditable())
        || component instanceof JTable) {
      return true;
    }
    if (component instanceof JList) {
      for (int i = 0; i < ((JList<?>) component).getModel().getSize(); i++) {
        if (PlainText.namesAccount(
            String.valueOf(((JList<?>) component).getModel().getElementAt(i)))) {
          return true;
        }
      }
    }
    String caption =
        component instanceof AbstractButton ? ((AbstractButton) component).getText() : null;
    return PlainText.namesAccount(caption == null ? WindowSnapshot.text(component) : caption);
  }
}
