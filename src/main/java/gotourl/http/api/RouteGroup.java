package gotourl.http.api;

import java.util.ArrayList;
import java.util.List;

/** The base of the classes that declare a part of the route table. */
abstract class RouteGroup {

  final List<ApiRoute> routes = new ArrayList<>();

  /** The OpenAPI tag of the routes that are added next. */
  String tag = "";

  final ApiRoute route(String method, String path, String operationId, String summary) {
    ApiRoute route = new ApiRoute(method, path, operationId, tag, summary);
    routes.add(route);
    return route;
  }
}
