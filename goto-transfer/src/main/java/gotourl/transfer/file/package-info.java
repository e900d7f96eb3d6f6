/**
 * Import file formats (CSV, JSON, gob, SQL dumps and Goto exports) and the CSV export.
 *
 * <p>Workbooks and JSON are converted to a table of cells, like CSV, and {@code file.table} reads
 * links from it. They are read from a temporary copy, because a zip archive has its directory at
 * the end, and later links in a JSON file can have properties that the first ones lack.
 */
@NullMarked
package gotourl.transfer.file;

import org.jspecify.annotations.NullMarked;
