package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.route.PathPattern;
import gotourl.api.route.RouteTable;
import gotourl.link.url.BaseUrl;
import java.util.List;

/** The route table of Shlink's API. Paths are relative to {@code /rest/v3}. */
final class ShlinkRoutes {
  /** The version whose features are served. Clients parse it as three numbers. */
  private static final String VERSION = "5.1.0";

  /** Clients do not encode the slashes in codes and tags. */
  private static final String LINK = "/short-urls/{shortCode...}";

  private ShlinkRoutes() {}

  static RouteTable<ShlinkRoute> table(BaseUrl base) {
    ListResponses lists = new ListResponses();
    ShortUrlsResource links = new ShortUrlsResource(lists);
    VisitsResource visits = new VisitsResource(lists);
    ShlinkTagsResource tags = new ShlinkTagsResource(lists);
    ShlinkDomainsResource domains = new ShlinkDomainsResource(base);
    return new RouteTable<>(
        List.of(
            route("GET", "/health", ShlinkRoute.KeySource.NONE, _ -> health(base)),
            route("GET", "/mercure-info", _ -> noMercure()),
            list("/short-urls", links::list),
            route("POST", "/short-urls", ShortUrlCreation::create),
            route(
                "GET",
                "/short-urls/shorten",
                ShlinkRoute.KeySource.QUERY,
                ShortUrlCreation::shorten),
            route("GET", LINK, ShortUrlsResource::show),
            route("PATCH", LINK, ShortUrlsResource::edit),
            route("DELETE", LINK, ShortUrlsResource::delete),
            route("GET", LINK + "/redirect-rules", RedirectRulesResource::show),
            route("POST", LINK + "/redirect-rules", RedirectRulesResource::replace),
            route("PATCH", LINK + "/redirect-rules", RedirectRulesResource::replace),
            list(LINK + "/visits", visits::ofLink),
            route("DELETE", LINK + "/visits", VisitsResource::deleteOfLink),
            list("/tags", tags::list),
            list("/tags/stats", tags::statistics),
            route("PUT", "/tags", ShlinkTagsResource::rename),
            route("DELETE", "/tags", ShlinkTagsResource::delete),
            list("/tags/{tag...}/visits", visits::ofTag),
            route("GET", "/domains", domains::list),
            route("PATCH", "/domains/redirects", ShlinkDomainsResource::setRedirects),
            list("/domains/{domain}/visits", visits::ofDomain),
            route("GET", "/visits", VisitsResource::overview),
            list("/visits/non-orphan", visits::ofAllLinks),
            list("/visits/orphan", visits::orphans),
            route("DELETE", "/visits/orphan", VisitsResource::deleteOrphans)));
  }

  private static ShlinkRoute route(String method, String path, ShlinkRoute.Handler handler) {
    return route(method, path, ShlinkRoute.KeySource.HEADER, handler);
  }

  private static ShlinkRoute route(
      String method, String path, ShlinkRoute.KeySource key, ShlinkRoute.Handler handler) {
    return new ShlinkRoute(method, PathPattern.of(path), key, false, handler);
  }

  private static ShlinkRoute list(String path, ShlinkRoute.Handler handler) {
    return new ShlinkRoute(
        "GET", PathPattern.of(path), ShlinkRoute.KeySource.HEADER, true, handler);
  }

  /** Clients call this to detect the server and its version. Monitoring has its own endpoint. */
  private static ApiResponse health(BaseUrl base) {
    Object links = object("about", base.url(), "project", base.url());
    return ShlinkJson.response(
        200,
        "application/health+json",
        object("status", "pass", "version", VERSION, "links", links));
  }

  private static ApiResponse noMercure() throws ApiException {
    throw ShlinkProblem.MERCURE_NOT_CONFIGURED.exception(
        "This server does not send real-time updates through Mercure.");
  }
}
