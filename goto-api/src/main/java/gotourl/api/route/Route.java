package gotourl.api.route;

/** An entry in a {@link RouteTable}. Each API adds its own properties, such as the handler. */
public interface Route {

  /** Returns the HTTP method, in upper case. */
  String method();

  PathPattern path();
}
