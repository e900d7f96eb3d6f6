package gotourl.qr;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Writes and reads PNG files with the JDK. */
public final class TestLogos {

  public static final int RED = 0xFFE02020;

  private TestLogos() {}

  public static byte[] red(int width, int height) throws IOException {
    return png(width, height, (_, _) -> RED);
  }

  /** Returns a logo near the size limit that cannot be compressed, so its QR codes are large. */
  public static byte[] noise() throws IOException {
    Random random = new Random(1);
    return png(120, 120, (_, _) -> random.nextInt());
  }

  static byte[] png(int width, int height, IntBinaryOperator argb) throws IOException {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        image.setRGB(x, y, argb.applyAsInt(x, y));
      }
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(image, "png", file);
    return file.toByteArray();
  }

  /**
   * Returns the ARGB value of each pixel. Unless the image has a palette, the values are computed
   * from the raw samples, because {@code getRGB} would apply a gamma curve to grey images.
   */
  static int[] pixels(byte[] file) throws IOException {
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(file));
    int width = image.getWidth();
    int[] pixels = image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
    if (image.getColorModel() instanceof IndexColorModel) {
      return pixels;
    }
    double max = (1 << image.getSampleModel().getSampleSize(0)) - 1;
    for (int i = 0; i < pixels.length; i++) {
      int[] levels =
          IntStream.of(image.getRaster().getPixel(i % width, i / width, (int[]) null))
              .map(sample -> (int) Math.round(sample / max * 255))
              .toArray();
      int alpha = image.getColorModel().hasAlpha() ? levels[levels.length - 1] : 255;
      int rgb =
          levels.length < 3 ? levels[0] * 0x010101 : levels[0] << 16 | levels[1] << 8 | levels[2];
      pixels[i] = alpha << 24 | rgb;
    }
    return pixels;
  }
}
