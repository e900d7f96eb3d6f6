package gotourl.api.job;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.ShortUrls;
import gotourl.link.service.LinkReplacement;
import gotourl.link.service.LinkService;
import gotourl.link.url.UrlReplacement;
import gotourl.link.url.UrlReplacement.HostAndPort;
import gotourl.link.url.WebUrl;
import gotourl.transfer.model.QuotedText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The body of a request to find and replace, or for its preview. */
final class ReplacementInput {

  /** The limit on each text, so that both fit into an audit event. */
  private static final int MAX_CHARS = 1_000;

  /** The limit on short URLs. Each is looked up before the request is answered. */
  private static final int MAX_LINKS = 500;

  private static final JsonField<String> MODE =
      JsonField.of(
          "mode",
          JsonType.oneOf("host", "prefix", "text"),
          "Whether to find a host, the beginning of a URL, or a literal text.");

  private static final JsonField<String> FIND =
      JsonField.of("find", JsonType.text(1, MAX_CHARS), "The host, URL prefix or text to find.");

  private static final JsonField<String> REPLACE =
      JsonField.of(
          "replace", JsonType.text(0, MAX_CHARS), "Its replacement. Only a text may be empty.");

  private static final JsonField<Boolean> SUBDOMAINS =
      JsonField.of("subdomains", JsonType.FLAG, "Whether a host also matches its subdomains.");

  private static final JsonField<List<String>> SHORT_URLS =
      JsonField.of(
          "shortUrls",
          JsonType.TEXT
              .list()
              .check(
                  urls -> !urls.isEmpty() && urls.size() <= MAX_LINKS,
                  "must have 1 to " + MAX_LINKS + " short URLs"),
          "Limits the replacement to these links. An alias selects its link.");

  private static final JsonField<Boolean> ALL_ROWS =
      JsonField.of("allRows", JsonType.FLAG, "Whether the report also lists the changed links.");

  static final JsonObject<ReplacementInput> JSON =
      new JsonObject<ReplacementInput>()
          .input(MODE.required(), (input, mode) -> input.mode = mode)
          .input(FIND.required(), (input, text) -> input.find = text)
          .input(REPLACE.required(), (input, text) -> input.replace = text)
          .input(SUBDOMAINS.ignoringNull(), (input, flag) -> input.includesSubdomains = flag)
          .input(SHORT_URLS.ignoringNull(), (input, urls) -> input.shortUrls = urls)
          .input(ALL_ROWS.ignoringNull(), (input, flag) -> input.allRows = flag)
          .named("Replacement");

  private String mode = "";
  private String find = "";
  private String replace = "";
  private boolean includesSubdomains;
  private List<String> shortUrls = List.of();
  boolean allRows;

  /** Returns the subject of the job. */
  String describe() {
    return QuotedText.of(find) + " → " + QuotedText.of(replace);
  }

  /** Validates the request. Blocks while it looks up the short URLs. */
  LinkReplacement toReplacement(CallerAccess access, LinkFilter filter, ShortUrls urls)
      throws ApiException {
    LinkFilter selection = access.jobs().changeable(filter);
    if (!shortUrls.isEmpty()) {
      Set<Long> numbers = numbers(access.links(), urls);
      selection = selection.and(LinkFilter.of(new LinkFilter.WithNumber(numbers::contains)));
    }
    return new LinkReplacement(access.links(), selection, urlReplacement());
  }

  private UrlReplacement urlReplacement() throws ApiException {
    if (includesSubdomains && !mode.equals("host")) {
      throw invalid(SUBDOMAINS, "can be used only with the mode \"host\"");
    }
    if (find.equals(replace)) {
      throw invalid(REPLACE, "must differ from the value to find");
    }
    return switch (mode) {
      case "host" ->
          new UrlReplacement.OfHost(host(FIND, find), host(REPLACE, replace), includesSubdomains);
      case "prefix" -> new UrlReplacement.OfPrefix(prefix(FIND, find), prefix(REPLACE, replace));
      default -> new UrlReplacement.OfText(find, replace);
    };
  }

  private static HostAndPort host(JsonField<?> field, String text) throws ApiException {
    String reason = "must be a host such as example.com, without https://, a path or *, not ";
    return HostAndPort.parse(text).orElseThrow(() -> invalid(field, reason + QuotedText.of(text)));
  }

  private static String prefix(JsonField<?> field, String text) throws ApiException {
    String reason = "must be a URL that starts with http:// or https://, not ";
    return WebUrl.normalize(text).orElseThrow(() -> invalid(field, reason + QuotedText.of(text)));
  }

  private Set<Long> numbers(LinkService links, ShortUrls urls) throws ApiException {
    Set<Long> numbers = new HashSet<>();
    for (String url : shortUrls) {
      Optional<Link> found = urls.find(url).flatMap(key -> links.findUncached(key));
      if (found.isEmpty()) {
        throw invalid(SHORT_URLS, "has " + QuotedText.of(url) + ", which is not a short link");
      }
      numbers.add(links.current(found.get()).number());
    }
    return numbers;
  }

  private static ApiException invalid(JsonField<?> field, String reason) {
    return new ApiException(FieldError.value(field.name(), reason).response());
  }
}
