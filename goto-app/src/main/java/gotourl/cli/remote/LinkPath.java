package gotourl.cli.remote;

import gotourl.cli.client.ApiClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The API path of a link.
 *
 * @param code the decoded short code
 * @param domain the domain name, or empty for the default domain
 */
public record LinkPath(String code, Optional<String> domain) {

  public String path() {
    return path("", Map.of());
  }

  /** Returns the path of a subresource. The suffix must start with a slash. */
  public String path(String below) {
    return path(below, Map.of());
  }

  public String path(String below, Map<String, List<String>> parameters) {
    Map<String, List<String>> all = new LinkedHashMap<>(parameters);
    domain.ifPresent(name -> all.put("domain", List.of(name)));
    return ApiClient.link(code) + below + ApiClient.query(all);
  }
}
