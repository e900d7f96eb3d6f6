/**
 * Helpers for the targets of stored data, which add valid lengths and checksums to their inputs.
 */
@NullMarked
package gotourl.fuzz.stored;

import org.jspecify.annotations.NullMarked;
