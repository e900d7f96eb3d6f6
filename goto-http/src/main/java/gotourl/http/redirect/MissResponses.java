package gotourl.http.redirect;

import gotourl.click.Orphan;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.PreparedPage;
import gotourl.http.page.Site;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.InactiveReason;
import gotourl.link.redirect.Redirector;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.link.url.BasePath;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlTemplate;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Responds to a visit that reaches no active link, with a fallback or an error. */
final class MissResponses {

  /** The paths at which people look for the dashboard. They remain valid short codes. */
  private static final Set<String> DASHBOARD_GUESSES =
      Set.of("admin", "admin/", "login", "login/", "dashboard", "dashboard/");

  private final Redirector redirector;
  private final CodeLookup lookup;
  private final Site site;
  private final Status defaultStatus;
  private final PreparedPage missingPage;
  private final PreparedPage missingPageWithDashboard;
  private final PreparedPage gonePage;

  /** The fallback of the default domain if that has none of its own. */
  private final Redirector.FallbackDecision configured;

  MissResponses(
      RedirectHandler.Options options, Redirector redirector, CodeLookup lookup, Site site) {
    this.redirector = redirector;
    this.lookup = lookup;
    this.site = site;
    this.defaultStatus = options.status();
    this.missingPage = new PreparedPage("missing", site, Status.NOT_FOUND, Map.of("dashboard", ""));
    this.missingPageWithDashboard = new PreparedPage("missing", site, Status.NOT_FOUND, Map.of());
    this.gonePage = new PreparedPage("gone", site, Status.GONE, Map.of());
    this.configured =
        options
            .unknown()
            .redirect()
            .map(MissResponses::parseFallback)
            .orElse(Redirector.NoFallback.UNKNOWN);
  }

  private static Redirector.FallbackDecision parseFallback(String url) {
    return UrlTemplate.hasPlaceholder(url)
        ? new Redirector.FallbackTemplate(UrlTemplate.of(url))
        : new Redirector.FallbackRedirect(url);
  }

  /** Redirects a visit to a domain's root path, or serves the page if there is no redirect. */
  HandlerResult root(Request request, NamedDomain domain, RedirectHandler.RootPage page) {
    ClickedLink visit = orphan(Orphan.BASE, domain);
    return redirector
        .base(domain)
        .filter(target -> !isOnRequestedHost(request, target) || !mayLoop(request, target))
        // A domain that forwards other paths with their query string treats its root alike.
        .map(
            target -> template(domain).isEmpty() ? target : PathFallback.withQuery(target, request))
        .<HandlerResult>map(target -> Response.redirectTo(target).clicked(visit))
        .orElseGet(() -> page.answerRoot(request, domain, visit));
  }

  /** Responds to a visit to a path that has no link. */
  HandlerResult unknown(Request request, NamedDomain domain, Miss miss) {
    String path = Objects.requireNonNullElse(request.path(), request.rawPath());
    // Browsers request files such as favicons on their own, which is neither a guess nor a visit.
    boolean isSiteFile = miss == Miss.UNKNOWN_CODE && LinkKey.isSiteFile(path);
    Response refusal =
        isSiteFile || miss == Miss.NOT_A_CODE ? null : lookup.countGuess(request, domain);
    if (refusal != null) {
      return refusal;
    }
    // Reserved paths have no fallback, and do not count as visits.
    boolean isReserved = miss != Miss.UNKNOWN_CODE && LinkKey.isReserved(path);
    boolean isPreview = CodeResolver.isPreview(path);
    return respond(
        request,
        domain,
        isReserved ? Redirector.NoFallback.UNKNOWN : fallback(domain, null),
        isPreview,
        isReserved || isSiteFile ? null : orphan(Orphan.UNKNOWN, domain));
  }

  /**
   * Responds to a visit to a link that does not redirect. It counts as a guess only if it responds
   * like an unknown code, because the limit would otherwise reveal that the link exists.
   */
  HandlerResult inactive(Request request, NamedDomain domain, Match match, InactiveReason reason) {
    Redirector.FallbackDecision fallback = fallback(domain, reason);
    if (fallback instanceof Redirector.FallbackTemplate && reason.endsLink(match.link())) {
      fallback = Redirector.NoFallback.UNKNOWN; // The previous service would still redirect.
    }
    Response refusal =
        fallback.equals(fallback(domain, null)) ? lookup.countGuess(request, domain) : null;
    return refusal != null
        ? refusal
        : respond(request, domain, fallback, match.isPreview(), inactiveVisit(domain, match));
  }

  /** Returns what is recorded of a visit to an inactive link, which names no private link. */
  static ClickedLink inactiveVisit(NamedDomain domain, Match match) {
    Link recorded = match.link().settings().isPrivate() ? null : match.link();
    return new ClickedLink(Orphan.INACTIVE.number(domain.number()), 0, recorded, "", null);
  }

  /**
   * Returns the response for a fallback, unless the path is one of the domain's app link files.
   *
   * @param visit what to record, or null if the visit is not counted
   */
  private HandlerResult respond(
      Request request,
      NamedDomain domain,
      Redirector.FallbackDecision fallback,
      boolean isPreview,
      @Nullable ClickedLink visit) {
    // An existing link would reject this method too. However, a person who submits the form of a
    // link that has just ended must get a page.
    boolean isForm = HttpMethod.POST.equals(request.method()) && request.prefersHtml();
    if (!request.isGetOrHead() && !defaultStatus.keepsMethod() && !isForm) {
      return StandardResponses.READ_ONLY;
    }
    Optional<HandlerResult> file = appLinkFile(request, domain);
    if (file.isPresent()) {
      return request.isGetOrHead() ? file.get() : StandardResponses.READ_ONLY;
    }
    Response response = answerFor(request, isPreview, fallback);
    if (visit == null || isPreview) {
      return response;
    }
    // Another method may be the form of a link that has just become inactive.
    return response.clicked(
        request.isGetOrHead() ? visit : visit.withReferrer(PasswordChallenge.referrer(request)));
  }

  Optional<HandlerResult> appLinkFile(Request request, NamedDomain domain) {
    String path = request.path();
    return path == null ? Optional.empty() : AppLinkFiles.answer(domain, path).map(file -> file);
  }

  private static ClickedLink orphan(Orphan kind, NamedDomain domain) {
    return ClickedLink.ofOrphan(kind.number(domain.number()));
  }

  /** Returns the template that unknown paths are forwarded to, if there is one. */
  Optional<UrlTemplate> template(NamedDomain domain) {
    return fallback(domain, null) instanceof Redirector.FallbackTemplate(UrlTemplate template)
        ? Optional.of(template)
        : Optional.empty();
  }

  private Redirector.FallbackDecision fallback(
      NamedDomain domain, @Nullable InactiveReason reason) {
    Redirector.FallbackDecision own = redirector.fallback(domain, reason);
    return domain.isDefault()
            && own == Redirector.NoFallback.UNKNOWN
            && redirector.permits(configured)
        ? configured
        : own;
  }

  private Response forward(Request request, UrlTemplate template) {
    String target = request.isGetOrHead() ? PathFallback.target(template, request) : null;
    return target == null || isOnRequestedHost(request, target)
        ? missing(request)
        : Response.redirectTo(target);
  }

  private Response answerFor(
      Request request, boolean isPreview, Redirector.FallbackDecision fallback) {
    return switch (fallback) {
      case Redirector.FallbackTemplate(UrlTemplate template) -> forward(request, template);
      case Redirector.FallbackRedirect(String target) -> redirect(request, isPreview, target);
      case Redirector.NoFallback.GONE ->
          request.prefersHtml() ? gonePage.answer(request) : StandardResponses.GONE;
      case Redirector.NoFallback.UNKNOWN -> missing(request);
    };
  }

  private Response redirect(Request request, boolean isPreview, String target) {
    return !isPreview
            && request.isGetOrHead()
            && !mayLoop(request, target)
            && PathSuffix.of(request.segments()) != null
        ? Response.redirectTo(target)
        : missing(request);
  }

  /** Returns the 404 response. It must not reveal whether the code has an inactive link. */
  private Response missing(Request request) {
    if (!request.prefersHtml()) {
      return StandardResponses.NOT_FOUND;
    }
    String path = request.path();
    return path != null && DASHBOARD_GUESSES.contains(path) && site.hasDashboard(request)
        ? missingPageWithDashboard.answer(request)
        : missingPage.answer(request);
  }

  /** Returns whether the target has the request's host, which is then an alias of this server. */
  private static boolean isOnRequestedHost(Request request, String target) {
    String host = request.host() + "/";
    return target.regionMatches(true, target.indexOf("://") + 3, host, 0, host.length())
        && path(target, request.basePath()) != null;
  }

  /**
   * Returns whether a redirect to this target might loop. The target's host may be an unconfigured
   * alias of this server, so a request for the target's own path is not redirected again.
   */
  private static boolean mayLoop(Request request, String target) {
    return request.path() == null || request.path().equals(path(target, request.basePath()));
  }

  /** Returns the path that this server would see for a target, or {@code null} if it has none. */
  private static @Nullable String path(String target, BasePath basePath) {
    int start = target.indexOf("://") + 3;
    int end = start;
    while (end < target.length() && "?#".indexOf(target.charAt(end)) < 0) {
      end++;
    }
    int slash = target.indexOf('/', start);
    String path =
        basePath.relativize(slash < 0 || slash >= end ? "/" : target.substring(slash, end));
    return path == null ? null : PercentDecoder.decode(path, 0, path.length());
  }
}
