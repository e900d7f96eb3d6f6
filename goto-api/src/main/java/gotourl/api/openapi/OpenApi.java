package gotourl.api.openapi;

import static gotourl.json.JsonType.TEXT;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import gotourl.access.Scope;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.openapi.Operation.Content;
import gotourl.api.openapi.Operation.ResponseHeader;
import gotourl.api.openapi.Operation.Success;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.json.JsonWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Writes the OpenAPI 3.1 document. */
public final class OpenApi {

  private static final String INFO =
      """
      {"title": "Goto", "version": "1", "license": {"name": "Apache License 2.0", "identifier": "Apache-2.0"},
       "description": "Manages the short links of this server. Every path that supports GET also supports HEAD, \
      and OPTIONS lists the methods of a path in the Allow header. Errors are problem details (RFC 9457). \
      Any request can also fail with 405 (method not allowed), 408 (request timeout), 413 (body too large), \
      417 (unknown expectation), 500 (internal error) or 503 (server busy). \
      Bodies are UTF-8 and can be nested 16 levels deep. Outside an edit, null is the same as omitting an optional field. \
      Lengths are in Unicode characters, and integers may be written as 100.0 or 1E+2. \
      Timestamps in requests can have any offset and up to nine decimals. Responses use UTC with three, except in statistics. \
      When a caller loses access, their running requests stop within a second, and changes made so far are kept. \
      Backups and undos of imports continue until they are cancelled. A running request does not extend its session."}\
      """;

  private static final String SECURITY_SCHEMES =
      """
      {"secret": {"type": "http", "scheme": "bearer", "description": "An API key. \
      Query parameters with names such as secret, token or key are rejected. \
      The dashboard uses a session cookie instead, which counts only in requests from this server's own pages, \
      as shown by Sec-Fetch-Site or Origin. An API key takes precedence over a session."}}\
      """;

  private static final String WEBHOOKS =
      """
      {"event": {"post": {"operationId": "receiveEvent", "summary": "Receive an event", "security": [],
       "description": "Goto sends this request to each webhook with the format json. Verify its signature with a \
      Standard Webhooks library, and ignore event types and fields that you do not know.",
       "requestBody": {"required": true, "content": {"application/json": {"schema": {"$ref": "#/components/schemas/WebhookEvent"}}}},
       "responses": {"2XX": {"description": "The event was received. After any other status except 410, Goto sends it again."}}}}}\
      """;

  /** A variable in a path. */
  private record Variable(String description, JsonType<?> type, Object example) {}

  private static final Variable JOB_ID = new Variable("The ID of the job.", JsonType.POSITIVE, 7);

  private static final Map<String, Variable> VARIABLES =
      Map.of(
          "shortCode",
          new Variable("The short code of the link. Encode a slash as %2F.", TEXT, "docs"),
          "externalId",
          new Variable("The external ID of the link.", TEXT, "cust_42:welcome"),
          "version",
          new Variable("The version of the link.", JsonType.integer(1, Integer.MAX_VALUE), 2),
          "tag",
          new Variable("The name of the tag.", TEXT, "manuals"),
          "host",
          new Variable("The host name in the target URLs.", TEXT, "spam.example"),
          "name",
          new Variable("The host name of the domain, or DEFAULT.", TEXT, "go.example"),
          "id",
          new Variable("The ID of the resource.", TEXT, "7"),
          "delivery",
          new Variable("The ID of the delivery.", TEXT, "b3a90c5e17f2d846"),
          "number",
          new Variable("The number of the user or API key.", ApiTypes.NUMBER, 2));

  private final JsonGenerator out;

  private OpenApi(JsonGenerator out) {
    this.out = out;
  }

  /**
   * Returns the document as JSON.
   *
   * @param server the absolute URL that the paths are relative to
   * @param schemas the named types that the operations refer to
   * @param domain the example of a domain, as JSON
   */
  public static byte[] document(
      String server, List<Operation> operations, List<JsonType<?>> schemas, String domain) {
    return JsonWriter.bytes(
        out -> new OpenApi(out).write(server, operations, schemas, Examples.json(domain)));
  }

  private void write(
      String server, List<Operation> operations, List<JsonType<?>> schemas, String examples) {
    out.writeStartObject();
    out.writeStringProperty("openapi", "3.1.0");
    raw("info", INFO);
    objects("servers", "url", List.of(server));
    objects("tags", "name", operations.stream().map(Operation::tag).distinct().toList());
    raw("security", "[{\"secret\": []}]");
    out.writeObjectPropertyStart("paths");
    operations.stream()
        .collect(groupingBy(operation -> operation.path().template(), LinkedHashMap::new, toList()))
        .forEach((path, methods) -> object(path, () -> methods.forEach(this::operation)));
    out.writeEndObject();
    raw("webhooks", WEBHOOKS);
    out.writeObjectPropertyStart("components");
    raw("securitySchemes", SECURITY_SCHEMES);
    object("schemas", () -> schemas.forEach(type -> tree(type.name(), type.definition())));
    raw("examples", examples);
    out.writeEndObject();
    out.writeEndObject();
  }

  private void operation(Operation operation) {
    out.writeObjectPropertyStart(operation.method().toLowerCase(Locale.ROOT));
    out.writeStringProperty("operationId", operation.id());
    tree("tags", List.of(operation.tag()));
    out.writeStringProperty("summary", operation.summary());
    out.writeStringProperty(
        "description", (operation.description() + " " + access(operation)).strip());
    if (operation.isPublic()) {
      raw("security", "[]");
    }
    out.writeArrayPropertyStart("parameters");
    operation.path().variables().forEach(name -> pathParameter(operation, name));
    operation.parameters().forEach(each -> parameter(each.location(), each.field().spec()));
    out.writeEndArray();
    if (!operation.body().isEmpty()) {
      out.writeObjectPropertyStart("requestBody");
      out.writeBooleanProperty("required", true);
      content(operation.body());
      out.writeEndObject();
    }
    object("responses", () -> responses(operation));
    out.writeEndObject();
  }

  private static String access(Operation operation) {
    Scope scope = operation.scope();
    if (scope != null) {
      return "Requires the " + scope.label() + " scope.";
    }
    return operation.isPublic() ? "Requires no authentication." : "Requires no particular scope.";
  }

  private void responses(Operation operation) {
    operation.successes().stream()
        .sorted(Comparator.comparingInt(Success::status))
        .forEach(each ->
            response(
                Integer.toString(each.status()),
                reason(each.status()),
                each.content(),
                each.headers()));
    operation.problems().stream()
        .collect(groupingBy(Problem::status, TreeMap::new, toList()))
        .forEach(this::problems);
    response(
        "default",
        "Any other error",
        List.of(new Content(Problem.TYPE, "Problem", null)),
        List.of(ResponseHeader.RETRY_AFTER));
  }

  private static String reason(int status) {
    return switch (status) {
      case 201 -> "Created";
      case 202 -> "Accepted";
      case 204 -> "Success, with an empty body";
      case 304 -> "Not modified";
      default -> "Success";
    };
  }

  /** Writes one OpenAPI response entry for all problem types that have this HTTP status. */
  private void problems(int status, List<Problem> problems) {
    response(
        Integer.toString(status),
        problems.stream().map(Problem::title).collect(joining("; ")),
        List.of(
            new Content(
                Problem.TYPE, "Problem", problems.contains(Problem.REFUSED) ? "Problem" : null)),
        problems.stream().flatMap(OpenApi::headers).distinct().toList());
  }

  private static Stream<ResponseHeader> headers(Problem problem) {
    return switch (problem) {
      case UNAUTHENTICATED -> Stream.of(ResponseHeader.WWW_AUTHENTICATE);
      case NOT_FINISHED -> Stream.of(ResponseHeader.LOCATION);
      case RETRY_IN_HAND, QUOTA_USED_UP, TOO_MANY_ATTEMPTS, NOT_SAVED, OUTCOME_UNKNOWN, BUSY ->
          Stream.of(ResponseHeader.RETRY_AFTER);
      default -> Stream.empty();
    };
  }

  private void response(
      String status, String description, List<Content> content, List<ResponseHeader> headers) {
    out.writeObjectPropertyStart(status);
    out.writeStringProperty("description", description);
    if (!headers.isEmpty()) {
      object("headers", () -> headers.forEach(this::header));
    }
    if (!content.isEmpty()) {
      content(content);
    }
    out.writeEndObject();
  }

  private void header(ResponseHeader header) {
    out.writeObjectPropertyStart(header.label);
    out.writeStringProperty("description", header.description);
    tree("schema", TEXT.schema());
    out.writeStringProperty("example", header.example);
    out.writeEndObject();
  }

  private void content(List<Content> content) {
    out.writeObjectPropertyStart("content");
    for (Content each : content) {
      out.writeObjectPropertyStart(each.type());
      if (each.schema() == null) {
        tree("schema", TEXT.with("format", "binary").schema());
      } else {
        reference("schema", "schemas/" + each.schema());
      }
      if (each.example() != null) {
        object("examples", () -> reference("default", "examples/" + each.example()));
      }
      out.writeEndObject();
    }
    out.writeEndObject();
  }

  private void pathParameter(Operation operation, String name) {
    Variable variable =
        operation.path().template().startsWith("/jobs/{id}")
            ? JOB_ID
            : Objects.requireNonNull(VARIABLES.get(name), name);
    out.writeStartObject();
    out.writeStringProperty("name", name);
    out.writeStringProperty("in", "path");
    out.writeBooleanProperty("required", true);
    out.writeStringProperty("description", variable.description());
    tree("schema", variable.type().schema());
    tree("example", variable.example());
    out.writeEndObject();
  }

  private void parameter(String location, Spec spec) {
    out.writeStartObject();
    out.writeStringProperty("name", spec.name());
    out.writeStringProperty("in", location);
    out.writeStringProperty("description", spec.description());
    tree("schema", spec.type().schema());
    out.writeEndObject();
  }

  private void tree(String name, Object value) {
    JsonTree.write(out.writeName(name), value);
  }

  private void reference(String name, String component) {
    object(name, () -> out.writeStringProperty("$ref", "#/components/" + component));
  }

  /** Writes an array of single-property objects, such as [{"name": "a"}, {"name": "b"}]. */
  private void objects(String name, String member, List<String> values) {
    out.writeArrayPropertyStart(name);
    for (String value : values) {
      out.writeStartObject();
      out.writeStringProperty(member, value);
      out.writeEndObject();
    }
    out.writeEndArray();
  }

  private void object(String name, Runnable members) {
    out.writeObjectPropertyStart(name);
    members.run();
    out.writeEndObject();
  }

  private void raw(String name, String json) {
    out.writeName(name);
    out.writeRawValue(json);
  }
}
