package gotourl.support;

import gotourl.link.AddOptions;
import gotourl.link.CodeChangeRules;
import gotourl.link.Cursor;
import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.IdempotencyKey;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.ReuseRule;
import gotourl.link.TagStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.GeneratedCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.service.SeparatorRules;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An in-memory link store, which is the simple reference implementation for tests. */
@SuppressWarnings("this-escape") // No subclass has state that the constructor uses.
public class MemoryStore implements TestStore {

  private final MemoryDocuments documents = new MemoryDocuments();
  private final MemoryDeletedRows deletedRows = new MemoryDeletedRows();

  private static final Unsaved TOO_MANY_TAGS =
      new Unsaved(Unsaved.Cause.TOO_MANY_TAGS, Duration.ofHours(1));

  private final DomainKey domain;
  private final MemoryDomains domains;
  private byte[] secret;
  private final InstantSource clock;
  private final Map<LinkKey, Link> byKey = new HashMap<>();

  /**
   * The keys, grouped by their canonical form. Codes that differ only in details such as case or
   * separators share a group, so they can be found without a scan.
   */
  private final Map<LinkKey, List<LinkKey>> spellings = new HashMap<>();

  private final TreeMap<Long, Link> byNumber = new TreeMap<>();
  private final Map<Long, Deque<Link>> histories = new HashMap<>();
  private final Map<Long, Integer> visits = new HashMap<>();
  private final Map<Long, Long> heirs = new HashMap<>();
  private final Map<IdempotencyKey, Link> retries = new LinkedHashMap<>();
  private Reuse reuse = Reuse.READY;
  private final long[] claimed = new long[MAX_SEQUENCE + 1];
  private final MemoryTags tags =
      new MemoryTags(byKey::values, () -> this.refusing, this::rewrite, this);

  private long nextNumber;
  private @Nullable Unsaved refusing;

  public MemoryStore(boolean foldsCase, InstantSource clock) {
    this.domain = DomainKey.ofDefault(foldsCase);
    this.domains = new MemoryDomains(domain, this::hasLinks, () -> Optional.ofNullable(refusing));
    this.clock = clock;
    this.secret = new byte[CodeGenerator.SECRET_BYTES];
    Arrays.fill(secret, (byte) 7);
  }

  public MemoryStore() {
    this(false, InstantSource.system());
  }

  /** Makes every later write return the given failure. Pass null to let writes succeed again. */
  @Override
  public synchronized void refuseWith(@Nullable Unsaved unsaved) {
    documents.refuseWith(unsaved);
    refusing = unsaved;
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

  private synchronized boolean hasLinks(int number) {
    return byKey.keySet().stream().anyMatch(key -> key.domain() == number);
  }

  @Override
  public byte[] secret() {
    return secret.clone();
  }

  @Override
  public synchronized Generator generator() {
    List<Long> next = Arrays.stream(claimed).limit(NUMBERS).boxed().toList();
    return new Generator(secret.clone(), next);
  }

  @Override
  public synchronized CompletionStage<Adopted> adopt(Generator generator) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    if (!Arrays.equals(secret, generator.secret())
        && Arrays.stream(claimed).limit(NUMBERS).anyMatch(next -> next > 0)) {
      return CompletableFuture.completedFuture(new AlreadyInUse());
    }
    secret = generator.secret().clone();
    for (int sequence = 0; sequence < NUMBERS; sequence++) {
      claimed[sequence] = Math.max(claimed[sequence], generator.next().get(sequence));
    }
    return CompletableFuture.completedFuture(new Continued());
  }

  @Override
  public synchronized Peek peek(LinkKey key) {
    return Peek.of(byKey.get(key));
  }

  @Override
  public synchronized Peek peekSimilar(LinkKey key) {
    return Peek.of(
        SeparatorRules.choose(key, alike(key), other -> Optional.ofNullable(byKey.get(other)))
            .orElse(null));
  }

  @Override
  public synchronized CompletionStage<List<Link>> findSpellings(LinkKey key) {
    return CompletableFuture.completedFuture(alike(key));
  }

  private List<LinkKey> spellingsOf(LinkKey key) {
    return spellings.computeIfAbsent(SeparatorRules.canonical(key), _ -> new ArrayList<>());
  }

  private List<Link> alike(LinkKey key) {
    UnaryOperator<LinkKey> fold =
        domains().current().ignoresSeparators(key.domain())
            ? SeparatorRules::canonical
            : LinkKey::similar;
    GeneratedCodes generated = generatedCodes();
    return spellings.getOrDefault(SeparatorRules.canonical(key), List.of()).stream()
        .map(each -> Objects.requireNonNull(byKey.get(each)))
        .filter(link -> fold.apply(link.key()).equals(fold.apply(key)))
        .filter(link -> !generated.isGenerated(link.key().code()))
        .toList();
  }

  @Override
  public synchronized CompletionStage<Optional<Link>> find(LinkKey key) {
    return CompletableFuture.completedFuture(Optional.ofNullable(byKey.get(key)));
  }

  @Override
  public synchronized CompletionStage<Optional<Link>> find(long number) {
    return CompletableFuture.completedFuture(Optional.ofNullable(byNumber.get(number)));
  }

  @Override
  public synchronized CompletionStage<Optional<Link>> find(ExternalId id) {
    return CompletableFuture.completedFuture(byKey.values().stream().filter(id::isOf).findAny());
  }

  /** Returns the refusal if a link other than the one under {@code own} has the content's ID. */
  private @Nullable ExternalIdTaken conflict(LinkKey own, int inDomain, LinkContent content) {
    return ExternalId.of(inDomain, content)
        .flatMap(id -> find(id).toCompletableFuture().join())
        .filter(holder -> !holder.key().equals(own))
        .map(ExternalIdTaken::new)
        .orElse(null);
  }

  @Override
  public synchronized CompletionStage<OptionalLong> findHeir(long deletedCode) {
    Long heir = heirs.get(deletedCode);
    return CompletableFuture.completedFuture(
        heir == null ? OptionalLong.empty() : OptionalLong.of(heir));
  }

  @Override
  public synchronized PendingPage deletedHistory(long deletedCode) {
    return PendingPage.of(new Page(List.copyOf(histories.get(deletedCode)), Optional.empty()));
  }

  private synchronized CompletionStage<Added> add(
      LinkKey key, LinkContent draft, ImportOrigin origin) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    if (domains.current().of(key.domain()).isEmpty()) {
      return CompletableFuture.completedFuture(
          new Unsaved(Unsaved.Cause.DOMAIN, Duration.ofSeconds(1)));
    }
    Link holder = byKey.get(key);
    if (holder != null) {
      return CompletableFuture.completedFuture(new Taken(holder));
    }
    ExternalIdTaken conflict = conflict(key, key.domain(), draft);
    if (conflict != null) {
      return CompletableFuture.completedFuture(conflict);
    }
    return CompletableFuture.completedFuture(
        tags.intern(draft)
            .<Added>map(spelled -> new Saved(put(newLink(key, spelled, origin))))
            .orElse(TOO_MANY_TAGS));
  }

  private Link newLink(LinkKey key, LinkContent draft, ImportOrigin origin) {
    Instant created = origin.created().orElseGet(this::now);
    Instant changed = origin.changed().orElse(created);
    boolean keeps =
        origin.number() >= nextNumber && origin.number() < nextNumber + MAX_NUMBERS_AHEAD;
    long number = keeps ? origin.number() : nextNumber;
    nextNumber = number + 1;
    if (origin.visits() > 0) {
      visits.put(number, origin.visits());
    }
    return new Link(number, origin.version(), key, draft, created, changed);
  }

  @Override
  public synchronized CompletionStage<Added> add(
      LinkKey key, LinkContent draft, AddOptions manner) {
    if (refusing == null && manner.reuses() && reuse == Reuse.READY) {
      Optional<Link> equal =
          findReusable(key.domain(), draft, manner.reuse().orElseThrow())
              .toCompletableFuture()
              .join();
      if (equal.isPresent()) {
        return CompletableFuture.completedFuture(new Existing(equal.get()));
      }
    }
    return add(key, draft, manner.origin())
        .thenApply(added -> {
          if (added instanceof Saved(Link link)) {
            manner.idempotencyKey().ifPresent(retry -> retries.put(retry, link));
          }
          return added;
        });
  }

  /**
   * Sets what {@link #reuse()} reports: whether the store can currently find an identical link to
   * reuse. The initial value is {@code READY}.
   */
  @Override
  public synchronized void reuse(Reuse other) {
    reuse = other;
  }

  @Override
  public synchronized Reuse reuse() {
    return reuse;
  }

  @Override
  public synchronized CompletionStage<Optional<Link>> findReusable(
      int domain, LinkContent content, ReuseRule rule) {
    return CompletableFuture.completedFuture(
        rule.choose(
            byNumber.values().stream()
                .filter(link -> link.key().domain() == domain)
                .sorted(Comparator.comparing(link -> link.owner().isNone())),
            content));
  }

  @Override
  public CompletionStage<Recalled> recall(IdempotencyKey retry) {
    return CompletableFuture.completedFuture(recallNow(retry));
  }

  private synchronized Recalled recallNow(IdempotencyKey retry) {
    for (Map.Entry<IdempotencyKey, Link> entry : retries.entrySet()) {
      IdempotencyKey key = entry.getKey();
      Link made = entry.getValue();
      if (key.name().equals(retry.name())
          && now().isBefore(made.created().plus(IdempotencyKey.RETENTION))) {
        Link link = byNumber.get(made.number());
        return key.requestHash() != retry.requestHash()
            ? new Recalled.OtherRequest()
            : link == null ? new Recalled.Gone() : new Recalled.Created(link);
      }
    }
    return new Recalled.Unknown();
  }

  @Override
  public synchronized CompletionStage<Replaced> replace(
      LinkKey key, int version, LinkContent draft) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    Link link = byKey.get(key);
    if (link == null) {
      return CompletableFuture.completedFuture(new Missing());
    }
    if (version != ANY_VERSION && version != link.version()) {
      return CompletableFuture.completedFuture(new Stale(link));
    }
    ExternalIdTaken conflict = conflict(key, key.domain(), draft);
    if (conflict != null) {
      return CompletableFuture.completedFuture(conflict);
    }
    return CompletableFuture.completedFuture(
        tags.intern(draft)
            .<Replaced>map(spelled ->
                new Saved(
                    put(
                        CodeChangeRules.next(
                            link, spelled, each -> Optional.ofNullable(byKey.get(each)), now()))))
            .orElse(TOO_MANY_TAGS));
  }

  @Override
  public synchronized CompletionStage<Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent draft, boolean redirectsOldCode) {
    Link link = byKey.get(key);
    if (refusing != null || link == null || version != link.version()) {
      return CompletableFuture.completedFuture(
          refusing != null ? refusing : link == null ? new Missing() : new Stale(link));
    }
    if (domains.current().of(to.domain()).isEmpty()) {
      return CompletableFuture.completedFuture(new Unsaved(Unsaved.Cause.DOMAIN, Duration.ZERO));
    }
    ExternalIdTaken conflict = conflict(key, to.domain(), draft);
    return CompletableFuture.completedFuture(
        switch (CodeChangeRules.decide(link, to, each -> Optional.ofNullable(byKey.get(each)))) {
          case CodeChangeRules.Rejected(Moved outcome) -> outcome;
          case CodeChangeRules.Plan _ when conflict != null -> conflict;
          case CodeChangeRules.Plan plan ->
              tags.intern(draft)
                  .<Moved>map(content -> move(link, plan, content, redirectsOldCode))
                  .orElse(TOO_MANY_TAGS);
        });
  }

  private Saved move(
      Link link, CodeChangeRules.Plan plan, LinkContent content, boolean keepsAlias) {
    Link holder = byKey.get(plan.to());
    LinkContent moved = plan.atNewCode(content);
    int counted = visits(link.number());
    Link made = put(plan.moved(holder != null ? holder.number() : nextNumber++, moved, now()));
    visits.merge(made.number(), counted, Math::max);
    plan.previous().forEach(old -> next(old, plan.repointed(old)));
    next(link, plan.atOldCode(content, keepsAlias));
    return new Saved(made);
  }

  private Link next(Link link, LinkContent draft) {
    return put(link.next(draft, now()));
  }

  @Override
  public synchronized CompletionStage<Removed> remove(
      LinkKey key, int version, List<DeletedRow> rows) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    Link link = byKey.get(key);
    if (link == null) {
      return CompletableFuture.completedFuture(new Missing());
    }
    if (version != ANY_VERSION && version != link.version()) {
      return CompletableFuture.completedFuture(new Stale(link));
    }
    rows.forEach(deletedRows::add);
    CodeChangeRules.previousCodes(link, each -> Optional.ofNullable(byKey.get(each)))
        .forEach(this::remove);
    Link successor = link.successor().map(byKey::get).orElse(null);
    if (successor != null) {
      if (CodeChangeRules.inherits(successor, link)) {
        heirs.put(link.number(), successor.number());
      }
      CodeChangeRules.withoutCode(successor, link, now()).ifPresent(this::put);
    }
    remove(link);
    return CompletableFuture.completedFuture(new Deleted(link));
  }

  private void remove(Link link) {
    byKey.remove(link.key());
    spellingsOf(link.key()).remove(link.key());
    byNumber.remove(link.number());
    visits.remove(link.number());
  }

  @Override
  public CompletionStage<Removed> purge(LinkKey key, int version) {
    return remove(key, version);
  }

  @Override
  public synchronized CompletionStage<Charged> countVisits(LinkKey key, long number, int count) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    Link link = byKey.get(key);
    if (link == null || link.number() != number || link.successor().isPresent()) {
      return CompletableFuture.completedFuture(new Missing());
    }
    int max = link.settings().maxVisits();
    if (max == LinkSettings.NO_VISIT_LIMIT) {
      return CompletableFuture.completedFuture(new VisitCounted(Integer.MAX_VALUE));
    }
    if (visits(number) >= max) {
      return CompletableFuture.completedFuture(new UsedUp());
    }
    return CompletableFuture.completedFuture(
        new VisitCounted(
            max - visits.merge(number, Math.min(count, max - visits(number)), Integer::sum)));
  }

  @Override
  public synchronized int visits(long number) {
    return visits.getOrDefault(number, 0);
  }

  @Override
  public synchronized CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    long first = Math.max(floor, claimed[sequence]);
    claimed[sequence] = first + count;
    if (sequence == NUMBERS) {
      nextNumber = Math.max(nextNumber, first + count);
    }
    return CompletableFuture.completedFuture(new Range(first, first + count));
  }

  @Override
  public synchronized CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    if (refusing != null) {
      return CompletableFuture.completedFuture(refusing);
    }
    if (claimed[sequence] == claimedEnd) {
      claimed[sequence] = next;
    }
    return CompletableFuture.completedFuture(new Range(claimed[sequence], claimed[sequence]));
  }

  @Override
  public synchronized long minCount(LinkFilter filter) {
    if (filter.has(LinkFilter.Shareable.class)) {
      return 0; // A cluster has no such counter.
    }
    return byNumber.values().stream().filter(filter::passes).count();
  }

  @Override
  public synchronized PendingPage list(ListRequest listing) {
    if (listing.isCount()) {
      long count = byNumber.values().stream().filter(listing.filter()::passes).count();
      return PendingPage.of(Page.of(new Total(count, true)));
    }
    Cursor from = listing.from();
    Stream<Link> rest =
        switch (from.order()) {
          case NEWEST -> byNumber.headMap(from.number(), false).descendingMap().values().stream();
          case OLDEST -> byNumber.tailMap(from.number(), true).values().stream();
          case CREATED ->
              byNumber.values().stream()
                  .filter(link -> from.precedes(link.created().toEpochMilli(), link.number()))
                  .sorted(Listings.BY_CREATION);
        };
    List<Link> passing = rest.filter(listing.filter()::passes).limit(listing.limit() + 1L).toList();
    int count = 0;
    for (int bytes = 0;
        count < Math.min(passing.size(), listing.limit()) && bytes < listing.maxBytes();
        count++) {
      bytes += passing.get(count).footprint();
    }
    if (count == passing.size()) {
      return PendingPage.of(new Page(passing, Optional.empty()));
    }
    List<Link> links = passing.subList(0, count);
    long last = links.getLast().number();
    Cursor next =
        switch (listing.from().order()) {
          case NEWEST -> new Cursor(Order.NEWEST, last);
          case OLDEST -> new Cursor(Order.OLDEST, last + 1);
          case CREATED -> new Cursor(Order.CREATED, last, links.getLast().created().toEpochMilli());
        };
    return PendingPage.of(new Page(links, Optional.of(next)));
  }

  @Override
  public synchronized PendingPage history(LinkKey key) {
    Link link = byKey.get(key);
    List<Link> versions = link == null ? List.of() : List.copyOf(histories.get(link.number()));
    return PendingPage.of(new Page(versions, Optional.empty()));
  }

  @Override
  public synchronized PendingPage earlier(Map<LinkKey, Integer> versions) {
    List<Link> found =
        versions.entrySet().stream()
            .flatMap(each ->
                ((Page) history(each.getKey()).join())
                    .links().stream().filter(link -> link.version() == each.getValue()))
            .toList();
    return PendingPage.of(new Page(found, Optional.empty()));
  }

  @Override
  public boolean hasCrawlable(int ofDomain) {
    return crawlable(ofDomain).findAny().isPresent();
  }

  @Override
  public synchronized Stream<Link> crawlable(int ofDomain) {
    return byNumber.descendingMap().values().stream()
        .filter(link -> link.key().domain() == ofDomain && link.settings().crawlable())
        .toList()
        .stream();
  }

  @Override
  public DocumentStore documents() {
    return documents;
  }

  @Override
  public DeletedRowStore deletedRows() {
    return deletedRows;
  }

  @Override
  public TagStore tags() {
    return tags;
  }

  private void rewrite(UnaryOperator<Link> change) {
    byKey.replaceAll((_, link) -> change.apply(link));
    byNumber.replaceAll((_, link) -> change.apply(link));
    histories.replaceAll((_, versions) ->
        versions.stream().map(change).collect(Collectors.toCollection(ArrayDeque::new)));
  }

  @Override
  public synchronized long size() {
    return byKey.size();
  }

  @Override
  public synchronized long nextNumber() {
    return nextNumber;
  }

  @Override
  public void close() {}

  private Link put(Link link) {
    if (byKey.put(link.key(), link) == null) {
      spellingsOf(link.key()).add(link.key());
    }
    byNumber.put(link.number(), link);
    histories.computeIfAbsent(link.number(), _ -> new ArrayDeque<>()).addFirst(link);
    return link;
  }

  @Override
  public Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
