/**
 * Request handlers for redirects, pages, health checks and metrics, and the adapter to the API.
 * {@code Router} chooses the handler. No handler blocks an event loop.
 */
@NullMarked
package gotourl.http.handler;

import org.jspecify.annotations.NullMarked;
