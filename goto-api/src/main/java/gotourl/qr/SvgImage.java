package gotourl.qr;

import java.util.Locale;

/**
 * Draws a QR code as SVG. All dark modules form a single path, at one unit per module, so the image
 * is sharp at any size.
 */
public final class SvgImage {

  public static final String CONTENT_TYPE = "image/svg+xml";

  private SvgImage() {}

  /** Draws the code. The SVG contains only numbers, colors and the logo, never the encoded text. */
  public static String draw(QrCode code, ImageStyle style) {
    int units = code.size() + 2 * style.margin();
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$d\" height=\"%1$d\""
            .formatted(style.size())
        + " viewBox=\"0 0 %1$d %1$d\" shape-rendering=\"crispEdges\">".formatted(units)
        + "<path fill=\"%2$s\" d=\"M0 0h%1$dv%1$dH0z\"/>".formatted(units, style.light())
        + "<path fill=\"%s\" d=\"%s\"/>".formatted(style.dark(), path(code, style.margin()))
        + code.logoArea().map(area -> image(area, units)).orElse("")
        + "</svg>\n";
  }

  /** Embeds the logo with {@code xlink:href}, because some print software ignores {@code href}. */
  private static String image(LogoArea area, int units) {
    return String.format(
        Locale.ROOT,
        "<image xmlns:xlink=\"http://www.w3.org/1999/xlink\" x=\"%.3f\" y=\"%.3f\" width=\"%.3f\""
            + " height=\"%.3f\" xlink:href=\"data:image/png;base64,%s\"/>",
        (units - area.logoWidth()) / 2,
        (units - area.logoHeight()) / 2,
        area.logoWidth(),
        area.logoHeight(),
        area.logo().toBase64());
  }

  /** Returns path data with one rectangle for each horizontal run of dark modules. */
  private static String path(QrCode code, int margin) {
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < code.size(); y++) {
      int x = 0;
      while (x < code.size()) {
        int start = x;
        while (code.isDark(x, y)) {
          x++;
        }
        if (x > start) {
          int run = x - start;
          path.append('M').append(start + margin).append(' ').append(y + margin);
          path.append('h').append(run).append("v1h-").append(run).append('z');
        } else {
          x++;
        }
      }
    }
    return path.toString();
  }
}
