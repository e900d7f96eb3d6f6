package gotourl.api.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Matches request paths to routes. If several patterns match, the one with the most literal
 * segments wins, and ties go to the one listed first. Immutable.
 */
public final class RouteTable<R extends Route> {

  private final List<R> routes;
  private final Map<PathPattern, List<R>> byPrecedence = new LinkedHashMap<>();

  public RouteTable(List<R> routes) {
    this.routes = List.copyOf(routes);
    List<R> sorted = new ArrayList<>(routes);
    sorted.sort(Comparator.comparingInt(route -> -route.path().literalCount()));
    for (R route : sorted) {
      List<R> samePath = byPrecedence.computeIfAbsent(route.path(), _ -> new ArrayList<>());
      if (samePath.stream().anyMatch(other -> other.method().equals(route.method()))) {
        throw new IllegalArgumentException(
            "duplicate route: " + route.method() + " " + route.path().template());
      }
      samePath.add(route);
    }
  }

  public List<R> routes() {
    return routes;
  }

  /** Matches the decoded segments of a path. The result has no routes if the path is unknown. */
  public Match<R> match(List<String> path) {
    for (Map.Entry<PathPattern, List<R>> entry : byPrecedence.entrySet()) {
      Optional<Map<String, String>> variables = entry.getKey().match(path);
      if (variables.isPresent()) {
        return new Match<>(List.copyOf(entry.getValue()), variables.get());
      }
    }
    return new Match<>(List.of(), Map.of());
  }

  /**
   * The result of matching a path: its routes (one per HTTP method) and the values of its
   * variables.
   */
  public record Match<R extends Route>(List<R> routes, Map<String, String> variables) {

    /** Returns the route for a method. The route for GET also serves HEAD. */
    public Optional<R> route(String method) {
      String wanted = method.equals("HEAD") ? "GET" : method;
      return routes.stream().filter(route -> route.method().equals(wanted)).findFirst();
    }

    public String allow() {
      return routes.stream()
          .map(route -> route.method().equals("GET") ? "GET, HEAD" : route.method())
          .collect(Collectors.joining(", ", "", ", OPTIONS"));
    }
  }
}
