/**
 * The access log: one line for each request, formatted and written by a separate thread.
 *
 * <p>The entry point is {@link gotourl.accesslog.AccessLog}. Each event loop copies a few bytes per
 * request into its {@link gotourl.accesslog.RequestRing}. If that buffer is full, the line is
 * dropped and counted, so a request never waits for a disk or a pipe.
 *
 * <p>Client IP addresses are never passed to this package, so they cannot end up in the log.
 */
@NullMarked
package gotourl.accesslog;

import org.jspecify.annotations.NullMarked;
