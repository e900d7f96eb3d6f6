package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;

import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.io.ExternalSort;
import gotourl.io.ExternalSort.Records;
import gotourl.io.ExternalSort.RunFormat;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.text.Plural;
import gotourl.transfer.ClickRecord.Name;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Imports the clicks of a source after all its links are saved. Until then, the clicks are held in
 * an {@link ExternalSort}, because the store needs them grouped by link and a source can list them
 * in any order.
 *
 * <p><strong>Past visits.</strong> Other products report a visit count for each link and also list
 * the individual visits. Each visit that is imported as a click is subtracted from the count
 * ({@link #subtract}), so nothing is counted twice. If the import is interrupted, running it again
 * adds the missing clicks. Clicks follow their link if it is renamed, and are skipped if the code
 * has a different target here.
 */
final class ClickImporter implements ChangeListener, Closeable {

  /** The sort buffer is enough for about 25,000 clicks and fits into a small heap. */
  private static final int SORT_BUFFER_BYTES = 1 << 21;

  /** The memory for recurring strings, such as cities, which holds about 25,000 of them. */
  private static final int DICTIONARY_BYTES = 3 << 20;

  /** The tolerance for clock differences. Clicks further in the future are rejected. */
  private static final Duration MAX_AHEAD = Duration.ofDays(1);

  /** A placeholder link number for clicks whose domain or link does not exist on this server. */
  private static final long NO_DOMAIN = Long.MIN_VALUE;

  /** Limits {@link #invalid} to a few megabytes. When it is full, its entries are reported. */
  private static final int MAX_INVALID_CODES = 2_000;

  private record InvalidCode(String text, String reason) {}

  private record Skipped(RowPosition place, long count) {}

  /** The clicks on each invalid code, which get one line in the report. */
  private final Map<InvalidCode, Skipped> invalid = new LinkedHashMap<>();

  private final LinkStore store;
  private final Optional<ClickStore> clicks;
  private final ImportDomains domains;
  private final ImportOptions options;
  private final ImportPipeline pipeline;
  private final Instant end = Instant.now().plus(MAX_AHEAD);
  private final ExternalSort sort = new ExternalSort(RunFormat.PLAIN, SORT_BUFFER_BYTES);
  private final ClickRecord records = new ClickRecord(new ClickCodec(DICTIONARY_BYTES));
  private final VisitCounts visits = new VisitCounts();

  /** The announced links whose outcome is still pending. */
  private final Queue<LinkKey> announced = new ArrayDeque<>();

  /** The unit of row positions, which is the same throughout a source. */
  private RowPosition.Unit unit = RowPosition.Unit.LINE;

  private boolean hasVisits;

  /** The number of visits not imported as individual clicks because {@link #visits} was full. */
  private long visitsKeptAsTotal;

  ClickImporter(
      LinkStore store,
      Optional<ClickStore> clicks,
      ImportDomains domains,
      ImportOptions options,
      ImportPipeline pipeline) {
    this.store = store;
    this.clicks = clicks;
    this.domains = domains;
    this.options = options;
    this.pipeline = pipeline;
  }

  void take(RowPosition place, SourceClick click) {
    if (click.isPastVisit() && !options.visitsAsClicks()) {
      return;
    }
    if (clicks.isEmpty()) {
      throw pipeline.stopped(place, "click tracking is disabled on this server");
    }
    if (click.click().time().isAfter(end)) {
      pipeline.refuseClicks(
          place,
          "",
          1,
          "the click time " + click.click().time() + " is in the future",
          Code.INVALID_VALUE.of(click.click().time().toString()));
      return;
    }
    Optional<LinkKey> key = Optional.empty();
    NamedDomain domain = domains.existing(click.domain());
    if (click.orphan().isEmpty()) {
      switch (LinkKey.parse(domain.domain(), click.code())) {
        case LinkKey.Valid(LinkKey valid) -> key = Optional.of(valid);
        case LinkKey.Invalid(LinkKey.Fault fault) -> {
          InvalidCode code =
              new InvalidCode(
                  QuotedText.shortened(click.code()),
                  QuotedText.code(click.code()) + ": " + fault.message());
          invalid.merge(
              code, new Skipped(place, 1), (first, _) -> new Skipped(first.place, first.count + 1));
          if (invalid.size() == MAX_INVALID_CODES) {
            reportInvalid();
          }
          return;
        }
      }
    }
    if (click.isPastVisit() && key.isPresent()) {
      hasVisits = true;
      if (!visits.add(key.get())) {
        visitsKeptAsTotal++;
        return;
      }
    }
    long orphan =
        domains.exists(domain)
            ? click.orphan().map(kind -> kind.number(domain.number())).orElse(0L)
            : NO_DOMAIN;
    Name name = key.map(ClickImporter::name).orElse(new Name(orphan, ""));
    unit = place.unit();
    put(records.click(name, click.click(), place.number(), click.isPastVisit()));
  }

  private void reportInvalid() {
    invalid.forEach((code, skipped) ->
        pipeline.refuseClicks(
            skipped.place,
            code.text,
            skipped.count,
            code.reason + skipped(skipped.count),
            Code.INVALID_CODE.of()));
    invalid.clear();
  }

  private static String skipped(long count) {
    return ", so its " + Plural.of(count, "click was", "clicks were") + " skipped";
  }

  private static Name name(LinkKey key) {
    return new Name(key.domain(), key.code());
  }

  private void put(byte[] record) {
    try {
      sort.add(record);
    } catch (IOException e) {
      throw pipeline.stopped("cannot write clicks to a temporary file: " + e.getMessage());
    }
  }

  /** Subtracts the visits that are imported as clicks from the link's visit count. */
  LinkValidator.Valid subtract(LinkValidator.Valid link) {
    int count = hasVisits ? visits.take(link.key()) : 0;
    return count == 0 ? link : link.withVisitsAsClicks(count);
  }

  /** Skips the clicks of a row whose own line in the report explains why. */
  void skip(LinkKey key) {
    put(ClickRecord.holder(name(key), ClickRecord.DELETED));
  }

  @Override
  public void announce(LinkKey key, String target) {
    announced.add(key);
  }

  @Override
  public void flush() {}

  /** Records which link on this server corresponds to a link in the source. */
  @Override
  public void settled(Outcome outcome, @Nullable Link link) {
    LinkKey key = announced.remove();
    if (!hasVisits) {
      return;
    }
    switch (outcome) {
      case NEW, SAME, REPLACED, RENAMED -> {
        long number = Objects.requireNonNull(link).number();
        put(ClickRecord.holder(name(key), number));
      }
      case TAKEN -> put(ClickRecord.holder(name(key), ClickRecord.TAKEN));
      case REFUSED, WARNING -> {}
    }
  }

  void finish(BooleanSupplier isCancelled) {
    reportInvalid();
    if (visitsKeptAsTotal > 0) {
      pipeline.warn(
          new RowPosition(unit, 0),
          Plural.of(visitsKeptAsTotal, "visit is", "visits are")
              + " imported only as totals, not as clicks, because the source has"
              + " more than "
              + VisitCounts.MAX_LINKS
              + " links with clicks",
          Diagnostic.NONE);
    }
    if (sort.isEmpty() || clicks.isEmpty()) {
      return;
    }
    ClickStore to = clicks.get();
    Runnable checkCancelled =
        () -> {
          if (isCancelled.getAsBoolean()) {
            throw pipeline.stopped("the job was cancelled");
          }
        };
    try (ClickStore.Import saving =
            options.dryRun() ? new DryRun() : to.beginImport(checkCancelled);
        ClickMatcher matcher =
            new ClickMatcher(to, click -> save(click, saving), () -> pipeline.countClick(false))) {
      Records sorted = sort.sorted();
      byte[] next = sorted.next();
      while (next != null) {
        checkCancelled.run();
        next = link(sorted, next, matcher);
        if (next == null || matcher.isBatchFull()) {
          matcher.finishBatch();
        }
      }
    } catch (IOException e) {
      throw pipeline.stopped("cannot save clicks: " + e.getMessage());
    }
  }

  private void save(Click click, ClickStore.Import saving) throws IOException {
    saving.add(click);
    pipeline.countClick(true);
  }

  /** Passes the clicks of one link to the matcher, and returns the next link's first record. */
  private byte @Nullable [] link(Records sorted, byte[] first, ClickMatcher matcher)
      throws IOException {
    Name name = ClickRecord.name(first);
    byte[] next = first;
    Optional<Long> known = Optional.empty();
    while (next != null && ClickRecord.haveSameLink(first, next) && !ClickRecord.isClick(next)) {
      known = known.isPresent() ? known : Optional.of(ClickRecord.link(next));
      next = sorted.next();
    }
    if (next == null || !ClickRecord.haveSameLink(first, next)) {
      return next;
    }
    Optional<Link> owner = name.isOrphan() ? Optional.empty() : owner(name, known);
    owner.ifPresent(matcher::expectWithDeletedCodes);
    long link =
        name.isOrphan() ? name.owner() : owner.map(Link::number).orElse(known.orElse(NO_DOMAIN));
    RowPosition place = new RowPosition(unit, ClickRecord.row(next));
    long left = 0;
    while (next != null && ClickRecord.haveSameLink(first, next)) {
      if (link == ClickRecord.TAKEN || link == NO_DOMAIN) {
        left++;
      } else if (link != ClickRecord.DELETED) {
        matcher.add(records.read(next, link), ClickRecord.isPastVisit(next));
      }
      next = sorted.next();
    }
    if (left > 0) {
      Diagnostic diagnostic =
          link == ClickRecord.TAKEN
              ? Code.CODE_TAKEN.of()
              : Code.UNKNOWN_LINK.of(Long.toString(left));
      pipeline.refuseClicks(place, name.code(), left, reason(name, link, left), diagnostic);
    }
    return next;
  }

  /**
   * Finds the record to store the clicks under.
   *
   * @param known the number of the record that the import has saved or found for this name
   */
  private Optional<Link> owner(Name name, Optional<Long> known) {
    if (known.isPresent()) {
      return known.get() >= ClickRecord.DELETED ? Optional.empty() : await(store.find(known.get()));
    }
    if (name.owner() < 0) {
      return Optional.empty();
    }
    DomainKey domain = new DomainKey(Math.toIntExact(name.owner()), false);
    return BlockingReads.find(store, LinkKey.ofStored(domain, name.code()));
  }

  private static String reason(Name name, long link, long count) {
    String left = skipped(count);
    if (name.isOrphan()) {
      return "the domain does not exist on this server" + left;
    }
    return QuotedText.code(name.code())
        + (link == ClickRecord.TAKEN
            ? " has a different destination on this server"
            : " does not exist on this server")
        + left;
  }

  @Override
  public void close() throws IOException {
    visits.close();
    sort.close();
  }

  /** Saves nothing. */
  private static final class DryRun implements ClickStore.Import {

    @Override
    public void add(Click click) {}

    @Override
    public void close() {}
  }
}
