/**
 * Export formats: Goto's own, CSV, and static exports that work without a server.
 *
 * <p>nginx matches map keys case-insensitively, and tests regular expressions one by one. If a code
 * needs its exact case, its value therefore repeats its key, which a single expression compares
 * exactly. That expression splits at spaces, so a path with a space or a control character is never
 * looked up. Otherwise {@code /a%20/a%20302https://evil} would be an open redirect. Links that take
 * a path are regular expressions in one more map, which nginx evaluates only if no code matches
 * exactly. A link that is omitted gets an empty entry, so that the rule of a shorter code does not
 * redirect it.
 */
@NullMarked
package gotourl.transfer.export;

import org.jspecify.annotations.NullMarked;
