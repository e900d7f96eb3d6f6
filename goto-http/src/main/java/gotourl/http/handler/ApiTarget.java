package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the path and query of requests to the APIs. */
final class ApiTarget {

  private static final String ROOT = "-/api";

  private static final List<String> ROOT_SEGMENTS = List.of(Api.ROOT.split("/", -1));

  private static final String MCP_ROOT = "-/mcp";

  static final String SHLINK_ROOT = "rest";
  static final String YOURLS_ROOT = "yourls-api.php";

  private ApiTarget() {}

  static boolean isApiRequest(Request request) {
    return isBelow(request.rawPath(), ROOT);
  }

  static boolean isMcpRequest(Request request) {
    return isBelow(request.rawPath(), MCP_ROOT);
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
}
