package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The error types of Shlink. An error that Shlink does not have keeps its native type. */
enum ShlinkProblem {
  INVALID_DATA(400, "Invalid data"),
  MALFORMED_REQUEST_BODY(400, "Malformed request body"),
  NON_UNIQUE_SLUG(400, "Invalid custom slug"),
  MISSING_AUTHENTICATION(401, "Invalid authorization"),
  INVALID_API_KEY(401, "Invalid API key"),
  FORBIDDEN_TAG_OPERATION(403, "Forbidden tag operation"),
  SHORT_URL_NOT_FOUND(404, "Short URL not found"),
  TAG_NOT_FOUND(404, "Tag not found"),
  DOMAIN_NOT_FOUND(404, "Domain not found"),
  NOT_FOUND(404, "Not Found"),
  TAG_CONFLICT(409, "Tag conflict"),
  INTERNAL_SERVER_ERROR(500, "Internal Server Error"),
  MERCURE_NOT_CONFIGURED(501, "Mercure integration not configured");

  /** Shlink's names for the native fields that it names differently. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "shortCode", "customSlug",
          "codePrefix", "pathPrefix",
          "codeLength", "shortCodeLength",
          "rules", "redirectRules",
          "unknownRedirect", "invalidShortUrlRedirect");

  private static final Pattern FIELD_NAME = Pattern.compile("^\\w+");

  private final int status;
  private final String title;

  ShlinkProblem(int status, String title) {
    this.status = status;
    this.title = title;
  }

  ApiException exception(String detail) {
    return exception(detail, Map.of());
  }

  ApiException exception(String detail, Map<String, @Nullable Object> extras) {
    String type =
        "https://shlink.io/api/error/" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    var body = object("type", type, "title", title, "status", status, "detail", detail);
    body.putAll(extras);
    return new ApiException(ShlinkJson.response(status, Problem.TYPE, body));
  }

  /** Returns the error for one field. The reason continues a sentence that starts with its name. */
  static ApiException invalid(String field, String reason) {
    return INVALID_DATA.exception(
        field + " " + reason + ".", object("invalidElements", List.of(field)));
  }

  /** Converts an error of the native API, and returns any other error unchanged. */
  static ApiResponse translate(NativeReply error) {
    if (error.is(Problem.INVALID) || error.is(Problem.REFUSED)) {
      return invalidFields(error).response();
    }
    return Map.of(
            Problem.MALFORMED, MALFORMED_REQUEST_BODY,
            Problem.UNAUTHENTICATED, INVALID_API_KEY,
            Problem.NOT_FOUND, NOT_FOUND,
            Problem.FAILED, INTERNAL_SERVER_ERROR)
        .entrySet()
        .stream()
        .filter(types -> error.is(types.getKey()))
        .map(types -> types.getValue().exception(error.detail()).response())
        .findFirst()
        .orElse(error.response());
  }

  private static ApiException invalidFields(NativeReply error) {
    Set<String> fields = new LinkedHashSet<>();
    List<String> sentences = new ArrayList<>();
    for (Map<String, @Nullable Object> fault : error.fieldErrors()) {
      String path = JsonTree.text(fault, "field");
      Matcher start = FIELD_NAME.matcher(path);
      String own = start.find() ? start.group() : path;
      String field = FIELDS.getOrDefault(own, own);
      String reason = JsonTree.text(fault, "reason");
      fields.add(field);
      sentences.add(
          field + path.substring(own.length()) + " " + reason + (reason.endsWith(".") ? "" : "."));
    }
    return INVALID_DATA.exception(
        sentences.isEmpty() ? error.detail() : String.join(" ", sentences),
        object("invalidElements", List.copyOf(fields)));
  }
}
