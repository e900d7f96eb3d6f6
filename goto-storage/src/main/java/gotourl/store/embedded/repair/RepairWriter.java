package gotourl.store.embedded.repair;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Batch;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.journal.ReplayListener;
import gotourl.journal.ReplayStart;
import gotourl.journal.Save;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveLoop;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.AuxiliaryTables;
import gotourl.store.embedded.table.StoreTables;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Copies the frames of one journal to a new one in order, through the normal save path. Each new
 * segment gets the same base time and base link number as the original segment.
 */
final class RepairWriter implements ReplayListener, Closeable {

  /**
   * The maximum size of a chunk of frames. A chunk must fit in one batch, and the limit keeps its
   * delta-encoded link numbers small.
   */
  private static final int MAX_CHUNK_BYTES = 1 << 20;

  private static final int MAX_PAYLOAD_BYTES = 1 << 17;

  /**
   * An entry in {@link #written} has the version in its low bits and the segment number above them.
   */
  private static final int VERSION_BITS = 32;

  private final Disk clean;
  private final JournalRecord.StoreIdentity identity;
  private final Set<Long> skipped;
  private final LongPredicate lost;
  private final RandomGenerator random;
  private final ByteBuffer payload = ByteBuffer.allocate(MAX_PAYLOAD_BYTES);
  private final long[] claimed = new long[LinkStore.MAX_SEQUENCE + 1];

  private final NumberIndex written = new NumberIndex();

  /** The new journal's segments, which {@link Journal#open} requires but this class never reads. */
  private final Segments segments = new Segments();

  /** The number of frames left to copy. Frames appended after the first pass are ignored. */
  private long framesLeft;

  private final Set<Long> disabled = new HashSet<>();

  private boolean hasIdentity;
  private Instant identityTime = Instant.EPOCH;

  /** An exclusive upper bound on the link numbers in the new journal. */
  private long nextNumber;

  private final AuxiliaryTables auxiliary = new AuxiliaryTables();

  private Instant epoch = Instant.EPOCH;
  private @Nullable Journal journal;
  private @Nullable SaveLoop saveLoop;
  private List<JournalRecord> chunk = new ArrayList<>();
  private int chunkBytes;

  /**
   * Creates a writer that copies the first {@code frames} frames.
   *
   * @param skipped the link numbers to leave out
   * @param lost tests whether a damaged link's content could be recovered
   */
  RepairWriter(
      Disk clean,
      JournalRecord.StoreIdentity identity,
      Set<Long> skipped,
      LongPredicate lost,
      long frames,
      RandomGenerator random) {
    this.lost = lost;
    this.clean = clean;
    this.identity = identity;
    this.skipped = skipped;
    this.framesLeft = frames;
    this.random = random;
  }

  @Override
  public void segment(SegmentHeader header) {
    save();
    epoch = Instant.ofEpochMilli(header.epochMillis());
    raiseNextNumber(header.base());
    if (journal == null) {
      try {
        open();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void open() throws IOException {
    InstantSource clock = () -> epoch;
    Journal opened =
        Journal.open(
            clean,
            Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.ALWAYS),
            segments,
            new NewOwner(),
            clock,
            random);
    journal = opened;
    saveLoop = new SaveLoop(opened, new SaveLoop.Options(1, Long.MAX_VALUE), () -> {});
  }

  @Override
  public void frame(SegmentHeader segment, long position, int kind, ByteBuffer bytes) {
    if (framesLeft == 0) {
      return;
    }
    framesLeft--;
    JournalRecord record;
    try {
      record = RecordCodec.decode(segment, kind, bytes.duplicate());
    } catch (MalformedRecordException e) {
      return; // The first pass has already reported this frame.
    }
    int length = bytes.remaining();
    switch (record) {
      case JournalRecord.StoreIdentity _ ->
          writeIdentity(RecordCodec.birthTime(segment, bytes), length);
      case JournalRecord.Claim(int sequence, long next) -> {
        claimed[sequence] = next;
        add(record, length);
      }
      case JournalRecord.Auxiliary other -> {
        auxiliary.apply(other);
        add(other, length);
      }
      case JournalRecord.Put put -> addOfLink(put.link().number(), put, length);
      case JournalRecord.Purge purge -> addOfLink(purge.number(), purge, length);
      case JournalRecord.Tombstone tombstone -> addOfLink(tombstone.number(), tombstone, length);
    }
  }

  private void addOfLink(long number, JournalRecord record, int length) {
    if (!skipped.contains(number)) {
      add(record, length);
    }
  }

  /**
   * Restores a link that was lost to damage, but disables it. Its code stays reserved, and the
   * operator can decide whether to enable it.
   */
  @Override
  public void suspect(SegmentHeader segment, int kind, ByteBuffer bytes, boolean isCertain) {
    if (!isCertain || framesLeft == 0) {
      return;
    }
    try {
      if (RecordCodec.decode(segment, kind, bytes.duplicate())
              instanceof JournalRecord.Put(Link link, long previous, byte[] fields)
          && lost.test(link.number())) {
        add(new JournalRecord.Put(disabled(link), previous, fields), bytes.remaining());
        disabled.add(link.number());
      }
    } catch (MalformedRecordException e) {
      return; // The frame cannot be decoded, so its content is unknown.
    }
  }

  private static Link disabled(Link link) {
    return link.withContent(link.content().withSettings(link.settings().withEnabled(false)));
  }

  int disabledLinks() {
    return disabled.size();
  }

  /** Writes the usual two copies of the store's identity record, even if only one was readable. */
  private void writeIdentity(Instant time, int length) {
    if (!hasIdentity) {
      hasIdentity = true;
      identityTime = time;
      add(identity, length);
      add(identity, length);
    }
  }

  private void raiseNextNumber(long atLeast) {
    nextNumber = Math.max(nextNumber, atLeast);
  }

  private void add(JournalRecord record, int length) {
    chunk.add(record);
    chunkBytes += length + RecordCodec.FRAME_OVERHEAD_BYTES;
    if (chunkBytes >= MAX_CHUNK_BYTES) {
      save();
    }
  }

  private void save() {
    if (chunk.isEmpty()) {
      return;
    }
    if (saveLoop == null) {
      throw new IllegalStateException("received frames before the first segment");
    }
    Chunk save = new Chunk(chunk, chunkBytes);
    chunk = new ArrayList<>();
    chunkBytes = 0;
    saveLoop.submit(save);
    saveLoop.saveOnce();
    if (!save.saved) {
      throw new UncheckedIOException(new IOException("cannot write to the new directory"));
    }
  }

  /** Reserves any numbers that damaged frames may have used, and closes the journal. */
  void finish(StoreTables counted) throws IOException {
    Journal open = journal;
    if (framesLeft > 0 || open == null) {
      throw new IOException(
          "the original directory changed while it was being read; stop the server that "
              + "is using it");
    }
    for (int sequence = 0; sequence < claimed.length; sequence++) {
      long next = counted.claimed(sequence);
      if (next > claimed[sequence]) {
        add(new JournalRecord.Claim(sequence, next), 0);
      }
    }
    counted.auxiliary().usedUpBeyond(auxiliary, epoch).forEach(each -> add(each, 0));
    save();
    // Closing the journal stores the next link number in the last segment's header.
    raiseNextNumber(counted.links().nextNumber());
    journal = null;
    open.close();
  }

  /** Closes the journal. An unfinished copy keeps its {@link IncompleteMarker}. */
  @Override
  public void close() throws IOException {
    Journal open = journal;
    journal = null;
    if (open != null) {
      open.close();
    }
    segments.close();
  }

  @Override
  public void moved(SegmentHeader segment, long position, int kind, ByteBuffer bytes) {
    frame(segment, position, kind, bytes);
  }

  private int encode(JournalRecord record, SegmentHeader segment) {
    payload.clear();
    return switch (record) {
      case JournalRecord.StoreIdentity stored ->
          RecordCodec.encodeBirth(payload, segment, stored, identityTime);
      case JournalRecord.Claim claim -> RecordCodec.encodeClaim(payload, claim);
      case JournalRecord.Auxiliary other ->
          AuxiliaryCodec.encode(payload, segment.epochMillis(), other);
      case JournalRecord.Put(Link link, long previous, byte[] fields) -> {
        boolean maySkip = !link.lineage().equals(Lineage.NONE);
        long before = previous(link.number(), link.version(), maySkip, previous, segment);
        yield RecordCodec.encodePut(payload, segment, new JournalRecord.Put(link, before, fields));
      }
      case JournalRecord.Purge purge -> RecordCodec.encodePurge(payload, segment, purge);
      case JournalRecord.Tombstone t -> {
        long before = previous(t.number(), t.version(), false, t.previousSegment(), segment);
        yield RecordCodec.encodeTombstone(
            payload,
            segment,
            new JournalRecord.Tombstone(
                t.number(),
                t.version(),
                t.key(),
                t.removed(),
                before,
                t.heir(),
                t.erasesHistory()));
      }
    };
  }

  /**
   * Records which segment of the new journal holds this version of the link, and returns the
   * segment of the previous version. Returns {@code NO_SEGMENT} if the previous version was not
   * copied or the original frame did not refer to it.
   *
   * @param maySkip whether the record may have skipped versions while its link had another code
   */
  private long previous(
      long number, int version, boolean maySkip, long previousInOld, SegmentHeader segment) {
    long before = written.get(number);
    written.put(number, segment.number() << VERSION_BITS | version);
    boolean wasCopied = before != 0 && (maySkip || (int) before == version - 1);
    return wasCopied && previousInOld != LinkFrame.NO_SEGMENT
        ? before >>> VERSION_BITS
        : LinkFrame.NO_SEGMENT;
  }

  private final class Chunk extends Save {
    private final List<JournalRecord> records;
    private boolean saved;

    Chunk(List<JournalRecord> records, int maxBytes) {
      super(maxBytes);
      this.records = records;
    }

    @Override
    protected void decide(Batch batch) {
      for (JournalRecord record : records) {
        int kind = encode(record, batch.segment());
        batch.append(kind, payload.array(), payload.position());
      }
    }

    @Override
    protected void publish() {
      for (JournalRecord record : records) {
        if (record instanceof JournalRecord.Put put) {
          raiseNextNumber(put.link().number() + 1);
        }
      }
    }

    @Override
    protected void acknowledge() {
      saved = true;
    }

    @Override
    protected void refuse(Refusal refusal) {}

    @Override
    protected void fail(RuntimeException defect) {
      throw defect;
    }
  }

  /** The owner of the new journal. The journal starts empty, so there is nothing to replay. */
  private final class NewOwner implements Journal.Owner {
    @Override
    public long base() {
      return nextNumber;
    }

    @Override
    public boolean outgrows(SegmentHeader active) {
      return RecordCodec.outgrows(active, epoch.toEpochMilli(), nextNumber);
    }

    @Override
    public @Nullable ReplayStart resumption() {
      return null;
    }

    @Override
    public void resume(IntPredicate isGone) {
      throw new IllegalStateException("a new journal has no checkpoint to resume from");
    }

    @Override
    public void segment(SegmentHeader header) {}

    @Override
    public void frame(SegmentHeader segment, long position, int kind, ByteBuffer bytes) {}

    @Override
    public void moved(SegmentHeader segment, long position, int kind, ByteBuffer bytes) {}
  }
}
