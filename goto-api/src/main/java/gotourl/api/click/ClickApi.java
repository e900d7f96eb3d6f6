package gotourl.api.click;

import static gotourl.access.Scope.READ;
import static gotourl.access.Scope.WRITE;
import static gotourl.api.openapi.Operation.ResponseHeader.CONTENT_DISPOSITION;
import static gotourl.api.openapi.Operation.ResponseHeader.LOCATION;
import static gotourl.api.openapi.Operation.ResponseHeader.WARNING;

import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Guard;
import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.ApiRoute.Streaming;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.message.Problem;
import gotourl.api.openapi.Operation.Content;
import gotourl.audit.AuditAction;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.Passwords;
import gotourl.transfer.Jobs;
import gotourl.visitor.CountryLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The API of clicks: statistics, live totals, downloads and shares. */
public final class ClickApi {

  private final ClicksResource clicks;
  private final ReportJobsResource reports;
  private final SharesResource shares;
  private final SharedStatisticsResource sharedStatistics;

  /** Creates the API. {@code shareReaders} returns the access of a visitor to a share. */
  public ClickApi(
      Function<Share, CallerAccess> shareReaders,
      LinkClicks totals,
      Shares shared,
      Passwords passwords,
      ShortUrls urls,
      Jobs jobs,
      QueryPool queries,
      CountryLookup geoip) {
    this.clicks = new ClicksResource(totals, urls, queries);
    this.reports = new ReportJobsResource(clicks, totals.clicks(), jobs, queries);
    SharePasswords sharePasswords = new SharePasswords(passwords);
    this.sharedStatistics =
        new SharedStatisticsResource(shared, sharePasswords, shareReaders, clicks, urls, geoip);
    this.shares = new SharesResource(shared, sharePasswords, urls, sharedStatistics);
  }

  public static final class Routes extends RouteGroup<ClickApi> {

    // A share lets its holder read statistics, so managing shares needs the read scope too.
    private static final Guard<ClickApi> CAN_READ = (_, call) -> call.access().require(READ);

    public Routes() {
      clicks();
      jobs();
      shares();
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(
          SharesResource.Json.SHARE,
          SharesResource.Json.NEW_SHARE,
          SharesResource.Json.LIST,
          StatisticsResponse.STATISTICS,
          StatisticsResponse.BREAKDOWN,
          ImportedVisits.JSON,
          Destinations.JSON,
          ClickPage.PAGE,
          ReportLines.SCHEMA,
          ClicksResource.Json.DELETED);
    }

    private void clicks() {
      section = Section.CLICKS;
      List<Content> pageOrFile = new ArrayList<>(List.of(Content.json("ClickPage")));
      Stream.of(ClickFile.values()).forEach(file -> pageOrFile.add(Content.file(file.type())));
      route("GET", "/stats", "getStatistics", "Get click statistics")
          .describe(
              """
              Returns totals, a time series and the breakdowns in "by". Without a selection, it \
              covers everything that the caller can access, which includes deleted links only for \
              a key that is not limited to domains or tags. Periods follow the local time of the \
              zone, so a day can have 23 or 25 hours, and each clock change starts a new hourly \
              period. Timestamps have whole seconds and the zone's offset, or UTC if a historical \
              offset includes seconds, and are clamped to the years 0000 to 9999. Filters that \
              take a list ignore case. On a single server, a query for all links without filters \
              is fastest, if its range is in dates or quarter hours. A query with millions of \
              distinct values or visitors can fail with 422, and needs a shorter range. A query \
              stops when its client disconnects. A cluster marks inexact counts with "estimate", and \
              returns 501 if it would have to read over 1,000 links. Use stats/job in both cases.\
              """)
          .needs(READ)
          .query(ClickParameter.OF_STATISTICS)
          .returns(200, "Statistics")
          .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.BUSY, Problem.NOT_SUPPORTED)
          .compressible()
          .handler((api, call) -> api.clicks.statistics(call));
      route("GET", "/stats/live", "followClicks", "Stream click totals as server-sent events")
          .describe(
              """
              Sends the totals at once and then whenever they change, at most once a second. A link \
              that joins the tag or domain is included after a few seconds. The \
              response ends after ten minutes, and browsers reconnect automatically. If the caller \
              loses access, the last event has the type "problem". A cluster adds "estimate", as in "stats".\
              """)
          .needs(READ)
          .query(ClickParameter.CODE, ClickParameter.DOMAIN, ClickParameter.TAG)
          .returns(200, List.of(Content.file(LiveClicks.TYPE, "ClickEvents")))
          .problems(Problem.BUSY, Problem.NOT_SUPPORTED)
          .streams(Streaming.EVENTS, (api, call, stream) -> api.clicks.follow(call, stream))
          .handler((api, call) -> api.clicks.liveHead(call));
      route("GET", "/stats/imported", "getImportedVisits", "Get the sum of imported visit counts")
          .describe(
              "Adds up the importedVisits of the selected links, including those in the trash.")
          .needs(READ)
          .query(ClickParameter.DOMAIN, ClickParameter.TAG)
          .returns(200, "ImportedVisits")
          .problems(Problem.BUSY)
          .handler((api, call) -> api.clicks.importedVisits(call));
      route("GET", "/stats/destinations", "getDestinations", "Get the targets of a link's clicks")
          .describe("Explains the breakdown by rule of the link in \"code\", which is required.")
          .needs(READ)
          .query(ClickParameter.OF_DESTINATIONS)
          .returns(200, "Destinations")
          .problems(Problem.REFUSED, Problem.BUSY)
          .handler((api, call) -> api.clicks.destinations(call));
      route("GET", "/clicks", "listClicks", "List or download individual clicks")
          .describe(
              "JSON pages are sorted newest first. If the Accept header requests a file "
                  + "format, the response has all matching clicks. CSV is sorted by time, in parts of about a million rows, and ends with "
                  + "localTime, the time in \"zone\", and with source and channelGroup. A cluster "
                  + "reads up to 1,000 links, and needs clicks/job for more.")
          .needs(READ)
          .query(ClickParameter.OF_LIST)
          .returns(200, pageOrFile, CONTENT_DISPOSITION)
          .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.BUSY, Problem.NOT_SUPPORTED)
          .compressible()
          .streamsIf((_, accept) -> ClickFile.accepted(accept).isPresent())
          .streams(Streaming.FILE, (api, call, stream) -> api.clicks.writeFile(call, stream))
          .handler((api, call) -> api.clicks.list(call));
      route("DELETE", "/clicks", "deleteClicks", "Permanently delete clicks")
          .describe(
              """
              Deletes a link's clicks, the orphan visits, or one visitor's clicks on one day. \
              Selecting a visitor needs a key that is not limited to domains or tags. A cluster \
              waits for up to 1.5 seconds, so that it keeps every click after the response.\
              """)
          .needs(WRITE)
          .query(ClickParameter.OF_DELETION)
          .returns(200, "DeletedClicks")
          .returns(204)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN, Problem.NOT_SUPPORTED)
          .handler((api, call) -> api.clicks.delete(call));
    }

    private void jobs() {
      job("/stats/job", "runStatisticsJob", "Count statistics exactly in a job", "statistics")
          .query(ClickParameter.OF_STATISTICS)
          .streams(
              Streaming.FILE,
              (api, call, stream) -> api.reports.run(call, stream, api.reports.statistics(call)))
          .handler((api, call) -> api.reports.head(call, api.reports.statistics(call)));
      job("/clicks/job", "runClicksJob", "List or download clicks in a job", "page, complete")
          .query(ClickParameter.OF_LIST)
          .query(ClickParameter.FORMAT)
          .compressible()
          .streams(
              Streaming.FILE,
              (api, call, stream) -> api.reports.run(call, stream, api.reports.clickLog(call)))
          .handler((api, call) -> api.reports.head(call, api.reports.clickLog(call)));
    }

    private ApiRoute<ClickApi> job(String path, String id, String summary, String results) {
      return route("GET", path, id, summary)
          .describe(
              """
              Reads the clicks of any number of links, which can take minutes in a cluster. The \
              response has lines of progress, and ends with a line that has %s or problem. \
              Location names the job, and disconnecting cancels it. Each server runs one report \
              at a time, and returns 503 for another.\
              """
                  .formatted(results))
          .needs(READ)
          .returns(200, List.of(Content.rows("ReportLine")), LOCATION)
          .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.BUSY);
    }

    private void shares() {
      section = Section.SHARES;
      route("GET", "/shares", "listShares", "List shared statistics")
          .describe("This also needs the read scope.")
          .needs(WRITE)
          .guard(CAN_READ)
          .query(SharesResource.PARAMETERS)
          .returns(200, "ShareList")
          .handler((api, call) -> api.shares.list(call));
      route(
              "POST",
              "/shares",
              "createShare",
              "Share the statistics of a link, tag, campaign or domain")
          .describe(
              """
              This also needs the read scope. A share selects a link, a tag or a campaign within its \
              domains, or all links of those domains if it has no selection. It leaves out links \
              that are private, in the trash or permanently deleted. It stays valid until it is \
              revoked, even if its creator's key is revoked. It follows a link to a new code and a \
              tag to a new name. Deleting its tag or its last domain revokes it. A campaign share \
              counts the clicks with exactly that utm_campaign.\
              """)
          .needs(WRITE)
          .guard(CAN_READ)
          .body(Content.json("NewShare"))
          .returns(201, "Share", WARNING)
          .problems(Problem.NO_ROOM, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN, Problem.BUSY)
          .audit(
              AuditAction.SHARE_CREATED,
              "id",
              "shortUrl",
              "tag",
              "utmCampaign",
              "domain",
              "domains",
              "hasPassword")
          .handler((api, call) -> api.shares.create(call));
      route("DELETE", "/shares/{id}", "deleteShare", "Revoke a share")
          .describe("This also needs the read scope.")
          .needs(WRITE)
          .guard(CAN_READ)
          .returns(204)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.SHARE_REVOKED, "id")
          .handler((api, call) -> api.shares.revoke(call));
      route("GET", "/shared-stats", "getSharedStatistics", "Get the statistics of a share")
          .describe(
              """
              Returns totals like "stats", but without filters, and never reveals targets. "from" \
              and "to" are dates in the share's time zone, and the interval is a day or longer. \
              "by" accepts source, channel, channelGroup, utmCampaign, country, device, browser, \
              system, language and link.\
              """)
          .openToAllNetworks()
          .query(
              SharedStatisticsResource.PARAMETERS.stream()
                  .filter(each -> each.compareTo(ClickParameter.COMPARE) < 0)
                  .toList())
          .headers(SharedStatisticsResource.TOKEN, SharePasswords.HEADER)
          // Generated clients pass parameters by position.
          .query(List.of(ClickParameter.COMPARE, ClickParameter.PERIOD))
          .returns(200, "Statistics")
          .problems(
              Problem.PASSWORD_REQUIRED,
              Problem.NOT_FOUND,
              Problem.REFUSED,
              Problem.TOO_MANY_ATTEMPTS,
              Problem.BUSY,
              Problem.NOT_SUPPORTED)
          .handler((api, call) -> api.sharedStatistics.show(call));
    }
  }
}
