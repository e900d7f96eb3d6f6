package gotourl.qr;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws a QR code as text for terminals. A character is about twice as tall as it is wide, so each
 * one represents two stacked modules, using full and half blocks. No color codes are used, so the
 * output survives pipes and logs, but the caller must specify the terminal's background.
 */
public final class TerminalText {

  /**
   * The smallest margin, in modules, that modern scanners accept. The standard margin of 4 modules
   * makes the code too wide for many terminals.
   */
  public static final int MARGIN = 2;

  private static final char BOTH = '█';
  private static final char UPPER = '▀';
  private static final char LOWER = '▄';
  private static final char NEITHER = ' ';

  public enum Background {
    /**
     * Light text on a dark background, as in most terminals. Block characters draw the light
     * modules of the QR code.
     */
    DARK,
    /** Dark text on a light background. Block characters draw the dark modules of the QR code. */
    LIGHT
  }

  private TerminalText() {}

  /** Draws the code as lines of equal length, without line breaks. */
  public static List<String> draw(QrCode code, Background background) {
    int end = code.size() + MARGIN;
    List<String> lines = new ArrayList<>();
    for (int y = -MARGIN; y < end; y += 2) {
      StringBuilder line = new StringBuilder();
      for (int x = -MARGIN; x < end; x++) {
        boolean upper = isBlock(code, x, y, background);
        // The number of rows is odd, so the lower half of the last line is empty.
        boolean lower = y + 1 < end && isBlock(code, x, y + 1, background);
        line.append(upper ? (lower ? BOTH : UPPER) : lower ? LOWER : NEITHER);
      }
      lines.add(line.toString());
    }
    return lines;
  }

  private static boolean isBlock(QrCode code, int x, int y, Background background) {
    return code.isDark(x, y) == (background == Background.LIGHT);
  }
}
