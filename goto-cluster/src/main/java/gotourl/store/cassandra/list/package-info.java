/**
 * Finds the links of a list through the index tables.
 *
 * <p>{@code LinkDirectory} has a row with the {@code Labels} of each link. {@code
 * CandidateSelector} chooses the rows to read for a filter, and {@code LinkLists} checks each
 * candidate against its link.
 */
@NullMarked
package gotourl.store.cassandra.list;

import org.jspecify.annotations.NullMarked;
