/**
 * Inspects the journal of a data directory without serving it, for {@code goto verify} and {@code
 * goto dump}, and copies what can be read from a damaged one.
 */
@NullMarked
package gotourl.store.embedded.repair;

import org.jspecify.annotations.NullMarked;
