package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the path and query of requests to the APIs. */
final class ApiTarget {

  private static final String ROOT = "-/api";

  private static final List<String> ROOT_SEGMENTS = List.of(Api.ROOT.split("/", -1));

  static final String SHLINK_ROOT = "rest";
  static final String YOURLS_ROOT = "yourls-api.php";

  private ApiTarget() {}

  static boolean isApiRequest(Request request) {
    return isBelow(request.rawPath(), ROOT);
  }

  static boolean isShlinkRequest(Request request) {
    return isBelow(request.rawPath(), SHLINK_ROOT);
  }

  static boolean isYourlsRequest(Request request) {
    return YOURLS_ROOT.equals(request.path());
  }

  private static boolean isBelow(String path, String root) {
    return path.startsWith(root)
        && (path.length() == root.length() || path.charAt(root.length()) == '/');
  }

  /** Returns the decoded path segments below the API root, or {@code null} if one is malformed. */
  static @Nullable List<String> segments(String rawPath) {
    return segments(rawPath, ROOT_SEGMENTS);
  }

  static @Nullable List<String> segments(String rawPath, List<String> root) {
    List<String> segments = new ArrayList<>();
    for (String part : rawPath.split("/", -1)) {
      String segment = PercentDecoder.decode(part, 0, part.length());
      if (segment == null) {
        return null;
      }
      segments.add(segment);
    }
    boolean isBelow =
        segments.size() > root.size() && segments.subList(0, root.size()).equals(root);
    return isBelow ? segments.subList(root.size(), segments.size()) : List.of();
  }

  /** Returns the first value of a parameter, or empty if it is absent or the query is malformed. */
  static Optional<String> parameter(String query, String name) {
    return Stream.ofNullable(parameters(query))
        .flatMap(List::stream)
        .filter(parameter -> parameter.name().equals(name))
        .map(Parameter::value)
        .findFirst();
  }

  /** Returns the decoded query parameters, or {@code null} if a name or value is malformed. */
  static @Nullable List<Parameter> parameters(String query) {
    List<Parameter> parameters = new ArrayList<>();
    for (String part : query.split("&", -1)) {
      if (!part.isEmpty()) {
        int equals = part.indexOf('=');
        String name = PercentDecoder.decodeField(equals < 0 ? part : part.substring(0, equals));
        String value = PercentDecoder.decodeField(equals < 0 ? "" : part.substring(equals + 1));
        if (name == null || value == null) {
          return null;
        }
        parameters.add(new Parameter(name, value));
      }
    }
    return parameters;
  }
}
