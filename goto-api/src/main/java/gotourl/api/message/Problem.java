package gotourl.api.message;

import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.transfer.model.ColumnReading;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The problem types of the API (RFC 9457). Clients rely on the {@link #type}, so it must never
 * change. The titles are human-readable and may change.
 */
public enum Problem {
  MALFORMED(400, "The request is malformed"),
  INVALID(400, "A field is missing, unknown or of the wrong type"),
  SECRET_IN_URL(400, "The URL contains an API key"),
  UNAUTHENTICATED(401, "Authentication is required"),
  CODE_REQUIRED(401, "A two-factor code is required"),
  WRONG_CODE(401, "The two-factor code is wrong"),
  FORBIDDEN(403, "Permission denied"),
  PASSKEY_REQUIRED(403, "A passkey is required"),
  TWO_FACTOR_SETUP_REQUIRED(403, "Two-factor authentication must be set up"),
  SSO_ONLY(403, "Only single sign-on is allowed"),
  PASSWORD_REQUIRED(403, "The password is missing or wrong"),
  NOT_FOUND(404, "Not found"),
  METHOD_NOT_ALLOWED(405, "The method is not allowed"),
  TOO_SLOW(408, "The request timed out"),
  CODE_TAKEN(409, "The short code is already in use"),
  EXTERNAL_ID_TAKEN(409, "The external ID is already in use"),
  IN_BIN(409, "The link is in the trash"),
  MOVED(409, "The link has a new short code"),
  DOMAIN_EXISTS(409, "The domain already exists"),
  TOO_MANY_DOMAINS(409, "The domain limit has been reached"),
  DOMAIN_IN_USE(409, "The domain is in use"),
  TAG_TAKEN(409, "The tag already exists"),
  TAG_IN_USE(409, "An API key is limited to the tag"),
  TOO_MANY_SECRETS(409, "The API key limit has been reached"),
  NO_ROOM(409, "The limit for shares and UTM templates has been reached"),
  EMAIL_TAKEN(409, "The email address is already in use"),
  USER_DISABLED(409, "The user is disabled"),
  TOO_MANY_USERS(409, "The user limit has been reached"),
  TOO_MANY_PASSKEYS(409, "The passkey limit has been reached"),
  LAST_FACTOR(409, "The last second factor cannot be removed"),
  LAST_ADMIN(409, "The last admin cannot be removed"),
  TOO_MANY_WEBHOOKS(409, "The webhook limit has been reached"),
  NO_PROVIDER(409, "No identity provider is configured"),
  RETRY_IN_HAND(409, "The same request is still in progress"),
  RETRY_GONE(410, "The link from the original request has been deleted"),
  OUTDATED(412, "The link's version does not match"),
  TOO_LARGE(413, "The request body is too large"),
  UNSUPPORTED(415, "The content type or encoding is not supported"),
  EXPECTATION_UNKNOWN(417, "The Expect header is not supported"),
  REFUSED(422, "A field has an invalid value"),
  NO_BACKUP_DIRECTORY(409, "No backup directory is configured"),
  NOT_UNDOABLE(409, "The job cannot be undone"),
  NOT_FINISHED(422, "The job failed"),
  RETRY_KEY_REUSED(422, "The Idempotency-Key was used for a different request"),
  QUOTA_USED_UP(429, "The hourly limit for new links has been reached"),
  TOO_MANY_ATTEMPTS(429, "Too many wrong passwords were entered"),
  FAILED(500, "Internal server error"),
  NOT_SUPPORTED(501, "The request is not supported in a cluster"),
  NOT_SAVED(503, "The change was not saved"),
  OUTCOME_UNKNOWN(503, "The change may have been saved"),
  PROVIDER_UNAVAILABLE(503, "The identity provider is unavailable"),
  NO_FREE_CODE(503, "No unused short code was found"),
  BUSY(503, "The server is busy");

  private static final String NAMESPACE = "urn:goto:problem:";

  /** How long a client is asked to wait before retrying when the server is busy. */
  private static final int BUSY_RETRY_SECONDS = 1;

  private final int status;
  private final String title;

  Problem(int status, String title) {
    this.status = status;
    this.title = title;
  }

  /** Returns the problem's type URI, which is a URN and cannot be fetched. */
  public String type() {
    return NAMESPACE + slug();
  }

  String slug() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }

  /** Maps the status of a request that the HTTP layer has rejected to a problem type. */
  public static Problem ofStatus(int status) {
    return switch (status) {
      case 401 -> UNAUTHENTICATED;
      case 408 -> TOO_SLOW;
      case 413 -> TOO_LARGE;
      case 417 -> EXPECTATION_UNKNOWN;
      case 500 -> FAILED;
      case 503 -> BUSY;
      default -> MALFORMED;
    };
  }

  public static final String TYPE = "application/problem+json";

  /** Creates an error response. {@code detail} is a sentence that describes this specific error. */
  public static ApiResponse of(Problem problem, String detail) {
    return of(problem, detail, List.of());
  }

  /**
   * Creates an error response that also lists the errors of individual fields, if there are any.
   */
  public static ApiResponse of(Problem problem, String detail, List<FieldError> faults) {
    return response(new Details(problem, detail, faults, Optional.empty(), null));
  }

  /** Creates the response for a taken ID. The short URL is null if the caller may not see it. */
  public static ApiResponse externalIdTaken(
      String detail, FieldError fault, @Nullable String shortUrl) {
    return response(
        new Details(EXTERNAL_ID_TAKEN, detail, List.of(fault), Optional.empty(), shortUrl));
  }

  public static ApiResponse importFailed(String detail, Optional<ColumnReading> reading) {
    return response(new Details(NOT_FINISHED, detail, List.of(), reading, null));
  }

  private static ApiResponse response(Details details) {
    byte[] body = Json.PROBLEM.toBytes(details);
    return new ApiResponse(
            details.problem.status(), List.of(new ApiResponse.Field("Content-Type", TYPE)), body)
        .uncached();
  }

  public static ApiResponse later(Problem problem, String detail, long seconds) {
    return of(problem, detail).with("Retry-After", Long.toString(Math.max(1, seconds)));
  }

  /**
   * Returns the response for a request that the HTTP layer has rejected, with a full sentence as
   * its detail.
   */
  public static ApiResponse rejected(int status, String detail) {
    Problem problem = ofStatus(status);
    return problem == BUSY ? later(problem, detail, BUSY_RETRY_SECONDS) : of(problem, detail);
  }

  /** Returns the 503 response that is sent when too many requests are in progress. */
  public static ApiResponse busy() {
    return rejected(BUSY.status(), "Too many requests are in progress. Try again in a moment.");
  }

  private record Details(
      Problem problem,
      String detail,
      List<FieldError> faults,
      Optional<ColumnReading> reading,
      @Nullable String shortUrl) {}

  /** The JSON form of an error response. */
  public static final class Json {
    private static final JsonObject<FieldError> ERROR =
        new JsonObject<FieldError>()
            .field("field", TEXT, FieldError::field)
            .field("reason", TEXT, FieldError::reason)
            .optional("code", TEXT, error -> error.code().isEmpty() ? null : error.code())
            .doc(
                """
                Identifies the reason, for clients that translate it. A short code can have \
                empty-code, code-too-long, invalid-character, invalid-segment, trailing-plus, \
                reserved-code or foreign-short-url. A URL can have invalid-url, url-too-long, \
                blocked-host, forbidden-scheme or redirect-loop, and a password invalid-length. \
                Codes never change, but later versions may add more.\
                """)
            .optional("value", TEXT, error -> error.value().isEmpty() ? null : error.value())
            .doc("The character or the limit that the code refers to.");

    private static final JsonObject<Details> PROBLEM =
        new JsonObject<Details>()
            .field("type", JsonType.oneOf(List.of(values()), Problem::type), Details::problem)
            .field("title", TEXT, details -> details.problem.title)
            .field("status", INT32, details -> details.problem.status)
            .field("detail", TEXT, Details::detail)
            .optional(
                "errors",
                ERROR.list().with("maxItems", FieldErrors.MAX_LISTED),
                details -> details.faults.isEmpty() ? null : details.faults)
            .optional("reading", ColumnReading.JSON, details -> details.reading.orElse(null))
            .optional("shortUrl", TEXT, Details::shortUrl)
            .doc(
                "With external-id-taken, the link that has the ID, if the caller may read it and it is not in the trash.")
            .named("Problem");

    /** The schema of the body that {@link Problem#of} writes. */
    public static final JsonType<?> BODY = PROBLEM;

    private Json() {}
  }
}
