package gotourl.store.embedded.search;

import gotourl.journal.Disk;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.TagStore;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.LinkSource;
import gotourl.store.embedded.table.LinkTable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Chooses the search for a listing or a link's history, and runs it on the {@link ScanLoop}. */
public final class LinkSearches {

  private final LinkTable links;
  private final Segments segments;
  private final Disk disk;
  private final Supplier<LinkSource> sources;
  private final ScanLoop scanLoop;
  private final ScannedRanges scanned = new ScannedRanges();

  public LinkSearches(LinkTable links, Segments segments, Disk disk) {
    this.links = links;
    this.segments = segments;
    this.disk = disk;
    this.sources = links::source;
    this.scanLoop = new ScanLoop(sources, System::nanoTime);
  }

  public ScanLoop loop() {
    return scanLoop;
  }

  public PendingPage list(ListRequest listing) {
    if (listing.isCount()) {
      return count(listing.filter());
    }
    return listing.from().order() == ListRequest.Order.CREATED
        ? scanLoop.submit(createdSearch(listing, System::nanoTime))
        : scanLoop.submit(listing);
  }

  private PendingPage count(LinkFilter filter) {
    // After damage, the count of a tag can include links that are not served.
    Optional<TagStore.Tag> tag =
        filter
            .countedTag()
            .filter(_ -> links.isIntact())
            .flatMap(links.tags()::number)
            .flatMap(links.tags()::tag);
    return tag.isPresent()
        ? PendingPage.of(Page.of(new Total(tag.get().links(), true)))
        : scanLoop.submit(countSearch(filter, System::nanoTime));
  }

  Search countSearch(LinkFilter filter, LongSupplier nanos) {
    return new CountScan(sources.get(), filter, nanos);
  }

  Search createdSearch(ListRequest listing, LongSupplier nanos) {
    return new CreatedScan(sources.get(), links.searchIndex(), listing, nanos);
  }

  public Search historySearch(LinkKey key) {
    return new VersionHistory(links, segments, disk, key);
  }

  public Search historySearch(long deletedCode) {
    return new VersionHistory(links, segments, disk, deletedCode);
  }

  public void scanVersions(LongPredicate numbers, Consumer<Link> action) throws IOException {
    new VersionScan(links.tags(), numbers, action).run(segments, disk);
  }

  public Search earlierSearch(Map<LinkKey, Integer> versions) {
    return new EarlierVersions(links, segments, disk, scanned, versions);
  }
}
