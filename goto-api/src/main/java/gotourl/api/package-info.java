/**
 * The native HTTP API. This package authenticates and routes requests, and combines the features.
 *
 * <p>The entry point is {@link gotourl.api.Api}, which turns an {@link
 * gotourl.api.message.ApiRequest} into an {@link gotourl.api.message.ApiResponse}. Each request has
 * its own thread and may block on the store.
 *
 * <p>Each feature has a subpackage with its resources, JSON objects and parameters, and one class,
 * such as {@code LinkApi}, that creates the resources and declares the routes. To add an operation,
 * add a route to that class and a handler method to a resource. Declare each JSON body once, as a
 * {@link gotourl.json.JsonObject}, and list it in the feature's {@code schemas()}. {@code Problem}
 * lists the error types.
 *
 * <p>This package depends on {@code link}, {@code access} and JSON, but neither on Netty nor on the
 * rest of {@code http}.
 */
@NullMarked
package gotourl.api;

import org.jspecify.annotations.NullMarked;
