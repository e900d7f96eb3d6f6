package gotourl.outbound.page;

import gotourl.link.service.SiteIcons.Icon;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes raster images by their first bytes. The type that a site declares is ignored, because
 * SVG or HTML that is served from Goto's origin could run scripts there.
 */
final class RasterImage {

  /** The signatures by media type, as patterns over hexadecimal digits. */
  private static final Map<String, Pattern> SIGNATURES =
      Map.of(
          "image/png", Pattern.compile("89504e470d0a1a0a"),
          "image/jpeg", Pattern.compile("ffd8ff"),
          "image/gif", Pattern.compile("474946383[79]61"),
          "image/webp", Pattern.compile("52494646.{8}57454250"),
          "image/x-icon", Pattern.compile("00000100(?!0000)"));

  private static final int SIGNATURE_BYTES = 12;

  private RasterImage() {}

  static Optional<Icon> of(byte[] content) {
    if (content.length <= SIGNATURE_BYTES) {
      return Optional.empty();
    }
    String start = HexFormat.of().formatHex(content, 0, SIGNATURE_BYTES);
    return SIGNATURES.entrySet().stream()
        .filter(signature -> signature.getValue().matcher(start).lookingAt())
        .findFirst()
        .map(signature -> new Icon(signature.getKey(), content));
  }
}
