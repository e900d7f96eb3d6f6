package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.Quarter;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the clicks that are about to be deleted from a cluster, based on their blocks. */
record DeletedClicks(BlockStore store, Observer observer) {

  /** Receives what is read about the clicks, so that it need not be read again. */
  interface Observer {

    Observer NONE = new Observer() {};

    default void onQuarter(Quarter quarter) {}

    /** Receives a link's oldest clicks, as far as the limits on reading them allow. */
    default void onClick(Click click) {}
  }

  /** The number of distinct pages and paths that are recorded per link. */
  private static final int MAX_PAGES = 256;

  /** The limits on the blocks that are read per link, which keep a purge within a few seconds. */
  private static final int MAX_BLOCKS = 2_000;

  private static final int MAX_BYTES = 4 << 20;

  List<ClickDeletion> of(LinkNumbers links, Instant now) {
    Map<Long, Set<Long>> days = new HashMap<>();
    store.forEachQuarter(
        links,
        0,
        Integer.MAX_VALUE,
        each -> {
          days.computeIfAbsent(each.link(), _ -> new HashSet<>())
              .add(ClickTimes.day(each.quarter()));
          observer.onQuarter(each);
        });
    return links.stream()
        .mapToObj(link -> of(link, now, days.getOrDefault(link, Set.of())))
        .toList();
  }

  private ClickDeletion of(long link, Instant now, Set<Long> clickedDays) {
    Set<Long> days = new HashSet<>(clickedDays);
    days.add(ClickTimes.day(now.minus(ClickDeletion.MAX_BACKLOG)));
    days.add(ClickTimes.day(now));
    Set<Integer> pages = new HashSet<>();
    boolean isComplete = clickedDays.isEmpty() || tryCollectPages(link, pages);
    return new ClickDeletion(link, now, days, isComplete ? pages : Set.of(), !isComplete);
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
            observer.onClick(click);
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
