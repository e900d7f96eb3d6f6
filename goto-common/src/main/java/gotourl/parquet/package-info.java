/**
 * Parquet files that can be read in place. {@link gotourl.parquet.ParquetWriter} writes
 * uncompressed files with fixed-width numbers and one data page per column chunk. {@link
 * gotourl.parquet.ParquetFile} reads them from mapped memory and decodes only the requested values.
 * The files are standard Parquet, so other tools can read them.
 *
 * <p>This package is independent of clicks, and it reads only the files that it writes.
 */
@NullMarked
package gotourl.parquet;

import org.jspecify.annotations.NullMarked;
