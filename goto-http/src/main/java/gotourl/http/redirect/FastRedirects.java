package gotourl.http.redirect;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.HeaderLookup;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.redirect.Redirector;
import gotourl.link.redirect.Redirector.FollowWithSettings;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.url.PathSuffix;
import gotourl.visitor.VisitorFactory;
import org.jspecify.annotations.Nullable;

/** Serves the most common visits without decoding the whole request. */
public final class FastRedirects {

  private final LinkStore store;
  private final CodeResolver codeResolver;
  private final DomainResolver domainResolver;
  private final Redirector redirector;
  private final VisitorFactory visitors;
  private final RedirectBuilder redirects;

  public FastRedirects(LinkStore store, RedirectServices services, Status defaultStatus) {
    this.store = store;
    this.codeResolver = new CodeResolver(store, services.redirector().base());
    this.domainResolver = new DomainResolver(store.domains());
    this.redirector = services.redirector();
    this.visitors = services.visitors();
    this.redirects = new RedirectBuilder(defaultStatus);
  }

  /** See {@link LinkStore#prefetch}. */
  public void prefetch(CodeBatch codes) {
    store.prefetch(codes);
  }

  /**
   * Redirects a GET or HEAD request that is not a prefetch, if its link on the default domain is in
   * memory and has exactly this code or takes the rest of the path. Returns {@code null} if {@link
   * RedirectHandler#answer} must handle the request.
   */
  public HandlerResult.@Nullable Redirect redirect(
      String code, String query, HeaderLookup fields, Peer peer) {
    return redirect(store.domain(), code, query, fields, peer);
  }

  /** Like {@link #redirect(String, String, HeaderLookup, Peer)}, but for the given domain. */
  public HandlerResult.@Nullable Redirect redirect(
      DomainKey domain, String code, String query, HeaderLookup fields, Peer peer) {
    DomainList domains = domainResolver.domains();
    if (domains.isPrivate(domain.number())) {
      return null;
    }
    if (LinkKey.parse(domain, code) instanceof LinkKey.Valid(LinkKey key)
        && store.peekToRedirect(key) instanceof Peek.Found(Link link)) {
      if (redirector.isPlainRedirect(link)) {
        return domains.requiresPreview(domain.number(), link.key().domain(), link.target())
            ? null
            : RedirectBuilder.plain(link, link.target());
      }
      return decideWithSettings(
          domain, link, fields, new RequestContext(visitors, peer, fields, query, PathSuffix.NONE));
    }
    if (CodeResolver.isShallow(code)
        && codeResolver.resolve(domain, code) instanceof Match(Link link, _, PathSuffix suffix)
        && !suffix.isEmpty()) {
      return decideWithSettings(
          domain, link, fields, new RequestContext(visitors, peer, fields, query, suffix));
    }
    return null;
  }

  private HandlerResult.@Nullable Redirect decideWithSettings(
      DomainKey domain, Link link, HeaderLookup fields, RequestContext context) {
    return !link.settings().isPrivate()
            && !link.settings().hasVisitLimit()
            && !SocialPreviewPage.isFor(link, fields)
            && redirector.decide(link, context) instanceof FollowWithSettings decision
            && !domainResolver
                .domains()
                .requiresPreview(domain.number(), link.key().domain(), decision.target())
        ? redirects.withSettings(link, decision)
        : null;
  }
}
