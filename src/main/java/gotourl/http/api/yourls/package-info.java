/** The API of YOURLS, as an adapter over the native API. See {@link gotourl.http.api.compat}. */
@NullMarked
package gotourl.http.api.yourls;

import org.jspecify.annotations.NullMarked;
