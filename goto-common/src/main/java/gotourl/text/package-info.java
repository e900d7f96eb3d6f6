/** Utilities for escaping, validating and trimming text. */
@NullMarked
package gotourl.text;

import org.jspecify.annotations.NullMarked;
