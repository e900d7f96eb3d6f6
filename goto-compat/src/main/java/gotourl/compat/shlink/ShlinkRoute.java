package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.route.PathPattern;
import gotourl.api.route.Route;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A route of Shlink's API.
 *
 * @param isList whether the response is a list, which is streamed if it is long
 */
record ShlinkRoute(
    String method, PathPattern path, KeySource keySource, boolean isList, Handler handler)
    implements Route {

  /** Where a request carries its API key. */
  enum KeySource {
    NONE,
    HEADER,
    QUERY
  }

  interface Handler {
    /** Returns the response, or null if it has been streamed. */
    @Nullable ApiResponse handle(ShlinkCall call) throws ApiException, IOException;
  }
}
