package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads links by number from their newest frames. Not thread-safe. */
public final class NumberedLinks {

  private static final Logger LOG = System.getLogger(NumberedLinks.class.getName());

  private final LinkTable table;
  private final NumberIndex numbers;
  private final Segments segments;
  private final FrameReader reader;
  private final LinkFrame frame = new LinkFrame();

  NumberedLinks(LinkTable table, NumberIndex numbers, Segments segments) {
    this.table = table;
    this.numbers = numbers;
    this.segments = segments;
    this.reader = new FrameReader(segments);
  }

  /** Returns all links that are being served, sorted by link number. */
  public Stream<Link> all() {
    return links(LongStream.range(0, numbers.end()));
  }

  Stream<Link> links(LongStream ofNumbers) {
    return ofNumbers
        .mapToObj(number -> Optional.ofNullable(link(number)))
        .flatMap(Optional::stream);
  }

  /**
   * Returns the link. Returns null if the link does not exist, or may have had a change that was
   * lost to journal damage.
   */
  public @Nullable Link link(long number) {
    return decode(frame(number));
  }

  /**
   * Returns the link, even if it is not being served because a damaged frame may have changed it.
   */
  public @Nullable Link linkEvenInDoubt(long number) {
    return decode(read(number));
  }

  private @Nullable Link decode(@Nullable LinkFrame newest) {
    return newest == null ? null : newest.linkIfValid(newest.key(), table.tags());
  }

  /** Works like {@link #link}, but returns the frame, which is valid until the next call. */
  @Nullable LinkFrame frame(long number) {
    // Check isInDoubt before reading the index. If a concurrent edit has cleared that flag, the
    // index already contains the link's new version.
    return table.isInDoubt(number) ? null : read(number);
  }

  private @Nullable LinkFrame read(long number) {
    long entry = numbers.get(number);
    while (NumberEntry.isLink(entry)) {
      long position = NumberEntry.position(entry);
      try {
        if (isFrameOf(number, position)) {
          return frame;
        }
      } catch (MalformedRecordException e) {
        LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
      }
      long now = numbers.get(number);
      if (now == entry) {
        reportUnlessDropped(position);
        return null;
      }
      entry = now;
    }
    return null;
  }

  /** Returns the tombstone with this number, which is valid until the next call, or null. */
  public @Nullable LinkFrame tombstone(long number) {
    long entry = numbers.get(number);
    while (NumberEntry.isRemoved(entry)) {
      if (isFrameOf(number, NumberEntry.position(entry))) {
        return frame;
      }
      long now = numbers.get(number); // Compaction may have moved the frame.
      entry = now == entry ? NumberEntry.NONE : now;
    }
    return null;
  }

  /** Implements {@link gotourl.link.LinkStore#findHeir}. */
  OptionalLong heir(long number) {
    LinkFrame tombstone = tombstone(number);
    return tombstone == null ? OptionalLong.empty() : tombstone.heir();
  }

  /** Returns whether this number belongs to a deleted code whose link may still keep it. */
  public boolean isInherited(long number) {
    OptionalLong heir = heir(number);
    for (int i = 0; i < Lineage.MAX_DELETED_CODES && heir.isPresent(); i++) {
      if (NumberEntry.isLink(numbers.get(heir.getAsLong()))) {
        return true;
      }
      heir = heir(heir.getAsLong());
    }
    return false;
  }

  /** Reads a frame and checks its link number, since the segment's ordinal may have been reused. */
  private boolean isFrameOf(long number, long position) {
    return reader.read(position)
        && LinkFrame.isLink(reader.kind())
        && frame.of(reader).number() == number;
  }

  /** Reports a damaged frame. Ignores segments that were dropped because the store is closing. */
  private void reportUnlessDropped(long position) {
    if (segments.header(position) != null) {
      table.damage().report(position);
    }
  }
}
