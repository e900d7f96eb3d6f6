package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.message.Status;
import gotourl.http.page.Site;
import gotourl.http.redirect.DomainResolver;
import gotourl.http.redirect.FastRedirects;
import gotourl.http.redirect.RedirectHandler;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.metrics.Histogram;
import gotourl.outbound.oidc.SingleSignOn;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request handlers, which all connections and protocols share.
 *
 * @param addNanos the time taken to save links submitted to {@code /add}
 */
public record RequestHandlers(Router router, HealthProbes probes, Histogram addNanos) {

  /** The settings of the server that affect responses. */
  public record Options(
      BaseUrl base,
      int redirectStatus,
      AddMode add,
      String siteName,
      Optional<Path> logo,
      UnknownCodeOptions unknown,
      RobotsTxt.Options robots,
      boolean isRedirectOnly,
      ApiOptions apis,
      PublicOptions forPublic) {}

  /**
   * Creates the handlers. {@code api} and {@code challenges} are {@code null} if the API or ACME is
   * off.
   */
  public static RequestHandlers of(
      Options options,
      LinkStore store,
      Shortener shortener,
      RedirectServices services,
      @Nullable Api api,
      @Nullable AcmeChallengeHandler challenges) {
    ShortUrls urls = new ShortUrls(options.base(), store.domains());
    Site site =
        new Site(
            options.siteName(),
            options.logo(),
            api != null,
            options.forPublic().management(),
            urls);
    ClientRateLimiter rateLimiter =
        new ClientRateLimiter(options.unknown().limit(), System::nanoTime);
    Status status = Status.ofRedirect(options.redirectStatus());
    PrivateVisits privateVisits = new PrivateVisits(api, urls, site);
    RedirectHandler redirects =
        new RedirectHandler(
            store,
            services,
            new RedirectHandler.Options(
                status, options.unknown(), options.forPublic().abuseContact()),
            urls,
            site,
            rateLimiter,
            privateVisits);
    Histogram addNanos = Histogram.ofNanos();
    AddAuthorization addAuthorization =
        new AddAuthorization(
            options.add(), options.forPublic().addLimit(), api, options.base(), store.domains());
    AddPage add =
        new AddPage(
            addAuthorization,
            options.base(),
            shortener,
            new StrangerCodes(store.domains(), options.base(), redirects),
            site,
            addNanos);
    HealthProbes probes = new HealthProbes(store::isReady);
    RobotsPage robots =
        new RobotsPage(
            new RobotsTxt(store, services.redirector(), options.base().path(), options.robots()),
            System::nanoTime);
    SignedInUsers users = new SignedInUsers(api, options.base(), site);
    SingleSignOn signOn = api == null ? null : api.singleSignOn();
    Router router =
        new Router(
            site,
            new DomainResolver(store.domains()),
            redirects,
            new FastRedirects(store, services, status),
            new RedirectCors(options.apis().corsOrigins(), status),
            rateLimiter,
            privateVisits,
            new VisitSimulator(
                store, new CodeResolver(store, services.redirector().base()), status),
            add,
            new HomePage(
                urls,
                site,
                users,
                request ->
                    !options.isRedirectOnly()
                        && site.allowsManagement(request)
                        && !addAuthorization.needsSecret(request)),
            new MissingLinkPage(urls, site, users),
            new OpenSearch(urls, site, users),
            robots,
            new QrImages(urls, QrImages.newExecutor()),
            probes,
            api == null ? null : new ApiHandler(api, options.base(), options.apis()),
            api == null ? null : new Dashboard(site, signOn, api.userSessions().policy()),
            api == null || signOn == null
                ? null
                : new OidcPages(signOn, api.userSessions(), api.audit(), options.base(), site),
            challenges,
            options.isRedirectOnly());
    return new RequestHandlers(router, probes, addNanos);
  }
}
