package gotourl.http.handler;

import java.util.Set;

/**
 * The ways in which other programs may call this server.
 *
 * @param shlink whether the API of Shlink is served
 * @param yourls whether the API of YOURLS is served
 * @param corsOrigins the origins whose pages may call the native API and follow public links, in
 *     lower case, or {@link #ANY_ORIGIN}
 */
public record ApiOptions(boolean shlink, boolean yourls, Set<String> corsOrigins) {
  public static final String ANY_ORIGIN = "*";

  public ApiOptions {
    corsOrigins = Set.copyOf(corsOrigins);
  }

  public boolean hasCompatibleApi() {
    return shlink || yourls;
  }
}
