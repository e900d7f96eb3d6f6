package gotourl.api;

import gotourl.api.endpoint.ApiRoute;
import java.util.List;

/** Exposes the route table to tests in other packages. */
public final class ApiRouteList {

  private ApiRouteList() {}

  /** Returns each route as its method and path template. */
  public static List<String> all() {
    return routes().stream().map(route -> route.method() + " " + route.path().template()).toList();
  }

  public static List<ApiRoute<?>> routes() {
    return ApiRoutes.TABLE.routes().stream().<ApiRoute<?>>map(ApiRoutes.Row::route).toList();
  }
}
