package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Position;
import gotourl.journal.ReplayStart;
import gotourl.journal.ReplayStart.Mark;
import gotourl.link.IdempotencyKey;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.SipHash;
import gotourl.store.embedded.index.NumberSet;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The index at the end of a checkpoint. It holds the locations of the blocks, and all state that is
 * not in blocks (docs/internals/journal.md), as of the journal position {@code mark}.
 *
 * @param hashSeed the seed of the short code hash
 * @param segments the segments that positions refer to
 * @param mark the end of the frames that the checkpoint covers
 * @param claimed the next unclaimed number of each sequence
 * @param purging the link numbers that are being purged
 * @param retries the idempotency keys
 * @param auxiliary the records that restore credentials, domains, tags, visit counts, documents and
 *     users
 * @param numbersEnd one more than the highest link number with an entry
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called.
public record CheckpointMap(
    UUID journal,
    Mark mark,
    List<Segment> segments,
    byte[] hashSeed,
    JournalRecord.StoreIdentity identity,
    long nextNumber,
    long[] claimed,
    Collection<Long> purging,
    List<JournalRecord.Auxiliary> auxiliary,
    List<RetryTable.Entry> retries,
    List<CrawlableNumbers.Page> crawlable,
    long numbersEnd,
    List<Block> blocks) {

  private static final int FOLDS_CASE = 1;
  private static final int MAX_FIXED_BYTES = 400;
  private static final int MAX_ENTRY_BYTES = 40;

  /** The size of a page of crawlable links: its domain, first number and bitmap. */
  private static final int CRAWLABLE_PAGE_BYTES =
      Integer.BYTES + Long.BYTES + NumberSet.PAGE_WORDS * Long.BYTES;

  /** Auxiliary records in a checkpoint use the Unix epoch, since they belong to no segment. */
  private static final int AUXILIARY_EPOCH_MILLIS = 0;

  /** The size of an auxiliary record's kind and payload length. */
  private static final int AUXILIARY_HEAD_BYTES = 8;

  /**
   * A segment that was readable when the checkpoint was written.
   *
   * @param superseded the number of obsolete bytes in the segment, according to {@link
   *     SupersededBytes}
   */
  record Segment(ReplayStart.KnownSegment remembered, long superseded) {}

  /**
   * A range of the checkpoint file with its own checksum.
   *
   * @param shard the key index shard that the block holds, {@link #NUMBERS} for a block of the
   *     number index, {@link #DELETED_ROWS} or {@link #LINK_INDEX}. The blocks with -2 in the
   *     checkpoints of releases up to 0.8.0 are skipped.
   * @param first the first link number whose entry the block holds
   */
  record Block(int shard, long first, int words, long offset, int bytes, int check) {
    static final int NUMBERS = -1;

    static final int DELETED_ROWS = -3;
    static final int LINK_INDEX = -4;

    /** The first shard of the {@link ExternalIdIndex}, whose other shards follow. */
    static final int EXTERNAL_IDS = 1 << 16;
  }

  /** Returns the part of the journal that need not be replayed. */
  ReplayStart resumption() {
    return new ReplayStart(journal, segments.stream().map(Segment::remembered).toList(), mark);
  }

  ByteBuffer encode() {
    int entries = segments.size() + blocks.size() + purging.size() + retries.size();
    int auxiliaryBytes = auxiliaryBytes();
    int crawlableBytes = crawlable.size() * CRAWLABLE_PAGE_BYTES;
    ByteBuffer out =
        ByteBuffer.allocate(
            MAX_FIXED_BYTES + MAX_ENTRY_BYTES * entries + auxiliaryBytes + crawlableBytes);
    out.putLong(journal.getMostSignificantBits());
    out.putLong(journal.getLeastSignificantBits());
    out.putLong(mark.segment());
    out.putLong(mark.offset());
    out.putInt(mark.check());
    out.put(hashSeed);
    out.put((byte) (identity.foldsCase() ? FOLDS_CASE : 0));
    out.put(identity.secret());
    out.putLong(nextNumber);
    out.putInt(claimed.length);
    for (long next : claimed) {
      out.putLong(next);
    }
    out.putInt(purging.size());
    purging.forEach(out::putLong);
    out.putInt(auxiliaryBytes);
    encodeAuxiliary(out);
    out.putInt(retries.size());
    for (RetryTable.Entry entry : retries) {
      out.putLong(entry.key().high());
      out.putLong(entry.key().low());
      out.putLong(entry.key().requestHash());
      out.putLong(entry.number());
      out.putLong(entry.createdMillis());
    }
    out.putInt(crawlable.size());
    for (CrawlableNumbers.Page page : crawlable) {
      out.putInt(page.domain());
      out.putLong(page.first());
      for (long word : page.words()) {
        out.putLong(word);
      }
    }
    out.putLong(numbersEnd);
    out.putInt(segments.size());
    for (Segment segment : segments) {
      out.putInt(segment.remembered.ordinal());
      out.putLong(segment.remembered.number());
      out.putLong(segment.remembered.generation());
      out.putLong(segment.remembered.salt());
      out.putLong(segment.superseded);
    }
    out.putInt(blocks.size());
    for (Block block : blocks) {
      out.putInt(block.shard);
      out.putLong(block.first);
      out.putInt(block.words);
      out.putLong(block.offset);
      out.putInt(block.bytes);
      out.putInt(block.check);
    }
    return out.flip();
  }

  /** Measures the records first, because users make them too large for a buffer that grows. */
  private int auxiliaryBytes() {
    ByteBuffer payload = ByteBuffer.allocate(AuxiliaryCodec.maxBytes());
    int bytes = 0;
    for (JournalRecord.Auxiliary record : auxiliary) {
      var _ = AuxiliaryCodec.encode(payload.clear(), AUXILIARY_EPOCH_MILLIS, record);
      bytes += AUXILIARY_HEAD_BYTES + payload.position();
    }
    return bytes;
  }

  private void encodeAuxiliary(ByteBuffer out) {
    ByteBuffer payload = ByteBuffer.allocate(AuxiliaryCodec.maxBytes());
    for (JournalRecord.Auxiliary record : auxiliary) {
      int kind = AuxiliaryCodec.encode(payload.clear(), AUXILIARY_EPOCH_MILLIS, record);
      out.putInt(kind).putInt(payload.position()).put(payload.flip());
    }
  }

  private static List<JournalRecord.Auxiliary> decodeAuxiliary(ByteBuffer in) {
    int end = in.getInt() + in.position();
    List<JournalRecord.Auxiliary> records = new ArrayList<>();
    while (in.position() < end) {
      int kind = in.getInt();
      int bytes = in.getInt();
      ByteBuffer payload = in.slice(in.position(), bytes);
      if (!AuxiliaryCodec.isAuxiliary(kind)) {
        throw new MalformedRecordException("kind " + kind + " is not an auxiliary record");
      }
      records.add(AuxiliaryCodec.decode(AUXILIARY_EPOCH_MILLIS, kind, payload));
      in.position(in.position() + bytes);
    }
    return records;
  }

  private static long[] words(ByteBuffer in) {
    long[] words = new long[NumberSet.PAGE_WORDS];
    for (int i = 0; i < words.length; i++) {
      words[i] = in.getLong();
    }
    return words;
  }

  /** Decodes a map. The caller must have verified its checksum. */
  static CheckpointMap decode(ByteBuffer in) {
    UUID journal = new UUID(in.getLong(), in.getLong());
    Mark mark = new Mark(in.getLong(), in.getLong(), in.getInt());
    require(mark.offset() >= 0, "journal position");
    byte[] seed = new byte[SipHash.KEY_BYTES];
    in.get(seed);
    boolean foldsCase = (in.get() & FOLDS_CASE) != 0;
    byte[] secret = new byte[CodeGenerator.SECRET_BYTES];
    in.get(secret);
    long nextNumber = in.getLong();
    long[] claimed = new long[LinkStore.MAX_SEQUENCE + 1];
    require(in.getInt() == claimed.length, "number of sequences");
    for (int i = 0; i < claimed.length; i++) {
      claimed[i] = in.getLong();
    }
    List<Long> purging = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      purging.add(in.getLong());
    }
    List<JournalRecord.Auxiliary> auxiliary = decodeAuxiliary(in);
    List<RetryTable.Entry> retries = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      IdempotencyKey key = new IdempotencyKey(in.getLong(), in.getLong(), in.getLong());
      retries.add(new RetryTable.Entry(key, in.getLong(), in.getLong()));
    }
    List<CrawlableNumbers.Page> crawlable = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      crawlable.add(new CrawlableNumbers.Page(in.getInt(), in.getLong(), words(in)));
      require(crawlable.getLast().first() >= 0, "link number");
    }
    long numbersEnd = in.getLong();
    List<Segment> segments = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      ReplayStart.KnownSegment remembered =
          new ReplayStart.KnownSegment(in.getInt(), in.getLong(), in.getLong(), in.getLong());
      Objects.checkIndex(remembered.ordinal(), Position.MAX_ORDINALS);
      segments.add(new Segment(remembered, in.getLong()));
    }
    int blockCount = in.getInt();
    List<Block> blocks = new ArrayList<>();
    for (int i = 0; i < blockCount; i++) {
      blocks.add(
          new Block(
              in.getInt(), in.getLong(), in.getInt(), in.getLong(), in.getInt(), in.getInt()));
    }
    require(numbersEnd >= 0 && numbersEnd / NumberCodec.NUMBERS <= blockCount, "number of links");
    return new CheckpointMap(
        journal,
        mark,
        segments,
        seed,
        new JournalRecord.StoreIdentity(foldsCase, secret),
        nextNumber,
        claimed,
        purging,
        auxiliary,
        retries,
        crawlable,
        numbersEnd,
        blocks);
  }

  private static void require(boolean isValid, String field) {
    if (!isValid) {
      throw new MalformedRecordException("invalid " + field);
    }
  }
}
