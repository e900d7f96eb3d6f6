package gotourl.store.embedded.table;

import gotourl.journal.Journal;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.ReplayListener.LostSegment;
import gotourl.journal.ReplayStart;
import gotourl.journal.SegmentHeader;
import gotourl.store.embedded.record.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Journal.Owner} that connects the journal to the tables, during replay and afterwards.
 */
public record TableReplay(
    Recovery recovery, StoreTables tables, InstantSource clock, @Nullable CheckpointFile checkpoint)
    implements Journal.Owner {

  @Override
  public @Nullable ReplayStart resumption() {
    return checkpoint == null ? null : checkpoint.map().resumption();
  }

  @Override
  public void resume(IntPredicate isGone) throws IOException {
    if (checkpoint != null) {
      recovery.load(checkpoint, isGone);
    }
  }

  @Override
  public long base() {
    return tables.links().nextNumber();
  }

  @Override
  public boolean outgrows(SegmentHeader active) {
    return RecordCodec.outgrows(active, clock.millis(), tables.links().nextNumber());
  }

  @Override
  public void segment(SegmentHeader header) {
    recovery.segment(header);
  }

  @Override
  public void frame(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    recovery.frame(segment, position, kind, payload);
  }

  @Override
  public void moved(SegmentHeader segment, long position, int kind, ByteBuffer payload) {
    recovery.moved(segment, position, kind, payload);
  }

  @Override
  public void damage(DamagedRange damage) {
    recovery.damage(damage);
  }

  @Override
  public void lost(LostSegment loss) {
    recovery.lost(loss);
  }

  @Override
  public void suspect(SegmentHeader segment, int kind, ByteBuffer payload, boolean isCertain) {
    recovery.suspect(segment, kind, payload, isCertain);
  }

  @Override
  public void tornTail(String file, long offset, long bytes) {
    recovery.tornTail(file, offset, bytes);
  }

  @Override
  public void end() {
    recovery.end();
  }
}
