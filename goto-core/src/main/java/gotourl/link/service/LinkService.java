package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.concurrent.BatchRunner;
import gotourl.link.BrokenLinks;
import gotourl.link.Cursor;
import gotourl.link.DocumentStore;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.Edited;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkWithCodes;
import gotourl.link.LinkWrites;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.Removal;
import gotourl.link.ReuseRule;
import gotourl.link.SearchRow;
import gotourl.link.ShortUrls;
import gotourl.link.SingleLabelHosts;
import gotourl.link.TagStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.OwnerRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Finds and lists links on behalf of one caller. Thread-safe. Lookups block. */
public final class LinkService {

  /** The number of links that are looked up concurrently. */
  public static final int MAX_LOOKUPS = 64;

  private final LinkStore store;
  private final LinkAccess access;
  private final UrlPolicy policy;
  private final AutoTitles titles;
  private final BrokenLinks brokenLinks;

  public LinkService(LinkStore store, UrlPolicy policy) {
    this(store, store, policy, AutoTitles.OFF, BrokenLinks.OFF);
  }

  /** Creates a service that reports its edits to {@code titles} and {@code brokenLinks}. */
  public LinkService(
      LinkStore store,
      LinkWrites writes,
      UrlPolicy policy,
      AutoTitles titles,
      BrokenLinks brokenLinks) {
    this(
        new LinkAccess(store, writes, LinkFilter.ALL, OwnerRules.UNCHECKED),
        policy,
        titles,
        brokenLinks);
  }

  private LinkService(
      LinkAccess access, UrlPolicy policy, AutoTitles titles, BrokenLinks brokenLinks) {
    this.store = access.store();
    this.access = access;
    this.policy = policy;
    this.titles = titles;
    this.brokenLinks = brokenLinks;
  }

  /**
   * Returns a service restricted to links that pass this filter. It treats other links as missing,
   * and rejects edits that would make a link fail the filter, except by giving it away.
   */
  public LinkService restrictedTo(LinkFilter limits) {
    return with(limits, access.owners());
  }

  /** Returns a service that checks each change against these rules. */
  public LinkService withOwnerRules(OwnerRules rules) {
    return with(access.filter(), rules);
  }

  /** Returns the same service on a dry run's store, where a change has no other effect. */
  public LinkService on(LinkStore other) {
    return new LinkService(
        new LinkAccess(other, other, access.filter(), access.owners()),
        policy,
        AutoTitles.OFF,
        BrokenLinks.OFF);
  }

  private LinkService with(LinkFilter limits, OwnerRules rules) {
    return new LinkService(
        new LinkAccess(store, access.writes(), limits, rules), policy, titles, brokenLinks);
  }

  /** Returns the service that changes links for the same caller. */
  public LinkChangeService changes() {
    return changes(guard(LinkFilter.ALL, false));
  }

  /** Returns a service for one change, whose warnings the caller then gets from the guard. */
  public LinkChangeService changes(UrlGuard guard) {
    return new LinkChangeService(access, policy, titles, brokenLinks, guard);
  }

  /**
   * Changes the link that has an external ID, which is looked up again if the link gets another
   * code in the meantime. Blocks.
   *
   * @param type {@link Edited} or {@link Removal}, which share the outcome for a missing link
   */
  public <O> O change(
      Class<O> type,
      ExternalId id,
      VersionMatch versions,
      BiFunction<LinkKey, VersionMatch, O> change) {
    for (int attempt = 1; ; attempt++) {
      Link link = find(id).orElse(null);
      if (link == null) {
        return type.cast(new LinkStore.Missing());
      }
      O outcome = change.apply(link.key(), versions.having(id));
      boolean hasLeft =
          outcome instanceof LinkStore.Missing
              || (outcome instanceof LinkStore.Stale(Link now) && !id.isOf(now));
      if (!hasLeft || attempt == LinkChangeService.MAX_ATTEMPTS) {
        return outcome;
      }
    }
  }

  /** Returns a guard for one write. It also hides the links that fail {@code known}. */
  public UrlGuard guard(LinkFilter known, boolean isDryRun) {
    return new UrlGuard(store, policy.base(), access.filter().and(known), isDryRun);
  }

  /**
   * Returns whether the link of this entry of {@code goto apply} was permanently deleted. Blocks.
   */
  public boolean hasDeleted(LinkKey key, LinkContent content) {
    return new DeletedRows(store).hasEntry(key, content) && await(store.findLatest(key)).isEmpty();
  }

  public OwnerRules ownerRules() {
    return access.owners();
  }

  /** Returns the filter that selects the accessible links. */
  public LinkFilter restrictions() {
    return access.filter();
  }

  public boolean canAccess(Link link) {
    return access.canRead(link);
  }

  /** Returns whether the caller may change a link that this service has returned. */
  public boolean mayChange(Link link) {
    return access.mayChange(link);
  }

  public DomainKey domain() {
    return store.domain();
  }

  /** See {@link LinkStore#isLocal}. */
  boolean isLocal() {
    return store.isLocal();
  }

  /** See {@link LinkStore#nextNumber}. */
  long nextNumber() {
    return store.nextNumber();
  }

  public Domains domains() {
    return store.domains();
  }

  /** Finds a domain by any name that a user may give for it. */
  public Optional<NamedDomain> findDomain(String name) {
    return domains().current().find(name, policy.base());
  }

  /** See {@link DomainRules#mayBorrow}. */
  public boolean mayBorrow(int domain, Link link) {
    return DomainRules.mayBorrow(domains().current(), domain, policy.base(), link);
  }

  public DocumentStore documents() {
    return store.documents();
  }

  public TagStore tags() {
    return store.tags();
  }

  public BrokenLinks brokenLinks() {
    return brokenLinks;
  }

  public UrlPolicy.Checked check(String target) {
    return policy.check(target);
  }

  /**
   * Returns the link's targets that the URL policy no longer allows, so that visits to them do not
   * redirect. An alias or previous code has no targets of its own.
   */
  public List<String> blockedTargets(Link link) {
    return !link.isCurrentCode()
        ? List.of()
        : LinkReplacement.urlsOf(link).stream()
            .filter(url -> !policy.permits(url))
            .distinct()
            .toList();
  }

  public LinkLookup lookup() {
    return new LinkLookup(
        this, new CodeResolver(store, policy.base()), new ShortUrls(policy.base(), domains()));
  }

  /** Parses a short code or a short URL. */
  public LinkReference reference(String text) {
    return LinkReference.parse(text, policy.base().path());
  }

  /** Returns the domain of a short URL, or empty if the URL is not on this server. */
  public Optional<NamedDomain> domainOf(LinkReference shortUrl) {
    Optional<NamedDomain> named =
        shortUrl
            .site()
            .flatMap(site -> DomainName.parse(site.host()))
            .flatMap(host -> domains().current().named(host))
            .filter(domain -> shortUrl.isAt(SingleLabelHosts.baseOf(domain.name(), policy.base())));
    return named.isEmpty() && shortUrl.isAt(policy.base())
        ? Optional.of(domains().current().ofDefault())
        : named;
  }

  public Optional<Link> find(LinkKey key) {
    return switch (store.peek(key)) {
      case Peek.Found(Link link) -> access.visible(link);
      case Peek.Absent _ -> Optional.empty();
      case Peek.Elsewhere _ -> findUncached(key);
    };
  }

  /**
   * Finds a link without using the cache of a cluster's server, which may lack a change that the
   * caller has just made on another server. During an outage, the result may be out of date.
   */
  public Optional<Link> findUncached(LinkKey key) {
    return await(store.find(key)).flatMap(access::visible);
  }

  /** Works like {@link #findUncached}, but fails instead of returning an older copy. */
  public Optional<Link> findLatest(LinkKey key) {
    return await(store.findLatest(key)).flatMap(access::visible);
  }

  public Optional<Link> find(ExternalId id) {
    return await(store.find(id)).flatMap(access::visible);
  }

  public boolean hasDeletedPrivateLinks() {
    return await(store.hasDeletedPrivateLinks());
  }

  /** See {@link LinkStore#findClicked}. */
  public Optional<Link> find(long number) {
    return await(store.findClicked(number)).flatMap(access::visible);
  }

  /** A number and the result of {@link #find(long)} for it. */
  public record NumberLookup(long number, Optional<Link> link) {}

  /**
   * Works like {@link #find(long)} for many distinct numbers, and keeps their order. Links can be
   * large, so the stream reads one batch at a time.
   */
  public Stream<NumberLookup> findAll(Stream<Long> numbers) {
    return numbers.gather(Gatherers.windowFixed(MAX_LOOKUPS)).flatMap(this::findBatch);
  }

  private Stream<NumberLookup> findBatch(List<Long> numbers) {
    Map<Long, CompletionStage<Optional<Link>>> lookups = new LinkedHashMap<>();
    numbers.forEach(number -> lookups.put(number, store.findClicked(number)));
    return lookups.entrySet().stream()
        .map(each ->
            new NumberLookup(each.getKey(), await(each.getValue()).flatMap(access::visible)));
  }

  /** Returns what the caller may see of a record that an unrestricted service has found. */
  public Optional<Link> visible(Link link) {
    return access.visible(link);
  }

  /** Returns a rule that accepts the accessible links of the requested owner or without one. */
  public ReuseRule reuseRule(ReuseRule.Equality equality) {
    return new ReuseRule(equality, true, access.filter(), "");
  }

  /** Returns the result of {@link LinkStore#findReusable} if it is accessible. */
  public Optional<Link> findReusable(int domain, LinkContent content, ReuseRule rule) {
    return await(store.findReusable(domain, content, rule)).filter(this::canAccess);
  }

  /** Returns an object that computes the state of any link as of the current time. */
  public LinkStates states() {
    return new LinkStates(Instant.now(), store::visits);
  }

  /**
   * Lists one page of links. {@link PendingPage#cancel} stops the search. A count can include
   * aliases of hidden links, if their copy of the owner or tags is out of date.
   */
  public PendingPage list(ListRequest request) {
    PendingPage page = store.list(request.withFilter(request.filter().and(access.filter())));
    return access.filter().isEmpty() ? page : page.derive((found, _) -> access.visible(found));
  }

  /** See {@link LinkStore#minCount}. Aliases and previous codes do not count. */
  public long minCount(LinkFilter filter) {
    return store.minCount(filter.and(access.filter()).and(LinkFilter.PRIMARY_CODES));
  }

  /** Returns whether a count from {@link #list} can include aliases that no page shows. */
  public boolean countsHiddenAliases() {
    return !access.filter().isEmpty();
  }

  /** Returns a record that this service has found as users see it. See {@link CodeHolder#shown}. */
  public Link shown(Link record) {
    return access.shown(record, awaiting(store::find));
  }

  /**
   * Works like {@link #list}, but returns the records as they are {@linkplain #shown shown}. It
   * leaves out the aliases and previous codes that match a text only by an outdated copy of their
   * link's target.
   */
  public PendingPage search(ListRequest request) {
    return request.filter().has(LinkFilter.PrimaryCode.class)
        ? list(request)
        : list(request).derive((page, _) -> shown(page, request));
  }

  /** Reads each missing link once, and ends the page early if the links make it too large. */
  private Page shown(Page page, ListRequest request) {
    Map<LinkKey, Optional<Link>> known = new HashMap<>();
    page.links().forEach(link -> known.put(link.key(), Optional.of(link)));
    List<Link> rows = new ArrayList<>();
    long bytes = 0;
    for (Link listed : page.links()) {
      if (bytes >= request.maxBytes()) {
        Cursor next = Cursor.after(request.from().order(), rows.getLast());
        return new Page(rows, Optional.of(next), page.total(), page.isSearchExact());
      }
      Link row = access.shown(listed, key -> known.computeIfAbsent(key, awaiting(store::find)));
      if (row.target().equals(listed.target()) || request.filter().passes(row)) {
        rows.add(row);
        bytes += row.footprint();
      }
    }
    return new Page(rows, page.next(), page.total(), page.isSearchExact());
  }

  /** Starts a walk over the accessible links that pass a filter. */
  public LinkWalk walk(LinkFilter filter) {
    return new LinkWalk(this::list, filter);
  }

  /**
   * Starts a walk that passes each link to a visitor, as a row. The store decodes only the links
   * that it must, so the walk's pages lack the others.
   */
  public LinkWalk walk(LinkFilter filter, SearchRow.Visitor visitor) {
    LinkService all = unrestricted();
    return walk(filter).visiting(visitor, link -> new DecodedRow(link, all::find));
  }

  LinkService unrestricted() {
    return with(LinkFilter.ALL, OwnerRules.UNCHECKED);
  }

  /**
   * Lists all stored versions of a link, including those from before a code change. An alias or
   * previous code has its own. {@link PendingPage#cancel} stops the search.
   */
  public PendingPage history(LinkKey key) {
    return store
        .history(key)
        .derive((own, result) ->
            new LinkHistory(access).joinToShow(access.visibleHistory(own), result));
  }

  /**
   * Works like {@link #history(LinkKey)}, for a record that this service has just returned. The
   * versions keep their keys even if their domain has been deleted.
   */
  public PendingPage history(Link record) {
    return store
        .history(record)
        .derive((own, result) -> new LinkHistory(access).join(access.visibleHistory(own), result));
  }

  /** Resolves a record that this service has returned to its link with all its codes. */
  public LinkWithCodes withCodes(Link any) {
    return LinkWithCodes.of(any, this::find);
  }

  /**
   * Returns the record of a link's current code. It is never cached, because shares judge its
   * privacy.
   */
  public Link linkOf(Link any) {
    return LinkWithCodes.linkOf(any, this::findLatest);
  }

  /**
   * The link that a change will affect.
   *
   * @param key its current key
   * @param bytes an estimate of the heap that a change to it and its other codes takes
   */
  public record Affected(LinkKey key, int bytes) {}

  /**
   * Returns the link that a code belongs to, or the code itself with 0 bytes if finding it needs a
   * database. It is for ordering and pacing changes, and ignores restrictions.
   */
  public Affected peekAffected(LinkKey key) {
    Peek found = store.isLocal() ? store.peek(key) : Peek.Absent.ABSENT;
    LinkKey current = key;
    if (found instanceof Peek.Found(Link record) && !record.isCurrentCode()) {
      current = record.successor().orElseThrow();
      found = store.peek(current);
    }
    return new Affected(
        current,
        found instanceof Peek.Found(Link link)
            ? link.footprint() * (1 + link.metadata().otherCodes().size())
            : 0);
  }

  /**
   * Returns the {@linkplain RowKeys keys} of a row that edits this link and keeps its short code.
   * Like {@link #peekAffected}, it ignores restrictions.
   */
  public BatchRunner.Keys rowKeys(BatchRunner rows, LinkKey link, LinkEdit edit) {
    Optional<LinkKey> moved =
        edit.code().flatMap(LinkEdit.NewCode::domain).map(to -> LinkKey.ofStored(to, link.code()));
    LinkContent content = LinkContent.to("");
    if (moved.isPresent()) {
      // The link takes its ID into the new domain, and an earlier row may still change that ID.
      rows.finishRowsWith(SeparatorRules.canonical(link));
      content = RowKeys.read(store.findLatest(link)).map(Link::content).orElse(content);
    }
    content = edit.patch().filter(LinkField.EXTERNAL_ID::equals).applyTo(content);
    // The spelling is canonical, because a move can change the case of a code.
    return RowKeys.of(
        store,
        rows,
        moved.map(to -> List.of(link, to)).orElse(List.of(link)),
        ExternalId.of(moved.orElse(link).domain(), content),
        SeparatorRules::canonical);
  }

  /** Returns the link that an alias redirects to, or the argument itself if it is not an alias. */
  public Link current(Link link) {
    return link.isActiveAlias()
        ? await(store.findCurrent(link.key())).filter(this::canAccess).orElse(link)
        : link;
  }
}
