package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.SearchRow;
import gotourl.owner.Owner;
import gotourl.store.embedded.record.FrameCondition;
import gotourl.store.embedded.record.Match;
import gotourl.store.embedded.record.TagTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view of the store that a scan uses: the index, the search text, and decoded links. One scan
 * thread may use it concurrently with the writer, and may or may not see concurrent changes.
 */
public interface LinkSource {
  /** The position reported for a link number that has no link. No frame begins at offset 0. */
  long NOWHERE = 0;

  TagTable tags();

  /** Returns the hash by which the index knows an owner. */
  long ownerHash(Owner owner);

  /** Returns an exclusive upper bound for link numbers. */
  long end();

  /** Returns the first number from this one on that may have a link. */
  long skipUnused(long number);

  /** Returns the block that starts at this number. It is valid until the next call. */
  IndexBlock block(long first);

  /** Returns the position of a link's newest frame, or {@link #NOWHERE}. */
  long position(long number);

  /** Returns the texts of a block. They are valid until the next call on any source. */
  TextBlock texts(long first);

  /** Returns the link with this number, or null if it is not served. */
  @Nullable Link link(long number);

  /** Tests the same link as {@link #link} against all conditions, but does not decode it. */
  Match match(long number, List<FrameCondition> conditions);

  /** Implements {@link SearchRow#text}. */
  String text(long number, SearchRow.Text field);
}
