package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.concurrent.Blocking;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.Quarter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link GroupCounts} of one link's codes from their clicks and the link's history.
 * Bots are left out, because no share shows their details.
 */
final class GroupCounter {

  /** The number of campaigns that are kept per code. A visitor can send a new one each time. */
  private static final int MAX_CAMPAIGNS = 32;

  /** The clicks of an epoch hour that got their groups between two times, such as by an import. */
  private record Batch(long hour, Instant from, Instant until) {}

  private static final class Code {
    final SortedMap<Long, Long> all = new TreeMap<>();
    final Map<Batch, Long> batches = new HashMap<>();
    final Map<LinkGroup, Map<Long, Long>> byGroup = new HashMap<>();

    void add(LinkGroup group, long hour, long clicks) {
      byGroup.computeIfAbsent(group, _ -> new HashMap<>()).merge(hour, clicks, Long::sum);
    }
  }

  private final LinkNumbers links;
  private final Supplier<GroupHistory> readHistory;
  private final Map<Long, Code> codes = new HashMap<>();

  /** Is read beside the other queries, but only once it is known that a person has clicked. */
  private @Nullable CompletionStage<GroupHistory> history;

  GroupCounter(LinkNumbers links, Supplier<GroupHistory> readHistory) {
    this.links = links;
    this.readHistory = readHistory;
  }

  private Code code(long link) {
    return codes.computeIfAbsent(link, _ -> new Code());
  }

  void onQuarter(Quarter each) {
    long people = each.count().people();
    if (people > 0) {
      code(each.link()).all.merge(ClickTimes.hour(each.quarter()), people, Long::sum);
      if (history == null) {
        history = Blocking.start(readHistory);
      }
    }
  }

  /** Receives one of the clicks that {@link OldestClicks} reads. */
  void onClick(Block block, Click click) {
    if (click.isBot()) {
      return;
    }
    Code code = code(click.link());
    long hour = ClickTimes.hour(block.key().quarter());
    Instant end = block.last().plusSeconds(1); // The time of a click is rounded down.
    Instant until = end.isAfter(block.recorded()) ? end : block.recorded();
    code.batches.merge(new Batch(hour, block.recorded(), until), 1L, Long::sum);
    String name = Dimension.UTM_CAMPAIGN.of(click);
    if (!name.isEmpty()) {
      LinkGroup campaign = LinkGroup.ofCampaign(name);
      boolean isKept = code.byGroup.containsKey(campaign) || code.byGroup.size() < MAX_CAMPAIGNS;
      code.add(isKept ? campaign : GroupCounts.ANY_CAMPAIGN, hour, 1);
    }
  }

  /** Returns the counts of each code. Call it only once. */
  List<GroupCounts> finish(Instant now) {
    GroupHistory known = history == null ? new GroupHistory() : Blocking.await(history);
    return links.stream().mapToObj(link -> finish(link, now, known)).toList();
  }

  private GroupCounts finish(long link, Instant now, GroupHistory known) {
    Code code = code(link);
    addUnread(code);
    for (LinkGroup group : known.groups()) {
      code.batches.forEach((batch, clicks) -> {
        if (known.mayHave(group, batch.from, batch.until)) {
          code.add(group, batch.hour, clicks);
        }
      });
    }
    return GroupCounts.of(link, now, code.all, code.byGroup);
  }

  /** Adds the clicks that were only counted. They can have any campaign and time of import. */
  private static void addUnread(Code code) {
    Map<Long, Long> unread = new HashMap<>(code.all);
    code.batches.forEach((batch, clicks) -> unread.merge(batch.hour, -clicks, Long::sum));
    unread.forEach((hour, clicks) -> {
      if (clicks > 0) {
        Instant start = Instant.EPOCH.plus(Duration.ofHours(hour));
        code.batches.put(new Batch(hour, start, Instant.MAX), clicks);
        code.add(GroupCounts.ANY_CAMPAIGN, hour, clicks);
      }
    });
  }
}
