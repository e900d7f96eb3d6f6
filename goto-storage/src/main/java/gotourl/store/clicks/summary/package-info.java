/** Computes the summary of a month's clicks. The entry point is {@code SummaryWriter}. */
@NullMarked
package gotourl.store.clicks.summary;

import org.jspecify.annotations.NullMarked;
