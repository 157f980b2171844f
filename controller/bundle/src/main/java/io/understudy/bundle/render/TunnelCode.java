package io.understudy.bundle.render;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.util.stream.Collectors;

/** A WireGuard file, or the address of a page, as a QR code for a phone's camera. */
public final class TunnelCode {
  /** Light modules around the code, as its standard requires. */
  private static final int MARGIN = 4;

  /**
   * Black on white whatever the colours of the terminal are: not every camera reads the inverse.
   */
  private static final String BEGIN = "\u001b[38;5;16;48;5;231m";

  private static final String END = "\u001b[0m\n";

  private final ByteMatrix modules;

  private TunnelCode(ByteMatrix modules) {
    this.modules = modules;
  }

  /**
   * Encodes the file without its comments and empty lines.
   *
   * @throws IllegalArgumentException if it is empty or too long for a QR code
   */
  public static TunnelCode of(String file) {
    String text =
        file.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .collect(Collectors.joining("\n"));
    try {
      return new TunnelCode(Encoder.encode(text, ErrorCorrectionLevel.L).getMatrix());
    } catch (WriterException e) {
      throw new IllegalArgumentException("the text does not fit into a QR code", e);
    }
  }

  /** The side of the picture in modules, which is also the width in characters. */
  public int size() {
    return modules.getWidth() + 2 * MARGIN;
  }

  /** For a browser. */
  String svg() {
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < size(); y++) {
      for (int x = 0; x < size(); x++) {
        if (dark(x, y)) {
          path.append("M%d %dh1v1h-1z".formatted(x, y));
        }
      }
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$d %1$d" width="600" height="600" shape-rendering="crispEdges">
    <path fill="#fff" d="M0 0h%1$dv%1$dH0z"/>
    <path d="%2$s"/>
    </svg>
    """
        .formatted(size(), path);
  }

  /** For a terminal with colours: two rows of modules in one line of characters. */
  public String terminal() {
    StringBuilder text = new StringBuilder();
    for (int y = 0; y < size(); y += 2) {
      text.append(BEGIN);
      for (int x = 0; x < size(); x++) {
        boolean upper = dark(x, y);
        boolean lower = dark(x, y + 1);
        text.append(upper ? (lower ? '\u2588' : '\u2580') : (lower ? '\u2584' : ' '));
      }
      text.append(END);
    }
    return text.toString();
  }

  private boolean dark(int x, int y) {
    int column = x - MARGIN;
    int row = y - MARGIN;
    return column >= 0
        && row >= 0
        && column < modules.getWidth()
        && row < modules.getHeight()
        && modules.get(column, row) == 1;
  }
}
