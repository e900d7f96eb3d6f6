/**
 * What the features of the API are built from: the declaration of routes, the routed request and
 * its caller, access limits, auditing, and the thread pool for slow queries.
 */
@NullMarked
package gotourl.api.endpoint;

import org.jspecify.annotations.NullMarked;
