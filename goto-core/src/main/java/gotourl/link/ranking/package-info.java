/**
 * Click totals and rankings per link. Changing a link's code gives it a new number, so this package
 * combines the clicks of its current and previous codes. It also decides which text of a visited
 * URL a click may store.
 */
@NullMarked
package gotourl.link.ranking;

import org.jspecify.annotations.NullMarked;
