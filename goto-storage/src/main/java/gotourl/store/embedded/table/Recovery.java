package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.ReplayListener;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.ReplayListener.LostSegment;
import gotourl.journal.SegmentHeader;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.VisitCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the table of links from the journal, and reports all damage. Both opening and verifying
 * a store use it.
 *
 * <p>A damaged frame may have been a newer version of a link, in which case the older version would
 * redirect to an outdated target. Any link that the damaged bytes may refer to is therefore not
 * served until a later frame of that link is read.
 */
public final class Recovery implements ReplayListener {

  private final StoreTables tables;
  private final LinkTable links;
  private final TableRecovery recovery;
  private final Consumer<String> findings;
  private final FrameBatch batch;
  private final LinkFrame suspected = new LinkFrame();

  /** The segment that is being replayed; null while headers are read. */
  private @Nullable SegmentHeader current;

  /** Whether the checkpoint refers to frames that have moved or are gone. */
  private boolean hasUnresolved;

  /** Whether any link has fields. Links with a visit limit always do. */
  private boolean hasFields;

  private long frames;
  private long bytes;
  private int damages;
  private int losses;

  /** Creates a recovery that reports each damaged range or torn write to {@code findings}. */
  public Recovery(StoreTables tables, Consumer<String> findings) {
    this.tables = tables;
    this.links = tables.links();
    this.recovery = links.recovery(tables);
    this.findings = findings;
    this.batch = new FrameBatch(links, recovery, this::malformed);
  }

  /** Loads a checkpoint; the frames after it are replayed later. */
  void load(CheckpointFile checkpoint, IntPredicate isGone) throws IOException {
    hasUnresolved = tables.load(checkpoint, isGone);
    recovery.resume(
        checkpoint.map().segments().stream()
            .anyMatch(segment -> isGone.test(segment.remembered().ordinal())));
  }

  @Override
  public void segment(SegmentHeader header) {
    applyBatch();
    current = header;
    links.raiseNextNumber(header.base());
  }

  @Override
  public void frame(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    frames++;
    bytes += payload.remaining();
    if (LinkFrame.isLink(kind)) {
      hasFields |= (kind & RecordCodec.HAS_FIELDS) != 0;
      batch.add(segment, kind, position, payload);
      return;
    }
    applyBatch();
    try {
      recover(RecordCodec.decode(segment, kind, payload), position);
    } catch (MalformedRecordException e) {
      malformed(segment, kind, payload, e);
    }
  }

  private void applyBatch() {
    if (current != null) {
      batch.apply(current);
    }
  }

  /** Treats a frame that has a valid checksum but cannot be decoded as damage. */
  private void malformed(
      SegmentHeader segment, int kind, ByteBuffer payload, MalformedRecordException reason) {
    countDamage();
    if (AuxiliaryCodec.isAuxiliary(kind)) {
      tables.auxiliary().skipOneNumber();
    }
    if (VisitCodec.isVisits(kind)) {
      tables.auxiliary().visits().doubt(links.nextNumber());
    }
    findings.accept(
        "segment %d: a frame of kind %d cannot be read: %s"
            .formatted(segment.number(), kind, reason.getMessage()));
    if (LinkFrame.isLink(kind)) {
      links.raiseNextNumber(segment.base() + LinkTable.MAX_NUMBERS_PER_SEGMENT);
      suspectLink(segment, kind, payload, false);
    }
  }

  @Override
  public void moved(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    // Claims, auxiliary records and the identity of the store were restored from the checkpoint.
    if (LinkFrame.isLink(kind) || kind == RecordCodec.PURGE) {
      frame(segment, position, kind, payload);
    }
  }

  private void recover(JournalRecord record, long position) {
    switch (record) {
      case JournalRecord.StoreIdentity identity -> {
        tables.apply(new LinkChange.Identified(identity));
      }
      case JournalRecord.Claim(int sequence, long next) ->
          tables.apply(new LinkChange.Claimed(sequence, next));
      case JournalRecord.Purge(long number, Instant purged) -> recovery.purge(number);
      case JournalRecord.Auxiliary other -> tables.apply(other, position);
      case JournalRecord.Put put -> throw new AssertionError(put);
      case JournalRecord.Tombstone tombstone -> throw new AssertionError(tombstone);
    }
  }

  @Override
  public void damage(DamagedRange damage) {
    applyBatch();
    countDamage();
    findings.accept(damage.toString());
    if (current != null) {
      tables.skipPossiblyUsedNumbers(current.base(), damage.bytes());
      if (current.compacted() == null) { // In compacted segments, gaps in link numbers are normal.
        links.lost().damaged(damage.bytes());
      }
    }
  }

  private void countDamage() {
    damages++;
    links.damage().markDamaged();
  }

  /** Handles a lost segment. Only the next segment's header can show which link numbers it used. */
  @Override
  public void lost(LostSegment loss) {
    applyBatch();
    countDamage();
    losses++;
    findings.accept(loss.toString());
    if (loss.maxBytes() > 0) {
      tables.skipPossiblyUsedNumbers(links.nextNumber(), loss.maxBytes());
      links.lost().damaged(loss.maxBytes());
    }
  }

  @Override
  public void suspect(SegmentHeader segment, int kind, ByteBuffer payload, boolean isCertain) {
    if (LinkFrame.isLink(kind)) {
      applyBatch();
      suspectLink(segment, kind, payload, isCertain);
    }
  }

  private void suspectLink(SegmentHeader segment, int kind, ByteBuffer payload, boolean isCertain) {
    try {
      suspected.of(segment, kind, payload);
    } catch (MalformedRecordException e) {
      return; // These bytes cannot be decoded. The damage has already been reported.
    }
    if (recovery.doubt(suspected)) {
      findings.accept(
          "link %s (number %d) is not served because a change or deletion may have been lost"
              .formatted(suspected.key().code(), suspected.number()));
    } else if (!suspected.isTombstone()) {
      links
          .lost()
          .suspect(
              new LostLinks.Suspect(
                  suspected.number(),
                  suspected.key(),
                  suspected.hash(links.keyHash()),
                  suspected.target(),
                  isCertain));
    }
  }

  @Override
  public void tornTail(String file, long offset, long length) {
    findings.accept(
        ("%s: the last %d bytes, from offset %d (0x%x), are a torn write, probably from a "
                + "crash, and are discarded")
            .formatted(file, length, offset, offset));
  }

  @Override
  public void end() {
    applyBatch();
    recovery.finish(hasUnresolved);
    for (LostLinks.Suspect each : recovery.lost()) {
      findings.accept(
          "link %s (number %d) cannot be read; %s %s"
              .formatted(
                  each.key().code(),
                  each.number(),
                  each.isCertain()
                      ? "it redirected to"
                      : "its damaged frame suggests that it redirected to",
                  each.target()));
    }
    VisitTable visits = tables.auxiliary().visits();
    visits.retainIf(number -> NumberEntry.isLink(links.entry(number)));
    if (damages > 0 && visits.doubtEnd() > 0 && hasFields) {
      findings.accept(
          "the damaged data may include visits, so older links with maxVisits count as "
              + "used up until you set maxVisits again");
    }
    int secrets = tables.auxiliary().credentials().all().size();
    if (damages > 0 && secrets > 0) {
      findings.accept(
          "the damaged data may include an API key revocation; review the active API keys (%d)"
              .formatted(secrets));
    }
    int users = tables.auxiliary().users().table().size();
    if (damages > 0 && users > 0) {
      findings.accept(
          "the damaged data may include changes to users; review the users (%d)".formatted(users));
    }
  }

  /** Returns whether the search index of the loaded checkpoint can be used. */
  public boolean keepsSearchIndex() {
    return recovery.keepsSearchIndex();
  }

  public long frames() {
    return frames;
  }

  public long bytes() {
    return bytes;
  }

  /** Returns the number of damaged ranges, including {@link #losses}. */
  public int damages() {
    return damages;
  }

  /** Returns the number of missing or invalid files. */
  public int losses() {
    return losses;
  }
}
