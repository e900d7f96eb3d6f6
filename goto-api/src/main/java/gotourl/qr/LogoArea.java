package gotourl.qr;

/**
 * The modules in the centre of a QR code that are cleared for a logo. A code has an odd number of
 * modules on each side, so the area does too.
 *
 * @param centre the coordinate of the central module
 * @param logoWidth the width of the logo itself in modules, without its padding
 */
record LogoArea(
    QrLogo logo, int centre, int columns, int rows, double logoWidth, double logoHeight) {

  /**
   * The largest share of a code that is cleared. The highest error correction level restores 30
   * percent of the codewords, but the area's edges damage more codewords than it covers, and a
   * printed code needs a reserve for dirt and glare.
   */
  private static final double MAX_SHARE = 0.1;

  /**
   * The modules along each edge that are never cleared. They hold the finder and timing patterns,
   * the format information, and the alignment pattern in the fourth corner.
   */
  private static final int RESERVED = 9;

  /** The space between the logo and the modules around it, on both sides together. */
  private static final int PADDING = 1;

  /** Returns the area that makes the logo as large as possible, keeping its aspect ratio. */
  static LogoArea fit(QrLogo logo, int codeSize) {
    int maxSide = Math.min(codeSize - 2 * RESERVED, codeSize / 2);
    double maxModules = MAX_SHARE * codeSize * codeSize;
    LogoArea best = fitInto(logo, codeSize, 3, 3);
    // Smaller areas come first, so an area only grows if that makes the logo larger.
    for (int rows = 3; rows <= maxSide; rows += 2) {
      for (int columns = 3; columns <= maxSide && columns * rows <= maxModules; columns += 2) {
        LogoArea area = fitInto(logo, codeSize, columns, rows);
        if (area.logoWidth > best.logoWidth) {
          best = area;
        }
      }
    }
    return best;
  }

  private static LogoArea fitInto(QrLogo logo, int codeSize, int columns, int rows) {
    double scale =
        Math.min(
            (double) (columns - PADDING) / logo.width(), (double) (rows - PADDING) / logo.height());
    return new LogoArea(
        logo, codeSize / 2, columns, rows, scale * logo.width(), scale * logo.height());
  }

  boolean contains(int x, int y) {
    return Math.abs(x - centre) <= columns / 2 && Math.abs(y - centre) <= rows / 2;
  }
}
