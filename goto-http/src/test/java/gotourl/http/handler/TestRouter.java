package gotourl.http.handler;

import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.link.LinkStore;
import gotourl.link.redirect.Redirector;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.service.QuickLinkPasswords;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/** Creates a server's request router without starting a server. */
public final class TestRouter {

  private TestRouter() {}

  public static Router of(LinkStore store, Shortener shortener, BaseUrl base, UrlPolicy policy) {
    return of(store, shortener, base, policy, Optional.empty());
  }

  /** Creates a router with a rate limit for unknown codes. */
  public static Router of(
      LinkStore store, Shortener shortener, BaseUrl base, UrlPolicy policy, Optional<Rate> limit) {
    return RequestHandlers.of(
            new RequestHandlers.Options(
                base,
                302,
                AddMode.OPEN,
                "Goto",
                Optional.empty(),
                new UnknownCodeOptions(limit, Optional.empty()),
                RobotsTxt.Options.NONE,
                false,
                new ApiOptions(false, false, Set.of()),
                PublicOptions.NONE),
            store,
            shortener,
            new RedirectServices(
                new Redirector(policy, InstantSource.system(), store::visits),
                new VisitorFactory(CountryLookup.UNKNOWN, ShareSalt.random()),
                QuickLinkPasswords.create()),
            null,
            null)
        .router();
  }
}
