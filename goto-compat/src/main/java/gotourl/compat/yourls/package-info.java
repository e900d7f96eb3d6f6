/** The API of YOURLS, as an adapter over the native API. See {@link gotourl.compat}. */
@NullMarked
package gotourl.compat.yourls;

import org.jspecify.annotations.NullMarked;
