package gotourl.transfer.dryrun;

import static gotourl.concurrent.Blocking.await;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.Blocking;
import gotourl.link.AddOptions;
import gotourl.link.CodeChangeRules;
import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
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
import gotourl.link.TagStore;
import gotourl.link.UnreachableException;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.code.SequenceFork;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.dryrun.LinkFile.Entry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A store that reads through to a real one, and keeps its own writes until it is closed. It never
 * changes the real store. It supports what an import and a bulk request do, and its lists and visit
 * counts come from the real store. Thread-safe.
 */
public final class OverlayStore implements LinkStore {

  private static final Unsaved TOO_MANY_TAGS =
      new Unsaved(Unsaved.Cause.TOO_MANY_TAGS, Duration.ZERO);

  /** The limit on concurrent reads for writes, because the database also serves visitors. */
  private static final int MAX_READS = 64;

  private final Semaphore reads = new Semaphore(MAX_READS);
  private final LinkStore real;
  private final OverlayDomains domains;
  private final OverlayTags tags;
  private final OverlayDocuments documents;

  // These are guarded by this.
  private final LinkFile written;
  private final Map<Integer, Long> nextCodes = new HashMap<>();
  private long nextNumber;
  private long addedLinks;

  /** Creates an overlay whose temporary file is in this directory. */
  public OverlayStore(LinkStore real, Path directory) {
    this.real = real;
    this.domains = new OverlayDomains(real.domains().current());
    this.tags = new OverlayTags(real.tags());
    this.documents = new OverlayDocuments(real.documents());
    this.nextNumber = real.nextNumber();
    this.written = new LinkFile(directory);
  }

  /** Returns whether a domain with this name exists only in the overlay. */
  public boolean hasAddedDomain(String host) {
    return domains
        .current()
        .named(host)
        .filter(it -> OverlayDomains.isAdded(it.number()))
        .isPresent();
  }

  public boolean hasWritten(LinkKey key) {
    return written(key).isPresent();
  }

  private synchronized Optional<Entry> written(LinkKey key) {
    return written.find(key);
  }

  @Override
  public Peek peek(LinkKey key) {
    return written(key)
        .map(entry -> Peek.of(entry.present().orElse(null)))
        .orElseGet(() -> real.isLocal() ? real.peek(key) : Peek.Elsewhere.ELSEWHERE);
  }

  @Override
  public CompletionStage<Optional<Link>> find(LinkKey key) {
    Optional<Entry> own = written(key);
    return own.isPresent() ? completedFuture(own.get().present()) : findReal(key);
  }

  private CompletionStage<Optional<Link>> findReal(LinkKey key) {
    return OverlayDomains.isAdded(key.domain())
        ? completedFuture(Optional.empty())
        : real.findLatest(key);
  }

  private Optional<Link> current(LinkKey key) {
    return await(find(key));
  }

  @Override
  public synchronized CompletionStage<Optional<Link>> find(long number) {
    Optional<Entry> own = written.find(number);
    return own.isPresent() ? completedFuture(own.get().present()) : real.find(number);
  }

  @Override
  public CompletionStage<Optional<Link>> find(ExternalId id) {
    return findReal(id).thenApply(stored -> holder(id, stored));
  }

  private CompletionStage<Optional<Link>> findReal(ExternalId id) {
    return OverlayDomains.isAdded(id.domain()) ? completedFuture(Optional.empty()) : real.find(id);
  }

  private synchronized Optional<Link> holder(ExternalId id, Optional<Link> stored) {
    return written.find(id).or(() -> stored.filter(link -> written.find(link.key()).isEmpty()));
  }

  @Override
  public CompletionStage<List<Link>> findSpellings(LinkKey key) {
    return OverlayDomains.isAdded(key.domain())
        ? completedFuture(withWritten(key, List.of()))
        : real.findSpellings(key).thenApply(stored -> withWritten(key, stored));
  }

  private synchronized List<Link> withWritten(LinkKey key, List<Link> stored) {
    List<Link> found = new ArrayList<>(stored);
    found.removeIf(link -> written.find(link.key()).isPresent());
    for (LinkKey other : written.spellings(key)) {
      written
          .find(other)
          .flatMap(Entry::present)
          .filter(_ -> SeparatorRules.areSimilar(domains.current(), key, other))
          .ifPresent(found::add);
    }
    return found;
  }

  @Override
  public Peek peekSimilar(LinkKey key) {
    return Peek.Elsewhere.ELSEWHERE;
  }

  @Override
  public CompletionStage<Optional<Link>> findSimilar(LinkKey key) {
    return run(() -> SeparatorRules.choose(key, await(findSpellings(key)), this::current));
  }

  private <T> CompletionStage<T> run(Supplier<T> reading) {
    return Blocking.startIf(!real.isLocal(), reading);
  }

  /**
   * Reads the record of a code, and decides on a write under the lock. The real store is read
   * before that, so that the lookups of a cluster overlap.
   */
  private <O> CompletionStage<O> write(
      Class<O> type, LinkKey key, Optional<ExternalId> id, Decision<O> decision) {
    return run(() -> {
      reads.acquireUninterruptibly();
      try {
        Optional<Link> stored = await(findReal(key));
        Optional<Link> storedWithId = id.flatMap(each -> await(findReal(each)));
        synchronized (this) {
          return decision.decide(
              written.find(key).map(Entry::present).orElse(stored),
              id.flatMap(each -> holder(each, storedWithId))
                  .filter(holder -> !holder.key().equals(key))
                  .map(ExternalIdTaken::new));
        }
      } catch (UnreachableException e) {
        return type.cast(Unsaved.unreachable(e));
      } finally {
        reads.release();
      }
    });
  }

  private interface Decision<O> {
    /** Decides, given the record of the code, and the refusal if another link has the ID. */
    O decide(Optional<Link> record, Optional<ExternalIdTaken> conflict);
  }

  /** Writes to an existing link, if it has this version. */
  private <O> CompletionStage<O> change(
      Class<O> type, LinkKey key, int version, Optional<ExternalId> id, Function<Link, O> decide) {
    return write(
        type,
        key,
        id,
        (found, conflict) -> {
          if (found.isEmpty()) {
            return type.cast(new Missing());
          }
          Link link = found.get();
          return version == ANY_VERSION || version == link.version()
              ? conflict.map(type::cast).orElseGet(() -> decide.apply(link))
              : type.cast(new Stale(link));
        });
  }

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
    return write(
        Added.class,
        key,
        ExternalId.of(key.domain(), content),
        (holder, conflict) -> {
          if (holder.isPresent()) {
            return new Taken(holder.get());
          }
          if (unreadableReason(key).isPresent()) {
            return new Reserved(key);
          }
          if (conflict.isPresent()) {
            return conflict.get();
          }
          if (!tags.tryCreate(content.metadata().tags().names())) {
            return TOO_MANY_TAGS;
          }
          ImportOrigin origin = options.origin();
          Instant created = origin.created().orElseGet(this::now);
          addedLinks++;
          return save(
              new Link(
                  nextNumber++,
                  origin.version(),
                  key,
                  content,
                  created,
                  origin.changed().orElse(created)));
        });
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
    return change(
        Replaced.class,
        key,
        version,
        ExternalId.of(key.domain(), content),
        link ->
            tags.tryCreate(content.metadata().tags().names())
                ? save(CodeChangeRules.next(link, content, this::current, now()))
                : TOO_MANY_TAGS);
  }

  @Override
  public CompletionStage<Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent content, boolean keepsAlias) {
    return change(
        Moved.class,
        key,
        version,
        ExternalId.of(to.domain(), content),
        link ->
            switch (CodeChangeRules.decide(link, to, this::current)) {
              case CodeChangeRules.Rejected(Moved outcome) -> outcome;
              case CodeChangeRules.Plan plan ->
                  tags.tryCreate(content.metadata().tags().names())
                      ? move(plan, content, keepsAlias)
                      : TOO_MANY_TAGS;
            });
  }

  private Saved move(CodeChangeRules.Plan plan, LinkContent content, boolean keepsAlias) {
    Optional<Link> holder = current(plan.to());
    addedLinks += holder.isPresent() ? 0 : 1;
    long number = holder.isPresent() ? holder.get().number() : nextNumber++;
    plan.previous().forEach(code -> save(code.next(plan.repointed(code), now())));
    save(plan.link().next(plan.atOldCode(content, keepsAlias), now()));
    return save(plan.moved(number, plan.atNewCode(content), now()));
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
    return change(
        Removed.class,
        key,
        version,
        Optional.empty(),
        link -> {
          Optional<Link> successor = link.successor().flatMap(this::current);
          CodeChangeRules.previousCodes(link, this::current).forEach(this::delete);
          successor
              .flatMap(current -> CodeChangeRules.withoutCode(current, link, now()))
              .ifPresent(this::save);
          delete(link);
          return new Deleted(link);
        });
  }

  @Override
  public CompletionStage<Removed> purge(LinkKey key, int version) {
    return remove(key, version);
  }

  private Saved save(Link link) {
    written.put(new Entry(link, false));
    return new Saved(link);
  }

  private void delete(Link link) {
    written.put(new Entry(link, true));
    addedLinks--;
  }

  @Override
  public Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public synchronized CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    if (sequence != NUMBERS) {
      // A position of its own keeps a dry run from revealing the store's next codes.
      long next =
          nextCodes.computeIfAbsent(
              sequence,
              _ ->
                  SequenceFork.next(
                      sequence,
                      domain().foldsCase(),
                      generator().next().get(sequence),
                      new SecureRandom()));
      long first = Math.max(floor, next);
      nextCodes.put(sequence, first + count);
      return completedFuture(new Range(first, first + count));
    }
    nextNumber = Math.max(floor, nextNumber) + count;
    return completedFuture(new Range(nextNumber - count, nextNumber));
  }

  @Override
  public CompletionStage<Adopted> adopt(Generator other) {
    Generator own = generator();
    boolean isFree = own.next().stream().allMatch(next -> next == 0);
    return completedFuture(
        isFree || Arrays.equals(own.secret(), other.secret())
            ? new Continued()
            : new AlreadyInUse());
  }

  @Override
  public synchronized long nextNumber() {
    return nextNumber;
  }

  @Override
  public synchronized long size() {
    return real.size() + addedLinks;
  }

  @Override
  public Domains domains() {
    return domains;
  }

  @Override
  public TagStore tags() {
    return tags;
  }

  @Override
  public DocumentStore documents() {
    return documents;
  }

  @Override
  public DeletedRowStore deletedRows() {
    return new OverlayDeletedRows(real.deletedRows());
  }

  @Override
  public boolean isLocal() {
    return real.isLocal();
  }

  @Override
  public DomainKey domain() {
    return real.domain();
  }

  @Override
  public byte[] secret() {
    return real.secret();
  }

  @Override
  public Generator generator() {
    return real.generator();
  }

  @Override
  public CompletionStage<Boolean> hasIndexedSpellings() {
    return real.hasIndexedSpellings();
  }

  @Override
  public Optional<Unsaved> unreadableReason(LinkKey key) {
    return real.unreadableReason(key);
  }

  @Override
  public int visits(long number) {
    return real.visits(number);
  }

  @Override
  public PendingPage list(ListRequest request) {
    return real.list(request);
  }

  /** Discards the writes. The real store stays open. */
  @Override
  public synchronized void close() {
    written.close();
  }

  static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("a dry run does not support this");
  }

  @Override
  public CompletionStage<OptionalLong> findHeir(long deletedCode) {
    throw unsupported();
  }

  @Override
  public Reuse reuse() {
    return real.reuse();
  }

  @Override
  public CompletionStage<Optional<Link>> findReusable(
      int domain, LinkContent content, ReuseRule rule) {
    throw unsupported();
  }

  @Override
  public CompletionStage<Recalled> recall(IdempotencyKey idempotencyKey) {
    throw unsupported();
  }

  @Override
  public CompletionStage<Charged> countVisits(LinkKey key, long number, int count) {
    return CompletableFuture.completedFuture(new VisitCounted(0)); // No later row reads the count.
  }

  @Override
  public CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    throw unsupported();
  }

  @Override
  public PendingPage history(LinkKey key) {
    throw unsupported();
  }

  @Override
  public PendingPage deletedHistory(long deletedCode) {
    throw unsupported();
  }

  @Override
  public PendingPage earlier(Map<LinkKey, Integer> versions) {
    throw unsupported();
  }

  @Override
  public boolean hasCrawlable(int domain) {
    throw unsupported();
  }

  @Override
  public Stream<Link> crawlable(int domain) {
    throw unsupported();
  }
}
