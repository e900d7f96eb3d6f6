/**
 * Other programs that read Parquet, for tests: what we write has to be right for them, whatever our
 * own reader makes of it.
 */
@NullMarked
package gotourl.readers;

import org.jspecify.annotations.NullMarked;
