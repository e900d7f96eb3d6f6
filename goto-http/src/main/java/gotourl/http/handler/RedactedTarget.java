package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.http.message.Form;
import gotourl.http.message.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Removes possible secrets from a request target before it is logged. Users sometimes put an API
 * key into the query string of {@code /add} or of an API request, so the names and values of
 * unknown parameters in those requests are not logged. Neither is the query of a single sign-on,
 * which has the authorization code. The clients of Shlink and YOURLS do send keys in the query,
 * even if their API is off or their base URL is wrong.
 */
public final class RedactedTarget {

  private RedactedTarget() {}

  public static String of(Request request) {
    if (ApiTarget.isApiRequest(request)) {
      return knownOnly(request, Api::knowsParameter);
    }
    if (!request.query().isEmpty() && isForOtherProduct(request)) {
      return knownOnly(request, name -> name.equals("action") || name.equals("format"));
    }
    if (ApiTarget.isMcpRequest(request) || request.rawPath().contains(OidcPages.PREFIX)) {
      return knownOnly(request, _ -> false);
    }
    return AddPage.PATH.equals(request.path())
        ? knownOnly(request, Form.URL::equals)
        : request.uri();
  }

  private static boolean isForOtherProduct(Request request) {
    String path =
        "/"
            + Objects.requireNonNullElse(request.path(), request.rawPath())
                .toLowerCase(Locale.ROOT);
    return path.contains("/" + ApiTarget.SHLINK_ROOT + "/") || path.contains(ApiTarget.YOURLS_ROOT);
  }

  private static String knownOnly(Request request, Predicate<String> known) {
    String path = request.absolutePath();
    if (request.query().isEmpty()) {
      return path;
    }
    List<String> parts = new ArrayList<>();
    for (String part : request.query().split("&", -1)) {
      parts.add(known.test(part.split("=", 2)[0]) ? part : "...");
    }
    return path + "?" + String.join("&", parts);
  }
}
