/**
 * Finds broken links. {@link gotourl.outbound.check.LinkChecker} checks targets in the background,
 * and {@code FailureTable} holds the results for the API.
 */
@NullMarked
package gotourl.outbound.check;

import org.jspecify.annotations.NullMarked;
