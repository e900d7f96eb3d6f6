package gotourl.replica;

import gotourl.journal.Journal;
import gotourl.replica.ReplicaFile.Extent;
import gotourl.text.Plural;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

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
    Set<String> lost =
        before.stream().flatMap(state -> state.lostObjects(sizes)).collect(Collectors.toSet());
    uploader.setLost(lost);
    if (!lost.isEmpty()) {
      damage.add(
          Plural.of(lost.size(), "object was", "objects were")
              + " missing, truncated or archived, so the affected files are uploaded again");
    }

    Set<LocalDate> expired = retention.expired(replica.location(), days, today);
    for (LocalDate day : days) {
      if (expired.contains(day)) {
        replica.deleteState(day);
      } else {
        keep(day, sizes, needed, damage);
      }
    }

    earlier = Set.copyOf(recent);
    recent.removeAll(earlier);
    needed.addAll(earlier);
    garbage.clear();
    for (String name : sizes.keySet()) {
      // A directory can also have the temporary files of interrupted writes.
      String object = name.replace(Journal.TEMPORARY_SUFFIX, "");
      if (Extent.isName(object) && !needed.contains(object)) {
        garbage.add(name);
      }
    }
    return damage;
  }

  private void keep(LocalDate day, Map<String, Long> sizes, Set<String> needed, List<String> damage)
      throws IOException {
    try {
      ReplicaState state = replica.state(day);
      state.objects().forEach(needed::add);
      ReplicaInspection.requireObjects(state, sizes);
    } catch (DamagedObjectException e) {
      damage.add(ReplicaInspection.message(day, e));
    }
  }

  /** Deletes up to this many of the queued objects. */
  void delete(int count) throws IOException {
    for (int i = 0; i < count && !garbage.isEmpty(); i++) {
      replica.delete(garbage.remove());
    }
  }
}
