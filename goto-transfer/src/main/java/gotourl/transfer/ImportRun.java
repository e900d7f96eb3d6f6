package gotourl.transfer;

import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.audit.AuditEvent;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.field.LinkField;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousDateException;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.InvalidTextException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Imports one source, row by row. Runs on one thread; {@link #report} and {@link #cancel} are
 * thread-safe.
 */
final class ImportRun implements CodeImport.Saver {

  private final LinkStore store;
  private final ImportOptions options;
  private final ImportDomains domains;
  private final LinkValidator validator;
  private final ConflictResolver conflicts;
  private final ImportPipeline pipeline;
  private final ServerStateImport serverState;
  private final ImportAudit audit;
  private final ClickImporter clicks;
  private final CodeImport codes;
  private final AliasImport aliases;
  private final DeletedRowFilter deleted;
  private final ChainedLinks chains;
  private final OwnRows ownRows;
  private final SheetRows sheetRows;
  private final MissingLinks missing = new MissingLinks();

  /** Null unless this is an update, so that other imports need no lookups. */
  private final @Nullable RowMatcher matcher;

  /** Validates the links that {@link #chains} checks for loops. */
  private final LinkValidator chainValidator;

  private final OwnerMapping owners;
  private final RedirectChanges changes;
  private final int author;

  /** What must be closed when the import ends. */
  private final Closeable owned;

  /** Link numbers below this value do not need to be checked against the store's next number. */
  private long numbersEnd;

  private volatile boolean isCancelled;
  private boolean isTruncated;
  private boolean isComplete = true;

  /**
   * The {@code author} is the credential that runs the import, or {@link LinkContent#NO_AUTHOR}.
   */
  ImportRun(
      LinkStore store,
      UrlPolicy policy,
      ImportOptions options,
      ImportDomains domains,
      LinkValidator validator,
      ConflictResolver conflicts,
      ImportPipeline pipeline,
      ServerStateImport serverState,
      ImportAudit audit,
      ClickImporter clicks,
      OwnerMapping owners,
      RedirectChanges changes,
      int author,
      Closeable owned) {
    this.owned = owned;
    this.store = store;
    this.options = options;
    this.domains = domains;
    this.validator = validator;
    this.conflicts = conflicts;
    this.pipeline = pipeline;
    this.serverState = serverState;
    this.audit = audit;
    this.clicks = clicks;
    this.owners = owners;
    this.changes = changes;
    this.author = author;
    this.chainValidator = validator.allowingChains();
    this.codes = new CodeImport(store, conflicts, pipeline, this);
    this.aliases = new AliasImport(chainValidator, codes, pipeline);
    this.ownRows = new OwnRows(domains, codes, options.onConflict());
    this.sheetRows = new SheetRows(store, domains, codes, options.onConflict());
    this.deleted = new DeletedRowFilter(store, domains, codes, aliases, pipeline, clicks);
    this.chains = new ChainedLinks(store, policy, domains, pipeline);
    this.matcher =
        options.onConflict() == ImportOptions.OnConflict.UPDATE
            ? new RowMatcher(store, domains, codes, deleted, pipeline, missing)
            : null;
  }

  void cancel() {
    isCancelled = true;
  }

  /** Returns the row and click counts so far. Thread-safe. */
  Report report() {
    return pipeline.report();
  }

  Report run(Source source) throws IOException {
    try (owned;
        clicks;
        conflicts;
        codes;
        aliases;
        deleted;
        pipeline) {
      try {
        return runAll(source);
      } catch (UnreachableException outage) {
        throw pipeline.stopped(LinkStore.Unsaved.unreachable(outage).message());
      }
    } finally {
      audit.finish(); // A stopped import may have stored some events.
    }
  }

  private Report runAll(Source source) throws IOException {
    RowPosition last = null;
    try {
      for (Row row = source.next(); row != null; row = source.next()) {
        if (isCancelled) {
          throw pipeline.stopped(row.position(), "the job was cancelled");
        }
        Row based = sheetRows.withBase(row);
        take(based instanceof Row.Unreadable refused ? ownRows.complete(refused) : based);
        last = row.position();
      }
    } catch (IOException e) {
      if (e instanceof AmbiguousColumnsException ambiguous) {
        ambiguous.report().forEach(this::take);
      } else if (e instanceof AmbiguousDateException ambiguous) {
        take(ambiguous.example());
      } else if (e instanceof InvalidTextException invalid) {
        take(invalid.example());
      }
      isComplete = false;
      saveWaiting(true);
      end();
      throw e;
    }
    saveWaiting(isTruncated);
    aliases.addMissing();
    owners.warnOfUnknown(pipeline);
    end();
    if (isComplete && last != null) {
      RowPosition place = last;
      missing.warning(store, this::requireNotCancelled).ifPresent(it -> pipeline.warn(place, it));
      pipeline.settleAll();
    }
    return pipeline.report();
  }

  private void requireNotCancelled() {
    if (isCancelled) {
      throw pipeline.stopped("the job was cancelled");
    }
  }

  private void saveWaiting(boolean endedEarly) {
    serverState.finish();
    chains.finish();
    if (matcher != null) {
      matcher.finish(isComplete);
    }
    codes.finish(endedEarly);
  }

  /** Saves the rows and clicks read so far, even if reading the source failed. */
  private void end() {
    audit.finish();
    changes.finish();
    domains.finishReport();
    pipeline.settleAll();
    clicks.finish(() -> isCancelled);
  }

  private void take(Row row) {
    boolean isChanged = changes.take(row);
    switch (row) {
      case Row.Unreadable(RowPosition place, String reason, Diagnostic diagnostic, var link) -> {
        isTruncated |= diagnostic.equals(Diagnostic.Code.FILE_TRUNCATED.of());
        isComplete &= !isTruncated;
        pipeline.refuse(place, reason, diagnostic);
        link.ifPresent(known -> checkRefused(place, known));
      }
      case Row.Warning warning when warning.changesPaths() -> changes.count(warning);
      case Row.Warning(RowPosition place, String message, Diagnostic diagnostic) -> {
        isComplete &=
            diagnostic.code() != Diagnostic.Code.PARTIAL_LIST
                && diagnostic.code() != Diagnostic.Code.FILE_TRUNCATED;
        pipeline.warn(place, message, diagnostic);
      }
      case Row.Changed _ -> {}
      case Row.Read read -> {
        if (!domains.trySkipAlias(read.position(), read.link())) {
          validate(read, isChanged);
        }
      }
      case Row.OfClick(RowPosition place, SourceClick click) -> clicks.take(place, click);
      case Row.UnreadableClick(RowPosition place, String reason) ->
          pipeline.refuseClicks(place, "", 1, reason, Diagnostic.NONE);
      case Row.OfDomain(RowPosition place, SourceDomain domain) ->
          domains.take(place, domain, pipeline);
      case Row.OfDocument(RowPosition place, String name, String body) ->
          serverState.document(place, name, body);
      case Row.OfTag(RowPosition place, String name) -> serverState.tag(place, name);
      case Row.OfStore(RowPosition place, boolean foldsCase) -> compare(place, foldsCase);
      case Row.OfGenerator(RowPosition place, Generator generator, int nextSecret) ->
          serverState.generator(place, generator, nextSecret);
      case Row.OfCredential(RowPosition place, StoredCredential credential) ->
          serverState.credential(place, credential);
      case Row.OfUser(RowPosition place, User user) -> serverState.user(place, user);
      case Row.OfAuthor(RowPosition _, int number, Instant created) ->
          serverState.users().recognize(number, created);
      case Row.OfAuditEvent(RowPosition place, AuditEvent event) -> audit.add(place, event);
      case Row.OfEnd(RowPosition _, long nextNumber) -> {
        pipeline.settleAll();
        if (nextNumber > store.nextNumber()) {
          skipNumbersBefore(nextNumber);
        }
      }
    }
  }

  private void validate(Row.Read row, boolean isChanged) {
    RowPosition place = row.position();
    SourceLink repaired =
        validator.repair(
            ownRows.withExportedCodes(withLocalOwner(row)),
            (message, diagnostic) ->
                pipeline.warn(
                    place, QuotedText.code(row.link().code()) + ": " + message, diagnostic));
    SourceLink link = domains.begin(place, options.site().resolve(repaired));
    Consumer<LinkValidator.Valid> save =
        valid -> {
          var own = (isChanged ? valid.asChanged() : valid).by(author(valid.content().author()));
          if (matcher != null) {
            matcher.save(place, link, own);
          } else if (!sheetRows.isAdded(link) || !deleted.trySkipAdded(place, link, own)) {
            aliases.save(place, link, own);
          }
        };
    switch (validator.validate(link)) {
      case LinkValidator.Valid valid -> save.accept(valid);
      case LinkValidator.Invalid(String reason, Diagnostic diagnostic, boolean mayBeChain) -> {
        Runnable refuse =
            () -> {
              pipeline.add(place, link.code(), new Done(Outcome.REFUSED, reason, diagnostic), null);
              checkRefused(place, link);
            };
        if (mayBeChain && chainValidator.validate(link) instanceof LinkValidator.Valid chained) {
          chains.add(chained, () -> save.accept(chained), refuse);
        } else {
          refuse.run();
        }
      }
    }
  }

  /** Warns if a refused row has restrictions that the active link under its code lacks. */
  private void checkRefused(RowPosition place, SourceLink row) {
    if (matcher != null) {
      matcher.refuse(row);
    }
    if (row.settings().equals(LinkSettings.NONE) || !row.settings().isCurrentCode()) {
      return;
    }
    domains
        .key(row.domain(), row.code())
        .flatMap(codes::find)
        .filter(holder ->
            LinkState.of(
                    holder.visitedSettings(store.domains().current()), 0, Instant.now(), _ -> 0)
                == LinkState.ACTIVE)
        .map(holder -> new AccessComparison(store).ofKeeping(holder.record(), row.settings()))
        .ifPresent(warnings -> warnings.forEach(warning -> pipeline.warn(place, warning)));
  }

  private SourceLink withLocalOwner(Row.Read row) {
    SourceLink link = row.link();
    // An unknown owner is ignored, and so does not remove the link's.
    return link.ownerName().isEmpty()
        ? link
        : link.withOwner(owners.find(row.position(), link.ownerName()))
            .withStated(link.stated().without(LinkField.OWNER));
  }

  @Override
  public void save(LinkRow whole) {
    LinkRow row = whole.with(clicks.subtract(whole.link()));
    domains.report(row.place(), row.link());
    Optional<Done> repeated = conflicts.repeated(row.link());
    if (repeated.isPresent()) {
      pipeline.addRepeated(row, repeated.get());
    } else {
      makeRoomForNumber(row.link().origin().number());
      pipeline.save(row);
    }
  }

  @Override
  public Runnable reserve(LinkRow row) {
    domains.report(row.place(), row.link());
    makeRoomForNumber(row.link().origin().number());
    Runnable report = pipeline.reserve(row);
    return () -> {
      var _ = conflicts.repeated(row.link());
      report.run();
    };
  }

  /**
   * Returns the author from the source if this server knows that author. Otherwise, returns the
   * credential that runs the import.
   */
  private int author(int there) {
    int here = serverState.author(there);
    return here == LinkContent.NO_AUTHOR ? author : here;
  }

  /**
   * Ensures that an imported link can keep its link number. The store only accepts numbers slightly
   * above its counter, so this advances the counter if the gap is larger.
   */
  private void makeRoomForNumber(long number) {
    if (number < numbersEnd || number == ImportOrigin.NO_NUMBER) {
      return;
    }
    pipeline.settleAll();
    long next = store.nextNumber();
    if (number - next >= LinkStore.MAX_NUMBERS_AHEAD) {
      skipNumbersBefore(number);
      next = store.nextNumber();
    }
    numbersEnd = next + LinkStore.MAX_NUMBERS_AHEAD;
  }

  private void skipNumbersBefore(long number) {
    if (pipeline.saveItem(() -> store.claim(LinkStore.NUMBERS, number - 1, 1))
        instanceof Unsaved unsaved) {
      throw pipeline.stopped(unsaved.message());
    }
  }

  /**
   * Stops the import if the source and the store differ in case sensitivity. Otherwise, distinct
   * codes could collapse into one link, or URLs that worked could stop matching.
   */
  private void compare(RowPosition place, boolean foldsCase) {
    if (foldsCase != store.domain().foldsCase()) {
      throw pipeline.stopped(
          place
              + ": the export has "
              + (foldsCase ? "case-insensitive" : "case-sensitive")
              + " codes, but this server does not; create the data directory "
              + (foldsCase ? "with -case-insensitive" : "without -case-insensitive"));
    }
  }
}
