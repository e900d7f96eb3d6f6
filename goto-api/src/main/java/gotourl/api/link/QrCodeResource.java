package gotourl.api.link;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.QrParameter.Options;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.crypto.Sha256;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.service.Passwords;
import gotourl.memory.MemoryBudget;
import gotourl.qr.ImageFormat;
import gotourl.qr.InvalidLogoException;
import gotourl.qr.PngImage;
import gotourl.qr.QrLogo;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves the QR codes of short URLs. They always contain the configured host, regardless of the
 * Host header.
 */
final class QrCodeResource {

  private static final Spec CODE =
      new Spec("code", "The short code that the link will have. It is required.", JsonType.TEXT);

  static final List<RequestField> PREVIEW_PARAMETERS =
      Stream.<RequestField>concat(Stream.of(CODE, RoutedCall.DOMAIN), QrParameter.ALL.stream())
          .toList();

  /** The number of hash bytes in an ETag, enough to make collisions practically impossible. */
  private static final int TAG_BYTES = 12;

  /** How long a request waits for other logos to be drawn, which is enough for several of them. */
  private static final Duration LOGO_TIMEOUT = Duration.ofSeconds(3);

  /** Admits one logo at a time, so that drawing also occupies only one carrier thread. */
  private final MemoryBudget logoMemory = new MemoryBudget(QrLogo.MAX_DECODED_BYTES);

  private final Passwords passwords;
  private final ShortUrls urls;

  QrCodeResource(Passwords passwords, ShortUrls urls) {
    this.passwords = passwords;
    this.urls = urls;
  }

  ApiResponse show(RoutedCall call, ImageFormat format) throws ApiException {
    Options options = QrParameter.read(call);
    return showPlain(call, existingKey(call), options, format);
  }

  ApiResponse showWithLogo(RoutedCall call, ImageFormat format) throws ApiException {
    Options options = QrParameter.read(call);
    String url = urls.shortUrl(existingKey(call));
    ContentTypes.requireReadable(call, List.of(PngImage.CONTENT_TYPE));
    if (!logoMemory.tryReserve(QrLogo.MAX_DECODED_BYTES, LOGO_TIMEOUT)) {
      return Problem.busy();
    }
    try {
      byte[] image = options.draw(url, decodeLogo(call.body()), format);
      return ApiResponse.of(200, format.type(), image).uncached();
    } finally {
      logoMemory.release(QrLogo.MAX_DECODED_BYTES);
    }
  }

  static QrLogo decodeLogo(byte[] file) throws ApiException {
    try {
      return QrLogo.decode(file);
    } catch (InvalidLogoException e) {
      throw new ApiException(Problem.REFUSED, e.reason());
    }
  }

  /** Draws the code of a link that is about to be created, without looking up any link. */
  ApiResponse preview(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<RequestField, String> texts = RequestField.texts(call, PREVIEW_PARAMETERS, faults);
    Optional<LinkKey> key = newKey(call.access(), texts, faults);
    Options options = QrParameter.parse(texts, faults);
    return showPlain(call, key.orElseThrow(), options, ImageFormat.SVG);
  }

  /** Validates a code and a domain as link creation does. Returns empty after adding an error. */
  private Optional<LinkKey> newKey(
      CallerAccess access, Map<RequestField, String> texts, FieldErrors faults) {
    String code = texts.get(CODE);
    if (code == null) {
      faults.add(FieldError.shape(CODE.name(), "is required"));
      return Optional.empty();
    }
    FieldValidation rules = new FieldValidation(access, passwords);
    LinkInput input = new LinkInput();
    String domain = texts.get(RoutedCall.DOMAIN);
    try {
      input.domain = domain == null ? null : rules.domain(domain);
    } catch (InvalidValueException e) {
      e.addTo(RoutedCall.DOMAIN.name(), faults);
      return Optional.empty();
    }
    try {
      rules.code(code, input);
      rules.domainOfCode(input);
      Optional<FieldError> lacksDomain = access.checkDefaultDomain(RoutedCall.DOMAIN.name());
      if (input.domain == null && lacksDomain.isPresent()) {
        faults.add(lacksDomain.get());
        return Optional.empty();
      }
      DomainKey target = requireNonNullElse(input.domain, access.links().domain());
      return switch (LinkKey.parse(target, requireNonNull(input.code))) {
        case LinkKey.Valid(LinkKey key) -> Optional.of(key);
        case LinkKey.Invalid(LinkKey.Fault fault) -> throw FieldValidation.refused(fault);
      };
    } catch (InvalidValueException e) {
      e.addTo(CODE.name(), faults);
      return Optional.empty();
    }
  }

  private static LinkKey existingKey(RoutedCall call) throws ApiException {
    return call.access().link(call.link()).key();
  }

  private ApiResponse showPlain(RoutedCall call, LinkKey key, Options options, ImageFormat format)
      throws ApiException {
    byte[] drawn = options.draw(urls.shortUrl(key), null, format);
    String tag = tag(drawn);
    ApiResponse response =
        EntityTags.ifNoneMatchHas(call, tag)
            ? ApiResponse.empty(304)
            : ApiResponse.of(200, format.type(), drawn);
    return response.with("ETag", '"' + tag + '"').with("Cache-Control", "private, no-cache");
  }

  /**
   * Returns the image's entity tag. It does not depend on the link's version, because the image
   * only depends on the short URL.
   */
  private static String tag(byte[] drawn) {
    return HexFormat.of().formatHex(Sha256.of(drawn), 0, TAG_BYTES);
  }
}
