/**
 * What the features of the API are built from: the declaration of routes, the routed request and
 * its caller, access limits, auditing, and the thread pool for slow queries.
 *
 * <p>Only this package knows which limits a caller has. {@link gotourl.api.endpoint.CallerAccess}
 * hands out views that have applied them, and {@link gotourl.api.endpoint.RouteGuards} refuses the
 * routes that cannot be narrowed.
 */
@NullMarked
package gotourl.api.endpoint;

import org.jspecify.annotations.NullMarked;
