package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.journal.Disk;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Divides a click journal into parts, each of which is a journal of its own for the {@link
 * SumStore}. Earlier parts are finished, so {@link SumFolder} combines their aggregates while the
 * server keeps running. Not thread-safe.
 *
 * <p>The first part has the journal's ID. A later one is recorded as an empty marker file named
 * {@code POSITION.part}. It is used only once that file is durable and the previous part is
 * finished. An upload that is repeated after a crash, or from a restored data directory, therefore
 * either writes the same rows or is ignored.
 */
final class JournalParts {

  private static final String SUFFIX = ".part";
  private static final long UNKNOWN = -1;

  private final UUID journal;
  private final Disk disk;
  private final GroupSums sums;

  /** The position at which the last part starts. */
  private long start = UNKNOWN;

  JournalParts(UUID journal, Disk disk, GroupSums sums) {
    this.journal = journal;
    this.disk = disk;
    this.sums = sums;
  }

  /** Returns the ID under which to aggregate the clicks that end at a position. */
  UUID idFor(long end) throws IOException {
    // Any finished ID will do for earlier parts, because its writes are ignored.
    return end > settle() ? id(start) : journal;
  }

  /**
   * Begins a new part, unless the last one is empty.
   *
   * @param position all earlier clicks must be in their aggregates, and no later one in any
   */
  void beginAt(long position) throws IOException {
    if (position > settle()) {
      start = UNKNOWN;
      disk.create(position + SUFFIX).close();
      var _ = settle();
    }
  }

  /** Declares that all clicks of the journal are in their aggregates. */
  void finish() throws IOException {
    sums.finish(id(settle()));
    for (long marker : markers()) {
      disk.delete(marker + SUFFIX);
    }
  }

  /** Finishes all parts but the last, unless that is known to be done, and returns its start. */
  private long settle() throws IOException {
    if (start == UNKNOWN) {
      long last = 0;
      for (long next : markers()) {
        disk.sync();
        sums.finish(id(last));
        if (last > 0) {
          disk.delete(last + SUFFIX);
        }
        last = next;
      }
      start = last;
    }
    return start;
  }

  private List<Long> markers() throws IOException {
    return disk.list().stream()
        .filter(name -> name.matches("[1-9][0-9]*\\.part"))
        .map(name -> Long.valueOf(name.replace(SUFFIX, "")))
        .sorted()
        .toList();
  }

  private UUID id(long from) {
    return from == 0 ? journal : UUID.nameUUIDFromBytes((journal + " " + from).getBytes(UTF_8));
  }
}
