package gotourl.store.embedded;

import gotourl.access.CredentialStore;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.journal.SaveLoop;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.journal.TrustedClock;
import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.IdempotencyKey;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.ReuseRule;
import gotourl.link.StillIndexingException;
import gotourl.link.TagStore;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.embedded.index.ReleasedNumbers;
import gotourl.store.embedded.search.LinkSearches;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.RetryTable;
import gotourl.store.embedded.table.ReuseIndex;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AddSave;
import gotourl.store.embedded.write.DetailedAddSave;
import gotourl.store.embedded.write.LinkRecordWriter;
import gotourl.store.embedded.write.MoveSave;
import gotourl.store.embedded.write.RemoveSave;
import gotourl.store.embedded.write.ReplaceSave;
import gotourl.store.embedded.write.StoreSave;
import gotourl.store.embedded.write.VisitSave;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LinkStore} for a single server, backed by the journal.
 *
 * <p>The save loop validates each write, syncs it as part of a batch, publishes it to readers and
 * then acknowledges it. Everything that is acknowledged or visible is therefore durable.
 */
public final class EmbeddedStore implements LinkStore {

  private static final Logger LOG = System.getLogger(EmbeddedStore.class.getName());

  /**
   * The store configuration.
   *
   * @param directory the data directory, which is created if it is missing
   * @param maxSaveQueue the maximum number of queued saves
   * @param foldsCase whether a new store has case-insensitive codes. An existing case-sensitive
   *     store fails to open if this is true
   * @param acceptLoss whether to open despite missing or invalid segments, losing their links
   * @param retention how long earlier versions of links are retained
   * @param reuseIndex whether to index links by target, which takes 12 bytes per link
   */
  public record Options(
      Path directory,
      SyncPolicy sync,
      int maxSaveQueue,
      boolean foldsCase,
      boolean acceptLoss,
      Retention retention,
      boolean reuseIndex) {

    /** Creates options with the default retention, no reuse index and no accepted losses. */
    public Options(Path directory, SyncPolicy sync, int maxSaveQueue, boolean foldsCase) {
      this(directory, sync, maxSaveQueue, foldsCase, false, Retention.DEFAULT, false);
    }

    /** Returns the same options for another directory. */
    public Options in(Path other) {
      return new Options(other, sync, maxSaveQueue, foldsCase, acceptLoss, retention, reuseIndex);
    }

    public Options withRetention(Retention other) {
      return new Options(directory, sync, maxSaveQueue, foldsCase, acceptLoss, other, reuseIndex);
    }
  }

  private final StoreTables tables;
  private final LinkTable links;
  private final LinkRecordWriter recordWriter;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private volatile boolean refusesVisits;
  private final Segments segments;
  private final LinkSearches searches;
  private final StoreMaintenance maintenance;
  private final List<Closeable> owned;
  private final DomainKey domain;
  private final CredentialStore credentials;
  private final Domains domains;
  private final EmbeddedSequences sequences;
  private final TagStore tags;
  private final DocumentStore documents;
  private final EmbeddedDeletedRows deletedRows;
  private final int damagesAtStart;
  private boolean closed;

  /**
   * Creates the store without starting its threads (see {@link #start}).
   *
   * @param damagesAtStart the number of damaged ranges that recovery found
   * @param owned resources to close after the journal, in this order
   */
  EmbeddedStore(
      StoreTables tables,
      LinkRecordWriter recordWriter,
      Journal journal,
      SaveLoop saveLoop,
      Segments segments,
      Disk disk,
      StoreMaintenance maintenance,
      CopyDetectionTask timeline,
      int damagesAtStart,
      List<Closeable> owned) {
    this.tables = tables;
    this.links = tables.links();
    this.recordWriter = recordWriter;
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.segments = segments;
    this.searches = new LinkSearches(links, segments, disk);
    this.maintenance = maintenance;
    this.damagesAtStart = damagesAtStart;
    this.domain = tables.domain();
    this.sequences = new EmbeddedSequences(tables, recordWriter.sequences(), saveLoop, timeline);
    this.tags = new EmbeddedTags(tables, recordWriter.tags(), saveLoop);
    this.documents = new EmbeddedDocuments(tables, recordWriter.documents(), saveLoop);
    this.deletedRows = new EmbeddedDeletedRows(tables, saveLoop, recordWriter::now);
    this.credentials =
        new EmbeddedCredentials(
            tables,
            recordWriter.credentials(),
            saveLoop,
            new EmbeddedUsers(tables, recordWriter.users(), saveLoop));
    this.owned = owned;
    this.domains = new EmbeddedDomains(tables, recordWriter.domains(), saveLoop, searches::list);
  }

  public static EmbeddedStore open(Options options) throws OpenException {
    return StoreOpener.open(options, TrustedClock.of(options.directory()), false);
  }

  /** Returns the credential store, which shares this store's journal and lifetime. */
  public CredentialStore credentials() {
    return credentials;
  }

  /** Returns the tables, for tests that check their state. */
  public StoreTables tables() {
    return tables;
  }

  public ReleasedNumbers releasedNumbers() {
    return links.releasedNumbers();
  }

  /** Caches the text for searches in a directory. Call it before the first save. */
  public void keepSearchTextIn(Path directory) {
    links.searchTexts().open(directory, journal);
  }

  public StoreMaintenance maintenance() {
    return maintenance;
  }

  public LinkSearches searches() {
    return searches;
  }

  @Override
  public DomainKey domain() {
    return domain;
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public Domains domains() {
    return domains;
  }

  @Override
  public Instant now() {
    return journal.now();
  }

  @Override
  public byte[] secret() {
    return tables.identity().secret().clone();
  }

  @Override
  public Generator generator() {
    return sequences.generator();
  }

  @Override
  public CompletionStage<Adopted> adopt(Generator generator) {
    return sequences.adopt(generator);
  }

  @Override
  public Peek peek(LinkKey key) {
    return Peek.of(links.find(key));
  }

  @Override
  public Peek peekToRedirect(LinkKey key) {
    return Peek.of(links.findToRedirect(key));
  }

  @Override
  public void prefetch(CodeBatch codes) {
    links.prefetch(codes);
  }

  @Override
  public Peek peekSimilar(LinkKey key) {
    return maintenance.indexing().isComplete()
        ? Peek.of(tables.similar().find(key))
        : Peek.Elsewhere.ELSEWHERE;
  }

  @Override
  public CompletionStage<Optional<Link>> findSimilar(LinkKey key) {
    SecondaryIndexBuilder indexing = maintenance.indexing();
    return indexing
        .whenCompleteOrLate()
        .thenApply(_ -> {
          boolean isComplete = indexing.isComplete();
          Link similar = tables.similar().find(key);
          if (similar == null && !isComplete) {
            throw new StillIndexingException();
          }
          return Optional.ofNullable(similar);
        });
  }

  @Override
  public CompletionStage<Boolean> hasIndexedSpellings() {
    SecondaryIndexBuilder indexing = maintenance.indexing();
    return indexing.whenCompleteOrLate().thenApply(_ -> indexing.isComplete());
  }

  @Override
  public CompletionStage<List<Link>> findSpellings(LinkKey key) {
    return maintenance.indexing().whenComplete().thenApply(_ -> tables.similar().spellings(key));
  }

  @Override
  public Optional<Unsaved> unreadableReason(LinkKey key) {
    return links.isUnreadable(key) ? Optional.of(StoreSave.DAMAGED) : Optional.empty();
  }

  @Override
  public CompletionStage<Optional<Link>> find(LinkKey key) {
    return CompletableFuture.completedFuture(Optional.ofNullable(links.find(key)));
  }

  @Override
  public CompletionStage<Optional<Link>> find(long number) {
    return CompletableFuture.completedFuture(Optional.ofNullable(links.find(number)));
  }

  @Override
  public CompletionStage<Optional<Link>> find(ExternalId id) {
    return CompletableFuture.completedFuture(tables.secondary().externalIds().find(id));
  }

  @Override
  public CompletionStage<OptionalLong> findHeir(long deletedCode) {
    return CompletableFuture.completedFuture(links.heir(deletedCode));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // ImportOrigin.LOCAL is a shared constant.
  public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
    boolean isPlain = content.metadata().tags().isEmpty() && options.origin() == ImportOrigin.LOCAL;
    return submit(
        isPlain
            ? AddSave.of(recordWriter, tables, key, content, options)
            : new DetailedAddSave(recordWriter, tables, key, content, options));
  }

  @Override
  public Reuse reuse() {
    ReuseIndex reuse = tables.secondary().reuse();
    return reuse == null ? Reuse.OFF : reuse.isComplete() ? Reuse.READY : Reuse.FILLING;
  }

  @Override
  public CompletionStage<Optional<Link>> findReusable(
      int domain, LinkContent content, ReuseRule rule) {
    ReuseIndex reuse = tables.secondary().reuse();
    return CompletableFuture.completedFuture(
        reuse == null ? Optional.empty() : reuse.find(domain, content, rule));
  }

  @Override
  public CompletionStage<Recalled> recall(IdempotencyKey retry) {
    return CompletableFuture.completedFuture(recallNow(retry));
  }

  private Recalled recallNow(IdempotencyKey retry) {
    RetryTable.Entry entry = tables.secondary().retries().find(retry, journal.now());
    if (entry == null) {
      return new Recalled.Unknown();
    }
    if (entry.key().requestHash() != retry.requestHash()) {
      return new Recalled.OtherRequest();
    }
    Link link = links.byNumber().link(entry.number());
    return link == null ? new Recalled.Gone() : new Recalled.Created(link);
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
    return submit(new ReplaceSave(recordWriter, tables, links.hashed(key), version, content));
  }

  @Override
  public CompletionStage<Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent content, boolean redirectsOldCode) {
    return submit(
        new MoveSave(
            recordWriter, tables, links.hashed(key), version, to, content, redirectsOldCode));
  }

  @Override
  public CompletionStage<Charged> countVisits(LinkKey key, long number, int count) {
    return refusesVisits
        ? CompletableFuture.completedFuture(new Unsaved(Unsaved.Cause.SUPERSEDED, Duration.ZERO))
        : submit(new VisitSave(recordWriter, tables, links.hashed(key), number, count));
  }

  @Override
  public int visits(long number) {
    return tables.auxiliary().visits().visits(number);
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
    return submit(
        new RemoveSave(
            recordWriter,
            tables,
            links.hashed(key),
            version,
            false,
            rows.stream().map(deletedRows::adding).toList()));
  }

  @Override
  public CompletionStage<Removed> purge(LinkKey key, int version) {
    return submit(
        new RemoveSave(recordWriter, tables, links.hashed(key), version, true, List.of()));
  }

  /**
   * Skips all link numbers below {@code number}. With a relaxed sync policy, a power failure can
   * lose a link but not its clicks, which would then count for the next link with the same number.
   */
  public void skipNumbersBefore(long number) {
    if (number > nextNumber()) {
      Claimed skipped = claim(NUMBERS, number - 1, 1).toCompletableFuture().join();
      LOG.log(
          Level.WARNING,
          skipped instanceof Range
              ? "found clicks on lost links; link numbers below {0} will not be reused"
              : "cannot reserve the link numbers below {0} because of a disk error, so "
                  + "clicks on lost links may be attributed to new links",
          Long.toString(number));
    }
  }

  @Override
  public PendingPage history(LinkKey key) {
    return searches.loop().submit(searches.historySearch(key));
  }

  @Override
  public PendingPage deletedHistory(long deletedCode) {
    return searches.loop().submit(searches.historySearch(deletedCode));
  }

  /**
   * Passes every stored version with one of these link numbers to {@code action}, in no particular
   * order. This blocks while it reads the whole journal, which must not change meanwhile.
   */
  public void scanVersions(LongPredicate numbers, Consumer<Link> action) throws IOException {
    searches.scanVersions(numbers, action);
  }

  @Override
  public PendingPage earlier(Map<LinkKey, Integer> versions) {
    return searches.loop().submit(searches.earlierSearch(versions));
  }

  @Override
  public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    return sequences.claim(sequence, floor, count);
  }

  @Override
  public CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    return sequences.release(sequence, next, claimedEnd);
  }

  @Override
  public PendingPage list(ListRequest listing) {
    return searches.list(listing);
  }

  @Override
  public boolean hasCrawlable(int ofDomain) {
    return tables.secondary().crawlable().has(ofDomain);
  }

  @Override
  public Stream<Link> crawlable(int ofDomain) {
    return tables.crawlable(ofDomain);
  }

  @Override
  public DocumentStore documents() {
    return documents;
  }

  @Override
  public EmbeddedDeletedRows deletedRows() {
    return deletedRows;
  }

  @Override
  public TagStore tags() {
    return tags;
  }

  @Override
  public long size() {
    return links.size();
  }

  @Override
  public long nextNumber() {
    return links.nextNumber();
  }

  /** Returns the histogram of sync durations. Thread-safe. */
  public Histogram syncNanos() {
    return saveLoop.syncNanos();
  }

  public void measure(Metrics metrics) {
    metrics.read(Metric.LINKS, links::size);
    metrics.read(Metric.NEXT_NUMBER, links::nextNumber);
    metrics.read(Metric.INDEX_BYTES, "keys", links::keyIndexBytes);
    metrics.read(Metric.INDEX_BYTES, "numbers", links::numberIndexBytes);
    metrics.read(Metric.INDEX_BYTES, "search", links.searchIndex()::bytes);
    metrics.read(Metric.SEARCH_TEXT_BYTES, links.searchTexts()::bytes);
    metrics.read(Metric.INDEX_BYTES, "external-ids", tables.secondary().externalIds()::bytes);
    metrics.read(Metric.DAMAGED_FRAMES, "start", () -> damagesAtStart);
    metrics.read(Metric.DAMAGED_FRAMES, "readers", links.damage()::frames);
    metrics.read(Metric.DAMAGED_READS, links.damage()::reads);
    maintenance.measure(metrics);
    saveLoop.measure(metrics);
  }

  /** Rejects all further changes, because another server continues this store's data. */
  public void refuseChanges() {
    saveLoop.refuseChanges();
  }

  /** Stops the links with a visit limit, because another server now hands out the same visits. */
  public void refuseVisits() {
    refusesVisits = true;
  }

  /** Returns whether opening the store has given up lost segments. */
  public boolean hasAcceptedLoss() {
    return !journal.losses().isEmpty();
  }

  /** Returns the current status. Thread-safe. */
  public StoreStatus status() {
    return new StoreStatus(
        saveLoop.failing(),
        saveLoop.hasDied(),
        damagesAtStart,
        links.damage().frames(),
        links.countInDoubt() + (int) Math.min(Integer.MAX_VALUE / 2, links.lost().count()));
  }

  void start() {
    startSaving();
    startReading();
    maintenance.start();
  }

  /** Starts only the search thread, for read-only use. */
  public void startReading() {
    searches.loop().start("goto-scan");
  }

  /** Starts only the save thread. The caller must run maintenance. */
  void startSaving() {
    saveLoop.start("goto-save");
  }

  /** Runs one iteration of the save loop, for a store without a save thread. */
  public boolean saveOnce() {
    return saveLoop.saveOnce();
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    searches.loop().close();
    maintenance.stop();
    saveLoop.close();
    // Clear the interrupt flag first, because Java closes a file channel that an interrupted thread
    // uses.
    boolean interrupted = Thread.interrupted();
    try {
      journal.close();
      if (!saveLoop.hasDied() && journal.isSettled()) {
        maintenance.writeCheckpoint();
        links.searchTexts().close(journal);
      }
    } catch (IOException e) {
      LOG.log(
          Level.ERROR,
          "cannot close the journal: " + e + "; it will be recovered at the next startup");
    } finally {
      links.searchTexts().discard(); // This has an effect only after a failure.
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    segments.close();
    for (Closeable each : owned) {
      try {
        each.close();
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot close a file in the data directory: " + e);
      }
    }
  }

  private <O> CompletionStage<O> submit(StoreSave<O> save) {
    return save.submitTo(saveLoop);
  }

  /**
   * The health of a store, for monitoring.
   *
   * @param failing why and since when saves are failing, or {@code null}
   * @param hasDied whether the save loop has crashed, which requires a restart
   * @param damagesAtStart damaged ranges found when the store was opened
   * @param damagedFrames damaged frames found by readers since then
   * @param linksInDoubt links that are not served because damage may hide an edit or deletion
   */
  public record StoreStatus(
      SaveLoop.@Nullable DiskFailure failing,
      boolean hasDied,
      int damagesAtStart,
      int damagedFrames,
      int linksInDoubt) {}
}
