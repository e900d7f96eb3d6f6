package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.JsonBody;
import gotourl.api.message.Problem;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.memory.MemoryBudget;
import gotourl.qr.QrArchive;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The body of a request for an archive of QR codes. */
final class QrArchiveInput {

  /** Enough for the largest logo, and for all links with the longest short code. */
  private static final int MAX_BYTES = 512 << 10;

  /** The limit on the heap of a parsed body, which only one with far too many values exceeds. */
  static final int MAX_PARSED_BYTES = 3 << 20;

  private static final class Name {
    private String code = "";
    private Optional<String> domain = Optional.empty();
  }

  private static final JsonType<LinkName> LINK =
      new JsonObject<Name>()
          .input(
              JsonField.of("shortCode", JsonType.TEXT).required(), (name, code) -> name.code = code)
          .input(
              JsonField.of("domain", JsonType.TEXT.asOptional(), "Omit it for the default domain."),
              (name, domain) -> name.domain = domain)
          .nested("must be an object", Name::new, name -> new LinkName(name.code, name.domain));

  static final JsonField<List<LinkName>> LINKS =
      JsonField.of(
          "links",
          LINK.list()
              .check(
                  links -> !links.isEmpty() && links.size() <= QrArchive.MAX_IMAGES,
                  "must have 1 to " + QrArchive.MAX_IMAGES + " links"),
          "Up to 1,000 links or aliases. A repeated one gets only one image.");

  private static final JsonField<byte[]> LOGO =
      JsonField.of(
          "logo",
          JsonType.TEXT.to(QrArchiveInput::decode),
          "A PNG file in Base64, with the same limits as the logo of a single QR code.");

  static final JsonObject<QrArchiveInput> JSON =
      new JsonObject<QrArchiveInput>()
          .input(LINKS.required(), (input, links) -> input.links = links)
          .input(LOGO.ignoringNull(), (input, logo) -> input.logo = logo)
          .named("QrCodes");

  List<LinkName> links = List.of();
  byte @Nullable [] logo;

  /** Reads the body, and parses it within the memory that all such requests share. */
  static QrArchiveInput read(StreamingApiRequest call, MemoryBudget parsing)
      throws ApiException, IOException {
    ContentTypes.requireReadable(call, ContentTypes.JSON);
    byte[] body;
    try {
      body = call.in().readNBytes(MAX_BYTES + 1);
    } catch (CallAbortedException cut) {
      throw new ApiException(Problem.rejected(cut.status(), cut.message()));
    }
    parsing.reserve(MAX_PARSED_BYTES);
    try {
      return parse(body);
    } finally {
      parsing.release(MAX_PARSED_BYTES);
    }
  }

  private static QrArchiveInput parse(byte[] body) throws ApiException {
    if (body.length > MAX_BYTES || JsonBody.footprint(body) > MAX_PARSED_BYTES) {
      throw new ApiException(
          Problem.TOO_LARGE, "The body is too large. Send at most 1,000 links in 512 KiB.");
    }
    FieldErrors faults = new FieldErrors();
    QrArchiveInput input = JSON.read(JsonBody.read(body, faults), new QrArchiveInput(), faults);
    faults.throwIfAny();
    return input;
  }

  private static byte[] decode(String text) throws InvalidValueException {
    try {
      return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
    } catch (IllegalArgumentException notBase64) {
      throw InvalidValueException.shape("must be a PNG file in Base64");
    }
  }
}
