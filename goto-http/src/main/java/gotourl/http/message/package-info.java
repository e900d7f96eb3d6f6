/**
 * Requests and responses, independent of the HTTP version, and the interface between connections
 * and handlers: {@link gotourl.http.message.RequestHandler}. Responses are immutable, and nothing
 * here performs I/O.
 */
@NullMarked
package gotourl.http.message;

import org.jspecify.annotations.NullMarked;
