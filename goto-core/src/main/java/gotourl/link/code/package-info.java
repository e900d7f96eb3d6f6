/** Short codes: their syntax, normalization and generation. */
@NullMarked
package gotourl.link.code;

import org.jspecify.annotations.NullMarked;
