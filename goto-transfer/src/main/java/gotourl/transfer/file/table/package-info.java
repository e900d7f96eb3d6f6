/**
 * Reads links from rows of cells, whichever file format they come from.
 *
 * <p>{@code TableSource} is the entry point. {@code HeaderFinder} finds the row with the column
 * names, {@code TableColumn} lists the names that Goto knows, and {@code TableLink} collects the
 * values of one row.
 */
@NullMarked
package gotourl.transfer.file.table;

import org.jspecify.annotations.NullMarked;
