/**
 * Converts a click recorded by an event loop to its stored form, discarding the visitor's IP
 * address and user agent.
 *
 * <p>The entry point is {@link gotourl.store.clicks.details.ClickDetails}, which is used by the
 * thread that reads recorded clicks. Nothing in this package blocks.
 */
@NullMarked
package gotourl.store.clicks.details;

import org.jspecify.annotations.NullMarked;
