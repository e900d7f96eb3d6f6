package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.click.ClickQuery.StatisticsOptions;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.json.JsonType;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.UnreachableException;
import gotourl.link.Warning;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.visitor.CountryLookup;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Serves {@code shared-stats} to anyone who has the token of a share. It offers no filters and no
 * periods shorter than a day, so that it shows only totals.
 */
final class SharedStatisticsResource {

  /** A header rather than a parameter, so that the token appears in no access log. */
  static final Spec TOKEN =
      new Spec("Share-Token", "The token from the URL of a share.", JsonType.TEXT);

  static final Set<ClickParameter> PARAMETERS =
      EnumSet.of(
          ClickParameter.FROM,
          ClickParameter.TO,
          ClickParameter.INTERVAL,
          ClickParameter.BY,
          ClickParameter.TOP,
          ClickParameter.COMPARE,
          ClickParameter.PERIOD);

  private static final Set<Dimension> DIMENSIONS =
      EnumSet.of(
          Dimension.LINK,
          Dimension.SOURCE,
          Dimension.CHANNEL,
          Dimension.CHANNEL_GROUP,
          Dimension.UTM_CAMPAIGN,
          Dimension.COUNTRY,
          Dimension.DEVICE,
          Dimension.BROWSER,
          Dimension.SYSTEM,
          Dimension.LANGUAGE);

  /** The limit on anonymous queries, which leaves most of the query pool to signed-in users. */
  private static final int MAX_QUERIES = 8;

  private static final Warning TOO_LARGE =
      new Warning(
          "share-too-large",
          "This share has more than 1,000 links, so readers can get an error instead of a report. To avoid that, share fewer links.");

  private static final Warning UNCHECKED =
      new Warning(
          "share-unchecked",
          "The server could not check whether it can answer this share. Open the share to check it.");

  private final Shares shares;
  private final SharePasswords passwords;
  private final Function<Share, CallerAccess> readers;
  private final ClicksResource clicks;
  private final ShortUrls urls;
  private final CountryLookup geoip;
  private final Semaphore queries = new Semaphore(MAX_QUERIES);

  SharedStatisticsResource(
      Shares shares,
      SharePasswords passwords,
      Function<Share, CallerAccess> readers,
      ClicksResource clicks,
      ShortUrls urls,
      CountryLookup geoip) {
    this.shares = shares;
    this.passwords = passwords;
    this.readers = readers;
    this.clicks = clicks;
    this.urls = urls;
    this.geoip = geoip;
  }

  ApiResponse show(RoutedCall call) throws ApiException {
    Share share =
        shares
            .withToken(call.header(TOKEN.name()))
            .flatMap(shares::withinCreatorsLimit)
            .orElseThrow(SharedStatisticsResource::notShared);
    FieldErrors faults = new FieldErrors();
    ClickQuery query = ClickQuery.read(call, PARAMETERS, Instant.now(), faults);
    StatisticsOptions options = query.dailyOptions(share.zone(), DIMENSIONS);
    faults.throwIfAny();
    if (!queries.tryAcquire()) {
      throw QueryPool.busy();
    }
    try {
      passwords.require(call, share);
      Shared shared = select(share, query.filter());
      return clicks.sharedStatistics(
          call,
          readers.apply(share),
          shared.clicks,
          shares,
          shared.filter,
          options,
          shared.subject);
    } finally {
      queries.release();
    }
  }

  /** Returns what the creator of a new share needs to know about its reports. */
  List<Warning> warnings(RoutedCall call, Share share) {
    try {
      Shared shared = select(share, ClickFilter.ALL);
      return clicks.mayRefuse(call, readers.apply(share), shared.clicks, shares, shared.filter)
          ? List.of(TOO_LARGE)
          : List.of();
    } catch (ApiException | UnreachableException | CompletionException _) {
      return List.of(UNCHECKED);
    }
  }

  /** The clicks to count, and their description. */
  private record Shared(Selection clicks, ClickFilter filter, StatisticsResponse.Subject subject) {}

  private Shared select(Share share, ClickFilter filter) throws ApiException {
    if (!shares.isActive(share)) {
      throw notShared();
    }
    boolean needsAttribution = geoip.needsAttribution();
    var everything = new Selection(Optional.empty(), Optional.empty(), Optional.empty(), false);
    return switch (share.subject()) {
      case Share.OfAllLinks _ -> {
        List<String> hosts =
            shares.publicDomains(share.domains()).stream()
                .map(domain -> domain.isDefault() ? urls.base().host() : domain.name())
                .toList();
        yield new Shared(
            everything,
            filter,
            new StatisticsResponse.Subject(
                null, "", null, null, hosts, share.presentation(), needsAttribution));
      }
      case Share.OfCampaign(String name) ->
          new Shared(
              everything,
              filter.with(Map.of(Dimension.UTM_CAMPAIGN, Set.of(name))),
              new StatisticsResponse.Subject(
                  null, "", null, name, List.of(), share.presentation(), needsAttribution));
      case Share.OfTag(TagName tag) ->
          new Shared(
              new Selection(Optional.empty(), Optional.empty(), Optional.of(tag), false),
              filter,
              new StatisticsResponse.Subject(
                  null, "", tag.text(), null, List.of(), share.presentation(), needsAttribution));
      case Share.OfLink shared -> {
        Link link = shares.link(shared).orElseThrow(SharedStatisticsResource::notShared);
        yield new Shared(
            new Selection(
                Optional.of(link.key().code()),
                Optional.of(urls.domainName(link.key())),
                Optional.empty(),
                false),
            filter,
            new StatisticsResponse.Subject(
                urls.shortUrl(link.key()),
                link.metadata().title(),
                null,
                null,
                List.of(),
                share.presentation(),
                needsAttribution));
      }
    };
  }

  private static ApiException notShared() {
    return new ApiException(
        Problem.NOT_FOUND, "These statistics are not shared, or are no longer shared.");
  }
}
