package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.SegmentHeader;
import gotourl.journal.SegmentInspector;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The position of the last frame that holds a user's change. The frames that a server writes by
 * merely starting and stopping do not count. An unreadable frame may be a change, so it does.
 */
public record LastChange(String segment, long offset) {

  /** Returns the last change, or empty if nobody has created anything. Modifies nothing. */
  public static Optional<LastChange> in(Disk disk) throws IOException {
    Search search = new Search();
    for (String name : disk.list().stream().sorted().toList().reversed()) {
      if (search.found == null && Journal.isSegment(name)) {
        new SegmentInspector(disk, search).inspectFile(name);
      }
    }
    // A compaction may have erased a later change, such as a purge.
    return Optional.ofNullable(search.found)
        .map(found -> search.compacted == null ? found : search.compacted);
  }

  private static final class Search implements SegmentInspector.Visitor {
    private @Nullable LastChange found;
    private @Nullable LastChange compacted;
    private @Nullable JournalRecord previous;
    private @Nullable LastChange beforePrevious;

    @Override
    public void segment(String file, SegmentHeader header) {
      if (compacted == null && header.generation() > 0) {
        compacted = new LastChange(file, 0);
      }
    }

    @Override
    public void frame(
        String file, long offset, SegmentHeader segment, int kind, ByteBuffer payload) {
      try {
        visit(RecordCodec.decode(segment, kind, payload), new LastChange(file, offset));
      } catch (MalformedRecordException unreadable) {
        found = new LastChange(file, offset);
      }
    }

    private void visit(JournalRecord record, LastChange here) {
      switch (record) {
        case JournalRecord.StoreIdentity _, JournalRecord.Claim _, JournalRecord.Used _ -> {}
        // A start that sets the admin secret first revokes the old one, with two equal frames.
        case JournalRecord.Issued(var key) when key.isAdminSecret() ->
            found = previous instanceof JournalRecord.Revoked ? beforePrevious : found;
        case JournalRecord.Revoked again when again.equals(previous) -> {}
        default -> {
          beforePrevious = found;
          found = here;
        }
      }
      previous = record;
    }

    @Override
    public void damage(DamagedRange damage) {
      found = new LastChange(damage.file(), damage.offset());
    }
  }
}
