/**
 * Matches requests to the rows of a route table. This package is independent of any particular API:
 * paths, authentication, handlers and the error format belong to the code that defines the rows.
 */
@NullMarked
package gotourl.api.route;

import org.jspecify.annotations.NullMarked;
