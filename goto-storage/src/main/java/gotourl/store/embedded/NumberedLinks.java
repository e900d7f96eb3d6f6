package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads links by number from their newest frames. Not thread-safe. */
final class NumberedLinks {

  private static final Logger LOG = System.getLogger(NumberedLinks.class.getName());

  private final LinkTable table;
  private final NumberIndex numbers;
  private final Segments segments;
  private final FrameReader reader;
  private final LinkFrame frame = new LinkFrame();
  private final FrameFields fields = new FrameFields();

  NumberedLinks(LinkTable table, NumberIndex numbers, Segments segments) {
    this.table = table;
    this.numbers = numbers;
    this.segments = segments;
    this.reader = new FrameReader(segments);
  }

  TagTable tags() {
    return table.tags();
  }

  /** Returns all links that are being served, sorted by link number. */
  Stream<Link> all() {
    return links(LongStream.range(0, numbers.end()));
  }

  Stream<Link> links(LongStream ofNumbers) {
    return ofNumbers
        .mapToObj(number -> Optional.ofNullable(link(number)))
        .flatMap(Optional::stream);
  }

  @Nullable Link link(long number) {
    return link(number, FrameFilter.ALL);
  }

  /**
   * Returns the link. Returns null if the link does not exist, does not match the filter, or may
   * have had a change that was lost to journal damage.
   */
  @Nullable Link link(long number, FrameFilter filter) {
    // Check isInDoubt before reading the index. If a concurrent edit has cleared that flag, the
    // index already contains the link's new version.
    return table.isInDoubt(number) ? null : linkEvenInDoubt(number, filter);
  }

  /**
   * Returns the link, even if it is not being served because a damaged frame may have changed it.
   */
  @Nullable Link linkEvenInDoubt(long number, FrameFilter filter) {
    return read(number, filter) == Match.NO
        ? null
        : frame.linkIfUnderstood(frame.key(), table.tags());
  }

  /** Tests a link without decoding it. Returns {@link Match#NO} if it is not being served. */
  Match match(long number, FrameFilter filter) {
    Match match = table.isInDoubt(number) ? Match.NO : read(number, filter);
    // Only decoding shows whether a frame requires a newer version of Goto.
    return match == Match.YES && !table.newer().isEmpty() ? Match.MAYBE : match;
  }

  /** Returns the creation time of the link that was read last. */
  long createdMillis() {
    return frame.createdMillis();
  }

  /** Returns whether the link that was read last is in the trash. */
  boolean isTrashed() {
    return fields.read(frame, payloadBytes()) && fields.isTrashed();
  }

  /** Returns whether the link that was read last is archived. */
  boolean isArchived() {
    return fields.read(frame, payloadBytes()) && fields.isArchived();
  }

  /** Adds the record that was read last to the counts. */
  void addTo(OtherCodeCounts.Builder counts) {
    if (fields.read(frame, payloadBytes())) {
      counts.add(fields);
    }
  }

  /** Returns whether the record that was read last may belong to a link with several codes. */
  boolean mayShareItsLink() {
    return !fields.read(frame, payloadBytes()) || fields.isOtherCode() || frame.hasSeveralCodes();
  }

  /** Returns whether a text of the link that was read last may have accents. */
  boolean mayHaveAccents() {
    return !fields.read(frame, payloadBytes()) || fields.mayHaveAccents();
  }

  private int payloadBytes() {
    return reader.payloadEnd() - reader.payloadAt();
  }

  /** Reads the link's newest frame into {@link #frame}, and tests it. */
  private Match read(long number, FrameFilter filter) {
    long entry = numbers.get(number);
    while (NumberEntry.isLink(entry)) {
      long position = NumberEntry.position(entry);
      try {
        if (isFrameOf(number, position)) {
          return filter.test(frame, fields, payloadBytes());
        }
      } catch (MalformedRecordException e) {
        LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
      }
      long now = numbers.get(number);
      if (now == entry) {
        reportUnlessDropped(position);
        return Match.NO;
      }
      entry = now;
    }
    return Match.NO;
  }

  /** Returns the tombstone with this number, which is valid until the next call, or null. */
  @Nullable LinkFrame tombstone(long number) {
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
  boolean isInherited(long number) {
    OptionalLong heir = heir(number);
    for (int i = 0; i < Lineage.MAX_DELETED_CODES && heir.isPresent(); i++) {
      if (NumberEntry.isLink(numbers.get(heir.getAsLong()))) {
        return true;
      }
      heir = heir(heir.getAsLong());
    }
    return false;
  }

  /** Returns whether this domain has a link that requires a newer version of Goto. */
  boolean hasNewer(int ofDomain) {
    return table
        .newer()
        .numbers()
        .anyMatch(number ->
            reader.read(NumberEntry.position(numbers.get(number)))
                && frame.of(reader).domain() == ofDomain);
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
