/** The API of Shlink, as an adapter over the native API. See {@link gotourl.http.api.compat}. */
@NullMarked
package gotourl.http.api.shlink;

import org.jspecify.annotations.NullMarked;
