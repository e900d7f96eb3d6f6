package gotourl.transfer.remote;

import gotourl.concurrent.RetryAfter;
import gotourl.outbound.OutboundResponse;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import tools.jackson.core.exc.StreamConstraintsException;

sealed interface RemoteAttempt {

  int OK = 200;

  int UNAUTHORIZED = 401;

  int FORBIDDEN = 403;

  int NOT_FOUND = 404;

  int TOO_MANY = 429;

  int MIN_FAULTS = 500;

  /** A final response that needs no retry. */
  sealed interface Done extends RemoteAttempt {

    record Success(JsonMembers members) implements Done {}

    /** The resource does not exist or the key has no access: status 401, 403 or 404. */
    record Refused(int status) implements Done {}
  }

  /** A temporary failure, with the minimum retry delay that the server requested. */
  record RetryLater(String reason, Duration atLeast) implements RemoteAttempt {

    static RetryLater soon(String reason) {
      return new RetryLater(reason, Duration.ZERO);
    }
  }

  /** Classifies a response, and throws if it is an error that a retry cannot fix. */
  static RemoteAttempt of(RemoteEndpoint server, OutboundResponse response) throws IOException {
    int status = response.status();
    if (status == OK) {
      return read(server, response);
    }
    if (status == UNAUTHORIZED || status == FORBIDDEN || status == NOT_FOUND) {
      return new Done.Refused(status);
    }
    if (status == TOO_MANY || status >= MIN_FAULTS) {
      return new RetryLater("the server responded with status " + status, retryAfter(response));
    }
    if (status >= 300 && status < 400) {
      throw new IOException(
          server
              + " responded with a redirect ("
              + status
              + "); use the URL it redirects to"
              + where(server, response));
    }
    throw new IOException(server + " responded with status " + status);
  }

  private static RemoteAttempt read(RemoteEndpoint server, OutboundResponse response)
      throws IOException {
    // A sync that continues after the change of DNS would count this server's clicks again.
    if (response.header("Goto-Adapter").isPresent()) {
      throw new IOException(
          server
              + " is a Goto server; use a URL that still reaches the old service, or copy another Goto server with goto export");
    }
    String type = response.header("Content-Type").orElse("");
    if (!type.toLowerCase(Locale.ROOT).contains("json")) {
      throw new IOException(
          server
              + " did not respond with JSON; use the URL of the server itself, not of its "
              + "web interface");
    }
    try {
      return new Done.Success(JsonMembers.parse(response.bytes()));
    } catch (StreamConstraintsException e) {
      throw new IOException(
          server + " sent JSON that is too large: it has too many values or is nested too deeply",
          e);
    } catch (InvalidRowException malformed) {
      return RetryLater.soon("the response was invalid: " + server.withoutKey(malformed.reason()));
    }
  }

  private static String where(RemoteEndpoint server, OutboundResponse response) {
    return response
        .header("Location")
        .flatMap(response.url()::resolve)
        .map(origin -> ": " + server.sanitize(origin.toString()))
        .orElse("");
  }

  /** Parses the Retry-After header (seconds or a date). Returns zero if missing or invalid. */
  private static Duration retryAfter(OutboundResponse response) {
    return response
        .header("Retry-After")
        .flatMap(text -> RetryAfter.parse(text.strip(), Instant.now()))
        .orElse(Duration.ZERO);
  }
}
