/**
 * Imports and exports. Each import format has a {@link gotourl.transfer.model.Source}, which only
 * reads rows. A shared pipeline validates the rows, saves them and reports the outcome of each.
 * Each export format has a {@link gotourl.transfer.model.FormatWriter}, which reports any data that
 * the format cannot represent.
 *
 * <p>The entry points are {@link gotourl.transfer.Transfer} and, for a server's background jobs,
 * {@link gotourl.transfer.Jobs}. The package depends on the domain, never on a storage engine.
 * Calls may block. Memory use is limited for any input, because every length read from a source is
 * checked before use. An import is always safe to repeat, and one that ran as a job can be undone
 * with its {@link gotourl.transfer.UndoLog}.
 *
 * <h2>The path of a row</h2>
 *
 * <ol>
 *   <li>A source reads a {@code SourceLink}. Its {@code StatedFields} say which fields the row
 *       <i>states</i>, and an existing link keeps all others. A value is <i>assumed</i> if it is
 *       only a default for a new link, and <i>withheld</i> if the file only says that it exists, as
 *       for a password. A table is <i>ours</i> if it has the columns of Goto's CSV export, and a
 *       <i>sheet</i> if it has {@code exportedAs}.
 *   <li>{@code SheetRows} gives a sheet's row its <i>base</i>, the values that it was exported
 *       with. {@code LinkValidator} turns the row into a link for this server.
 *   <li>In an update, {@code RowMatcher} finds the link that came from the row, and {@code
 *       DeletedRowFilter} skips a deleted one. {@code AliasImport} and {@code CodeImport} keep a
 *       link and its other codes together.
 *   <li>{@code ImportPipeline} saves many rows at once through {@code ImportWriter}. If the code is
 *       taken, {@code ConflictResolver} applies the import's mode.
 *   <li>If the row may change the link, {@code ReplacementPlanner} works out how. {@code LinkMerge}
 *       is the rule for a row with a base, which {@code SheetMerge} takes from the row and {@code
 *       SyncMerge} from the link. Any other row overwrites the link through {@code RowOverlay},
 *       where a restriction is <i>guarded</i> if the row is too old to remove it. {@code
 *       ImportedTotals} sets the visit total. If the link changes before the write, this step is
 *       repeated.
 * </ol>
 *
 * <p>On a running server, an import reads directly from the upload. Up to 4,096 rows are in flight,
 * and results are reported in source order. Every source emits a link's past visits before the
 * link, so that they can be subtracted from its {@code importedVisits} before it is saved. The sum
 * is then correct wherever an import stops.
 */
@NullMarked
package gotourl.transfer;

import org.jspecify.annotations.NullMarked;
