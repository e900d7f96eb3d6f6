/**
 * The HTTP API: routes, resources, authorization, and the mapping of domain results to responses.
 *
 * <p>The entry point is {@link gotourl.http.api.Api}, which turns an {@link
 * gotourl.http.api.message.ApiRequest} into an {@link gotourl.http.api.message.ApiResponse}. Each
 * request has its own thread and may block on the store. To add an operation, add a row to {@code
 * ApiRoutes} and a handler method to a resource. Declare each JSON body once, as a {@link
 * gotourl.json.JsonObject}, and list it in {@code ApiSchemas}. Other tables define the parameters
 * of a list ({@code ListParameter}) and the error types ({@code Problem}).
 *
 * <p>This package depends on {@code link}, {@code access} and JSON, but neither on Netty nor on the
 * rest of {@code http}.
 */
@NullMarked
package gotourl.http.api;

import org.jspecify.annotations.NullMarked;
