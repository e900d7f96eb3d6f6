/**
 * Finds the links of a list, a count or a history. {@code LinkSearches} chooses a search, and
 * {@code ScanLoop} runs it.
 */
@NullMarked
package gotourl.store.embedded.search;

import org.jspecify.annotations.NullMarked;
