package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Charged;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.VisitCodec;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.LinkChange.PlacedRecord;
import gotourl.store.embedded.table.VisitTable;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Counts visits of links with a visit limit. Only the save loop may use this class.
 *
 * <p>A visit is allowed only after its record is synced, regardless of the sync policy, so that a
 * restart cannot lose it. The visit still counts if the response never reaches the visitor.
 */
public final class VisitRecordWriter {

  private final VisitTable saved;
  private final Supplier<Instant> now;
  private final ByteBuffer payload = ByteBuffer.allocate(VisitCodec.maxBytes());

  private final Map<Long, Integer> unsaved = new HashMap<>();

  VisitRecordWriter(VisitTable saved, Supplier<Instant> now) {
    this.saved = saved;
    this.now = now;
  }

  void forget() {
    unsaved.clear();
  }

  /** The result of counting a visit. The change is empty if nothing was counted. */
  record Decided(Charged outcome, LinkChange.Recorded change) {}

  private static final LinkChange.Recorded NOTHING = new LinkChange.Recorded(List.of());

  /** Counts a visit to this link, unless the link has reached its visit limit. */
  Decided countVisits(Batch batch, Link link, int count) {
    int max = link.settings().maxVisits();
    if (max == LinkSettings.NO_VISIT_LIMIT) {
      return new Decided(new LinkStore.VisitCounted(Integer.MAX_VALUE), NOTHING);
    }
    int visits = visits(link.number());
    if (visits >= max) {
      return new Decided(new LinkStore.UsedUp(), NOTHING);
    }
    int next = visits + Math.min(count, max - visits);
    LinkChange.Recorded counted =
        write(batch, new JournalRecord.Visited(link.number(), next, now.get()));
    return new Decided(new LinkStore.VisitCounted(max - next), counted);
  }

  /**
   * Resolves an unknown visit count when a link's limit changes, by treating the old limit as used
   * up. The change is empty if the count was known.
   *
   * @param link the link before the edit
   */
  LinkChange.Recorded resolveDoubt(Batch batch, Link link, LinkSettings next) {
    long number = link.number();
    if (link.settings().maxVisits() == next.maxVisits()
        || visits(number) != LinkStore.VISITS_UNKNOWN) {
      return NOTHING;
    }
    int visits = Math.max(saved.minVisits(number), link.settings().maxVisits());
    return write(batch, new JournalRecord.Visited(number, visits, now.get()));
  }

  /** Returns the visit count to carry over when the link gets a new number. */
  int counted(Link link) {
    int visits = visits(link.number());
    return visits == LinkStore.VISITS_UNKNOWN
        ? Math.max(saved.minVisits(link.number()), link.settings().maxVisits())
        : visits;
  }

  private int visits(long number) {
    Integer here = unsaved.get(number);
    return here == null ? saved.visits(number) : here;
  }

  public LinkChange.Recorded write(Batch batch, JournalRecord.OfVisits record) {
    batch.mustSync();
    payload.clear();
    int kind = VisitCodec.encode(payload, batch.segment().epochMillis(), record);
    long position = batch.append(kind, payload.array(), payload.position());
    if (record instanceof JournalRecord.Visited(long number, int count, _)) {
      unsaved.put(number, count);
    }
    return new LinkChange.Recorded(List.of(new PlacedRecord(record, position)));
  }
}
