package gotourl.compat.shlink;

import gotourl.link.url.BaseUrl;
import java.util.List;

/** Exposes the route table to tests in other packages. */
public final class ShlinkRouteList {

  private ShlinkRouteList() {}

  /** Returns each route as its method and path template. */
  public static List<String> all() {
    return ShlinkRoutes.table(BaseUrl.parse("goto.example")).routes().stream()
        .map(route -> route.method() + " " + route.path().template())
        .toList();
  }
}
