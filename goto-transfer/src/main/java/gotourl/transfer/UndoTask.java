package gotourl.transfer;

import gotourl.concurrent.Retry;
import gotourl.link.AliasCopies;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.transfer.ChangedLinks.Changed;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.UndoDecisions.Count;
import gotourl.transfer.UndoDecisions.Decision;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the changes of another job. Links that the job changed get their previous content back,
 * and links that it created are moved to the trash. Links that were changed afterwards or are
 * already restored are skipped, so an interrupted undo can be run again. Only {@link #undone} and
 * {@link #cancel} are thread-safe.
 */
final class UndoTask {

  interface Rows {
    void add(String code, Outcome outcome, String message, Diagnostic diagnostic);
  }

  /** A link that is being saved, with the version that the decision was based on. */
  private static final class Saving {
    private final Changed changed;
    private final @Nullable Link before;
    private final Decision decision;
    private final LinkContent content;
    private final Link link;
    private CompletableFuture<Replaced> outcome = new CompletableFuture<>();

    Saving(
        Changed changed, @Nullable Link before, Decision decision, LinkContent content, Link link) {
      this.changed = changed;
      this.before = before;
      this.decision = decision;
      this.content = content;
      this.link = link;
    }

    void begin(LinkStore store) {
      outcome = store.replace(link.key(), link.version(), content).toCompletableFuture();
    }

    /** Saves the link again, unless the failed attempt succeeded after all or still might have. */
    void retry(LinkStore store, Unsaved failed) {
      if (failed.write().isEmpty()) {
        begin(store);
      } else {
        outcome =
            failed.<Replaced>settle(LinkStore.Saved::new, still -> still).toCompletableFuture();
      }
    }
  }

  private final LinkStore store;
  private final UndoDecisions decisions;
  private final Retry retry;
  private final boolean isDryRun;
  private final ChangeListener changes;
  private final Rows rows;
  private final Map<Count, AtomicLong> counts =
      Arrays.stream(Count.values())
          .collect(Collectors.toMap(Function.identity(), _ -> new AtomicLong()));
  private volatile boolean isCancelled;

  /** The search in progress, so that {@link #cancel} can abort it. */
  private volatile @Nullable PendingPage pending;

  /**
   * The {@code changes} listener records the links that this task saves, so that the undo itself
   * can be undone.
   */
  UndoTask(
      LinkStore store,
      UndoDecisions decisions,
      Retry retry,
      boolean isDryRun,
      ChangeListener changes,
      Rows rows) {
    this.store = store;
    this.decisions = decisions;
    this.retry = retry;
    this.isDryRun = isDryRun;
    this.changes = changes;
    this.rows = rows;
  }

  UndoReport undone() {
    return new UndoReport(
        counter(Count.BINNED).get(),
        counter(Count.RESTORED).get(),
        counter(Count.UNCHANGED).get(),
        counter(Count.LEFT).get());
  }

  private AtomicLong counter(Count count) {
    return Objects.requireNonNull(counts.get(count));
  }

  /** Cancels the undo, which makes {@link #run} throw. Thread-safe. */
  void cancel() {
    isCancelled = true;
    PendingPage search = pending;
    if (search != null) {
      search.cancel(true);
    }
  }

  /**
   * Undoes all changes.
   *
   * @throws TransferException if the undo was cancelled, or if the store keeps failing to save
   */
  void run(ChangedLinks links) throws IOException {
    links.forEach(LinkStore.MAX_EARLIER, this::throwIfCancelled, this::undo);
  }

  private void undo(List<Changed> links) throws IOException {
    Optional<Map<Long, Link>> before = before(links);
    if (before.isPresent()) {
      undo(links, before.get());
    } else {
      undo(links.subList(0, links.size() / 2));
      undo(links.subList(links.size() / 2, links.size()));
    }
  }

  private void undo(List<Changed> links, Map<Long, Link> before) throws IOException {
    List<Saving> savings = new ArrayList<>();
    int bytes = 0;
    for (Changed each : links) {
      Optional<Link> now = BlockingReads.findLatest(store, each.key(), this::throwIfCancelled);
      Link earlier = before.get(each.number());
      Decision decision = decisions.of(each, earlier, now);
      if (decision.content() == null || now.isEmpty() || isDryRun) {
        report(each.key(), decision);
        now.ifPresent(link -> warnIfMorePublic(link, decision));
      } else {
        savings.add(new Saving(each, earlier, decision, decision.content(), now.get()));
        bytes += decision.content().footprint() + now.get().footprint();
      }
      if (bytes >= ImportPipeline.MAX_BYTES) {
        save(savings);
        savings.clear();
        bytes = 0;
      }
    }
    save(savings);
  }

  private void throwIfCancelled() {
    if (isCancelled) {
      throw stopped("the job was cancelled");
    }
  }

  /**
   * Returns each changed link's version from before the job, by link number. Returns empty if the
   * versions are too large for one query, in which case the caller splits the batch.
   */
  private Optional<Map<Long, Link>> before(List<Changed> links) throws IOException {
    Map<LinkKey, Integer> wanted = new HashMap<>();
    for (Changed each : links) {
      if (!each.isNew()) {
        wanted.put(each.key(), each.first() - 1);
      }
    }
    Map<Long, Link> before = new HashMap<>();
    if (wanted.isEmpty()) {
      return Optional.of(before);
    }
    try {
      LinkStore.Page page = BlockingReads.page(() -> search(wanted));
      if (page.hasReached(LinkStore.MAX_VERSIONS_BYTES)) {
        return Optional.empty();
      }
      page.links().forEach(link -> before.put(link.number(), link));
    } catch (IOException e) {
      throwIfCancelled();
      throw e;
    }
    return Optional.of(before);
  }

  private PendingPage search(Map<LinkKey, Integer> wanted) {
    PendingPage search = store.earlier(wanted);
    pending = search;
    if (isCancelled) {
      search.cancel(true);
    }
    return search;
  }

  private void save(List<Saving> savings) {
    savings.forEach(each -> changes.announce(each.link.key(), each.content.target()));
    changes.flush();
    savings.forEach(each -> each.begin(store));
    for (Saving each : savings) {
      settle(each, savings);
    }
  }

  private void settle(Saving saving, List<Saving> all) {
    Replaced outcome =
        retry.repeat(
            saving.outcome.join(),
            _ -> {
              tryAgain(all);
              return saving.outcome.join();
            },
            (last, _) -> delay(last));
    switch (outcome) {
      case LinkStore.Saved(Link link) -> {
        changes.settled(Outcome.REPLACED, link);
        new AliasCopies(store, store).follow(saving.link, link).toCompletableFuture().join();
        report(link.key(), saving.decision);
        warnIfMorePublic(saving.link, saving.decision);
      }
      case Stale(Link now) ->
          leave(saving, decisions.of(saving.changed, saving.before, Optional.of(now)));
      case Missing _ ->
          leave(saving, decisions.of(saving.changed, saving.before, Optional.empty()));
      case Unsaved unsaved when isRetryable(unsaved) -> throw stopped(unsaved.message());
      case Unsaved unsaved ->
          leave(saving, Decision.left("cannot be changed: " + unsaved.cause().message()));
    }
  }

  private @Nullable Duration delay(Replaced outcome) {
    if (outcome instanceof Unsaved unsaved && isRetryable(unsaved)) {
      throwIfCancelled();
      return SaveRetry.delay(unsaved);
    }
    return null;
  }

  private void tryAgain(List<Saving> all) {
    for (Saving each : all) {
      if (each.outcome.join() instanceof Unsaved failed && isRetryable(failed)) {
        each.retry(store, failed);
      }
    }
  }

  private static boolean isRetryable(Unsaved unsaved) {
    return switch (unsaved.cause()) {
      case QUEUE_FULL, DISK, UNREACHABLE, UNCONFIRMED, CONFLICTS, CLOSED -> true;
      case DAMAGE, NEWER_VERSION, RETRY_KEYS_FULL, DOMAIN, DOUBLE_REMOVAL, TOO_MANY_TAGS -> false;
    };
  }

  private void leave(Saving saving, Decision decision) {
    changes.settled(Outcome.TAKEN, null);
    report(saving.link.key(), decision);
  }

  private void report(LinkKey key, Decision decision) {
    counter(decision.count()).incrementAndGet();
    Outcome outcome =
        switch (decision.count()) {
          case BINNED, RESTORED -> Outcome.REPLACED;
          case UNCHANGED -> Outcome.SAME;
          case LEFT -> Outcome.TAKEN;
        };
    rows.add(key.code(), outcome, named(key) + " " + decision.message(), Diagnostic.NONE);
  }

  private void warnIfMorePublic(Link link, Decision decision) {
    LinkContent restored = decision.content();
    if (restored != null) {
      new AccessComparison(store)
          .ofReplacing(link, restored.settings())
          .join()
          .forEach(each ->
              rows.add(link.key().code(), Outcome.WARNING, each.message(), each.diagnostic()));
    }
  }

  private String named(LinkKey key) {
    String code = QuotedText.code(key.code());
    return store
        .domains()
        .current()
        .of(key.domain())
        .filter(domain -> !domain.isDefault())
        .map(domain -> code + " on " + QuotedText.of(domain.name()))
        .orElse(code);
  }

  private TransferException stopped(String why) {
    return new TransferException(
        why + "; so far " + undone().summary() + "; run the undo again to continue");
  }
}
