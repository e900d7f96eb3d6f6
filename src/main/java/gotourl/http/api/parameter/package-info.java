/** The query parameters of the routes for a single link. */
@NullMarked
package gotourl.http.api.parameter;

import org.jspecify.annotations.NullMarked;
