package gotourl.http.message;

import java.time.Duration;

/**
 * The timeouts, rates and sizes that apply to connections. They are not configurable, so a
 * deployment that needs other values must use a reverse proxy. Tests shorten them.
 *
 * @param header the maximum time from the first byte of a request to the end of its headers
 * @param bodyGrace how long a body may be slow before the minimum rate applies
 * @param bodyBytesPerSecond the minimum rate of a body after the grace period
 * @param writeStall how long a client may go without reading any of a response
 * @param flood the shorter stall timeout for a client that lets many responses pile up
 * @param idle the maximum time between requests, which is about how long browsers keep idle
 *     connections
 * @param linger how long the server keeps reading after its last write, because closing with unread
 *     bytes would reset the connection and destroy the response. It is also the time for a first
 *     request once a stopping server has closed its listeners.
 * @param drainGrace how long an idle connection stays open during shutdown for a request in transit
 * @param tick how often each event loop checks its connections, which is the resolution of all
 *     timeouts
 * @param maxConnections the limit on open connections, near which idle ones are closed. It leaves
 *     capacity for others even with 10,000 slow clients. A plain connection takes 2 KiB of heap,
 *     and {@code ConnectionMemory} limits the rest.
 */
public record ConnectionLimits(
    Duration header,
    Duration bodyGrace,
    int bodyBytesPerSecond,
    Duration writeStall,
    Duration flood,
    Duration idle,
    Duration linger,
    Duration drainGrace,
    Duration tick,
    int maxConnections) {

  public static final ConnectionLimits STANDARD =
      new ConnectionLimits(
          Duration.ofSeconds(10),
          Duration.ofSeconds(5),
          500,
          Duration.ofSeconds(30),
          Duration.ofMillis(400),
          Duration.ofSeconds(60),
          Duration.ofSeconds(2),
          Duration.ofMillis(300),
          Duration.ofMillis(500),
          16_384);

  /**
   * The maximum length of the request line, which is enough for the longest link target. A request
   * with a longer line gets a 414 response.
   */
  public static final int MAX_REQUEST_LINE_BYTES = 8 * 1024;

  /**
   * The maximum total size of a request's headers. Browsers send less than 4 KiB, even with client
   * hints and cookies. A request with larger headers gets a 431 response.
   */
  public static final int MAX_HEADER_BYTES = 16 * 1024;

  /** The maximum number of header fields. A request with more fields gets a 431 response. */
  public static final int MAX_HEADER_FIELDS = 100;

  /**
   * The maximum size of a request body, which is enough for the longest link target when fully
   * percent-encoded (24 KiB). A request with a larger body gets a 413 response.
   */
  public static final int MAX_BODY_BYTES = 64 * 1024;

  /** Responses are collected up to this size, then written and flushed. */
  public static final int MAX_OUT_BYTES = 32 * 1024;

  /** The listen backlog, which the operating system caps at somaxconn. */
  public static final int BACKLOG = 4096;

  /** Returns how long a new connection may stay silent. */
  public Duration firstRequest(boolean isDraining) {
    return isDraining ? linger : header;
  }
}
