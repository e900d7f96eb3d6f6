package gotourl.transfer.export;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.StoredCredential;
import gotourl.audit.AuditTrail;
import gotourl.click.ClickStore;
import gotourl.link.CodeNames;
import gotourl.link.DomainMoveRules;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkWithCodes;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.ShortUrls;
import gotourl.link.TagStore;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.GeneratedCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkValues;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkService.NumberLookup;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import gotourl.transfer.click.ClickWriter;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.file.CsvLinkWriter;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * An export. It blocks the thread that runs it; {@link #links} and {@link #cancel} are thread-safe.
 */
public final class ExportTask {

  private static final String NO_CLICKS = "click tracking is disabled on this server";

  private final LinkStore store;
  private final CredentialStore credentials;
  private final ShortUrls urls;
  private final UrlPolicy policy;
  private final int redirectStatus;
  private final LinkFilter filter;
  private final CredentialLimits limits;
  private final Optional<ClickStore> clicks;
  private final Optional<AuditTrail> audit;
  private final AtomicLong links = new AtomicLong();
  private volatile boolean isCancelled;

  public ExportTask(
      LinkStore store,
      CredentialStore credentials,
      ShortUrls urls,
      UrlPolicy policy,
      int redirectStatus,
      LinkFilter filter,
      Set<String> domains,
      Optional<ClickStore> clicks,
      Optional<AuditTrail> audit) {
    this.store = store;
    this.credentials = credentials;
    this.urls = urls;
    this.policy = policy;
    this.redirectStatus = redirectStatus;
    this.filter = filter;
    this.limits = CredentialLimits.ofDomains(domains);
    this.clicks = clicks;
    this.audit = audit;
  }

  /**
   * Writes everything that an import needs to recreate the store.
   *
   * @param isSensitive whether to include users, the audit log, the hashes of API keys and
   *     passwords, and the code generator's secret
   */
  public void everything(OutputStream out, boolean isSensitive) throws IOException {
    // Read the code generator's state before the links, so that the export includes every code that
    // was generated before that state.
    Generator generator = store.generator();
    int nextSecret = credentials.nextNumber();
    ExportWriter writer = new ExportWriter(out, isSensitive);
    // Record the export before any secret leaves the server.
    Optional<AuditTrail.Export> events =
        isSensitive ? audit.map(AuditTrail::beginExport) : Optional.empty();
    writer.begin(store.domain().foldsCase());
    for (NamedDomain domain : inOrder(exportedLinks().domains())) {
      if (isShown(domain)) {
        writer.domain(domain);
      }
    }
    for (TagStore.Tag tag : isPartial() ? List.<TagStore.Tag>of() : store.tags().all()) {
      writer.tag(tag.name());
    }
    writer.documents(store.documents());
    if (isSensitive) {
      writer.credentialsAndUsers(
          credentials.all().stream().filter(key -> !key.isAdminSecret()).toList(),
          credentials.users().latest());
      // Write the generator row after the credentials. Importing it advances the credential
      // counter, after which lower credential numbers are rejected.
      writer.generator(generator, nextSecret);
    }
    if (events.isPresent()) {
      events
          .get()
          .scan(event -> {
            requireNotCancelled();
            writer.auditEvent(event);
            return true;
          });
    }
    CodeNames codes = codeNames();
    exportedLinks()
        .forEach((link, domain) -> writer.link(link, domain, store.visits(link.number()), codes));
    writer.end(links.get(), store.nextNumber());
    writer.flush();
  }

  /**
   * Returns the default domain first and the others sorted by name, because domain numbers are
   * internal.
   */
  private static List<NamedDomain> inOrder(DomainList domains) {
    return domains.all().stream()
        .sorted(
            Comparator.comparing((NamedDomain each) -> !each.isDefault())
                .thenComparing(NamedDomain::name))
        .toList();
  }

  /**
   * Writes an export in the chosen format.
   *
   * @param omissions receives a message for each link that the format cannot fully represent
   */
  public void run(OutputStream out, ExportOptions options, Consumer<String> omissions)
      throws IOException {
    switch (options.format()) {
      case GOTO -> everything(out, options.isSensitive());
      case CSV -> links.set(csv(out, omissions).write(exportedLinks(this::walkOutsideTrash)));
      case CLICKS -> asClicks(ClickWriter.lines(out), omissions);
      case CLICKS_CSV -> asClicks(ClickWriter.csv(out, ZoneOffset.UTC), omissions);
      case PARQUET -> as(new ParquetLinks(out, this::countedAs), this::shown);
      case NGINX_MAP -> asStatic(nginx(out, omissions));
      case NETLIFY -> asStatic(new NetlifyRedirects(out, staticLinks(omissions), urls, omissions));
      case HTML_DIR -> {
        try (ZipPages pages = new ZipPages(out, Instant.now())) {
          asPages(pages, omissions);
        }
      }
    }
  }

  /**
   * Writes the rows that {@link ExportFormat#CSV} has for the links with these numbers, even in the
   * trash, without reading any other link.
   */
  public void selectionAsCsv(OutputStream out, SortedSet<Long> numbers) throws IOException {
    // A selection has no report, but its columns show which links have passwords or rules.
    links.set(csv(out, _ -> {}).write(exportedLinks(each -> walk(numbers, each))));
  }

  private NginxMap nginx(OutputStream out, Consumer<String> omissions) {
    GeneratedCodes generated = store.generatedCodes();
    return new NginxMap(
        out,
        staticLinks(omissions),
        urls.base().host(),
        code -> CodeResolver.correctsCaseOf(code, generated));
  }

  private FormatWriter csv(OutputStream out, Consumer<String> omissions) {
    LinkValues values = new LinkValues(urls, states(), codeNames(), link -> link);
    return new CsvLinkWriter(
        out,
        ExportedValues.serverOf(store),
        values,
        key -> BlockingReads.find(store, key),
        clickTotals(),
        omissions);
  }

  /** Returns the owners whose links are exported, or an empty set for all owners. */
  public Set<Owner> owners() {
    return filter.owners().orElse(Set.of());
  }

  /** Returns the domains that the export is limited to, or an empty set for all domains. */
  public Set<String> domains() {
    return limits.domains();
  }

  /** An export of some owners or domains must reveal neither other tags nor the orphan visits. */
  private boolean isPartial() {
    return filter.owners().isPresent() || !domains().isEmpty();
  }

  private boolean isShown(NamedDomain domain) {
    return limits.allowsDomain(domain.name());
  }

  private CodeNames codeNames() {
    return new CodeNames(number -> store.domains().current().of(number).filter(this::isShown));
  }

  private void asClicks(ClickWriter out, Consumer<String> omissions) throws IOException {
    ClickStore all = clicks.orElseThrow(() -> new TransferException(NO_CLICKS));
    as(
        new ClickExporter(
            all, out, this::codesInHiddenDomains, this::externalId, !isPartial(), omissions));
  }

  /**
   * Returns the ID of the link that a code belongs to, unless the export must not show that link.
   */
  private String externalId(Link code) {
    Link link = LinkWithCodes.linkOf(code, key -> BlockingReads.find(store, key));
    return store.domains().current().of(link.key().domain()).filter(this::isShown).isPresent()
        ? link.metadata().externalId()
        : "";
  }

  /** Returns the numbers of the codes that a link has left behind outside the exported domains. */
  private LongStream codesInHiddenDomains(Link link) {
    Predicate<LinkKey> isHidden =
        key -> store.domains().current().of(key.domain()).filter(this::isShown).isEmpty();
    if (!link.isCurrentCode() || link.otherKeys().stream().noneMatch(isHidden)) {
      return LongStream.empty();
    }
    LinkWithCodes whole = LinkWithCodes.of(link, key -> BlockingReads.find(store, key));
    return whole.records().filter(code -> isHidden.test(code.key())).mapToLong(Link::number);
  }

  /** Writes {@link ExportFormat#HTML_DIR} as files to a new or empty directory. */
  public void run(Path directory, Consumer<String> omissions) throws IOException {
    try (DirectoryPages pages = DirectoryPages.in(directory)) {
      asPages(pages, omissions);
    }
  }

  /** Returns the reason why the export cannot run with these options, or empty if it can. */
  public Optional<String> obstacle(ExportOptions options) {
    if (options.format().containsClicks() && clicks.isEmpty()) {
      return Optional.of(NO_CLICKS);
    }
    return options.format() == ExportFormat.HTML_DIR && exceeds(ZipPages.MAX_PAGES)
        ? Optional.of(
            "a ZIP archive is limited to "
                + ZipPages.MAX_PAGES
                + " pages; run goto export directly on the data directory to write files instead")
        : Optional.empty();
  }

  /** Returns whether the export is known to have more links than this. May block. */
  private boolean exceeds(int limit) {
    if (totalLinks() <= limit || !isPartial()) {
      return totalLinks() > limit;
    }
    return store.list(ListRequest.count(filter)).join() instanceof Page page
        && page.total().filter(total -> total.links() > limit).isPresent();
  }

  /**
   * Exports links from a backup so that they can be imported into the original store.
   *
   * @param isAll whether to also include the other data that {@link #everything} writes, such as
   *     unused domains and tags
   * @param isSecretWanted selects the credentials to include, which the import uses to identify the
   *     authors of links
   */
  public void forRestore(
      OutputStream out, boolean isAll, Predicate<StoredCredential> isSecretWanted)
      throws IOException {
    RestoreWriter writer = new RestoreWriter(store, credentials, out);
    writer.begin(isSecretWanted, isAll);
    if (isAll) {
      writer.everythingElse();
    }
    walk(writer);
    writer.end();
  }

  /** Exports a single link from a backup, with all its codes. */
  public void forRestore(
      OutputStream out, LinkWithCodes link, Predicate<StoredCredential> isSecretWanted)
      throws IOException {
    RestoreWriter writer = new RestoreWriter(store, credentials, out);
    writer.begin(isSecretWanted, false);
    for (Link record : link.records().toList()) {
      writer.link(record, store.domains().current().of(record.key().domain()).orElseThrow());
    }
    writer.end();
  }

  private void as(FormatWriter form) throws IOException {
    links.set(form.write(exportedLinks()));
  }

  /**
   * Writes the links in a static format. Static formats have no aliases, so each previous code
   * becomes a separate link.
   */
  private void asStatic(FormatWriter writer) throws IOException {
    as(writer, this::current);
  }

  private void as(FormatWriter writer, UnaryOperator<Link> conversion) throws IOException {
    ExportedLinks all = exportedLinks();
    links.set(
        writer.write(
            new ExportedLinks() {
              @Override
              public DomainList domains() {
                return all.domains();
              }

              @Override
              public void forEach(Each each) throws IOException {
                all.forEach((link, domain) -> each.link(conversion.apply(link), domain));
              }
            }));
  }

  /**
   * Resolves a previous code of a renamed link by giving it the current content of that link. Any
   * other link is returned unchanged.
   */
  private Link current(Link link) {
    return !link.isActiveAlias()
        ? link
        : await(store.findCurrent(link.key()))
            .filter(now -> !isPartial() || filter.passes(now))
            .map(now -> link.withContent(now.content()))
            .orElse(link);
  }

  /** See {@link CodeHolder#shown}. A link outside a partial export contributes nothing. */
  private Link shown(Link record) {
    return CodeHolder.of(
            record,
            key ->
                BlockingReads.find(store, key).filter(link -> !isPartial() || filter.passes(link)))
        .shown(store.domains().current());
  }

  /** Returns the link whose statistics include the clicks on this link or previous code. */
  private Link countedAs(Link link) {
    Link owner = LinkWithCodes.linkOf(link, key -> BlockingReads.find(store, key));
    return DomainMoveRules.asSeenFrom(store.domains().current(), link.key().domain(), owner);
  }

  private void asPages(PageSink sink, Consumer<String> omissions) throws IOException {
    asStatic(new HtmlPages(sink, staticLinks(omissions), urls.base().host()));
  }

  private StaticLinkFilter staticLinks(Consumer<String> omissions) {
    return new StaticLinkFilter(policy, Instant.now(), redirectStatus, omissions);
  }

  /** Counts as the list of links does. */
  private ToLongFunction<Link> clickTotals() {
    Optional<LinkClicks> totals =
        clicks.map(all -> new LinkClicks(new LinkService(store, policy), all));
    return link -> totals.map(all -> all.visits(link)).orElse(link.metadata().importedVisits());
  }

  private LinkStates states() {
    return new LinkStates(Instant.now(), store::visits);
  }

  private interface Walk {
    void forEach(ExportedLinks.Each each) throws IOException;
  }

  private ExportedLinks exportedLinks() {
    return exportedLinks(this::walk);
  }

  private ExportedLinks exportedLinks(Walk walk) {
    return new ExportedLinks() {
      @Override
      public DomainList domains() {
        DomainList all = store.domains().current();
        // Every list has a default domain, so a hidden one is replaced by one without settings.
        return new DomainList(
            isShown(all.ofDefault()) ? all.ofDefault() : NamedDomain.ofDefault(store.domain()),
            all.all().stream().filter(each -> !each.isDefault() && isShown(each)).toList());
      }

      @Override
      public void forEach(Each each) throws IOException {
        walk.forEach(each);
      }
    };
  }

  private void walk(ExportedLinks.Each each) throws IOException {
    links.set(0);
    ListRequest listing = ListRequest.first(Order.OLDEST, ListRequest.MAX_LIMIT).withFilter(filter);
    while (true) {
      Page page = page(listing);
      DomainList domains = store.domains().current();
      for (Link link : page.links()) {
        Optional<NamedDomain> domain = domains.of(link.key().domain());
        if (domain.isPresent()) {
          each.link(link, domain.get());
          links.incrementAndGet();
        }
      }
      if (page.next().isEmpty()) {
        return;
      }
      listing = listing.from(page.next().get());
    }
  }

  private void walkOutsideTrash(ExportedLinks.Each each) throws IOException {
    walk((link, domain) -> {
      if (!link.settings().trashed()) {
        each.link(link, domain);
      }
    });
  }

  private void walk(SortedSet<Long> numbers, ExportedLinks.Each each) throws IOException {
    Iterator<NumberLookup> lookups =
        new LinkService(store, policy).restrictedTo(filter).findAll(numbers.stream()).iterator();
    while (lookups.hasNext()) {
      NumberLookup lookup = lookups.next();
      // The number of a code that has just been deleted leads to its link.
      Optional<Link> link = lookup.link().filter(found -> found.number() == lookup.number());
      Optional<NamedDomain> domain =
          link.flatMap(found -> store.domains().current().of(found.key().domain()));
      if (domain.isPresent()) {
        each.link(link.orElseThrow(), domain.get());
      }
    }
  }

  private Page page(ListRequest listing) throws IOException {
    return BlockingReads.page(() -> {
      requireNotCancelled();
      // The service leaves out the aliases of hidden links.
      return isPartial()
          ? new LinkService(store, policy).restrictedTo(filter).list(listing)
          : store.list(listing);
    });
  }

  private void requireNotCancelled() {
    if (isCancelled) {
      throw new TransferException("the export was cancelled");
    }
  }

  /**
   * Returns the number of links written so far. After a click export finishes, returns the number
   * of clicks.
   */
  public long links() {
    return links.get();
  }

  public long totalLinks() {
    return store.size();
  }

  /** Cancels the export, which then throws a {@link TransferException}. */
  public void cancel() {
    isCancelled = true;
  }
}
