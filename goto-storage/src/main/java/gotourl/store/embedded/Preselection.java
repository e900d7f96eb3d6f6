package gotourl.store.embedded;

import java.util.BitSet;

/** Narrows down the links that may pass a filter, without reading any frame. Not thread-safe. */
interface Preselection {

  /**
   * Returns the link numbers that may pass, relative to {@code first}. They may include numbers
   * without a link. The result is valid until the next call.
   *
   * @param count the length of the range, which must lie within one block of {@link
   *     BlockSummaries#NUMBERS} link numbers
   */
  BitSet numbers(long first, int count);
}
