package gotourl.transfer;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.link.service.UrlGuard;
import gotourl.link.url.BaseUrl;
import gotourl.transfer.ChangedLinks.Changed;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.UndoDecisions.Count;
import gotourl.transfer.UndoDecisions.Decision;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.FieldChecksums;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the changes of another job. Links that the job changed get their previous content back,
 * and links that it created are moved to the trash. Links that were changed afterwards or are
 * already restored are skipped, so an interrupted undo can be run again. Only {@link #undone} and
 * {@link #cancel} are thread-safe.
 */
final class UndoTask implements BatchSaver.Stoppable {

  interface Rows {
    void add(String code, Outcome outcome, String message, Diagnostic diagnostic);
  }

  /** Limits the links in {@link #withoutId}, which then take about 10 MB. */
  private static final int MAX_WITHOUT_ID = 65_536;

  private final LinkStore store;

  private final UrlGuard guard;
  private final UndoDecisions decisions;
  private final @Nullable JobCaller caller;
  private final boolean isDryRun;
  private final BatchSaver saver;
  private final Rows rows;
  private final Map<Count, AtomicLong> counts =
      Arrays.stream(Count.values())
          .collect(Collectors.toMap(Function.identity(), _ -> new AtomicLong()));

  /** The aliases and previous codes, which are decided in a second pass, after their links. */
  private final SeenCodes postponed = new SeenCodes();

  /** The links whose earlier external ID another link has, which this undo may yet free. */
  private final List<Changed> withoutId = new ArrayList<>();

  private boolean hasPostponed;
  private boolean isSecondPass;

  private volatile boolean isCancelled;

  /** The search in progress, so that {@link #cancel} can abort it. */
  private volatile @Nullable PendingPage pending;

  /**
   * Creates the task.
   *
   * @param caller limits the undo to the links that it may change; null for the undo of an import
   * @param savers creates a saver that records its changes, so that the undo itself can be undone
   */
  UndoTask(
      LinkStore store,
      BaseUrl base,
      UndoDecisions decisions,
      @Nullable JobCaller caller,
      boolean isDryRun,
      Function<BatchSaver.Stoppable, BatchSaver> savers,
      Rows rows) {
    this.store = store;

    this.guard = new UrlGuard(store, base, LinkFilter.ALL, false);
    this.decisions = decisions;
    this.caller = caller;
    this.isDryRun = isDryRun;
    this.rows = rows;
    this.saver = savers.apply(this);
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
    try (postponed;
        decisions) {
      links.forEach(LinkStore.MAX_EARLIER, this::throwIfCancelled, this::undo);
      retryWithoutId();
      if (hasPostponed) {
        isSecondPass = true;
        links.forEach(
            LinkStore.MAX_EARLIER,
            this::throwIfCancelled,
            batch -> undo(batch.stream().filter(this::isPostponed).toList()));
      }
    }
  }

  /** Repeats those links while that helps, because the job may have passed IDs along a chain. */
  private void retryWithoutId() throws IOException {
    for (int before = Integer.MAX_VALUE; !withoutId.isEmpty() && withoutId.size() < before; ) {
      before = withoutId.size();
      List<Changed> waiting = List.copyOf(withoutId.reversed());
      withoutId.clear();
      for (List<Changed> batch :
          waiting.stream().gather(Gatherers.windowFixed(LinkStore.MAX_EARLIER)).toList()) {
        undo(batch);
      }
    }
    withoutId.forEach(link -> reportTakenId(link.key()));
  }

  private void reportTakenId(LinkKey key) {
    report(key, Decision.left("had an external ID that another link has now"));
  }

  private boolean isPostponed(Changed changed) {
    return postponed.has(changed.key(), Long.toString(changed.number()));
  }

  private boolean tryPostpone(Changed changed, Optional<Link> now) {
    if (isSecondPass || now.map(Link::isCurrentCode).orElse(true)) {
      return false;
    }
    hasPostponed = true;
    var _ = postponed.add(changed.key(), Long.toString(changed.number()));
    return isPostponed(changed);
  }

  private List<Link> otherCodes(Link link) throws IOException {
    List<Link> codes = new ArrayList<>();
    for (LinkKey key : link.otherKeys()) {
      BlockingReads.findLatest(store, key, this::throwIfCancelled).ifPresent(codes::add);
    }
    return codes;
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
    if (caller != null) {
      caller.requireAccess();
    }
    List<Changed> retitled = new ArrayList<>();
    Map<Long, Link> asLeft = null;
    for (Changed logged : links) {
      Optional<Link> now = BlockingReads.findLatest(store, logged.key(), this::throwIfCancelled);
      if (tryPostpone(logged, now)) {
        continue;
      }
      boolean mayHaveMoreVisits =
          now.isPresent() && now.get().editedVersion() > logged.last() && pastVisits(now.get()) > 0;
      if (mayHaveMoreVisits && asLeft == null) {
        asLeft = asLeft(links);
      }
      Changed each =
          mayHaveMoreVisits
                  && asLeft != null
                  && hasOnlyMoreVisits(asLeft.get(logged.number()), now.get())
              ? logged.withLast(now.get().editedVersion())
              : logged;
      Link earlier = before.get(each.number());
      Decision decision = decide(each, earlier, now);
      if (now.isPresent() && now.get().number() == each.number()) {
        decisions.remember(each, decision, otherCodes(now.get()));
      }
      LinkContent content = decision.content();
      if (content != null && now.isPresent()) {
        warnOfTakeover(now.get(), content);
      }
      if (content == null || now.isEmpty() || isDryRun) {
        report(each.key(), decision);
        now.ifPresent(link -> warn(link, decision));
      } else {
        saver.add(
            now.get(),
            content,
            outcome -> {
              if (isTitleUpdate(now.get(), outcome)) {
                retitled.add(each);
              } else {
                settle(each, earlier, now.get(), decision, outcome);
              }
            });
      }
    }
    saver.flush();
    if (!retitled.isEmpty()) {
      undo(retitled, before); // An edit is followed by at most two title updates.
    }
  }

  /**
   * Returns the last versions that the job has saved, as far as they are stored, by link number.
   */
  private Map<Long, Link> asLeft(List<Changed> links) throws IOException {
    return byNumber(versions(links, Changed::last));
  }

  /** A later import that has only noted more past visits creates a version, but is no edit. */
  private static boolean hasOnlyMoreVisits(@Nullable Link left, Link now) {
    return left != null
        && pastVisits(left) < pastVisits(now)
        && left.content().hasSameContentAs(now.content())
        && left.otherKeys().equals(now.otherKeys());
  }

  private static int pastVisits(Link link) {
    return FieldChecksums.pastVisits(link.metadata().baseline());
  }

  /** Returns whether a save has failed only because a fetched title was saved first. */
  private static boolean isTitleUpdate(Link read, Replaced outcome) {
    return outcome instanceof Stale(Link now)
        && now.version() > read.version()
        && now.editedVersion() == read.editedVersion();
  }

  private Decision decide(Changed changed, @Nullable Link before, Optional<Link> now) {
    if (caller == null || now.filter(caller.links()::mayChange).isPresent()) {
      return isSecondPass
          ? decisions.ofOtherCode(changed, before, now)
          : decisions.of(changed, before, now);
    }
    // A hidden link must look like a deleted one.
    return now.filter(caller.links()::canAccess).isPresent()
        ? Decision.left("belongs to an owner whose links you cannot change")
        : decisions.of(changed, before, Optional.empty());
  }

  @Override
  public void throwIfCancelled() {
    if (isCancelled) {
      throw stopped("the job was cancelled");
    }
  }

  /**
   * Returns each changed link's version from before the job, by link number. Returns empty if the
   * versions are too large for one query, in which case the caller splits the batch.
   */
  private Optional<Map<Long, Link>> before(List<Changed> links) throws IOException {
    List<Changed> replaced = links.stream().filter(each -> !each.isNew()).toList();
    if (replaced.isEmpty()) {
      return Optional.of(Map.of());
    }
    return Optional.of(versions(replaced, each -> each.first() - 1))
        .filter(page -> !page.hasReached(LinkStore.MAX_VERSIONS_BYTES))
        .map(UndoTask::byNumber);
  }

  private LinkStore.Page versions(List<Changed> links, ToIntFunction<Changed> version)
      throws IOException {
    Map<LinkKey, Integer> wanted = new HashMap<>();
    links.forEach(each -> wanted.put(each.key(), version.applyAsInt(each)));
    try {
      return BlockingReads.page(() -> search(wanted));
    } catch (IOException e) {
      throwIfCancelled();
      throw e;
    }
  }

  private static Map<Long, Link> byNumber(LinkStore.Page page) {
    Map<Long, Link> versions = new HashMap<>();
    page.links().forEach(link -> versions.put(link.number(), link));
    return versions;
  }

  private PendingPage search(Map<LinkKey, Integer> wanted) {
    PendingPage search = store.earlier(wanted);
    pending = search;
    if (isCancelled) {
      search.cancel(true);
    }
    return search;
  }

  private void settle(
      Changed changed, @Nullable Link before, Link read, Decision decision, Replaced outcome) {
    switch (outcome) {
      case LinkStore.Saved(Link link) -> {
        report(link.key(), decision);
        warn(read, decision);
      }
      case Stale(Link now) -> report(read.key(), decide(changed, before, Optional.of(now)));
      case LinkStore.ExternalIdTaken _ when !isSecondPass && withoutId.size() < MAX_WITHOUT_ID ->
          withoutId.add(changed);
      case LinkStore.ExternalIdTaken _ -> reportTakenId(read.key());
      case Missing _ -> report(read.key(), decide(changed, before, Optional.empty()));
      case Unsaved unsaved ->
          report(read.key(), Decision.left("cannot be changed: " + unsaved.cause().message()));
    }
  }

  private void report(LinkKey key, Decision decision) {
    counter(decision.count()).incrementAndGet();
    Outcome outcome =
        switch (decision.count()) {
          case BINNED, RESTORED -> Outcome.REPLACED;
          case UNCHANGED -> Outcome.SAME;
          case LEFT -> Outcome.TAKEN;
        };
    rows.add(
        key.code(),
        outcome,
        named(store.domains(), key) + " " + decision.message(),
        Diagnostic.NONE);
  }

  private void warnOfTakeover(Link link, LinkContent content) {
    guard
        .ofReplacing(link, content, other -> !other.target().equals(content.target()))
        .map(TakeoverNote::of)
        .ifPresent(note ->
            rows.add(link.key().code(), Outcome.WARNING, note.message(), note.diagnostic()));
  }

  private void warn(Link link, Decision decision) {
    LinkContent restored = decision.content();
    if (restored != null) {
      new AccessComparison(store)
          .ofReplacing(link, restored.settings())
          .forEach(each ->
              rows.add(link.key().code(), Outcome.WARNING, each.message(), each.diagnostic()));
    }
  }

  /** Returns how a report names a link. */
  static String named(Domains domains, LinkKey key) {
    String code = QuotedText.code(key.code());
    return domains
        .current()
        .of(key.domain())
        .filter(domain -> !domain.isDefault())
        .map(domain -> code + " on " + QuotedText.of(domain.name()))
        .orElse(code);
  }

  @Override
  public TransferException stopped(String why) {
    return new TransferException(
        why + "; so far " + undone().summary() + "; run the undo again to continue");
  }
}
