package gotourl.click;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The ring buffers of all event loops. Only one thread may read them. */
public final class ClickRings {

  private final List<ClickRing> rings = new CopyOnWriteArrayList<>();
  private final RecordedClick entry = new RecordedClick();
  private final AtomicReference<@Nullable Runnable> alarm = new AtomicReference<>();
  private final boolean recordsGroups;

  public ClickRings() {
    this(false);
  }

  private ClickRings(boolean recordsGroups) {
    this.recordsGroups = recordsGroups;
  }

  /** Returns rings whose clicks include the domain and tags of their links. */
  public static ClickRings withGroups() {
    return new ClickRings(true);
  }

  public interface Reader {

    /** Receives one click, which is only valid until this method returns. */
    void clicked(RecordedClick click);

    /** Receives clicks for which only the link and time are known. */
    void counted(LinkCounts clicks);
  }

  public ClickRing newRing() {
    ClickRing ring = new ClickRing(recordsGroups, alarm);
    rings.add(ring);
    return ring;
  }

  /** Reads up to {@code max} clicks from each ring, and returns the number of entries read. */
  public int read(int max, Reader reader) {
    int all = 0;
    for (ClickRing ring : rings) {
      LinkCounts counts = ring.takeCounts();
      if (counts != null) {
        reader.counted(counts);
        all++;
      }
      for (int i = 0; i < max && ring.read(entry); i++) {
        reader.clicked(entry);
        ring.release();
        all++;
      }
    }
    return all;
  }

  /**
   * Makes the next click run {@code wake} once, on its event loop. The event loops check this
   * without a memory fence, so a click that arrives during this call may miss it. The reader must
   * therefore pause and read once more before it sleeps.
   *
   * @return whether an earlier call is still in effect, so that the reader may sleep
   */
  public boolean wakeOnClick(Runnable wake) {
    return alarm.getAndSet(wake) != null;
  }

  /** Reads all remaining clicks. The caller must ensure that all event loops have stopped. */
  public void readRemaining(Reader reader) {
    boolean more = true;
    while (more) {
      rings.forEach(ClickRing::handOver);
      more = read(Integer.MAX_VALUE, reader) > 0;
    }
  }
}
