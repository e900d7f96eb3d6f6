package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.concurrent.Blocking;
import gotourl.store.cassandra.click.BlockStore.Quarter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link ResetClicks} of a link's codes while their clicks are being deleted. Without
 * them, a share could not tell that it has the sources of a rarely clicked link that is private
 * now. Bots are left out, because no share shows their details.
 */
final class LinkReset {

  /** The number of campaigns that are kept per code. A visitor can send a new one each time. */
  private static final int MAX_CAMPAIGNS = 32;

  /** How long servers may have used a link's earlier version. */
  private static final Duration STALE = Duration.ofMinutes(30);

  private record Code(Map<Long, Long> byHour, Map<LinkGroup, Map<Long, Long>> campaigns) {}

  private final LinkNumbers links;
  private final Supplier<Map<LinkGroup, Instant>> findJoined;
  private final Map<Long, Code> codes = new HashMap<>();

  /** Runs beside the other queries, but only once it is known that a person has clicked. */
  private @Nullable CompletionStage<Map<LinkGroup, Instant>> joined;

  /**
   * Begins the reset of one link.
   *
   * @param findJoined see {@link gotourl.click.ClickStore#reset}
   */
  LinkReset(LinkNumbers links, Supplier<Map<LinkGroup, Instant>> findJoined) {
    this.links = links;
    this.findJoined = findJoined;
  }

  private Code code(long link) {
    return codes.computeIfAbsent(link, _ -> new Code(new HashMap<>(), new HashMap<>()));
  }

  void onQuarter(Quarter each) {
    long people = each.count().people();
    if (people > 0) {
      code(each.link()).byHour.merge(ClickTimes.hour(each.quarter()), people, Long::sum);
      if (joined == null) {
        joined = Blocking.start(findJoined);
      }
    }
  }

  /** Receives one of a code's oldest clicks. A busy link's later ones are not read. */
  void onClick(Click click) {
    String name = Dimension.UTM_CAMPAIGN.of(click);
    if (click.isBot() || name.isEmpty()) {
      return;
    }
    LinkGroup campaign = LinkGroup.ofCampaign(name);
    Map<LinkGroup, Map<Long, Long>> campaigns = code(click.link()).campaigns;
    if (campaigns.containsKey(campaign) || campaigns.size() < MAX_CAMPAIGNS) {
      campaigns
          .computeIfAbsent(campaign, _ -> new HashMap<>())
          .merge(ClickTimes.hour(ClickTimes.quarter(click.time())), 1L, Long::sum);
    }
  }

  /** Returns the observed clicks of each code. */
  List<ResetClicks> clicks(Instant now) {
    Map<LinkGroup, Long> firstHours = new HashMap<>();
    if (joined != null) {
      Blocking.await(joined)
          .forEach(
              (group, time) -> firstHours.put(group, ClickTimes.firstHourFrom(time.plus(STALE))));
    }
    return links.stream()
        .mapToObj(
            link -> ResetClicks.of(link, now, code(link).byHour, firstHours, code(link).campaigns))
        .toList();
  }
}
