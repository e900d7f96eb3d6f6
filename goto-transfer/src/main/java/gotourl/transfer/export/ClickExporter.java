package gotourl.transfer.export;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.StatisticsQuery;
import gotourl.link.Link;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.text.Plural;
import gotourl.transfer.click.ClickWriter;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Exports the clicks of the selected links, identified by domain and code, followed by the visits
 * that matched no link. Clicks of deleted links and domains could not be imported again, so they
 * are only counted for the report.
 */
final class ClickExporter implements FormatWriter {

  /** The number of links whose clicks are read together. Their codes take a few megabytes. */
  private static final int MAX_LINKS = 10_000;

  /** The number of links that one query checks for clicks. */
  private static final int MAX_LINKS_PER_QUERY = 1_000;

  /** An upper limit on how far in the future the timestamp of an imported click can be. */
  private static final Duration MAX_AHEAD = Duration.ofDays(2);

  private final ClickStore clicks;
  private final ClickWriter out;
  private final Function<Link, LongStream> hiddenCodes;
  private final Function<Link, String> externalIds;
  private final boolean includesOrphans;
  private final Consumer<String> omissions;

  /** The domain and code of each link that has not been checked for clicks yet, by link number. */
  private final Map<Long, LinkName> next = new HashMap<>();

  /** The domain and code of each link whose clicks are written next, by link number. */
  private final Map<Long, LinkName> names = new HashMap<>();

  private long count;

  private Instant start = Instant.MIN;

  /** The number of exported clicks that were recorded after the export started. */
  private long newer;

  /**
   * Creates an exporter.
   *
   * @param hiddenCodes returns the numbers of a link's previous codes that the export must not
   *     name. Their clicks are exported under the link's current code.
   */
  ClickExporter(
      ClickStore clicks,
      ClickWriter out,
      Function<Link, LongStream> hiddenCodes,
      Function<Link, String> externalIds,
      boolean includesOrphans,
      Consumer<String> omissions) {
    this.omissions = omissions;
    this.clicks = clicks;
    this.out = out;
    this.hiddenCodes = hiddenCodes;
    this.externalIds = externalIds;
    this.includesOrphans = includesOrphans;
  }

  /** Writes the clicks of these links, and returns the number of clicks written. */
  @Override
  public long write(ExportedLinks links) throws IOException {
    long stored = orphans() + clicks.count().total();
    start = Instant.now();
    links.forEach((link, domain) -> {
      LinkName name = new LinkName(name(domain), link.key().code(), externalIds.apply(link));
      next.put(link.number(), name);
      link.lineage().deletedCodes().forEach(number -> next.put(number, name));
      hiddenCodes.apply(link).forEach(number -> next.put(number, name));
      if (next.size() >= MAX_LINKS_PER_QUERY) {
        takeClicked();
      }
      if (names.size() >= MAX_LINKS) {
        writeClicks();
      }
    });
    takeClicked();
    writeClicks();
    if (includesOrphans) {
      writeOrphans(links.domains());
    }
    out.flush();
    long omitted = stored - (count - newer);
    if (includesOrphans && omitted > 0) {
      omissions.accept(
          Plural.of(omitted, "click is", "clicks are")
              + " not exported because the link or domain no longer exists"
              + (clicks.hasGroups() ? ", or because the link's clicks were deleted" : ""));
    }
    return count;
  }

  private long orphans() {
    Periods ever = Periods.one(Instant.EPOCH, Instant.now().plus(MAX_AHEAD));
    return clicks
        .statistics(new StatisticsQuery(ClickFilter.of(Links.Orphans.ORPHANS), ever, Set.of(), 1))
        .clicks();
  }

  private void write(LinkName name, Click click) throws IOException {
    out.write(name, click);
    count++;
    // Count the clicks that were recorded during the export. Clicks with a future timestamp come
    // from an earlier import and are not counted.
    if (click.time().isAfter(start) && !click.time().isAfter(Instant.now())) {
      newer++;
    }
  }

  private void takeClicked() {
    clicks.clicked(numbers(next)).stream()
        .forEach(link -> names.put(link, Objects.requireNonNull(next.get(link))));
    next.clear();
  }

  private static LinkNumbers numbers(Map<Long, LinkName> links) {
    return LinkNumbers.of(links.keySet().stream().mapToLong(Long::longValue).toArray());
  }

  private static String name(NamedDomain domain) {
    return domain.isDefault() ? "" : domain.name();
  }

  private void writeClicks() throws IOException {
    if (names.isEmpty()) {
      return;
    }
    clicks.forEach(
        ClickFilter.of(numbers(names)),
        click -> write(Objects.requireNonNull(names.get(click.link())), click));
    names.clear();
  }

  /**
   * Writes the visits that matched no link. Visits on deleted domains are skipped, because they
   * could not be imported again.
   */
  private void writeOrphans(DomainList domains) throws IOException {
    clicks.forEach(
        ClickFilter.of(
            Orphan.ofDomains(domains.all().stream().mapToInt(NamedDomain::number).toArray())),
        visit -> {
          NamedDomain domain = domains.of(Orphan.domain(visit.link())).orElseThrow();
          write(new LinkName(name(domain), ""), visit);
        });
  }
}
