package gotourl.qr;

/**
 * A logo at another size, on an opaque background. Each pixel is the average of the area that it
 * covers in the original. That area is at least one pixel wide, so an enlarged logo is interpolated
 * and not blocky.
 */
record ScaledLogo(QrLogo logo, int width, int height, Colour background) {

  int rgb(int x, int y) {
    Span across = Span.of(x, width, logo.width());
    Span down = Span.of(y, height, logo.height());
    double area = across.length() * down.length();
    double red = background.red();
    double green = background.green();
    double blue = background.blue();
    for (int row = (int) down.start; row < down.end; row++) {
      for (int column = (int) across.start; column < across.end; column++) {
        int argb = logo.argb(column, row);
        // Weighting by alpha keeps the colour of transparent pixels out of the logo's edges.
        double weight = across.overlap(column) * down.overlap(row) / area * (argb >>> 24) / 0xFF;
        red += weight * (((argb >> 16) & 0xFF) - background.red());
        green += weight * (((argb >> 8) & 0xFF) - background.green());
        blue += weight * ((argb & 0xFF) - background.blue());
      }
    }
    return (int) (Math.round(red) << 16 | Math.round(green) << 8 | Math.round(blue));
  }

  /** The part of the original that a scaled pixel covers on one axis. */
  private record Span(double start, double end) {

    static Span of(int index, int scaledLength, int originalLength) {
      double step = (double) originalLength / scaledLength;
      double middle = (index + 0.5) * step;
      double radius = Math.max(step, 1) / 2;
      return new Span(Math.max(0, middle - radius), Math.min(originalLength, middle + radius));
    }

    double length() {
      return end - start;
    }

    double overlap(int pixel) {
      return Math.min(end, pixel + 1) - Math.max(start, pixel);
    }
  }
}
