package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.transfer.UndoLogReader.Announced;
import gotourl.transfer.UndoLogReader.Saved;
import gotourl.transfer.model.BlockingReads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Lists the links that a job created or changed. A link that was saved several times is listed
 * once. To limit memory use, the undo log is read once for every {@link #PART_LINKS} links.
 */
final class ChangedLinks {

  /** The number of links held in memory at once. They take 4 to 12 MB, depending on the codes. */
  static final int PART_LINKS = 1 << 15;

  /**
   * Groups link numbers into blocks of 1,024. Links with consecutive numbers are often stored
   * together, so reading them together is faster.
   */
  private static final int NEIGHBOURS_SHIFT = 10;

  /**
   * A link that the job saved.
   *
   * @param first the first version that the job saved
   * @param last the last version that the job saved
   * @param isNew whether the job created the link
   */
  record Changed(LinkKey key, long number, int first, int last, boolean isNew) {

    private static Changed of(Saved saved) {
      return new Changed(
          saved.key(), saved.number(), saved.version(), saved.version(), saved.isNew());
    }

    Changed withLast(int version) {
      return new Changed(key, number, first, version, isNew);
    }

    private Changed and(Changed other) {
      Changed earlier = first <= other.first ? this : other;
      return new Changed(key, number, earlier.first, Math.max(last, other.last), earlier.isNew);
    }
  }

  interface BatchConsumer {
    void accept(List<Changed> links) throws IOException;
  }

  private final UndoLogReader log;
  private final LinkStore store;
  private final int partLinks;

  ChangedLinks(UndoLogReader log, LinkStore store, int partLinks) {
    this.log = log;
    this.store = store;
    this.partLinks = partLinks;
  }

  /**
   * Passes all links to the consumer in batches of at most {@code batchSize} links.
   *
   * @param throwIfCancelled runs before each attempt to read from the store
   */
  void forEach(int batchSize, Runnable throwIfCancelled, BatchConsumer consumer)
      throws IOException {
    long[] count = new long[1];
    List<Saved> last = new ArrayList<>();
    for (Announced announced : log.read(_ -> count[0]++)) {
      find(announced, throwIfCancelled).ifPresent(last::add);
    }
    long parts = 1 + (count[0] + last.size()) / partLinks;
    for (long part = 0; part < parts; part++) {
      long now = part;
      forEach(
          part(last, number -> (number >>> NEIGHBOURS_SHIFT) % parts == now), batchSize, consumer);
    }
  }

  private List<Changed> part(List<Saved> last, LongPredicate isIn) throws IOException {
    TreeMap<Long, Changed> part = new TreeMap<>();
    var _ = log.read(saved -> merge(part, saved, isIn));
    last.forEach(saved -> merge(part, saved, isIn));
    return new ArrayList<>(part.values());
  }

  private static void merge(Map<Long, Changed> part, Saved saved, LongPredicate isIn) {
    if (isIn.test(saved.number())) {
      part.merge(saved.number(), Changed.of(saved), Changed::and);
    }
  }

  private static void forEach(List<Changed> part, int batchSize, BatchConsumer consumer)
      throws IOException {
    for (int from = 0; from < part.size(); from += batchSize) {
      consumer.accept(part.subList(from, Math.min(part.size(), from + batchSize)));
    }
  }

  /**
   * Finds a link that the job saved without recording it in the undo log, which happens if the
   * process is killed between the two steps.
   */
  Optional<Saved> find(Announced announced, Runnable throwIfCancelled) throws IOException {
    Optional<Link> found = BlockingReads.findLatest(store, announced.key(), throwIfCancelled);
    for (int suffix = 2; found.isPresent(); suffix++) {
      Link link = found.get();
      if (isOfJob(link, announced)) {
        boolean isNew = wasCreatedAfterJobStart(link) && hasOneVersion(link, throwIfCancelled);
        return Optional.of(new Saved(link.key(), link.number(), link.version(), isNew));
      }
      Optional<LinkKey> renamed = ConflictResolver.renamed(store, announced.key(), suffix);
      found =
          renamed.isPresent()
              ? BlockingReads.findLatest(store, renamed.get(), throwIfCancelled)
              : Optional.empty();
    }
    return Optional.empty();
  }

  private boolean isOfJob(Link link, Announced announced) {
    return UndoLog.hash(link.target()) == announced.targetHash()
        && (wasCreatedAfterJobStart(link) || !link.changed().isBefore(log.begun()));
  }

  private boolean wasCreatedAfterJobStart(Link link) {
    return link.number() >= log.nextNumber();
  }

  private boolean hasOneVersion(Link link, Runnable throwIfCancelled) throws IOException {
    LinkStore.Page history =
        BlockingReads.page(() -> {
          throwIfCancelled.run();
          return store.history(link);
        });
    return history.links().size() == 1;
  }
}
