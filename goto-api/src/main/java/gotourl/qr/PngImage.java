package gotourl.qr;

import gotourl.qr.PngHeader.ColourType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.Deflater;

/**
 * Draws a QR code as PNG: with a palette of two colours, or in RGB if it has a logo. The JDK's
 * image classes are in {@code java.desktop}, which would be by far the largest module in the
 * distribution, so this package reads and writes PNG with {@code java.util.zip}.
 */
public final class PngImage {

  public static final String CONTENT_TYPE = "image/png";

  private static final int RGB_BYTES = 3;
  private static final double METRES_PER_INCH = 0.0254;
  private static final byte UNIT_METRE = 1;

  private final QrCode code;
  private final ImageStyle style;
  private final int size;

  /** The number of pixels on each side of a module. */
  private final int scale;

  /** The number of pixels above and to the left of the code. */
  private final int margin;

  private PngImage(QrCode code, ImageStyle style) {
    this.code = code;
    this.style = style;
    this.size = style.size();
    this.scale = size / style.minSize(code);
    this.margin = (size - code.size() * scale) / 2;
  }

  /**
   * Draws each QR module as a whole number of pixels and adds the leftover pixels to the margin.
   * Returns empty if the size is below {@link ImageStyle#minSize} (one pixel per module).
   */
  public static Optional<byte[]> draw(QrCode code, ImageStyle style) {
    if (style.size() < style.minSize(code)) {
      return Optional.empty();
    }
    PngImage image = new PngImage(code, style);
    return Optional.of(code.logoArea().map(image::drawWithLogo).orElseGet(image::drawPlain));
  }

  private byte[] drawPlain() {
    PngHeader header = new PngHeader(size, size, 1, ColourType.PALETTE, false);
    byte[] palette = new byte[2 * RGB_BYTES];
    setPixel(palette, 0, style.light().rgb());
    setPixel(palette, 1, style.dark().rgb());
    try (PngWriter png = new PngWriter(header, Deflater.BEST_COMPRESSION)) {
      addResolution(png);
      png.add(PngChunk.of("PLTE", palette));
      byte[] row = new byte[header.rowBytes(size)];
      for (int y = 0; y < size; y++) {
        if (startsModuleRow(y)) {
          Arrays.fill(row, (byte) 0);
          for (int x = 0; x < size; x++) {
            row[x >> 3] |= (byte) (isDark(x, y) ? 0x80 >> (x & 7) : 0);
          }
        }
        png.writeRow(row);
      }
      return png.finish();
    }
  }

  private byte[] drawWithLogo(LogoArea area) {
    PngHeader header = new PngHeader(size, size, Byte.SIZE, ColourType.RGB, false);
    int width = Math.max(1, (int) Math.round(area.logoWidth() * scale));
    int height = Math.max(1, (int) Math.round(area.logoHeight() * scale));
    int left = margin + (code.size() * scale - width) / 2;
    int top = margin + (code.size() * scale - height) / 2;
    ScaledLogo logo = new ScaledLogo(area.logo(), width, height, style.light());
    // The best compression would take several times as long on this much data.
    try (PngWriter png = new PngWriter(header, Deflater.DEFAULT_COMPRESSION)) {
      addResolution(png);
      byte[] modules = new byte[header.rowBytes(size)];
      for (int y = 0; y < size; y++) {
        if (startsModuleRow(y)) {
          for (int x = 0; x < size; x++) {
            setPixel(modules, x, (isDark(x, y) ? style.dark() : style.light()).rgb());
          }
        }
        byte[] row = modules;
        if (y >= top && y < top + height) {
          row = modules.clone();
          for (int x = 0; x < width; x++) {
            setPixel(row, left + x, logo.rgb(x, y - top));
          }
        }
        png.writeDifference(row);
      }
      return png.finish();
    }
  }

  private void addResolution(PngWriter png) {
    if (style.dpi() != ImageStyle.NO_DPI) {
      int perMetre = (int) Math.round(style.dpi() / METRES_PER_INCH);
      ByteBuffer density = ByteBuffer.allocate(9).putInt(perMetre).putInt(perMetre).put(UNIT_METRE);
      png.add(new PngChunk("pHYs", density.flip()));
    }
  }

  private boolean startsModuleRow(int y) {
    return y == 0 || (y - margin) % scale == 0;
  }

  private boolean isDark(int x, int y) {
    return code.isDark(Math.floorDiv(x - margin, scale), Math.floorDiv(y - margin, scale));
  }

  private static void setPixel(byte[] row, int x, int rgb) {
    row[RGB_BYTES * x] = (byte) (rgb >> 16);
    row[RGB_BYTES * x + 1] = (byte) (rgb >> 8);
    row[RGB_BYTES * x + 2] = (byte) rgb;
  }
}
