package gotourl.compat.yourls;

import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parameters of a request. As in PHP, the last value of a repeated parameter counts, and a form
 * field overrides a query parameter.
 *
 * @param isMalformed whether the parameters could not be decoded, in which case there are none
 */
record YourlsRequest(ApiRequest http, Map<String, String> parameters, boolean isMalformed) {
  static final String SHORTEN = "shorturl";
  static final String STATS = "stats";

  private static final int MAX_CALLBACK_LENGTH = 128;

  /**
   * Matches a name with properties and numeric indexes. The npm client yourls-api uses an index.
   */
  private static final Pattern CALLBACK =
      Pattern.compile("[A-Za-z_$][\\w$]*(\\.[A-Za-z_$][\\w$]*|\\[[0-9]+])*");

  private static final Pattern LEADING_INTEGER = Pattern.compile("\\s*\\+?(-?[0-9]+)");

  enum Format {
    XML("application/xml"),
    JSON("application/json"),
    JSONP("application/javascript"),
    SIMPLE("text/plain");

    private final String mediaType;

    Format(String mediaType) {
      this.mediaType = mediaType;
    }

    String contentType() {
      return mediaType + "; charset=utf-8";
    }
  }

  static YourlsRequest of(ApiRequest http) {
    List<ApiRequest.Parameter> all = http.parameters();
    Map<String, String> values = new HashMap<>();
    if (all != null) {
      all.forEach(parameter -> values.put(parameter.name(), parameter.value()));
    }
    return new YourlsRequest(http, values, all == null);
  }

  /** Throws if no action may run for this request. */
  void validate() throws ApiException {
    boolean allowsHead = !action().equals(SHORTEN);
    String method = http.method();
    if (!method.equals("GET") && !method.equals("POST") && !(allowsHead && method.equals("HEAD"))) {
      throw AccessDenied.notAllowed(allowsHead ? "GET, HEAD, POST" : "GET, POST");
    }
    if (isMalformed) {
      throw new ApiException(
          Problem.MALFORMED, "The parameters must be a well-formed query or form in UTF-8.");
    }
    if (get("format").equals("jsonp") && !hasSafeCallback()) {
      throw new ApiException(
          Problem.MALFORMED, "The callback must be the name of a function, such as app.onResult.");
    }
  }

  /** Returns a parameter, or an empty string if it is missing. */
  String get(String name) {
    return parameters.getOrDefault(name, "");
  }

  String action() {
    return get("action");
  }

  /** Returns the number that a parameter starts with, or 0 if there is none, as PHP does. */
  long integer(String name) {
    var digits = LEADING_INTEGER.matcher(get(name));
    return digits.lookingAt() ? Math.round(Double.parseDouble(digits.group(1))) : 0;
  }

  /**
   * Returns the format of the response. Clients rely on an unknown format meaning {@code simple}.
   * JSONP with an unsafe callback becomes JSON, so that the callback never runs.
   */
  Format format() {
    return switch (parameters.getOrDefault("format", "xml")) {
      case "xml" -> Format.XML;
      case "json" -> Format.JSON;
      case "jsonp" -> hasSafeCallback() ? Format.JSONP : Format.JSON;
      default -> Format.SIMPLE;
    };
  }

  Optional<String> callback() {
    return Optional.ofNullable(parameters.getOrDefault("callback", parameters.get("jsonp")));
  }

  private boolean hasSafeCallback() {
    return callback()
        .map(name -> name.length() <= MAX_CALLBACK_LENGTH && CALLBACK.matcher(name).matches())
        .orElse(true);
  }

  /** Omits the parameters, which include the API key. */
  @Override
  public String toString() {
    return "a YOURLS request";
  }
}
