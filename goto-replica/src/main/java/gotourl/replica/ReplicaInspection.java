package gotourl.replica;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * The earlier states of a replica, checked without downloading their files.
 *
 * @param days the days that have a state which can be read and has all its objects
 * @param damage a message for each other state
 */
public record ReplicaInspection(List<String> days, List<String> damage) {

  public static final ReplicaInspection NONE = new ReplicaInspection(List.of(), List.of());

  public static ReplicaInspection of(Replica replica) throws IOException {
    List<String> days = new ArrayList<>();
    List<String> damage = new ArrayList<>();
    NavigableSet<LocalDate> stored = replica.days();
    Map<String, Long> sizes = stored.isEmpty() ? Map.of() : replica.objects();
    for (LocalDate day : stored) {
      try {
        requireObjects(replica.state(day), sizes);
        days.add(day.toString());
      } catch (DamagedObjectException e) {
        damage.add(message(day, e));
      }
    }
    return new ReplicaInspection(days, damage);
  }

  static void requireObjects(ReplicaState state, Map<String, Long> sizes)
      throws DamagedObjectException {
    Optional<String> lost = state.lostObjects(sizes).findFirst();
    if (lost.isPresent()) {
      throw new DamagedObjectException(
          Replica.DATA + lost.get(), "is missing, truncated or archived", null);
    }
  }

  static String message(LocalDate day, DamagedObjectException e) {
    return "the state of " + day + " cannot be restored, because " + e.getMessage();
  }
}
