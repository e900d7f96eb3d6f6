package gotourl.transfer;

/**
 * The options of an undo.
 *
 * @param dryRun whether to report the outcome for each link without changing anything
 * @param allRows whether the report has every link, or only those that could not be restored
 */
public record UndoOptions(boolean dryRun, boolean allRows) {}
