package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.JsonBody;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.Link;
import gotourl.link.UnreachableException;
import gotourl.memory.MemoryBudget;
import gotourl.qr.QrArchive;
import gotourl.transfer.model.QuotedText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Reads the requests that name the links of a download, and finds those links. Thread-safe. */
final class SelectedLinks {

  /** Enough for the largest logo of a QR code, and for all links with the longest short code. */
  private static final int MAX_BYTES = 512 << 10;

  /** The limit on the heap of a parsed body, which only one with far too many values exceeds. */
  private static final int MAX_PARSED_BYTES = 3 << 20;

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
          "Up to 1,000 links or aliases. A repeated one is included only once.");

  private final MemoryBudget parsing = new MemoryBudget(MAX_PARSED_BYTES);

  /** Reads the body into {@code input}, within the memory that all such requests share. */
  <T> T read(StreamingApiRequest call, JsonObject<T> json, T input)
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
      return parse(body, json, input);
    } finally {
      parsing.release(MAX_PARSED_BYTES);
    }
  }

  private static <T> T parse(byte[] body, JsonObject<T> json, T input) throws ApiException {
    if (body.length > MAX_BYTES || JsonBody.footprint(body) > MAX_PARSED_BYTES) {
      throw new ApiException(
          Problem.TOO_LARGE, "The body is too large. Send at most 1,000 links in 512 KiB.");
    }
    FieldErrors faults = new FieldErrors();
    T read = json.read(JsonBody.read(body, faults), input, faults);
    faults.throwIfAny();
    return read;
  }

  /** Passes on each link that the caller can see, and then throws 422 if there are others. */
  static void findEach(CallerAccess access, List<LinkName> names, Consumer<Link> found)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    try {
      for (LinkName name : names) {
        access.find(name).ifPresentOrElse(found, () -> faults.add(missing(name)));
      }
    } catch (UnreachableException | CompletionException e) {
      throw StoreFailures.ofQuery(e);
    }
    faults.throwIfAny();
  }

  private static FieldError missing(LinkName name) {
    String text = name.domain().map(domain -> domain + "/").orElse("") + name.code();
    return FieldError.value(
        LINKS.name(), "has " + QuotedText.of(text) + ", which is not a short link");
  }
}
