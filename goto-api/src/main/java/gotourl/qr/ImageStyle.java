package gotourl.qr;

import gotourl.qr.QrCode.ErrorCorrection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The size, margin and colours of the image of a QR code.
 *
 * @param size the width and height in pixels, including the margin
 * @param margin the light margin around the code, in modules
 * @param dark the colour of the dark modules
 * @param light the background colour
 * @param dpi the print resolution that a PNG file declares, or {@link #NO_DPI}
 */
public record ImageStyle(int size, int margin, Colour dark, Colour light, int dpi) {

  /**
   * The minimum image size in pixels. It is enough for the smallest QR code and its margin at 2
   * pixels per module.
   */
  public static final int MIN_SIZE = 64;

  /**
   * The maximum image size in pixels. An image of this size is 35 cm wide when printed at 300 dpi.
   * SVG is the better format for anything larger.
   */
  public static final int MAX_SIZE = 4_096;

  /** The range of print resolutions, from that of a screen to that of a platesetter. */
  public static final int MIN_DPI = 72;

  public static final int MAX_DPI = 2_400;

  /** Leaves the print size to the program that opens the image. */
  static final int NO_DPI = 0;

  /** The maximum margin, which is four times the standard quiet zone. */
  public static final int MAX_MARGIN = 16;

  /**
   * The minimum contrast ratio that scanners need between the two colours. WCAG requires the same
   * ratio for graphics.
   */
  static final double MIN_CONTRAST = 3;

  /** The default style: black on white with the standard quiet zone. */
  public static final ImageStyle PLAIN = new ImageStyle(300, 4, Colour.BLACK, Colour.WHITE);

  public ImageStyle {
    if (size < MIN_SIZE || size > MAX_SIZE || margin < 0 || margin > MAX_MARGIN) {
      throw new IllegalArgumentException("the size or margin is out of range");
    }
    if (contrast(dark, light) < MIN_CONTRAST) {
      throw new IllegalArgumentException(
          "the contrast is too low, or the foreground is lighter than the background");
    }
  }

  ImageStyle(int size, int margin, Colour dark, Colour light) {
    this(size, margin, dark, light, NO_DPI);
  }

  /** The unparsed style parameters of a request. A {@code null} value selects the default. */
  public record StyleRequest(
      @Nullable String size,
      @Nullable String margin,
      @Nullable String color,
      @Nullable String background,
      @Nullable String errorCorrection,
      @Nullable String dpi) {}

  public sealed interface Parsed {}

  public record Valid(ImageStyle style, ErrorCorrection errorCorrection) implements Parsed {}

  public record Invalid(List<Fault> faults) implements Parsed {}

  /**
   * A validation error in a requested style.
   *
   * @param part the parameter: the name of a component of {@link StyleRequest}
   * @param reason the message that follows the parameter name
   */
  public record Fault(String part, String reason) {}

  /** Parses a requested style and reports all errors at once. */
  public static Parsed parse(StyleRequest request) {
    List<Fault> faults = new ArrayList<>();
    int size = number("size", request.size(), PLAIN.size, MIN_SIZE, MAX_SIZE, faults);
    int margin = number("margin", request.margin(), PLAIN.margin, 0, MAX_MARGIN, faults);
    Colour dark = colour("color", request.color(), PLAIN.dark, faults);
    Colour light = colour("background", request.background(), PLAIN.light, faults);
    String letter = request.errorCorrection();
    ErrorCorrection level = letter == null ? ErrorCorrection.MEDIUM : ErrorCorrection.named(letter);
    if (level == null) {
      faults.add(new Fault("errorCorrection", "must be L, M, Q or H"));
    }
    int dpi = number("dpi", request.dpi(), NO_DPI, MIN_DPI, MAX_DPI, faults);
    if (dark != null && light != null && contrast(dark, light) < MIN_CONTRAST) {
      faults.add(
          new Fault(
              "color",
              "must be darker than the background, with a contrast ratio of at least 3:1,"
                  + " so that scanners can read the code"));
    }
    return faults.isEmpty() && dark != null && light != null && level != null
        ? new Valid(new ImageStyle(size, margin, dark, light, dpi), level)
        : new Invalid(List.copyOf(faults));
  }

  private static int number(
      String part, @Nullable String text, int plain, int min, int max, List<Fault> faults) {
    if (text == null) {
      return plain;
    }
    boolean digits =
        !text.isEmpty() && text.length() <= 4 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    int number = digits ? Integer.parseInt(text) : -1;
    if (number < min || number > max) {
      faults.add(new Fault(part, "must be a number from " + min + " to " + max));
    }
    return number;
  }

  private static @Nullable Colour colour(
      String part, @Nullable String text, Colour plain, List<Fault> faults) {
    if (text == null) {
      return plain;
    }
    Colour colour = Colour.parse(text);
    if (colour == null) {
      faults.add(new Fault(part, "must be three or six hexadecimal digits, like 1a2b3c"));
    }
    return colour;
  }

  /**
   * Returns the contrast ratio. It is below 1 for inverted colors, which many scanners cannot read.
   */
  private static double contrast(Colour dark, Colour light) {
    return (light.luminance() + 0.05) / (dark.luminance() + 0.05);
  }

  /** Returns the minimum image size in pixels for the given code with this style's margin. */
  public int minSize(QrCode code) {
    return code.size() + 2 * margin;
  }
}
