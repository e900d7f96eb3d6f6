/** Sorts clicks, and merges them into one Parquet file with {@code MonthFileWriter}. */
@NullMarked
package gotourl.store.clicks.merge;

import org.jspecify.annotations.NullMarked;
