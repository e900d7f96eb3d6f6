/** Shared statistics and UTM templates, which are stored as small documents. */
@NullMarked
package gotourl.link.document;

import org.jspecify.annotations.NullMarked;
