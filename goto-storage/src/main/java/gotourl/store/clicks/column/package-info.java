/**
 * Reads recent and stored clicks as blocks of columns.
 *
 * <p>A {@code ClickSnapshot} is what a query or a merge sees: the {@code RecentClicks}, and the
 * {@code StoredClicks} of each file with its {@code MonthSummary}.
 */
@NullMarked
package gotourl.store.clicks.column;

import org.jspecify.annotations.NullMarked;
