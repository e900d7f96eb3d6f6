package gotourl.http.redirect;

import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.message.BrowserSignals;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.Request;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.Site;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.InactiveReason;
import gotourl.link.redirect.Redirector;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.link.service.CodeResolver.Pending;
import gotourl.link.service.CodeResolver.Result;
import gotourl.link.url.UrlTemplate;
import gotourl.visitor.VisitorFactory;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Handles {@code /CODE} with a redirect and {@code /CODE+} with a preview. This is the hot path, so
 * it runs on the event loop and never blocks. A link without settings needs only the request path.
 */
public final class RedirectHandler {

  /** The settings of the server that affect visits. */
  public record Options(Status status, UnknownCodeOptions unknown, String abuseContact) {}

  /** The page at the root of a domain that has no root redirect. */
  public interface RootPage {
    HandlerResult answerRoot(Request request, NamedDomain domain, ClickedLink visit);
  }

  private final DomainResolver domains;
  private final Admission admission;
  private final CodeLookup lookup;
  private final Redirector redirector;
  private final VisitorFactory visitors;
  private final LinkResponses links;
  private final MissResponses misses;

  /** Created once, so that a visit does not allocate it. */
  private final CodeLookup.Next afterLookup = this::admitToLink;

  public RedirectHandler(
      LinkStore store,
      RedirectServices services,
      Options options,
      ShortUrls urls,
      Site site,
      ClientRateLimiter rateLimiter,
      Admission admission) {
    this.domains = new DomainResolver(store.domains());
    this.admission = admission;
    this.lookup =
        new CodeLookup(new CodeResolver(store, services.redirector().base()), rateLimiter, site);
    this.redirector = services.redirector();
    this.visitors = services.visitors();
    this.misses = new MissResponses(options, redirector, lookup, site);
    this.links = new LinkResponses(store, services, options, urls, site, misses);
  }

  /** Responds to a visit, in the steps prefetch, domain, admission, lookup, decision, response. */
  public HandlerResult answer(Request request) {
    // These steps come before the lookup, so that their responses are the same for every code.
    if (BrowserSignals.isPrefetch(request)) {
      return StandardResponses.PREFETCH_DECLINED;
    }
    NamedDomain domain = domains.of(request);
    if (!domain.isPrivate()) {
      return lookup.find(request, domain, afterLookup);
    }
    return misses
        .appLinkFile(request, domain)
        .filter(_ -> request.isGetOrHead())
        .orElseGet(() ->
            admission.admit(request, domain, () -> lookup.find(request, domain, afterLookup)));
  }

  private HandlerResult admitToLink(Request request, NamedDomain domain, Result result) {
    return switch (result) {
      case Miss miss -> misses.unknown(request, domain, miss);
      case Match match when needsAdmission(domain, match.link()) ->
          admission.admit(request, domain, match.link(), () -> decide(request, domain, match));
      case Match match -> decide(request, domain, domain.isPrivate() ? asPrivate(match) : match);
    };
  }

  private HandlerResult decide(Request request, NamedDomain domain, Match match) {
    RequestContext context =
        new RequestContext(visitors, request.peer(), request, request.query(), match.suffix());
    return links.answer(request, domain, match, redirector.decide(match.link(), context));
  }

  /** A visitor to a private domain is already admitted, unless the link has moved to another. */
  private static boolean needsAdmission(NamedDomain domain, Link link) {
    return link.settings().isPrivate()
        && (!domain.isPrivate() || link.key().domain() != domain.number());
  }

  /** Makes a link of a private domain respond like a private link, which is never cached. */
  private static Match asPrivate(Match match) {
    Link link = match.link();
    return new Match(
        link.withContent(link.content().withSettings(link.settings().withPrivate(true))),
        match.isPreview(),
        match.suffix());
  }

  /** Responds to a visit to the root path of a domain. */
  public HandlerResult answerRoot(Request request, RootPage page) {
    if (BrowserSignals.isPrefetch(request)) {
      return StandardResponses.PREFETCH_DECLINED;
    }
    NamedDomain domain = domains.of(request);
    return admitToDomain(request, domain, () -> misses.root(request, domain, page));
  }

  /**
   * Looks up a path for a response that depends on its link. That reveals whether the link exists,
   * so the rate limit and the sign-in of a private domain apply as they do to a visit.
   */
  public HandlerResult resolve(
      Request request, NamedDomain domain, String path, Function<Result, HandlerResult> respond) {
    Predicate<Match> isVisible = match -> isVisible(request, domain, match);
    return admitToDomain(
        request, domain, () -> lookup.resolve(request, domain, path, isVisible, respond));
  }

  /** Returns whether a visit would show that the link exists, by redirecting or by a sign-in. */
  private boolean isVisible(Request request, NamedDomain domain, Match match) {
    RequestContext context =
        new RequestContext(visitors, request.peer(), request, "", match.suffix());
    return needsAdmission(domain, match.link())
        || !(redirector.decide(match.link(), context) instanceof InactiveReason);
  }

  private HandlerResult admitToDomain(
      Request request, NamedDomain domain, Supplier<HandlerResult> next) {
    return domain.isPrivate() ? admission.admit(request, domain, next) : next.get();
  }

  /** Returns the template that the domain forwards unknown paths to, if there is one. */
  public Optional<UrlTemplate> fallbackTemplate(NamedDomain domain) {
    return misses.template(domain);
  }

  /**
   * Returns whether the body may be a link's form: the request is a POST to a link that has a form
   * or is not in memory yet. Private links always count, so that this reveals nothing.
   */
  public boolean readsBody(Request request) {
    String path = request.path();
    if (path == null || !HttpMethod.POST.equals(request.method())) {
      return false;
    }
    NamedDomain domain = domains.of(request);
    if (domain.isPrivate()) {
      return true;
    }
    return switch (lookup.peek(request, domain, path)) {
      case Match(Link link, boolean isPreview, _) ->
          link.settings().password().isPresent()
              || link.settings().isPrivate()
              || links.needsConfirmation(request, link, link.target(), isPreview);
      case Miss _ -> false;
      case Pending _ -> true;
    };
  }
}
