package gotourl.api.click;

import gotourl.click.GroupHistory;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.UnnamedClicks;
import gotourl.link.Link;
import gotourl.link.ranking.GroupHistories;
import gotourl.link.ranking.LinkClicks;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Looks for certain links among the clicks that a share's aggregates count without their link.
 *
 * @param named the links that these aggregates name
 * @param privatePart the links that the private parts of the same groups name
 * @param days the time range of both
 * @param shown the time range of the share's breakdowns
 */
record UnnamedClickCheck(
    LinkClicks totals, NamedLinks named, NamedLinks privatePart, Periods days, Periods shown) {

  /** The number of links whose clicks are read concurrently. Each can hold a megabyte. */
  private static final int LINKS_AT_ONCE = 8;

  /** Returns whether the aggregates are known to have a stored or reset click of these links. */
  boolean showsAny(List<Link> links) {
    LinkNumbers codes =
        LinkNumbers.of(
            links.stream().map(totals::numbers).flatMapToLong(LinkNumbers::stream).toArray());
    return showsResetClicks(codes)
        || (!arePrivateByCount(codes)
            && links.stream()
                .gather(Gatherers.mapConcurrent(LINKS_AT_ONCE, this::showsStoredClicks))
                .anyMatch(Boolean::booleanValue));
  }

  /** Returns whether the private part names all stored clicks of these codes. */
  boolean arePrivateByCount(LinkNumbers codes) {
    return totals.clicks().countWithin(codes, days) <= privatePart.clicksOf(codes);
  }

  boolean showsResetClicks(LinkNumbers codes) {
    return totals
        .clicks()
        .showsResetClicks(
            codes, shown, named.unnamed().orElseThrow(), privatePart.unnamed().orElseThrow());
  }

  private boolean showsStoredClicks(Link link) {
    LinkNumbers codes = totals.numbers(link);
    Supplier<GroupHistory> history = () -> new GroupHistories(totals).of(link);
    return totals
        .clicks()
        .showsClicks(codes, history, shown, possible(named, codes), possible(privatePart, codes));
  }

  /** Returns the clicks of some aggregates that can be on these codes, as unknown ones. */
  private static UnnamedClicks possible(NamedLinks part, LinkNumbers codes) {
    UnnamedClicks unnamed = part.unnamed().orElseThrow();
    return part.isCutOff() || part.clicksOf(codes) > 0 ? unnamed.withNamed() : unnamed;
  }
}
