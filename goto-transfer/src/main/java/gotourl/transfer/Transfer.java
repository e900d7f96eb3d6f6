package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.audit.AuditTrail;
import gotourl.click.ClickStore;
import gotourl.concurrent.Retry.Pause;
import gotourl.io.TemporaryFile;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.DomainWarnings;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.dryrun.OverlayStore;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.RowReport;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

public final class Transfer {

  private static final int DEFAULT_STATUS = 302;

  private final LinkStore store;
  private final CredentialStore credentials;
  private final UrlPolicy policy;
  private final BaseUrl base;
  private final int redirectStatus;
  private final Pause pause;
  private final KnownPlaces places;

  /** The click store, or empty if clicks are not imported or exported. */
  private final Optional<ClickStore> clicks;

  /** The audit log and the actor, or empty if nothing is recorded. */
  private final Optional<AuditTrail> audit;

  public Transfer(LinkStore store, CredentialStore credentials, UrlPolicy policy, BaseUrl base) {
    this(store, credentials, policy, base, Thread::sleep);
  }

  /** Uses {@code redirectStatus} for links that do not set their own status. */
  public Transfer(
      LinkStore store,
      CredentialStore credentials,
      UrlPolicy policy,
      BaseUrl base,
      int redirectStatus) {
    this(
        store,
        credentials,
        policy,
        base,
        redirectStatus,
        Thread::sleep,
        Optional.empty(),
        Optional.empty(),
        KnownPlaces.ALL);
  }

  public Transfer(
      LinkStore store, CredentialStore credentials, UrlPolicy policy, BaseUrl base, Pause pause) {
    this(
        store,
        credentials,
        policy,
        base,
        DEFAULT_STATUS,
        pause,
        Optional.empty(),
        Optional.empty(),
        KnownPlaces.ALL);
  }

  private Transfer(
      LinkStore store,
      CredentialStore credentials,
      UrlPolicy policy,
      BaseUrl base,
      int redirectStatus,
      Pause pause,
      Optional<ClickStore> clicks,
      Optional<AuditTrail> audit,
      KnownPlaces places) {
    this.places = places;
    this.store = store;
    this.credentials = credentials;
    this.policy = policy;
    this.base = base;
    this.redirectStatus = redirectStatus;
    this.pause = pause;
    this.clicks = clicks;
    this.audit = audit;
  }

  public Transfer withClicks(ClickStore store) {
    return new Transfer(
        this.store,
        credentials,
        policy,
        base,
        redirectStatus,
        pause,
        Optional.of(store),
        audit,
        places);
  }

  /** Returns a transfer that records its actions, and also exports and imports the audit log. */
  public Transfer withAudit(AuditTrail trail) {
    return new Transfer(
        store,
        credentials,
        policy,
        base,
        redirectStatus,
        pause,
        clicks,
        Optional.of(trail),
        places);
  }

  /** Returns a transfer whose imports warn of rules that need to know more than this. */
  public Transfer withPlaces(KnownPlaces known) {
    return new Transfer(
        store, credentials, policy, base, redirectStatus, pause, clicks, audit, known);
  }

  /**
   * Creates an import, which the caller then runs.
   *
   * @param name the name of the source in messages
   * @param reports receives the outcome of each row in source order, on the thread that runs the
   *     import
   */
  public ImportTask importing(String name, ImportOptions options, Consumer<RowReport> reports) {
    return importing(
        name, options, reports, LinkContent.NO_AUTHOR, ChangeListener.UNRECORDED, Instant.now());
  }

  /**
   * Creates an import that is run by the credential {@code author}, and notifies {@code changes} of
   * each link that it creates or changes. The report counts the links that redirect at {@code now}.
   */
  ImportTask importing(
      String name,
      ImportOptions options,
      Consumer<RowReport> reports,
      int author,
      ChangeListener changes,
      Instant now) {
    List<String> hosts =
        store.domains().current().all().stream()
            .map(domain -> domain.isDefault() ? base.host() : domain.name())
            .toList();
    return new ImportTask(
        name,
        clicks.isPresent() ? options : options.withoutClicks(),
        (own, choice) ->
            own.dryRun()
                ? onOverlay(own, choice, reports, author, now)
                : run(own, choice, reports, author, changes, now, () -> {}),
        pause,
        new OwnUrls(hosts, base.path()));
  }

  /** Returns the next link number, which is higher than any used so far. */
  long nextNumber() {
    return store.nextNumber();
  }

  ChangedLinks changed(UndoLogReader log) {
    return new ChangedLinks(log, store, ChangedLinks.PART_LINKS);
  }

  /** Creates a task that undoes the given job. The caller then runs it. */
  UndoTask undoing(
      long job,
      int author,
      @Nullable JobCaller caller,
      boolean isDryRun,
      ChangeListener changes,
      UndoTask.Rows rows) {
    UndoDecisions decisions = new UndoDecisions(policy, store.domains(), job, author);
    return new UndoTask(
        store, base, decisions, caller, isDryRun, task -> saver(caller, changes, task), rows);
  }

  /** Returns a saver for a caller's edits. Without a caller, they have no webhook events. */
  BatchSaver saver(@Nullable JobCaller caller, ChangeListener changes, BatchSaver.Stoppable job) {
    BatchSaver.Writer writer =
        caller == null
            ? new LinkWriter(store, store)::revert
            : caller.links().changes()::saveInBulk;
    return new BatchSaver(writer, SaveRetry.with(pause), changes, job);
  }

  /** Returns a store for a dry run, which the caller must close. */
  public OverlayStore overlay() {
    return new OverlayStore(store, TemporaryFile.defaultDirectory());
  }

  /** Prepares a dry run, which is the real import on a store whose writes are thrown away. */
  private ImportRun onOverlay(
      ImportOptions options,
      DomainChoice choice,
      Consumer<RowReport> reports,
      int author,
      Instant now) {
    OverlayStore overlay = overlay();
    UrlPolicy own =
        policy.withOwnHosts(host -> policy.isOwnHost(host) || overlay.hasAddedDomain(host));
    return new Transfer(
            overlay, credentials, own, base, redirectStatus, pause, clicks, audit, places)
        .run(options, choice, reports, author, ChangeListener.UNRECORDED, now, overlay::close);
  }

  private ImportRun run(
      ImportOptions options,
      DomainChoice choice,
      Consumer<RowReport> reports,
      int author,
      ChangeListener changes,
      Instant now,
      Closeable owned) {
    Predicate<Link> hasClicks =
        link ->
            clicks
                .map(all -> new LinkClicks(new LinkService(store, policy), all).visits(link))
                .filter(visits -> visits > link.metadata().importedVisits())
                .isPresent();
    ConflictResolver conflicts = new ConflictResolver(store, options, hasClicks, now);
    ImportPipeline pipeline =
        new ImportPipeline(
            conflicts,
            new ImportWriter(store, conflicts, options.onConflict(), author, now),
            SaveRetry.with(pause),
            options.onConflict() == OnConflict.FAIL,
            reports,
            changes);
    ImportAudit importAudit = new ImportAudit(audit, pipeline, options.dryRun());
    DomainWarnings warnings = new DomainWarnings(new LinkService(store, policy));
    DomainReport report = new DomainReport(store, policy.base(), warnings, pipeline, options);
    ImportDomains domains = new ImportDomains(store, policy, choice, options, importAudit, report);
    ClickImporter clickImport = new ClickImporter(store, clicks, domains, options, pipeline);
    pipeline.addListener(clickImport);
    return new ImportRun(
        store,
        policy,
        options,
        domains,
        new LinkValidator(store, policy, domains, now),
        conflicts,
        pipeline,
        new ServerStateImport(store, credentials, pipeline, importAudit, options.dryRun()),
        importAudit,
        clickImport,
        new OwnerMapping(credentials.users()),
        new RedirectChanges(redirectStatus, places, pipeline),
        author,
        owned);
  }

  /** Creates an export of the links that match the filter. The caller then runs it. */
  public ExportTask exporting(LinkFilter filter) {
    return exporting(filter, Set.of());
  }

  /** Creates an export that reveals no domains but these, to which the filter must be limited. */
  public ExportTask exporting(LinkFilter filter, Set<String> domains) {
    ShortUrls urls = new ShortUrls(base, store.domains());
    return new ExportTask(
        store, credentials, urls, policy, redirectStatus, filter, domains, clicks, audit);
  }

  /** Returns whether the file is a readable data file of the original {@code goto} program. */
  public static boolean recognises(Path file) {
    try (InputStream in = Files.newInputStream(file);
        SourceFile input = SourceFile.of(in)) {
      return input
          .intactFormat()
          .filter(format -> format == ImportFormat.GOB || format == ImportFormat.JSON_LINES)
          .isPresent();
    } catch (IOException e) {
      return false;
    }
  }
}
