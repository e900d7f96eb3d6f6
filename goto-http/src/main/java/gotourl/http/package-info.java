/**
 * The HTTP server. This is the only part of the program that uses Netty. It depends on the domain
 * model, never on a storage engine.
 *
 * <p>The entry point is {@link gotourl.http.HttpServer}. Redirects are served on the event loop and
 * never block. {@code Http1Connection} and {@code Http2ServerConnection} implement the two HTTP
 * versions and pass requests to {@code Router}, which chooses the handler. {@code EventLoopContext}
 * times out slow connections, {@code StandardResponses} maps outcomes to statuses, and {@code
 * RequestHandler} is the error boundary. HTTP/1.1 has a fast path for plain redirects, and HTTP/2
 * has no Netty channel for each stream. The state of a connection is confined to its event loop.
 */
@NullMarked
package gotourl.http;

import org.jspecify.annotations.NullMarked;
