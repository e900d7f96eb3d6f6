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
 *
 * <p>The fast path may be stricter than the full decoder, but never more lenient. Run {@code
 * FastPathHandlerTest}, which sends the same bytes through both, after changing {@code
 * RequestCheck}, {@code RedirectHandler} or {@code FastPathRequest}.
 *
 * <p>HTTP/2 responses are written past Netty's codec, so this package updates Netty's stream state
 * itself. <b>Run {@code H2specTest} and {@code Http2FloodTest} after every Netty upgrade.</b>
 *
 * <p>The server uses epoll, or Java's sockets where epoll cannot be loaded. Netty's io_uring
 * transport, with multishot receive, took 1.4 times the CPU time per redirect, with or without
 * direct sends.
 *
 * <p>A redirect with its click allocates about 500 bytes, so that the fast path can share its
 * lookup and its rules with the decoder's. Collecting them takes under 1 % of the CPU time.
 */
@NullMarked
package gotourl.http;

import org.jspecify.annotations.NullMarked;
