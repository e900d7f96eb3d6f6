package gotourl.support;

import gotourl.link.Link;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Taken;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records concurrent operations on one key, and checks that they are linearizable. That means that
 * one sequential order explains every result, and that this order respects real time: if operation
 * A ended before operation B began, A comes before B.
 *
 * <p>The check is exact and needs no search, because writes reveal their order: by link number,
 * then by version, with a removal counting as one more version. So each operation has a position:
 *
 * <pre>
 *   -1       0      1        2          3          4       5           6      7
 *   nothing  added  seen v1  replaced   seen v2    removed nothing     added  seen v1 …
 * </pre>
 *
 * Only an operation that found no link has several possible positions. It takes the earliest
 * position that is consistent with the operations that ended before it began, which leaves the most
 * choices for later operations.
 */
final class OneKeyHistory {

  private static final int NOTHING_YET = -1;

  private record Operation(int from, int to, Object outcome) {}

  private record Placed(int to, int place) {}

  /** The state after a write: a version of the link, or its removal. */
  private record State(Link link, boolean isRemoved) {

    static final Comparator<State> ORDER =
        Comparator.comparingLong((State state) -> state.link.number())
            .thenComparingInt(State::version);

    static Optional<State> writtenBy(Operation operation) {
      return switch (operation.outcome) {
        case Saved(Link link) -> Optional.of(new State(link, false));
        case Deleted(Link link, _) -> Optional.of(new State(link, true));
        default -> Optional.empty();
      };
    }

    int version() {
      return isRemoved ? link.version() + 1 : link.version();
    }

    /** Returns whether this is the first version of a link. */
    boolean isNew() {
      return !isRemoved && link.version() == 1;
    }

    boolean canFollow(State before) {
      if (before.isRemoved) {
        return isNew() && link.number() > before.link.number();
      }
      return isRemoved
          ? link.equals(before.link)
          : link.number() == before.link.number() && version() == before.version() + 1;
    }
  }

  private final AtomicInteger clock = new AtomicInteger();
  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  /** Returns the next logical time, which marks the start of an operation. Thread-safe. */
  int tick() {
    return clock.incrementAndGet();
  }

  /** Records an operation that ends now, with the store's result. Thread-safe. */
  void note(int from, Object outcome) {
    note(from, tick(), outcome);
  }

  /** Records an operation that ran between two logical times. */
  void note(int from, int to, Object outcome) {
    operations.add(new Operation(from, to, outcome));
  }

  /** Throws unless the history is linearizable. Call it after all operations have ended. */
  void check() {
    List<State> states = states();
    Map<State, Integer> places = new HashMap<>();
    TreeSet<Integer> nothing = new TreeSet<>(List.of(NOTHING_YET));
    for (int i = 0; i < states.size(); i++) {
      places.put(states.get(i), 2 * i);
      if (states.get(i).isRemoved()) {
        nothing.add(2 * i + 1);
      }
    }
    PriorityQueue<Placed> notEnded = new PriorityQueue<>(Comparator.comparingInt(Placed::to));
    int earliest = NOTHING_YET;
    for (Operation operation : inOrderOfBeginning()) {
      for (Placed next = notEnded.peek();
          next != null && next.to() < operation.from();
          next = notEnded.peek()) {
        earliest = Math.max(earliest, notEnded.remove().place());
      }
      Integer place =
          switch (operation.outcome()) {
            case Saved(Link link) -> places.get(new State(link, false));
            case Deleted(Link link, _) -> places.get(new State(link, true));
            case Peek.Found(Link link) -> seen(places, link);
            case Taken(Link link) -> seen(places, link);
            case Stale(Link link) -> seen(places, link);
            case Peek.Absent _, Missing _ -> nothing.ceiling(earliest);
            default -> throw new AssertionError("not looked for here: " + operation);
          };
      if (place == null || place < earliest) {
        throw new AssertionError(
            "%s is at place %s, after somebody at %d had ended; the writes are %s"
                .formatted(operation, place, earliest, states));
      }
      notEnded.add(new Placed(operation.to(), place));
    }
  }

  /** Returns the written states in order, and checks that each can follow the previous one. */
  private List<State> states() {
    List<State> states =
        operations.stream()
            .flatMap(operation -> State.writtenBy(operation).stream())
            .sorted(State.ORDER)
            .toList();
    for (int i = 0; i < states.size(); i++) {
      State state = states.get(i);
      if (!(i == 0 ? state.isNew() : state.canFollow(states.get(i - 1)))) {
        throw new AssertionError(state + " does not follow what is before it in " + states);
      }
    }
    return states;
  }

  private static Integer seen(Map<State, Integer> places, Link link) {
    Integer written = places.get(new State(link, false));
    if (written == null) {
      throw new AssertionError("nobody was told of having written " + link);
    }
    return written + 1;
  }

  private List<Operation> inOrderOfBeginning() {
    List<Operation> ordered = new ArrayList<>(operations);
    ordered.sort(Comparator.comparingInt(Operation::from));
    return ordered;
  }
}
