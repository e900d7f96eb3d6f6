package gotourl.api.link;

import gotourl.api.message.ApiRequest;
import java.util.List;
import java.util.Locale;

/**
 * Decides whether a response may begin before the request body has ended. Goto, its clients and
 * most proxies support this. But some proxies, especially those based on Go's HTTP/1 server (Caddy,
 * Traefik), discard the rest of the body as soon as the response begins, so rows would be lost or
 * joined. A request that came through any proxy therefore gets its response only after its body has
 * ended. The proxy need not be trusted, because a client that pretends to be one only delays its
 * own response.
 */
final class FullDuplex {

  /**
   * Headers that proxies add to requests. The PROXY protocol alone does not count, because it
   * indicates a TCP load balancer, which forwards bytes in both directions at once.
   */
  private static final List<String> PROXY_FIELDS =
      List.of(
          "Via",
          "Forwarded",
          "X-Forwarded-For",
          "X-Forwarded-Proto",
          "X-Forwarded-Host",
          "X-Real-IP");

  private FullDuplex() {}

  static boolean isSafe(ApiRequest call) {
    return PROXY_FIELDS.stream().allMatch(name -> call.header(name).isEmpty())
        && !isWillingToWait(call.header("Prefer"));
  }

  /**
   * Returns whether the client sent {@code Prefer: wait=SECONDS} (RFC 7240, section 4.3). A client
   * can use this header to delay the response until the request body has ended if its proxy adds no
   * identifying headers.
   */
  private static boolean isWillingToWait(String preferences) {
    for (String preference : preferences.split(",", -1)) {
      if (preference.strip().toLowerCase(Locale.ROOT).startsWith("wait=")) {
        return true;
      }
    }
    return false;
  }
}
