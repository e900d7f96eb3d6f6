package gotourl.http.api.parameter;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.RequestField;
import gotourl.json.JsonType;
import gotourl.qr.ImageStyle;
import java.util.List;
import java.util.Map;

/**
 * The query parameters of a QR code. {@link ImageStyle} validates those that describe the image,
 * and uses the same names.
 */
@SuppressWarnings("ImmutableEnumChecker") // A Spec is immutable.
public enum QrParameter implements RequestField {
  SIZE(
      "size",
      "The width and height in pixels, including the margin. A PNG needs at least one "
          + "pixel per module.",
      JsonType.integer(ImageStyle.MIN_SIZE, ImageStyle.MAX_SIZE).withDefault(300)),
  MARGIN(
      "margin",
      "The width of the quiet zone, in modules. The standard requires 4, but most "
          + "scanners work with 2.",
      JsonType.integer(0, ImageStyle.MAX_MARGIN).withDefault(4)),
  COLOR(
      "color",
      "The foreground color, as three or six hex digits. It must be clearly darker than "
          + "the background.",
      JsonType.TEXT.withDefault("000000")),
  BACKGROUND(
      "background",
      "The background color, as three or six hex digits.",
      JsonType.TEXT.withDefault("ffffff")),
  ERROR_CORRECTION(
      "errorCorrection",
      "The minimum error correction level: 7, 15, 25 or 30 percent. A higher level is "
          + "used if it fits into the same size. A code with a logo always uses H.",
      JsonType.oneOf("L", "M", "Q", "H").withDefault("M")),
  DPI(
      "dpi",
      "The print resolution to record in a PNG, such as 300. Layout programs derive the printed"
          + " size from it. It has no effect on an SVG.",
      JsonType.integer(ImageStyle.MIN_DPI, ImageStyle.MAX_DPI)),
  TRACK(
      "track",
      "If true, adds ?qr=1 to the short URL, so that statistics count scans separately. The marker"
          + " is not forwarded to the target.",
      JsonType.FLAG.withDefault(false));

  /** The values of all parameters. */
  public record Options(ImageStyle.Valid image, boolean isTracked) {}

  private final Spec spec;

  QrParameter(String name, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
  }

  @Override
  public Spec spec() {
    return spec;
  }

  public static Options read(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    return parse(RequestField.<RequestField>texts(call, List.of(values()), faults), faults);
  }

  /** Parses these parameters, and throws their errors together with any earlier ones. */
  public static Options parse(Map<RequestField, String> requested, FieldErrors faults)
      throws ApiException {
    ImageStyle.Parsed parsed =
        ImageStyle.parse(
            new ImageStyle.StyleRequest(
                requested.get(SIZE),
                requested.get(MARGIN),
                requested.get(COLOR),
                requested.get(BACKGROUND),
                requested.get(ERROR_CORRECTION),
                requested.get(DPI)));
    if (parsed instanceof ImageStyle.Invalid(List<ImageStyle.Fault> wrong)) {
      wrong.forEach(fault -> faults.add(FieldError.shape(fault.part(), fault.reason())));
    }
    boolean isTracked = RequestField.flag(requested, TRACK, faults);
    faults.throwIfAny();
    return new Options((ImageStyle.Valid) parsed, isTracked);
  }
}
