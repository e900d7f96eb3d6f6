package gotourl.store.cassandra.click;

import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.click.BlockStore.Block;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the clicks that are about to be deleted from a cluster, based on their blocks.
 *
 * @param reset receives what is read about the clicks, or is null unless this is a reset
 */
record DeletedClicks(BlockStore store, @Nullable LinkReset reset) {

  /** The deletion of each link, and the number of their clicks. */
  record Found(List<ClickDeletion> deletions, long clicks) {}

  /** The number of distinct pages and paths that are recorded per link. */
  private static final int MAX_PAGES = 256;

  /** The limits on the blocks that are read per link, which keep a purge within a few seconds. */
  private static final int MAX_BLOCKS = 2_000;

  private static final int MAX_BYTES = 4 << 20;

  Found of(LinkNumbers links, Instant now) {
    AtomicLong clicks = new AtomicLong();
    Map<Long, Set<Long>> days = new HashMap<>();
    store.forEachQuarter(
        links,
        0,
        Integer.MAX_VALUE,
        each -> {
          days.computeIfAbsent(each.link(), _ -> new HashSet<>())
              .add(ClickTimes.day(each.quarter()));
          clicks.addAndGet(each.count().total());
          if (reset != null) {
            reset.onQuarter(each);
          }
        });
    return new Found(
        links.stream().mapToObj(link -> of(link, now, days.getOrDefault(link, Set.of()))).toList(),
        clicks.get());
  }

  private ClickDeletion of(long link, Instant now, Set<Long> clickedDays) {
    Set<Long> days = new HashSet<>(clickedDays);
    days.add(ClickTimes.day(now.minus(ClickDeletion.MAX_BACKLOG)));
    days.add(ClickTimes.day(now));
    Set<Integer> pages = new HashSet<>();
    boolean isComplete = clickedDays.isEmpty() || tryCollectPages(link, pages);
    return new ClickDeletion(
        link, now, days, isComplete ? pages : Set.of(), !isComplete, reset != null);
  }

  /** Adds the hash codes of a link's pages and paths. Returns false if it has reached a limit. */
  private boolean tryCollectPages(long link, Set<Integer> pages) {
    int blocks = 0;
    long bytes = 0;
    for (Block block : store.blocks(link, 0, Integer.MAX_VALUE, false)) {
      LinkBlock.read(
          block,
          click -> {
            Stream.of(click.referrerPage(), click.path())
                .filter(page -> !page.isEmpty())
                .forEach(page -> pages.add(page.hashCode()));
            if (reset != null) {
              reset.onClick(click);
            }
          });
      blocks++;
      bytes += block.bytes();
      if (pages.size() > MAX_PAGES || blocks > MAX_BLOCKS || bytes > MAX_BYTES) {
        return false;
      }
    }
    return true;
  }
}
