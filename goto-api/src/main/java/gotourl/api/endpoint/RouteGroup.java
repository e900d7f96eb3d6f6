package gotourl.api.endpoint;

import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.json.JsonType;
import java.util.ArrayList;
import java.util.List;

/**
 * The routes and schemas of one feature. A subclass declares the routes in its constructor.
 *
 * @param <F> the feature, whose resources the handlers call
 */
public abstract class RouteGroup<F> {

  private final List<ApiRoute<F>> routes = new ArrayList<>();

  /** The section of the routes that are added next. */
  protected Section section = Section.LINKS;

  protected final ApiRoute<F> route(
      String method, String path, String operationId, String summary) {
    ApiRoute<F> route = new ApiRoute<>(method, path, operationId, section, summary);
    routes.add(route);
    return route;
  }

  public final List<ApiRoute<F>> routes() {
    return List.copyOf(routes);
  }

  /** Returns the named schemas of the OpenAPI document, to which the routes refer. */
  public abstract List<JsonType<?>> schemas();
}
