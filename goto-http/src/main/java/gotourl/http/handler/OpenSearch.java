package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.Assets;
import gotourl.http.page.Site;
import gotourl.http.redirect.RedirectHandler;
import gotourl.json.JsonWriter;
import gotourl.link.ShortUrls;
import gotourl.link.SingleLabelHosts;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.LinkLookup.Found;
import gotourl.link.service.TypedPath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlTemplate;
import gotourl.text.Html;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lets browsers use a domain as a search engine, so that typing {@code go jira ABC-1} opens {@code
 * /jira/ABC-1}. It implements OpenSearch 1.1 and its Suggestions extension.
 */
final class OpenSearch {

  static final String DESCRIPTION = "-/opensearch.xml";
  static final String SEARCH = "-/search";
  static final String SUGGEST = "-/suggest";

  /** The standard's limit for ShortName, in characters. */
  private static final int MAX_NAME_LENGTH = 16;

  private static final Response MALFORMED_QUERY =
      badRequest("The query string must be percent-encoded UTF-8.");
  private static final Response UNSAFE_PATH =
      badRequest("The search must not contain a control character, or \".\" or \"..\" as a word.");

  private final ShortUrls urls;
  private final Site site;
  private final SignedInUsers users;

  OpenSearch(ShortUrls urls, Site site, SignedInUsers users) {
    this.urls = urls;
    this.site = site;
    this.users = users;
  }

  /** Serves one of the three paths. The parameter {@code domain} overrides the Host header. */
  HandlerResult answer(Request request, String path, RedirectHandler redirects) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    if (QueryString.parameters(request.query()) == null) {
      return MALFORMED_QUERY;
    }
    String host = QueryString.parameter(request.query(), "domain").orElse(request.host());
    NamedDomain domain = urls.domains().current().forHost(host);
    if (path.equals(DESCRIPTION)) {
      return describe(domain);
    }
    String query = QueryString.parameter(request.query(), "q").orElse("");
    if (path.equals(SEARCH)) {
      return search(request, domain, query, redirects);
    }
    return users.answer(
        request,
        domain,
        user ->
            suggestions(query, user.links().map(links -> links.complete(query)).orElse(List.of())),
        suggestions(query, List.of()));
  }

  /**
   * Redirects to the path of the words. Those that become one search term keep their spaces. If the
   * words lead to no link, the text is read as a URL instead.
   */
  private HandlerResult search(
      Request request, NamedDomain domain, String query, RedirectHandler redirects) {
    TypedPath words = TypedPath.ofWords(domain, query);
    if (!words.isSafe()) {
      return UNSAFE_PATH;
    }
    boolean isFallbackText =
        redirects.fallbackTemplate(domain).filter(UrlTemplate::takesText).isPresent();
    Optional<TypedPath> url = TypedPath.ofUrl(urls, query).filter(TypedPath::isSafe);
    TypedPath encoded = TypedPath.ofEncoded(domain, query);
    boolean isEncoded = !encoded.equals(words) && encoded.isSafe();
    if (url.isEmpty()
        && !isEncoded
        && TypedPath.ofWords(domain, query, isFallbackText ? 0 : 1).equals(words)) {
      return redirectTo(words);
    }
    TypedPath unknown = url.orElse(isFallbackText ? TypedPath.ofWords(domain, query, 0) : words);
    return redirects.resolve(
        request,
        domain,
        words.path(),
        result -> {
          if (result instanceof Match match) {
            return redirectTo(TypedPath.ofWords(domain, query, match));
          }
          return url.isPresent() || !isEncoded
              ? redirectTo(unknown)
              : redirects.resolve(
                  request,
                  domain,
                  encoded.path(),
                  other -> redirectTo(other instanceof Match ? encoded : unknown));
        });
  }

  private Response redirectTo(TypedPath path) {
    return path.isSafe() ? Response.redirectTo(path.url(urls)) : UNSAFE_PATH;
  }

  private Response describe(NamedDomain domain) {
    BaseUrl base = urls.baseOf(domain);
    // Users of a single-label domain are signed in on the main host.
    String suggest =
        !domain.isDefault() && SingleLabelHosts.isSingleLabel(domain.name())
            ? urls.base().url() + "/" + SUGGEST + "?domain=" + domain.name() + "&"
            : base.url() + "/" + SUGGEST + "?";
    String name =
        domain.isDefault() || domain.options().hasBrand()
            ? site.brand(domain).name()
            : domain.name();
    int length = Math.min(name.codePointCount(0, name.length()), MAX_NAME_LENGTH);
    // Alias is not part of the standard. Chromium reads the keyword from it.
    String document =
        """
        <?xml version="1.0" encoding="UTF-8"?>
        <OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
          <ShortName>%1$s</ShortName>
          <Description>Short links on %2$s</Description>
          <Alias>%3$s</Alias>
          <InputEncoding>UTF-8</InputEncoding>
          <Image width="16" height="16" type="image/svg+xml">%4$s/-/icon.svg</Image>
          <Url type="text/html" method="get" template="%4$s/-/search?q={searchTerms}"/>
          <Url type="application/x-suggestions+json" method="get" template="%5$s"/>
        </OpenSearchDescription>
        """
            .formatted(
                Html.escape(name.substring(0, name.offsetByCodePoints(0, length))),
                Html.escape(base.host()),
                Html.escape(SingleLabelHosts.shortName(base).orElse(base.host())),
                Html.escape(base.url()),
                Html.escape(suggest + "q={searchTerms}"));
    return Response.of(Status.OK, "application/opensearchdescription+xml", document.getBytes(UTF_8))
        .with("Cache-Control", Assets.Asset.CACHING);
  }

  private Response suggestions(String query, List<Found> found) {
    List<Function<Found, String>> columns =
        List.of(
            each -> each.request().path(), Found::description, each -> each.request().url(urls));
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartArray();
          out.writeString(query);
          for (Function<Found, String> column : columns) {
            out.writeStartArray();
            found.stream().map(column).forEach(out::writeString);
            out.writeEndArray();
          }
          out.writeEndArray();
        });
    return Response.of(Status.OK, "application/x-suggestions+json", body)
        .with("Cache-Control", "no-store");
  }

  private static Response badRequest(String message) {
    return Response.plain(Status.BAD_REQUEST, message).with("Cache-Control", "no-store");
  }
}
