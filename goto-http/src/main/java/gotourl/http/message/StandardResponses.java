package gotourl.http.message;

import gotourl.link.Aliases;
import gotourl.link.Edited.TargetRefused;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Reserved;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Shortened;
import gotourl.link.Shortened.CodeRefused;
import gotourl.link.Shortened.NoFreeCode;
import gotourl.text.Plural;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The constant responses, and the only place that maps domain outcomes to a status and message. */
public final class StandardResponses {

  /** The challenge that tells clients how to send an API key (RFC 6750). */
  private static final String BEARER = "Bearer realm=\"Goto\"";

  /**
   * The response to a malformed request. It closes the connection, whose framing is now unreliable.
   */
  public static final Response MALFORMED =
      refusal(Status.BAD_REQUEST, "This request is malformed.").closing();

  public static final Response URI_TOO_LONG =
      refusal(Status.URI_TOO_LONG, "The request line is longer than 8 KiB.").closing();
  public static final Response HEADERS_TOO_LARGE =
      refusal(
              Status.HEADERS_TOO_LARGE,
              "The request headers are larger than 16 KiB or have more than 100 fields.")
          .closing();
  public static final Response BODY_TOO_LARGE =
      refusal(Status.CONTENT_TOO_LARGE, "The request body is larger than 64 KiB.").closing();
  public static final Response TOO_MANY_BODIES =
      refusal(
              Status.SERVICE_UNAVAILABLE,
              "Too many request bodies are being sent at once on this connection.")
          .with("Retry-After", "1");
  public static final Response VERSION_UNKNOWN =
      refusal(
              Status.VERSION_NOT_SUPPORTED,
              "This HTTP version is not supported. Use HTTP/1.0, HTTP/1.1 or HTTP/2.")
          .closing();
  public static final Response EXPECTATION_UNKNOWN =
      refusal(Status.EXPECTATION_FAILED, "The Expect header only supports 100-continue.").closing();

  /** The response to a request that is still being uploaded when the server shuts down. */
  public static final Response STOPPING =
      refusal(Status.SERVICE_UNAVAILABLE, "The server is shutting down.").closing();

  public static final Response TOO_SLOW =
      refusal(Status.REQUEST_TIMEOUT, "The request took too long to arrive.").closing();

  public static final Response NOT_FOUND = refusal(Status.NOT_FOUND, "Link not found.");
  public static final Response GONE = refusal(Status.GONE, "This link has expired.");
  public static final Response READ_ONLY =
      refusal(Status.METHOD_NOT_ALLOWED, "Only GET and HEAD are allowed.")
          .with("Allow", "GET, HEAD");

  /** The response to {@code OPTIONS *}. Each path allows only some of these methods. */
  public static final Response SERVER_METHODS =
      Response.empty(Status.NO_CONTENT).with("Allow", "GET, HEAD, POST, PATCH, DELETE, OPTIONS");

  public static final Response ADD_METHODS =
      refusal(Status.METHOD_NOT_ALLOWED, "Only GET, HEAD and POST are allowed.")
          .with("Allow", "GET, HEAD, POST");
  public static final Response POST_ONLY =
      refusal(Status.METHOD_NOT_ALLOWED, "Only POST is allowed.").with("Allow", "POST");
  public static final Response FAILED =
      refusal(Status.INTERNAL_SERVER_ERROR, "An internal error occurred. It has been logged.");

  public static final Response BUSY =
      refusal(Status.SERVICE_UNAVAILABLE, "The server is busy. Try again in a moment.")
          .with("Retry-After", "1");

  /**
   * The response to a prefetch of a short link. The browser discards it, and sends a normal request
   * if the visitor follows the link. It would reuse a redirect, and the click would be lost.
   */
  public static final Response PREFETCH_DECLINED =
      refusal(Status.SERVICE_UNAVAILABLE, "Short links cannot be prefetched.");

  public static final Response UNREACHABLE =
      refusal(
              Status.SERVICE_UNAVAILABLE,
              "Links cannot be looked up right now. Try again in a moment.")
          .with("Retry-After", "1");

  /**
   * A 503 for robots.txt, which makes crawlers avoid the site and retry later (RFC 9309, 2.3.1.4).
   */
  public static final Response BUSY_FOR_ROBOTS =
      refusal(
              Status.SERVICE_UNAVAILABLE,
              "The server is busy generating robots.txt. Try again in a moment.")
          .with("Retry-After", "5");

  public static final Response NOT_TLS =
      refusal(
              Status.BAD_REQUEST,
              "A plain HTTP request was sent to an HTTPS port. Use https:// instead.")
          .closing();

  /** The response sent while a TLS certificate is being issued. It asks the client to retry. */
  public static final Response NO_CERTIFICATE_YET =
      refusal(
              Status.SERVICE_UNAVAILABLE,
              "This server is waiting for its TLS certificate. Redirects already work, "
                  + "and everything else will be available over HTTPS shortly.")
          .with("Retry-After", "30");

  public static final Response PLAIN_HTTP_ONLY =
      refusal(
          Status.FORBIDDEN,
          "This domain has no TLS certificate, so it accepts only GET and HEAD requests that need"
              + " no password or API key. Use a domain that has HTTPS.");

  public static final Notice ADD_OFF =
      new Notice(Status.FORBIDDEN, "Creating links at /add is disabled on this server.");
  public static final Notice CROSS_SITE =
      new Notice(
          Status.FORBIDDEN,
          "The link was not created, because the request came from another site.");
  public static final Notice SECRET_NEEDED =
      new Notice(
          Status.UNAUTHORIZED,
          "An API key is required to create a link. Enter it in the form, or send it in "
              + "the \"Authorization: Bearer\" header.");
  public static final Notice SECRET_UNKNOWN =
      new Notice(Status.UNAUTHORIZED, "The API key is invalid or has been revoked.");
  public static final Notice SIGNED_OUT =
      new Notice(Status.UNAUTHORIZED, "Your session has ended. Enter your API key again.");
  public static final Notice SECRET_INSUFFICIENT =
      new Notice(Status.FORBIDDEN, "This API key is not allowed to create links here.");
  public static final Notice SECRET_IN_URL =
      new Notice(
          Status.BAD_REQUEST,
          "The URL contains an API key, which may now be exposed. Revoke it, and send a "
              + "new one in the form or in the \"Authorization: Bearer\" header.");
  public static final Notice URL_CUT_OFF =
      new Notice(
          Status.BAD_REQUEST,
          "The link was not created, because the URL is not encoded and would be cut off "
              + "at the first &. Encode it, for example with curl --data-urlencode "
              + "'url=https://…'.");
  public static final Notice BODY_MALFORMED =
      new Notice(Status.BAD_REQUEST, "The form could not be read.");
  public static final Notice BODY_UNSUPPORTED =
      new Notice(
          Status.UNSUPPORTED_MEDIA_TYPE,
          "Send the form as application/x-www-form-urlencoded or multipart/form-data,"
              + " uncompressed.");

  /**
   * The Retry-After time when no unused short code was found. It is short because the code
   * generator quickly moves past the codes that are taken.
   */
  private static final int NO_CODE_RETRY_SECONDS = 1;

  private static final int NO_RETRY = 0;

  private StandardResponses() {}

  /**
   * A status and a message for users, which can be rendered as text or HTML. {@code retrySeconds}
   * is the Retry-After time, or 0 to omit the header.
   */
  public record Notice(Status status, String message, int retrySeconds) {

    public Notice(Status status, String message) {
      this(status, message, NO_RETRY);
    }

    public Response plain() {
      return addHeaders(refusal(status, message));
    }

    /** Adds WWW-Authenticate or Retry-After to a response, if this notice requires one. */
    public Response addHeaders(Response reply) {
      if (status == Status.UNAUTHORIZED) {
        return reply.with("WWW-Authenticate", BEARER);
      }
      return retrySeconds == NO_RETRY
          ? reply
          : reply.with("Retry-After", Integer.toString(retrySeconds));
    }
  }

  /**
   * Rejects an unsafe method on a listener that redirects to HTTPS. A redirect would hide that the
   * request was sent unencrypted.
   */
  public static Response httpsRequired(String origin) {
    return refusal(
            Status.METHOD_NOT_ALLOWED,
            "Only GET and HEAD are redirected to HTTPS. Send this request to " + origin + ".")
        .with("Allow", "GET, HEAD");
  }

  /** Names the client's IP address, because a proxy or VPN often makes it an unexpected one. */
  public static Response managementClosed(String address, boolean isProxy) {
    String where = address.isEmpty() ? "" : " (" + address + ")";
    return refusal(
        Status.NOT_FOUND,
        isProxy
            ? "Not found. This path is not available through a proxy"
                + where
                + " that is missing from -trust-proxy."
            : "Not found. This path is not available from your network" + where + ".");
  }

  /** Reports that an API key has used up its hourly quota of new links. */
  public static Notice quotaUsedUp(int creationsPerHour, Duration wait) {
    return new Notice(
        Status.TOO_MANY_REQUESTS,
        "This API key has reached its limit of "
            + Plural.of(creationsPerHour, "new link")
            + " per hour.",
        Math.clamp(wait.plusSeconds(1).minusNanos(1).toSeconds(), 1, Integer.MAX_VALUE));
  }

  public static Notice tooManyGuesses(long waitNanos) {
    return tooMany(
        waitNanos,
        "Your IP address has requested too many links that do not exist. Try again in a moment.");
  }

  public static Notice tooManyLinks(long waitNanos) {
    return tooMany(waitNanos, "Your IP address has created too many links. Try again later.");
  }

  /** Reports too many password attempts by a client or for a link. */
  public static Notice tooManyPasswords(long waitNanos) {
    return tooMany(waitNanos, "Too many incorrect password attempts. Try again in a moment.");
  }

  private static Notice tooMany(long waitNanos, String message) {
    long seconds = Math.ceilDiv(waitNanos, TimeUnit.SECONDS.toNanos(1));
    return new Notice(Status.TOO_MANY_REQUESTS, message, Math.clamp(seconds, 1, Integer.MAX_VALUE));
  }

  /** Maps the result of adding a link to a notice. Only HTML pages show the success message. */
  public static Notice of(Shortened shortened) {
    return switch (shortened) {
      case Saved _, Existing _ -> new Notice(Status.OK, "Your link is ready.");
      case TargetRefused(String reason) ->
          new Notice(Status.UNPROCESSABLE_CONTENT, sentence(reason));
      case CodeRefused(var fault) ->
          new Notice(Status.UNPROCESSABLE_CONTENT, sentence(fault.message()));
      case Taken(var holder) -> taken(holder.key().code());
      case Reserved(var key) -> taken(key.code());
      case Aliases.Taken(var alias) -> taken(alias.code());
      case LinkStore.ExternalIdTaken _ ->
          throw new IllegalStateException("the form has no external ID");
      case Aliases.Refused(String reason) ->
          new Notice(Status.UNPROCESSABLE_CONTENT, sentence("the aliases " + reason));
      case NoFreeCode none ->
          new Notice(
              Status.SERVICE_UNAVAILABLE,
              "No unused short code was found. Try again in a moment.",
              NO_CODE_RETRY_SECONDS);
      case Unsaved unsaved ->
          new Notice(
              Status.SERVICE_UNAVAILABLE,
              unsaved.mayBeSaved()
                  ? "The link may have been saved, but "
                      + unsaved.cause().message()
                      + ". Check whether it exists before you create it again."
                  : "The link was not saved: " + unsaved.cause().message() + ".",
              Math.clamp(unsaved.retryAfter().toSeconds(), 1, Integer.MAX_VALUE));
    };
  }

  private static Notice taken(String code) {
    return new Notice(
        Status.CONFLICT,
        "The short code \"" + code + "\" is already taken. Choose a different one.");
  }

  /** Reports that a visit to a link with a visit limit could not be counted. */
  public static Notice visitNotCounted(Unsaved unsaved) {
    return new Notice(
        Status.SERVICE_UNAVAILABLE,
        "This link is temporarily unavailable: " + unsaved.cause().message() + ".",
        Math.clamp(unsaved.retryAfter().toSeconds(), 1, Integer.MAX_VALUE));
  }

  /** Returns a plain-text error that must not be cached, since the next request may succeed. */
  public static Response refusal(Status status, String message) {
    return Response.plain(status, message).with("Cache-Control", "no-store");
  }

  private static String sentence(String message) {
    if (message.isEmpty()) {
      return message;
    }
    String begun = Character.toUpperCase(message.charAt(0)) + message.substring(1);
    return begun.endsWith(".") ? begun : begun + ".";
  }
}
