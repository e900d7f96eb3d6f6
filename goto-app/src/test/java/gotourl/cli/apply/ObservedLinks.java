package gotourl.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The links with one tag, as a second person reads and changes them through the API. */
final class ObservedLinks {
  private static final String FIELDS =
      "shortCode,domain,longUrl,note,enabled,private,hasPassword,externalId,aliases,formerCodes,"
          + "movedTo,state";

  /**
   * A link. Codes are written as CODE or DOMAIN:CODE.
   *
   * @param codes its current code, followed by all others
   * @param aliases the aliases that redirect
   * @param inactive the other codes that are disabled on their own
   */
  record Observed(
      List<String> codes,
      List<String> aliases,
      List<String> inactive,
      Map<String, @Nullable Object> json) {

    String code() {
      return codes.getFirst();
    }

    String value(String field) {
      return switch (field) {
        case "shortCode" -> code();
        case "binned" -> String.valueOf("binned".equals(json.get("state")));
        case "private" -> String.valueOf(Boolean.TRUE.equals(json.get(field)));
        case "password" -> Boolean.TRUE.equals(json.get("hasPassword")) ? "sesame" : "null";
        default -> String.valueOf(json.get(field));
      };
    }

    boolean isInTrash() {
      return Boolean.parseBoolean(value("binned"));
    }
  }

  private final HttpClient client;
  private final String url;
  private final String key;
  private final String tag;
  private List<Observed> links = List.of();

  ObservedLinks(HttpClient client, String url, String key, String tag) {
    this.client = client;
    this.url = url;
    this.key = key;
    this.tag = tag;
  }

  String tag() {
    return tag;
  }

  List<Observed> all() {
    return links;
  }

  Optional<Observed> holder(String code) {
    return links.stream().filter(link -> link.codes.contains(code)).findFirst();
  }

  /** Returns the code of a link or of an item of a plan. */
  static String code(Map<String, @Nullable Object> json) {
    return (json.get("domain") instanceof String domain ? domain + ":" : "")
        + json.get("shortCode");
  }

  void reload() {
    String query = "?limit=1000&groupCodes=false&state=active,disabled,moved,binned&fields=";
    HttpResponse<String> page = send("GET", "links" + query + FIELDS + "&tag=" + tag, "");
    assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
    var rows = JsonTree.objects(JsonReader.object(page.body()).orElseThrow().get("links"));
    Set<String> disabled = new HashSet<>();
    rows.stream()
        .filter(row -> row.get("movedTo") != null && Boolean.FALSE.equals(row.get("enabled")))
        .forEach(row -> disabled.add(code(row)));
    List<Observed> read = new ArrayList<>();
    for (Map<String, @Nullable Object> row : rows) {
      if (row.get("movedTo") == null) {
        List<String> aliases = codes(row, "aliases").sorted().toList();
        List<String> codes =
            Stream.concat(
                    Stream.of(code(row)),
                    Stream.concat(aliases.stream(), codes(row, "formerCodes")))
                .toList();
        read.add(
            new Observed(
                codes,
                aliases.stream().filter(alias -> !disabled.contains(alias)).toList(),
                codes.stream().filter(disabled::contains).toList(),
                row));
      }
    }
    links = read.stream().sorted(Comparator.comparing(Observed::code)).toList();
  }

  private static Stream<String> codes(Map<String, @Nullable Object> link, String field) {
    return (link.get(field) instanceof List<?> list ? list.stream() : Stream.empty())
        .map(String::valueOf)
        .map(code ->
            code.contains(":")
                ? code.replace("DEFAULT:", "")
                : RandomFile.inDomainOf(code(link), code));
  }

  /** Returns the path and query of a link's route. */
  static String path(String code, String route) {
    return "links/%s%s?domain=%s"
        .formatted(
            RandomFile.bare(code), route, code.contains(":") ? RandomFile.DOMAIN : "DEFAULT");
  }

  HttpResponse<String> send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/-/api/v1/" + path))
            .header("Authorization", "Bearer " + key)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }
}
