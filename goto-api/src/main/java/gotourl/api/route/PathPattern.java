package gotourl.api.route;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A path with variables, such as <code>/files/{name...}/versions/{number}</code>. A plain variable
 * matches one segment. A variable that ends in three dots matches one or more segments, and a
 * pattern can have only one of those.
 */
public record PathPattern(List<String> segments) {

  private static final String GREEDY = "...}";

  public PathPattern {
    segments = List.copyOf(segments);
    if (segments.stream().filter(segment -> segment.endsWith(GREEDY)).count() > 1) {
      throw new IllegalArgumentException("more than one multi-segment variable in " + segments);
    }
  }

  /** Parses a pattern that starts with a slash. */
  public static PathPattern of(String pattern) {
    return new PathPattern(List.of(pattern.substring(1).split("/", -1)));
  }

  /** Returns the values of the variables by name, or empty if the decoded path does not match. */
  Optional<Map<String, String>> match(List<String> path) {
    if (path.size() < segments.size()) {
      return Optional.empty();
    }
    Map<String, String> variables = new HashMap<>();
    int next = 0;
    for (String segment : segments) {
      int end = next + 1 + (segment.endsWith(GREEDY) ? path.size() - segments.size() : 0);
      if (isVariable(segment)) {
        variables.put(name(segment), String.join("/", path.subList(next, end)));
      } else if (!segment.equals(path.get(next))) {
        return Optional.empty();
      }
      next = end;
    }
    return next == path.size() ? Optional.of(variables) : Optional.empty();
  }

  public List<String> variables() {
    return segments.stream().filter(PathPattern::isVariable).map(PathPattern::name).toList();
  }

  int literalCount() {
    return segments.size() - variables().size();
  }

  /**
   * Returns the pattern as a URI template. Templates have no notation for multi-segment variables,
   * so <code>{name...}</code> becomes <code>{name}</code>.
   */
  public String template() {
    return "/" + String.join("/", segments).replace(GREEDY, "}");
  }

  private static boolean isVariable(String segment) {
    return segment.startsWith("{");
  }

  private static String name(String variable) {
    return variable.substring(
        1, variable.length() - (variable.endsWith(GREEDY) ? GREEDY.length() : 1));
  }
}
