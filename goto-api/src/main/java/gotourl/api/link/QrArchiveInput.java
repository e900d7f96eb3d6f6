package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of a request for an archive of QR codes. */
final class QrArchiveInput {

  private static final JsonField<byte[]> LOGO =
      JsonField.of(
          "logo",
          JsonType.TEXT.to(QrArchiveInput::decode),
          "A PNG file in Base64, with the same limits as the logo of a single QR code.");

  static final JsonObject<QrArchiveInput> JSON =
      new JsonObject<QrArchiveInput>()
          .input(SelectedLinks.LINKS.required(), (input, links) -> input.links = links)
          .input(LOGO.ignoringNull(), (input, logo) -> input.logo = logo)
          .named("QrCodes");

  List<LinkName> links = List.of();
  byte @Nullable [] logo;

  private static byte[] decode(String text) throws InvalidValueException {
    try {
      return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
    } catch (IllegalArgumentException notBase64) {
      throw InvalidValueException.shape("must be a PNG file in Base64");
    }
  }
}
