package gotourl.qr;

import static gotourl.text.OptionSpec.SWITCH;
import static gotourl.text.OptionSpec.text;

import gotourl.text.OptionSpec;
import gotourl.text.OptionSpec.Range;
import gotourl.text.OptionSpec.Text;
import java.util.List;

/** The options of a QR code. {@link ImageStyle} validates those of the image, by the same names. */
public final class QrOption {

  public static final OptionSpec SIZE =
      OptionSpec.of(
              "size",
              new Range(ImageStyle.MIN_SIZE, ImageStyle.MAX_SIZE, 300),
              "The width and height in pixels, including the margin. A PNG needs at least one "
                  + "pixel per module.")
          .withFlag("size PIXELS", "image width, from 64 to 4096");

  public static final OptionSpec MARGIN =
      OptionSpec.of(
              "margin",
              new Range(0, ImageStyle.MAX_MARGIN, 4),
              "The width of the quiet zone, in modules. The standard requires 4, but most "
                  + "scanners work with 2.")
          .withFlag("margin MODULES", "width of the blank border, from 0 to 16");

  public static final OptionSpec COLOR =
      OptionSpec.of(
              "color",
              text("000000"),
              "The foreground color, as three or six hex digits. It must be clearly darker than "
                  + "the background.")
          .withFlag("color RRGGBB", "foreground colour");

  public static final OptionSpec BACKGROUND =
      OptionSpec.of(
              "background", text("ffffff"), "The background color, as three or six hex digits.")
          .withFlag("background RRGGBB", "background colour");

  public static final OptionSpec ERROR_CORRECTION =
      OptionSpec.of(
              "errorCorrection",
              new Text("M", List.of("L", "M", "Q", "H")),
              "The minimum error correction level: 7, 15, 25 or 30 percent. A higher level is "
                  + "used if it fits into the same size. A code with a logo always uses H.")
          .withFlag(
              "error-correction LEVEL", "error correction level: L (lowest), M, Q or H (highest)");

  public static final OptionSpec DPI =
      OptionSpec.of(
              "dpi",
              new Range(ImageStyle.MIN_DPI, ImageStyle.MAX_DPI, null),
              "The print resolution to record in a PNG, such as 300. Layout programs derive the printed"
                  + " size from it. It has no effect on an SVG.")
          .withFlag("dpi DPI", "print resolution to record in a PNG, such as 300");

  public static final OptionSpec TRACK =
      OptionSpec.of(
              "track",
              SWITCH,
              "If true, adds ?qr=1 to the short URL, so that statistics count scans separately. The marker"
                  + " is not forwarded to the destination.")
          .withFlag("track", "add ?qr=1 to the URL, so that scans are counted separately");

  /** Only for an archive, because the path of a single image has its format. */
  public static final OptionSpec FORMAT =
      OptionSpec.of("format", new Text("png", List.of("png", "svg")), "The format of the images.")
          .withFlag("format FORMAT", "format of the images in the ZIP file: png or svg");

  /** Only for an archive. */
  public static final OptionSpec TITLES =
      OptionSpec.of(
              "titles",
              SWITCH,
              "If true, index.csv has each link's title in a third column. A title that looks like a"
                  + " spreadsheet formula gets a leading apostrophe.")
          .withFlag("titles", "add the links' titles to index.csv in the ZIP file");

  public static final List<OptionSpec> ALL =
      List.of(SIZE, MARGIN, COLOR, BACKGROUND, ERROR_CORRECTION, DPI, TRACK);

  private QrOption() {}
}
