package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.list.Labels;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.SpellingIndex;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.UnconfirmedWriteException;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.VisitCounter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes one version of a link by compare-and-set, and retries with the new state after a conflict.
 * Index entries and counts are prepared before the write and finalised after it. All methods make
 * blocking queries, and throw {@link UnconfirmedWriteException} if the compare-and-set itself
 * fails.
 *
 * <p>A new link takes one compare-and-set and four writes, or five with a custom code. A link that
 * expires, is in the trash or is crawlable takes one more write. Reuse adds two compare-and-sets,
 * two writes, and two lookups in 17 small partitions each. An external ID adds one compare-and-set.
 * A write throws {@link ExternalIdTable.TakenException} if another link has that ID.
 *
 * @param regroupings counts the changes of a link's code, tags or privacy
 */
record VersionWriter(
    LinkPartition links,
    LinkDirectory directory,
    SpellingIndex spellings,
    ReuseTable reusable,
    ExternalIdTable externalIds,
    LinkCounters counters,
    CassandraSequences sequences,
    Domains domains,
    LinkCache cache,
    VisitCounter visits,
    AtomicLong regroupings,
    InstantSource clock) {

  /**
   * The limit on attempts of one write. Each failed attempt means that another write succeeded, so
   * only a link that other servers change without a pause can reach it.
   */
  static final int MAX_ATTEMPTS = 1_000;

  /** One attempt to change a link, based on its latest known state. */
  interface Decision<O> {

    /** Returns the outcome, or {@code null} if a concurrent write came first. */
    @Nullable O decide(LinkKeyState state, Link link);
  }

  interface StaleOutcome<O> {
    O of(Link now);
  }

  /**
   * Runs {@code decision} on the link with this short code, and retries after conflicts.
   *
   * @param cached a cached state to try first, or {@code null} to read the latest
   * @param version the expected version, or {@link LinkStore#ANY_VERSION}
   */
  <O> O decide(
      LinkKey key,
      @Nullable LinkKeyState cached,
      int version,
      O missing,
      StaleOutcome<O> stale,
      Decision<O> decision) {
    boolean isNewest = cached == null;
    LinkKeyState state = cached == null ? links.readSerial(key) : cached;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Link link = state.link();
      boolean isExpected =
          link != null && (version == LinkStore.ANY_VERSION || version == link.version());
      if (link != null && isExpected) {
        O outcome = decision.decide(state, link);
        if (outcome != null) {
          return outcome;
        }
      } else if (isNewest) {
        return link == null ? missing : stale.of(link);
      }
      long begin = cache.now();
      state = links.readSerial(key);
      cache.put(key, state, begin);
      isNewest = true;
    }
    throw tooManyConflicts();
  }

  static UnreachableException tooManyConflicts() {
    return new UnreachableException(
        Unsaved.Cause.CONFLICTS.message(), CassandraSession.RETRY_AFTER);
  }

  interface Precondition {

    /** Returns whether a write that expects this value in the {@code head} column may proceed. */
    boolean check(@Nullable UUID head);
  }

  /**
   * Adds a link with a new number, unless its short code is taken.
   *
   * @param precondition checked before each retry of the write. A retry is needed if the short code
   *     has been used before.
   */
  Added add(Link link, int visits, boolean isGenerated, UUID claim, Precondition precondition) {
    try {
      return addOrThrow(link, visits, isGenerated, claim, precondition);
    } catch (ExternalIdTable.TakenException e) {
      deleteIndexRows(link); // An earlier attempt may have written them.
      return links.readSerial(link.key()).found().<Added>map(Taken::new).orElseGet(e::outcome);
    } catch (UnconfirmedWriteException e) {
      throw e;
    } catch (UnreachableException e) {
      // The cluster failed before the compare-and-set, or after it had rejected it.
      return new Unsaved(Unsaved.Cause.UNREACHABLE, e.retryAfter());
    }
  }

  private Added addOrThrow(
      Link link, int visits, boolean isGenerated, UUID claim, Precondition precondition) {
    LinkKeyState seen = LinkKeyState.UNUSED;
    for (int attempt = 1; !tryAdd(seen, link, visits, isGenerated, claim); attempt++) {
      LinkKeyState now = links.readSerial(link.key());
      if (now.link() != null) {
        directory.deleteAsync(link);
        reusable.deleteAsync(link);
        spellings.withdrawAsync(link, seen);
        ExternalId.of(link).ifPresent(externalIds::releaseAsync);
        updateCache(link.key(), now);
        return new Taken(now.link());
      }
      if (!precondition.check(now.head())) {
        deleteIndexRows(link);
        // A repetition of this request has taken over, and may have created the link.
        return new Unsaved(Unsaved.Cause.UNCONFIRMED, CassandraSession.RETRY_AFTER);
      }
      if (attempt == MAX_ATTEMPTS) {
        deleteIndexRows(link);
        return new Unsaved(Unsaved.Cause.CONFLICTS, CassandraSession.RETRY_AFTER);
      }
      seen = now;
    }
    return new Saved(link);
  }

  /** Adds a link with a custom code. Returns false if {@code seen} is out of date. */
  boolean tryAdd(LinkKeyState seen, Link link, int visits) {
    return tryAdd(seen, link, visits, false, UUID.randomUUID());
  }

  /** Starts writing all index rows of a link. The first stage writes its directory entry. */
  List<CompletionStage<AsyncResultSet>> index(LinkKeyState seen, Link link, boolean isGenerated) {
    CompletionStage<AsyncResultSet> entered = directory.insertAsync(link);
    CompletionStage<AsyncResultSet> spelled =
        isGenerated ? entered : spellings.insertAsync(link, seen);
    return List.of(entered, spelled, reusable.insertAsync(link));
  }

  private boolean tryAdd(
      LinkKeyState seen, Link link, int visits, boolean isGenerated, UUID claim) {
    ExternalId.of(link).ifPresent(id -> externalIds.claim(id, link, claim, seen.head()));
    List<CompletionStage<AsyncResultSet>> before = index(seen, link, isGenerated);
    boolean added =
        write(
            link.key(),
            claim,
            seen.head(),
            Set.of(),
            Labels.counted(link, true),
            () -> {
              before.forEach(CassandraSession::await);
              return links.add(seen.withCounted(true), link, visits, claim);
            });
    if (added) {
      updateCache(link.key(), new LinkKeyState(link, claim, claim, visits, true));
    }
    return added;
  }

  /** Counts and indexes an entry's link for the {@link DataUpgrade}. Returns whether it exists. */
  boolean upgrade(LinkDirectory.Entry entry) {
    return decide(
        entry.key(),
        null,
        LinkStore.ANY_VERSION,
        false,
        _ -> false,
        (state, link) -> {
          directory.reindex(link).forEach(CassandraSession::await);
          directory.restoreLabels(link);
          reusable.reindex(link).forEach(CassandraSession::await);
          if (!state.isCounted() && !tryMarkCounted(state, link)) {
            return null;
          }
          return link.number() == entry.number();
        });
  }

  private boolean tryMarkCounted(LinkKeyState seen, Link link) {
    UUID claim = UUID.randomUUID();
    return write(
        link.key(),
        claim,
        seen.head(),
        Labels.counted(link, false),
        Labels.counted(link, true),
        () -> links.markCounted(seen, link, claim));
  }

  /**
   * Saves the next version of a link. Returns false if {@code seen} is out of date.
   *
   * @param visits the new visit count, or 0 to leave it unchanged
   */
  boolean tryReplace(LinkKeyState seen, Link link, Link next, int visits) {
    UUID claim = UUID.randomUUID();
    ExternalId.onlyOf(next, link).ifPresent(id -> externalIds.claim(id, next, claim, seen.head()));
    directory.prepare(link, next);
    reusable.prepare(link, next);
    boolean replaced =
        write(
            link.key(),
            claim,
            seen.head(),
            Labels.counted(link, seen.isCounted()),
            Labels.counted(next, seen.isCounted()),
            () ->
                followedBy(
                    () -> links.replace(seen, link, next, visits, claim),
                    () -> {
                      countRegrouping(link, next);
                      directory.settle(link, next);
                      reusable.settle(link, next);
                      ExternalId.onlyOf(link, next).ifPresent(externalIds::releaseAsync);
                    }));
    if (replaced) {
      int counted = visits == 0 ? seen.visits() : visits;
      updateCache(next.key(), new LinkKeyState(next, claim, claim, counted, seen.isCounted()));
    }
    return replaced;
  }

  private void countRegrouping(Link before, Link next) {
    if (!Labels.groups(before).equals(Labels.groups(next))
        || before.settings().isPrivate() != next.settings().isPrivate()
        || before.isCurrentCode() != next.isCurrentCode()) {
      regroupings.incrementAndGet();
    }
  }

  boolean tryRemove(LinkKeyState seen, Link link) {
    return tryRemove(seen, link, UUID.randomUUID());
  }

  boolean tryRemove(LinkKeyState seen, Link link, UUID claim) {
    if (link.isCurrentCode() && DomainRules.isPrivate(domains.current(), link)) {
      sequences.notePrivateDeletion();
    }
    boolean removed =
        write(
            link.key(),
            claim,
            seen.head(),
            Labels.counted(link, seen.isCounted()),
            Set.of(),
            () -> followedBy(() -> links.remove(seen, link, claim), () -> deleteIndexRows(link)));
    if (removed) {
      updateCache(link.key(), new LinkKeyState(null, null, claim, 0));
      visits.forget(link.number());
    }
    return removed;
  }

  /**
   * Runs a write, and then {@code step} if the write was applied. If it gets no response, the step
   * runs when the write is settled.
   */
  static boolean followedBy(BooleanSupplier write, Runnable step) {
    boolean isApplied;
    try {
      isApplied = write.getAsBoolean();
    } catch (UnconfirmedWriteException e) {
      throw e.whenApplied(step);
    }
    if (isApplied) {
      step.run();
    }
    return isApplied;
  }

  private void deleteIndexRows(Link link) {
    directory.deleteAsync(link);
    reusable.deleteAsync(link);
    spellings.deleteAsync(link);
    ExternalId.of(link).ifPresent(externalIds::releaseAsync);
  }

  /** Runs a write and updates the counts. If it is settled later, the cache is updated then. */
  private boolean write(
      LinkKey key,
      UUID claim,
      @Nullable UUID seen,
      Set<String> before,
      Set<String> after,
      BooleanSupplier write) {
    try {
      return counters.count(key, claim, seen, before, after, write);
    } catch (UnconfirmedWriteException e) {
      throw new UnconfirmedWriteException(
          e,
          e.link(),
          () -> {
            boolean isApplied = e.settle();
            long begin = cache.now();
            cache.put(key, links.readSerial(key), begin);
            return isApplied;
          });
    }
  }

  private void updateCache(LinkKey key, LinkKeyState now) {
    cache.put(key, now, cache.now());
    visits.updateCache(now);
  }

  Link next(Link link, LinkContent content) {
    return link.next(content, changed(link));
  }

  /** Returns the current time, but never a time before the link was created. */
  Instant changed(Link link) {
    Instant now = now();
    return now.isBefore(link.created()) ? link.created() : now;
  }

  Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
