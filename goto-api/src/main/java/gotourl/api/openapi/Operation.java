package gotourl.api.openapi;

import gotourl.access.Scope;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.route.PathPattern;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI description of one route.
 *
 * @param id the name of the method in generated clients, so changing it breaks them. It starts with
 *     create, get, list, update, delete or restore, unless the operation is another action.
 * @param scope the required scope, or {@code null} if there is none
 * @param parameters those outside the path. Generated clients take them as positional arguments, so
 *     new ones must be appended.
 */
public record Operation(
    String method,
    PathPattern path,
    String id,
    String tag,
    String summary,
    String description,
    boolean isPublic,
    @Nullable Scope scope,
    List<Parameter> parameters,
    List<Content> body,
    List<Success> successes,
    Set<Problem> problems) {

  /** A parameter, and the OpenAPI name of the part of the request that has it. */
  public record Parameter(String location, RequestField field) {

    public static Parameter query(RequestField field) {
      return new Parameter("query", field);
    }

    public static Parameter header(RequestField field) {
      return new Parameter("header", field);
    }
  }

  /** A response with a status below 400. */
  public record Success(int status, List<Content> content, List<ResponseHeader> headers) {}

  /**
   * One media type of a request or response body.
   *
   * @param schema the name of its schema, or {@code null} for a file
   * @param example the name of its example, or {@code null} if it has none
   */
  public record Content(String type, @Nullable String schema, @Nullable String example) {

    public static Content json(String schema) {
      return new Content(ApiResponse.JSON, schema, schema);
    }

    public static Content[] mergePatch(String schema) {
      return ContentTypes.MERGE_PATCH.stream()
          .map(type -> new Content(type, schema, schema))
          .toArray(Content[]::new);
    }

    /** Returns NDJSON content, whose schema and example describe one line. */
    public static Content rows(String schema) {
      return new Content(ContentTypes.NDJSON, schema, schema);
    }

    public static Content file(String type) {
      return new Content(type, null, null);
    }

    public static Content file(String type, String example) {
      return new Content(type, null, example);
    }
  }

  /** The response headers that the OpenAPI document declares. */
  public enum ResponseHeader {
    ETAG("ETag", "The entity tag, for If-Match and If-None-Match.", "\"3\""),
    LOCATION("Location", "The API path of the link, domain or job.", "/-/api/v1/links/docs"),
    REPLAYED(
        "Idempotent-Replayed", "Set if an earlier request with this key created the link.", "true"),
    CONTENT_DISPOSITION(
        "Content-Disposition",
        "The suggested file name.",
        "attachment; filename=\"goto-links.csv\""),
    SET_COOKIE("Set-Cookie", "Sets or clears the session cookie.", "goto=; Max-Age=0"),
    WARNING(
        "Goto-Warning",
        "A side effect of the request, as a code and a message. It can be repeated.",
        "keys-keep-tag=\"API keys that are limited to this tag can no longer access its links.\""),
    RETRY_AFTER("Retry-After", "The number of seconds to wait before retrying.", "1"),
    WWW_AUTHENTICATE("WWW-Authenticate", "The authentication scheme.", "Bearer realm=\"Goto\"");

    final String label;
    final String description;
    final String example;

    ResponseHeader(String label, String description, String example) {
      this.label = label;
      this.description = description;
      this.example = example;
    }
  }
}
