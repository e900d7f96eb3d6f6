package gotourl.http;

import gotourl.http.RawClient.Response;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The cookies of one browser, whose tabs share them. It ignores their paths. */
final class CookieJar {

  private static final int MAX_COOKIE_BYTES = 4_096;

  private final Map<String, String> cookies = new LinkedHashMap<>();

  /** Stores and removes the cookies that a response sets, and returns the response. */
  Response accept(Response response) {
    for (String header : response.all("Set-Cookie")) {
      String[] cookie = header.split(";", 2)[0].split("=", 2);
      if (header.endsWith("Max-Age=0")) {
        cookies.remove(cookie[0]);
      } else if (header.length() <= MAX_COOKIE_BYTES) {
        cookies.put(cookie[0], cookie[1]);
      }
    }
    return response;
  }

  int size() {
    return cookies.size();
  }

  String header() {
    return cookies.entrySet().stream()
        .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
        .collect(Collectors.joining("; ", "Cookie: ", ""));
  }
}
