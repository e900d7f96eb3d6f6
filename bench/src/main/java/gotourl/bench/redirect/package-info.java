/** Measurements of redirects in this process, for {@code bench/redirect}. */
@NullMarked
package gotourl.bench.redirect;

import org.jspecify.annotations.NullMarked;
