package gotourl.api.link;

import gotourl.api.message.ClickDays;
import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.field.LinkValues;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.LinkService;
import gotourl.owner.OwnerDirectory;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A link, with the data that a response shows in addition to its stored fields.
 *
 * @param clicks the click counts, unless the response omits them
 * @param daily the daily click counts, if the client requested them
 */
@SuppressWarnings("ArrayRecordComponent") // Views are never compared.
record LinkView(
    Link link,
    LinkValues values,
    List<String> blockedTargets,
    BrokenLinks brokenLinks,
    OwnerDirectory owners,
    LinkClicks.@Nullable Total clicks,
    int @Nullable [] daily) {

  static List<LinkView> of(
      List<Link> links,
      LinkValues values,
      LinkService service,
      BrokenLinks brokenLinks,
      OwnerDirectory owners,
      LinkClicks clicks,
      boolean hasClicks,
      Optional<ClickDays> days) {
    Map<Long, LinkClicks.Total> totals = hasClicks ? clicks.totals(links) : Map.of();
    int[][] daily =
        days.map(each -> daily(links, clicks, each, values.states().at())).orElse(new int[0][]);
    List<LinkView> views = new ArrayList<>(links.size());
    for (int i = 0; i < links.size(); i++) {
      Link link = links.get(i);
      views.add(
          new LinkView(
              link,
              values,
              service.blockedTargets(link),
              brokenLinks,
              owners,
              totals.get(link.number()),
              i < daily.length ? daily[i] : null));
    }
    return views;
  }

  boolean isInPrivateDomain() {
    return values.urls().domains().current().isPrivate(link.key().domain());
  }

  private static int[][] daily(List<Link> links, LinkClicks clicks, ClickDays days, Instant now) {
    return clicks.daily(links, LocalDate.ofInstant(now, days.zone()), days.days(), days.zone());
  }
}
