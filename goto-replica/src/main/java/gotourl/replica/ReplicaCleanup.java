package gotourl.replica;

import gotourl.journal.Journal;
import gotourl.replica.ReplicaFile.Extent;
import gotourl.text.Plural;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Deletes expired states and the objects that no state needs, and finds objects that are missing.
 * Any thread may call {@link #protect}, but only one thread may call the other methods.
 *
 * <p>An object is deleted only if it was listed before this server confirmed that it is still the
 * writer. A server that has been superseded therefore never deletes an object of its successor.
 */
final class ReplicaCleanup {

  /** Returns the current state after asking the storage, and throws if it is not this server's. */
  interface Confirmation {
    Optional<ReplicaState> latest() throws IOException;
  }

  /** A scan reads objects until it reaches one of these limits, because downloads cost money. */
  private static final int MAX_SAMPLES = 16;

  private static final int SAMPLE_BYTES = 1 << 20;

  private final Replica replica;
  private final StateRetention retention;

  /**
   * The objects that were written or in use since the last scan, and in the interval before it. An
   * upload may be about to use them, and a command may be downloading them.
   */
  private final Set<String> recent = ConcurrentHashMap.newKeySet();

  private Set<String> earlier = Set.of();
  private final Deque<String> garbage = new ArrayDeque<>();

  ReplicaCleanup(Replica replica, StateRetention retention) {
    this.replica = replica;
    this.retention = retention;
  }

  void protect(String object) {
    recent.add(object);
  }

  /**
   * Deletes expired states, queues the objects to delete, and has lost files uploaded again.
   *
   * @return a message for each state that is damaged
   */
  List<String> scan(Confirmation head, FileUploader uploader, LocalDate today) throws IOException {
    Optional<ReplicaState> before = head.latest();
    NavigableSet<LocalDate> days = replica.days();
    Map<String, Long> sizes = replica.objects();
    Set<String> needed = new HashSet<>(earlier);
    head.latest().ifPresent(state -> state.objects().forEach(needed::add));
    uploader.objects().forEach(needed::add);

    List<String> damage = new ArrayList<>();
    Set<String> lost = before.isEmpty() ? Set.of() : lost(before.get(), sizes);
    uploader.setLost(lost);
    if (!lost.isEmpty()) {
      damage.add(
          Plural.of(lost.size(), "object was", "objects were")
              + " missing, damaged or archived, so the affected files are uploaded again");
    }

    Set<LocalDate> expired = retention.expired(replica.location(), days, today);
    boolean knowsAllNeeds = true;
    for (LocalDate day : days) {
      if (expired.contains(day)) {
        replica.deleteState(day);
      } else {
        knowsAllNeeds &= tryKeep(day, sizes, needed, damage);
      }
    }

    earlier = Set.copyOf(recent);
    recent.removeAll(earlier);
    needed.addAll(earlier);
    garbage.clear();
    for (String name : sizes.keySet()) {
      // A directory can also have the temporary files of interrupted writes.
      String object = name.replace(Journal.TEMPORARY_SUFFIX, "");
      if (knowsAllNeeds && Extent.isName(object) && !needed.contains(object)) {
        garbage.add(name);
      }
    }
    var _ = replica.head(); // Its version alone does not show that it is readable.
    return damage;
  }

  /** Returns the objects that the listing lacks, and the damaged ones in a random sample. */
  private Set<String> lost(ReplicaState state, Map<String, Long> sizes) throws IOException {
    Set<String> lost = new HashSet<>(state.lostObjects(sizes).toList());
    List<Extent> extents = new ArrayList<>();
    state.files().forEach(file -> extents.addAll(file.extents()));
    Collections.shuffle(extents);
    for (int i = 0, bytes = 0;
        i < Math.min(extents.size(), MAX_SAMPLES) && bytes < SAMPLE_BYTES;
        i++) {
      Extent extent = extents.get(i);
      bytes += extent.size();
      if (!extent.matches(replica.remains(extent))) {
        lost.add(extent.object());
      }
    }
    return lost;
  }

  /** Returns false if the state is unreadable. An archived one can become readable again. */
  private boolean tryKeep(
      LocalDate day, Map<String, Long> sizes, Set<String> needed, List<String> damage)
      throws IOException {
    ReplicaState state = null;
    try {
      state = replica.state(day);
      state.objects().forEach(needed::add);
      ReplicaInspection.requireObjects(state, sizes);
    } catch (DamagedObjectException e) {
      damage.add(ReplicaInspection.message(day, e));
    }
    return state != null;
  }

  /** Deletes up to this many of the queued objects. */
  void delete(int count) throws IOException {
    for (int i = 0; i < count && !garbage.isEmpty(); i++) {
      replica.delete(garbage.remove());
    }
  }
}
