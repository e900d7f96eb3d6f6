package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.AddOptions;
import gotourl.link.ExternalId;
import gotourl.link.ImportOrigin;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ReuseRule;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.NumberedTags;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.RetryField;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.LinkTable.Holder;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.NumberedLinks;
import gotourl.store.embedded.table.ReuseIndex;
import gotourl.store.embedded.table.StoreTables;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes link changes to the journal. Only the save loop may use this class.
 *
 * <p>The current batch's changes are not in the table until they are durable. They are tracked in
 * {@link #unsaved}, so that later saves in the same batch can see them.
 */
public final class LinkRecordWriter {

  /** The maximum payload size, enough for the longest target, code and fields. */
  private static final int MAX_PAYLOAD_BYTES = 1 << 17;

  private static final int CACHE_LINE_BYTES = 64;

  /** The retry delay when the idempotency key table is full. Expiring keys soon free up space. */
  private static final Duration RETRY_AFTER_FORGETTING = Duration.ofMinutes(1);

  private final StoreTables tables;
  private final LinkTable links;
  private final InstantSource clock;
  private final ByteBuffer payload = ByteBuffer.allocate(MAX_PAYLOAD_BYTES);

  private final BatchLinkKeys unsaved = new BatchLinkKeys();

  /** The code that the current batch has last given each external ID. */
  private final Map<ExternalId, LinkKey> unsavedIds = new HashMap<>();

  /** The timestamp of the current batch, set on first use. */
  private @Nullable Instant now;

  /** A write-only field that prevents the JIT from optimizing away {@link #touch}. */
  @SuppressWarnings("UnusedVariable")
  private int touched;

  private final SequenceRecordWriter sequences;
  private final CredentialRecordWriter credentials;
  private final VisitRecordWriter visits;
  private final DomainRecordWriter domains;
  private final TagRecordWriter tags;
  private final DocumentRecordWriter documents;
  private final UserRecordWriter users;

  public LinkRecordWriter(StoreTables tables, InstantSource clock, RandomGenerator random) {
    this.tables = tables;
    this.links = tables.links();
    this.clock = clock;
    this.sequences = new SequenceRecordWriter(tables, this::now, random);
    this.credentials = new CredentialRecordWriter(tables.auxiliary().credentials(), this::now);
    this.visits = new VisitRecordWriter(tables.auxiliary().visits(), this::now);
    this.domains = new DomainRecordWriter(tables.auxiliary().domains(), this::now);
    this.tags = new TagRecordWriter(tables.auxiliary().tags(), this::now);
    this.documents = new DocumentRecordWriter(tables.auxiliary().documents(), this::now);
    this.users = new UserRecordWriter(tables.auxiliary().users(), this::now);
  }

  public void forget() {
    unsaved.clear();
    unsavedIds.clear();
    sequences.forget();
    credentials.forget();
    visits.forget();
    domains.forget();
    tags.forget();
    documents.forget();
    users.forget();
    ReuseIndex reuse = tables.secondary().reuse();
    if (reuse != null) {
      reuse.clearUnsaved();
    }
    now = null;
  }

  public SequenceRecordWriter sequences() {
    return sequences;
  }

  public CredentialRecordWriter credentials() {
    return credentials;
  }

  public VisitRecordWriter visits() {
    return visits;
  }

  public UserRecordWriter users() {
    return users;
  }

  public DocumentRecordWriter documents() {
    return documents;
  }

  public TagRecordWriter tags() {
    return tags;
  }

  public DomainRecordWriter domains() {
    return domains;
  }

  /** Returns true if no key with this hash is in use. */
  boolean isFree(long hash) {
    return unsaved.hasNone(hash) && links.isFree(hash);
  }

  /** Returns which link, if any, has this short code, including changes earlier in the batch. */
  Holder holder(HashedKey key) {
    Holder inBatch = unsaved.get(key);
    return inBatch == null ? links.holder(key) : inBatch;
  }

  /** Returns the readable link with this key, including changes earlier in the batch. */
  Optional<Link> find(LinkKey key) {
    return holder(links.hashed(key)) instanceof Held(Link link, long _)
        ? Optional.of(link)
        : Optional.empty();
  }

  /**
   * Returns the refusal of a write if another link has its external ID, including changes earlier
   * in the batch. A link that is not served because of damage keeps its ID.
   *
   * @param linkId the {@link Link#id} of the written link, or {@link Lineage#NO_NUMBER} if it is
   *     new
   */
  Optional<ExternalIdTaken> conflict(Optional<ExternalId> wanted, long linkId) {
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    ExternalId id = wanted.get();
    List<Long> saved = tables.secondary().externalIds().candidates(id);
    LinkKey inBatch = unsavedIds.get(id);
    if (saved.isEmpty() && inBatch == null) {
      return Optional.empty();
    }
    NumberedLinks numbered = links.byNumber();
    Stream<LinkKey> keys =
        saved.stream()
            .flatMap(number -> Stream.ofNullable(numbered.linkEvenInDoubt(number)))
            .map(Link::key);
    return Stream.concat(Stream.ofNullable(inBatch), keys)
        .flatMap(key -> find(key).stream())
        .filter(holder -> id.isOf(holder) && holder.id() != linkId)
        .findFirst()
        .map(ExternalIdTaken::new);
  }

  /** A link change and the link's new version (or its last version, if it was deleted). */
  record Decided(Link link, LinkChange change) {}

  /**
   * Returns the outcome if the request to add a link is rejected or can reuse an existing link.
   * Returns {@code null} if a new link should be created.
   */
  @Nullable Added earlyOutcome(LinkKey key, LinkContent content, AddOptions options) {
    if (key.domain() != DomainKey.DEFAULT_NUMBER && !domains.acceptsLinks(key.domain())) {
      return new Unsaved(Unsaved.Cause.DOMAIN, StoreSave.RETRY_AFTER);
    }
    if (options.alwaysCreates()) {
      return null;
    }
    if (options.idempotencyKey().isPresent() && !tables.secondary().retries().tryMakeSpace(now())) {
      return new Unsaved(Unsaved.Cause.RETRY_KEYS_FULL, RETRY_AFTER_FORGETTING);
    }
    ReuseIndex reuse = tables.secondary().reuse();
    ReuseRule rule = options.reuse().orElse(null);
    return reuse == null || rule == null
        ? null
        : reuse
            .find(key.domain(), content, rule)
            .or(() -> reuse.findUnsaved(key.domain(), content, rule))
            .map(Existing::new)
            .orElse(null);
  }

  /** Creates a link with the current time and the next number. */
  Link newLink(LinkKey key, LinkContent content) {
    Instant now = now();
    return new Link(links.takeNumber(), 1, key, content, now, now);
  }

  /** Creates an imported link with its original time and, if possible, its original number. */
  Link newLink(Batch batch, LinkKey key, LinkContent content, ImportOrigin origin) {
    Instant created = origin.created().orElseGet(this::now);
    Instant changed = origin.changed().orElse(created);
    return new Link(
        number(batch, origin.number()), origin.version(), key, content, created, changed);
  }

  private long number(Batch batch, long wanted) {
    if (wanted < links.nextNumber() || !RecordCodec.fitsNumber(batch.segment(), wanted)) {
      return links.takeNumber();
    }
    links.raiseNextNumber(wanted + 1);
    return wanted;
  }

  /**
   * Writes a link's first frame in this store, which need not be version 1, and returns its
   * position. The key must be free.
   *
   * @param unknown additional encoded fields
   */
  long addVersion(Batch batch, long hash, Link link, byte[] unknown) {
    return put(batch, hash, link, LinkFrame.NO_SEGMENT, unknown);
  }

  /**
   * Writes a pre-encoded new link and returns the position of its frame. The key must be free.
   *
   * @param codeAndRest the result of {@link RecordCodec#codeAndRest}
   */
  long add(Batch batch, long hash, Link link, int kind, byte[] codeAndRest) {
    payload.clear();
    RecordCodec.encodeAdd(
        payload, batch.segment(), link.created().toEpochMilli(), link.number(), codeAndRest);
    long position = append(batch, kind);
    remember(hash, link, position);
    return position;
  }

  /**
   * Makes a new link available for reuse within the same batch.
   *
   * @param requested the requested content with tag names, since new tags are not in any table yet
   */
  void offerForReuse(LinkContent requested, Link link, AddOptions options) {
    ReuseIndex reuse = tables.secondary().reuse();
    if (reuse != null) {
      reuse.addUnsaved(link, requested, options.reuse().orElse(ReuseRule.IDENTICAL));
    }
  }

  /** Writes a later version of a record. Returns empty if that would exceed the tag limit. */
  Optional<Decided> replace(Batch batch, HashedKey key, Held held, Link next) {
    tags.frames().begin();
    LinkMetadata metadata = next.metadata();
    if (NumberedTags.isNone(metadata.tags())) {
      return Optional.of(replaceBy(batch, key, held, next));
    }
    return tags.intern(batch, metadata.tags())
        .map(interned -> next.withContent(next.content().withMetadata(metadata.withTags(interned))))
        .map(numbered -> replaceBy(batch, key, held, numbered));
  }

  /** Writes a later version of a record. Its tags must already have numbers. */
  private Decided replaceBy(Batch batch, HashedKey key, Held held, Link next) {
    Link link = held.link();
    long from = held.position();
    long to = put(batch, key.hash(), next, links.segmentNumber(from), keptFields(link, from));
    LinkChange replaced = new LinkChange.Replaced(key.hash(), link.number(), from, to);
    LinkChange.Recorded settled = visits.resolveDoubt(batch, link, next.settings());
    LinkChange both =
        settled.records().isEmpty() ? replaced : new LinkChange.Several(List.of(replaced, settled));
    return new Decided(next, withTags(both, counted(link), counted(next)));
  }

  private byte[] keptFields(Link link, long from) {
    return RetryField.carried(links.unknownFields(from), link.created(), now());
  }

  Decided remove(Batch batch, HashedKey key, Held held, OptionalLong heir, boolean erasesHistory) {
    return remove(batch, key, held, false, heir, erasesHistory);
  }

  /**
   * Writes a tombstone and then a purge record. The tombstone contains the short code and is kept
   * until all older frames of the link have been erased. The purge record contains only the link
   * number.
   */
  Decided purge(Batch batch, HashedKey key, Held held) {
    // A purged link must not reappear, so sync regardless of the sync policy.
    batch.mustSync();
    List<LinkChange> changes = new ArrayList<>();
    // The deleted codes come first, so that the purge can be repeated after a crash.
    for (long number : held.link().lineage().deletedCodes()) {
      appendPurge(batch, number);
      changes.add(new LinkChange.Purged(number));
    }
    Decided removed = remove(batch, key, held, true, OptionalLong.empty(), false);
    appendPurge(batch, removed.link().number());
    changes.add(removed.change());
    return new Decided(removed.link(), new LinkChange.Several(changes));
  }

  private void appendPurge(Batch batch, long number) {
    payload.clear();
    append(
        batch,
        RecordCodec.encodePurge(payload, batch.segment(), new JournalRecord.Purge(number, now())));
  }

  private Decided remove(
      Batch batch,
      HashedKey key,
      Held held,
      boolean purges,
      OptionalLong heir,
      boolean erasesHistory) {
    Link link = held.link();
    long from = held.position();
    JournalRecord.Tombstone tombstone =
        new JournalRecord.Tombstone(
            link.number(),
            link.version() + 1,
            link.key(),
            now(),
            links.segmentNumber(from),
            heir,
            erasesHistory);
    payload.clear();
    long at = append(batch, RecordCodec.encodeTombstone(payload, batch.segment(), tombstone));
    unsaved.putRemoved(key.hash(), link);
    LinkChange removed =
        new LinkChange.Removed(key.hash(), link.number(), from, at, purges, erasesHistory);
    tags.frames().begin();
    return new Decided(link, withTags(removed, counted(link), NumberedTags.NO_NUMBERS));
  }

  static int[] counted(Link link) {
    return NumberedTags.counted(link.settings(), link.metadata());
  }

  /** Adds tag changes to a link change. Tag names are published before the links that use them. */
  private LinkChange withTags(LinkChange change, int[] less, int[] more) {
    return less.length == 0 && more.length == 0 && tags.frames().isEmpty()
        ? change
        : new LinkChange.Several(
            List.of(tags.frames().change(), change, new LinkChange.Tagged(less, more)));
  }

  static boolean isStale(Link link, int version) {
    return version != LinkStore.ANY_VERSION && version != link.version();
  }

  private long put(Batch batch, long hash, Link link, long previousSegment, byte[] fields) {
    payload.clear();
    JournalRecord.Put put = new JournalRecord.Put(link, previousSegment, fields);
    long position = append(batch, RecordCodec.encodePut(payload, batch.segment(), put));
    remember(hash, link, position);
    return position;
  }

  private void remember(long hash, Link link, long position) {
    unsaved.put(hash, link, position);
    ExternalId.of(link).ifPresent(id -> unsavedIds.put(id, link.key()));
  }

  private long append(Batch batch, int kind) {
    return batch.append(kind, payload.array(), payload.position());
  }

  /** Prefetches bytes that another thread has just written into this core's CPU cache. */
  void touch(byte[] bytes) {
    for (int i = 0; i < bytes.length; i += CACHE_LINE_BYTES) {
      touched += bytes[i];
    }
  }

  /** Returns the timestamp shared by all changes in the batch. */
  public Instant now() {
    if (now == null) {
      now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
    return now;
  }
}
