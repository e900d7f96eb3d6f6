/** Utilities for files and binary formats. */
@NullMarked
package gotourl.io;

import org.jspecify.annotations.NullMarked;
