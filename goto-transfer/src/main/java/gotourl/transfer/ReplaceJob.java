package gotourl.transfer;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.service.LinkReplacement;
import gotourl.link.service.LinkReplacement.Change;
import gotourl.link.service.LinkReplacement.Refusal;
import gotourl.owner.Owner;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The background job that finds and replaces in targets, one page of links at a time. Each link is
 * saved only if it still has the version that was read.
 */
final class ReplaceJob implements Jobs.Work, BatchSaver.Stoppable {

  /** How often a link is saved again after concurrent edits of its other fields. */
  private static final int MAX_ATTEMPTS = 8;

  private static final String INEXACT_SEARCH =
      "the search covered older links only by code, tag and the beginnings of words, so some may be missing";

  private final JobStore store;
  private final Transfer transfer;
  private final LinkReplacement replacement;
  private final JobCaller caller;
  private final boolean allRows;
  private final AtomicLong searched = new AtomicLong();
  private final AtomicLong replaced = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private volatile boolean isCancelled;
  private volatile @Nullable PendingPage pending;

  ReplaceJob(
      JobStore store,
      Transfer transfer,
      LinkReplacement replacement,
      JobCaller caller,
      boolean allRows) {
    this.store = store;
    this.transfer = transfer;
    this.replacement = replacement;
    this.caller = caller;
    this.allRows = allRows;
  }

  /** Runs the job, and returns a note on its result. */
  String run(Job job) throws IOException {
    try (JobReport report =
            new JobReport(store.beginReport(job.id()), allRows, JobReport.MAX_BYTES);
        UndoLog changes = store.beginUndoLog(job.id(), job.begun(), transfer.nextNumber())) {
      BatchSaver saver = transfer.saver(caller, changes, this);
      boolean isExact = true;
      for (var at = Optional.of(Cursor.start(Order.NEWEST)); at.isPresent(); ) {
        Page page = read(at.get());
        new Batch(saver, report, job.begun()).run(page.links());
        searched.addAndGet(page.links().size());
        isExact &= page.isSearchExact();
        at = page.next();
      }
      return isExact ? "" : INEXACT_SEARCH;
    }
  }

  private Page read(Cursor from) throws IOException {
    Page page =
        BlockingReads.page(() -> {
          throwIfCancelled();
          PendingPage search = replacement.list(from);
          pending = search;
          return search;
        });
    throwIfCancelled();
    caller.requireAccess();
    return page;
  }

  /** Changes the links of one page. */
  private final class Batch {
    private final BatchSaver saver;
    private final JobReport report;
    private final Instant begun;
    private final List<Link> conflicts = new ArrayList<>();

    Batch(BatchSaver saver, JobReport report, Instant begun) {
      this.saver = saver;
      this.report = report;
      this.begun = begun;
    }

    void run(List<Link> page) {
      List<Link> links = page;
      for (int attempt = 0; attempt < MAX_ATTEMPTS && !links.isEmpty(); attempt++) {
        links.forEach(this::change);
        saver.flush();
        links = List.copyOf(conflicts);
        conflicts.clear();
      }
      links.forEach(link -> refuse(link, "other requests keep changing it", Diagnostic.NONE));
    }

    private void change(Link link) {
      if (isRenamed(link)) {
        refuseAsEdited(link);
        return;
      }
      switch (replacement.match(link).orElse(null)) {
        case null -> {}
        case Refusal refusal ->
            refuse(
                link,
                QuotedText.of(refusal.after()) + " is not allowed: " + refusal.reason(),
                Diagnostic.Code.INVALID_URL.of(refusal.after()));
        case Change change ->
            saver.add(
                link,
                change.content().withAuthor(caller.author()),
                outcome -> settle(change, outcome));
      }
    }

    /**
     * Returns whether a matching link may have been renamed during the job. It then has a new
     * number, under which the listing can miss it or return it a second time.
     */
    private boolean isRenamed(Link link) {
      return link.mayBeRenamed()
          && link.changed().isAfter(begun)
          && caller.links().mayChange(link)
          && LinkReplacement.urlsOf(link).stream()
              .anyMatch(url -> !replacement.urls().apply(url).equals(url));
    }

    private void settle(Change change, LinkStore.Replaced outcome) {
      Link link = change.link();
      switch (outcome) {
        case LinkStore.Saved _ -> {
          replaced.incrementAndGet();
          if (allRows) {
            String urls = QuotedText.of(change.before()) + " to " + QuotedText.of(change.after());
            add(link, Outcome.REPLACED, "changes from " + urls, Diagnostic.NONE);
          }
        }
        // New URLs may already contain the replacement, which must not be applied twice.
        case LinkStore.Stale(Link now) when hasSameUrls(now, link) -> conflicts.add(now);
        case LinkStore.Stale _, LinkStore.Missing _, LinkStore.ExternalIdTaken _ ->
            refuseAsEdited(link);
        case LinkStore.Unsaved unsaved -> refuse(link, unsaved.message(), Diagnostic.NONE);
      }
    }

    private boolean hasSameUrls(Link now, Link read) {
      return now.isCurrentCode()
          && replacement.selection().passes(now)
          && LinkReplacement.urlsOf(now).equals(LinkReplacement.urlsOf(read));
    }

    private void refuseAsEdited(Link link) {
      refuse(link, "it was edited, renamed or deleted while the job ran", Diagnostic.NONE);
    }

    private void refuse(Link link, String reason, Diagnostic diagnostic) {
      refused.incrementAndGet();
      add(link, Outcome.REFUSED, "is skipped: " + reason, diagnostic);
    }

    private void add(Link link, Outcome outcome, String message, Diagnostic diagnostic) {
      String name = UndoTask.named(caller.links().domains(), link.key());
      report.add(link.key().code(), outcome, name + " " + message, diagnostic);
    }
  }

  @Override
  public void throwIfCancelled() {
    if (isCancelled) {
      throw stopped("the job was cancelled");
    }
  }

  @Override
  public TransferException stopped(String why) {
    return new TransferException(why + "; the changes made so far are kept");
  }

  @Override
  public Report report() {
    return new Report(0, 0, replaced.get(), 0, 0, refused.get());
  }

  @Override
  public long done() {
    return searched.get();
  }

  @Override
  public boolean isReplacement() {
    return true;
  }

  @Override
  public boolean isByAdmin() {
    return caller.isAdmin();
  }

  @Override
  public Set<Owner> owners() {
    return caller.owners();
  }

  @Override
  public Set<String> domains() {
    return caller.domains();
  }

  @Override
  public void cancel() {
    isCancelled = true;
    PendingPage search = pending;
    if (search != null) {
      search.cancel(true);
    }
  }
}
