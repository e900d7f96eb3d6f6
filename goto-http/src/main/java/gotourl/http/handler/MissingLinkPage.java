package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.handler.SignedInUsers.User;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.Page;
import gotourl.http.page.Site;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkLookup.Found;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.PathSuffix;
import java.net.IDN;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The 404 page for signed-in users, which offers to create the missing link and lists similar ones.
 *
 * <p>A request for a short link often does not identify its user, so the page is also served at
 * {@code /-/missing/PATH}. There are two ways to get there:
 *
 * <ul>
 *   <li>Browsers omit the session cookie when they follow a link from another site, and a proxy
 *       usually signs users in only below {@code /-/}. The anonymous 404 page therefore has a
 *       script that fetches this page and shows it in place.
 *   <li>On a host such as {@code go}, the session belongs to the server's main host. The anonymous
 *       404 page forwards the browser to this page there. The same applies to a private domain.
 * </ul>
 */
final class MissingLinkPage {

  static final String PATH = "-/missing/";

  private final ShortUrls urls;
  private final Site site;
  private final SignedInUsers users;
  private final Page anonymous;
  private final Page offer;

  MissingLinkPage(ShortUrls urls, Site site, SignedInUsers users) {
    this.urls = urls;
    this.site = site;
    this.users = users;
    this.anonymous = Page.of("missing", site);
    this.offer = Page.of("offer", site);
  }

  /** Returns the result of a request for a short link, with its 404 page adapted to the user. */
  HandlerResult personalize(Request request, HandlerResult result) {
    if (result instanceof HandlerResult.Later<?> later) {
      return later.map(next -> personalize(request, next));
    }
    if (!(result instanceof Response notFound)
        || notFound.status() != Status.NOT_FOUND
        || !request.isGetOrHead()
        || !request.prefersHtml()) {
      return result;
    }
    NamedDomain domain = urls.domains().current().forHost(request.host());
    List<String> path = typedPath(request.segments());
    if (path.isEmpty()) {
      return result;
    }
    ClickedLink orphan = notFound.clicked();
    return users.answer(
        request,
        domain,
        user -> counted(offer(request, Status.NOT_FOUND, domain, path, user), orphan),
        site.hasDashboard(request) && site.isSignedInElsewhere(request, domain)
            ? counted(toMainHost(request, domain, path), orphan)
            : notFound);
  }

  /** Serves {@code /-/missing/PATH}. The parameter {@code domain} overrides the Host header. */
  HandlerResult answer(Request request) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    List<String> segments = request.segments();
    List<String> path = typedPath(segments.subList(Math.min(2, segments.size()), segments.size()));
    if (path.isEmpty() || !site.hasDashboard(request)) {
      return StandardResponses.NOT_FOUND;
    }
    // Like an unknown host, an unknown name selects the default domain.
    NamedDomain domain =
        urls.domains()
            .current()
            .forHost(QueryString.parameter(request.query(), "domain").orElse(request.host()));
    return users.answer(
        request,
        domain,
        user -> offer(request, Status.OK, domain, path, user),
        request.prefersHtml()
            ? signInPage(request, domain, createDialog(domain, String.join("/", path)))
            : StandardResponses.NOT_FOUND);
  }

  /** Drops empty segments. Returns an empty list for a path that is not safe to put into a URL. */
  private static List<String> typedPath(List<String> segments) {
    List<String> path = segments.stream().filter(segment -> !segment.isEmpty()).toList();
    return PathSuffix.of(path) == null ? List.of() : path;
  }

  /** Forwards with a Refresh header, because programs must still see that the link is missing. */
  private Response toMainHost(Request request, NamedDomain domain, List<String> path) {
    BaseUrl main = urls.base();
    String url =
        Objects.requireNonNull(PathSuffix.of(path)).appendTo(main.url() + "/" + PATH)
            + (domain.isDefault() ? "" : "?domain=" + domain.name());
    Response page = signInPage(request, domain, url);
    return main.authority().equalsIgnoreCase(request.host())
        ? page
        : page.with("Refresh", "0; url=" + url);
  }

  private Response signInPage(Request request, NamedDomain domain, String signInUrl) {
    return anonymous.translated(
        request,
        site.brand(domain),
        Status.NOT_FOUND,
        Map.of("dashboard", "", "signIn", signInUrl));
  }

  private Response offer(
      Request request, Status status, NamedDomain domain, List<String> path, User user) {
    BaseUrl base = urls.baseOf(domain);
    String code = String.join("/", path);
    Map<String, String> values = new HashMap<>();
    values.put("short", label(base, code));
    Optional<Link> existing = user.links().flatMap(links -> links.find(code));
    if (existing.isPresent() && !user.links().orElseThrow().isActive(existing.get())) {
      values.put("inactive", dashboard("link?", domain, existing.get().key().code()));
    }
    if (mayCreate(user, domain, code)) {
      values.put("create", createDialog(domain, code));
    }
    if (path.size() > 1 && mayCreate(user, domain, path.getFirst())) {
      values.put("prefix", label(base, path.getFirst()));
      values.put("createPrefix", createDialog(domain, path.getFirst()) + "&extraPath=append");
    }
    List<Map<String, String>> similar =
        user.links().map(links -> links.similarTo(path)).orElse(List.of()).stream()
            .map(link -> row(base, link))
            .toList();
    values.put("similar", similar.isEmpty() ? "" : "yes");
    return offer.translated(request, site.brand(domain), status, values, similar);
  }

  /** Returns whether the user may create a link with this code, as far as the user may know. */
  private static boolean mayCreate(User user, NamedDomain domain, String code) {
    return user.mayCreate()
        && LinkKey.parse(domain.domain(), code) instanceof LinkKey.Valid
        && user.links().flatMap(links -> links.find(code)).isEmpty();
  }

  private Map<String, String> row(BaseUrl base, Found link) {
    return Map.of(
        "url", link.request().url(urls),
        "label", label(base, link.request().path()),
        "description", link.description());
  }

  /** Returns a short URL as people write it, without its scheme and percent-encoding. */
  private static String label(BaseUrl base, String path) {
    return IDN.toUnicode(base.host())
        + base.url().substring((base.scheme() + "://" + base.host()).length())
        + "/"
        + path;
  }

  private String createDialog(NamedDomain domain, String code) {
    return dashboard("links?new&", domain, code);
  }

  /** Returns the URL of a dashboard view on the request's host, where the user is signed in. */
  private String dashboard(String view, NamedDomain domain, String code) {
    return (site.basePath().resolve(Dashboard.PATH) + "#/" + view)
        + ("code=" + URLEncoder.encode(code, UTF_8))
        + (domain.isDefault() ? "" : "&domain=" + domain.name());
  }

  private static Response counted(Response page, @Nullable ClickedLink orphan) {
    return orphan == null ? page : page.clicked(orphan);
  }
}
