package gotourl.http.handler;

import static gotourl.http.handler.InMemoryServer.API;
import static gotourl.support.JsonSchema.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonTree;
import gotourl.support.JsonSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API's examples, and a request for each parameter and field in its OpenAPI document. */
final class ApiSeeds {
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^[A-Z]+ /-/api/.*?(?=\n\nHTTP/)");

  /** Requests that the examples lack, one per line. A vertical bar is a line break. */
  private static final String OTHERS =
      """
      POST /-/api/v1/domains||{"name":"b.example","caseSensitive":false}
      POST /-/api/v1/bulk-links||[{"longUrl":"https://example.org/a","shortCode":"many"},{"longUrl":"https://example.org/b"}]
      POST /-/api/v1/changes||[{"shortCode":"docs","title":"\\u00e4\\ud83d\\ude00","maxVisits":1e1},{"shortCode":"menu","remove":"bin"}]
      PATCH /-/api/v1/links/docs||{"template":"https://example.org/{1}?q={*}"}
      DELETE /-/api/v1/links/menu|---|POST /-/api/v1/links/menu/restore
      PATCH /-/api/v1/links/menu||{"shortCode":"b","newDomain":"go.example"}|---|PATCH /-/api/v1/links/menu||{"title":"a"}
      POST /rest/v3/short-urls||{"longUrl":"https://example.org/","customSlug":"a b","domain":"b.example","tags":["A b",1],"title":"a","findIfExists":true}
      POST /rest/v3/short-urls||{"longUrl":"https://example.org/","pathPrefix":"a/","shortCodeLength":40,"maxVisits":"2","validSince":"2026-01-31","findIfExists":1}
      PATCH /rest/v3/short-urls/menu||{"longUrl":"https://example.org/","validUntil":"2096-01-31T12:00:00+01:00","crawlable":true,"forwardQuery":0}
      POST /rest/v3/short-urls/docs/redirect-rules||{"redirectRules":[{"longUrl":"https://example.org/","conditions":[%s]}]}
      GET /rest/v3/short-urls/menu/redirect-rules
      DELETE /rest/v3/short-urls/docs?domain=DEFAULT
      GET /rest/v3/short-urls/shorten?apiKey={secret}&format=txt&longUrl=https://example.org/?a=1&b
      GET /rest/v3/short-urls?page=1&itemsPerPage=1&searchTerm=menu&tags[]=shop&tagsMode=all&orderBy=title-DESC&startDate=2020-01-31&endDate=2096-01-31&domain=DEFAULT
      GET /rest/v3/short-urls/docs/visits?page=1&itemsPerPage=5&excludeBots=true&startDate=2020-01-31T12:00:00Z&endDate=2096-01-31
      GET /rest/v3/tags/stats?searchTerm=s&orderBy=visits-ASC&page=1&itemsPerPage=1
      GET /rest/v3/tags/shop/visits|---|GET /rest/v3/domains/go.example/visits|---|GET /rest/v3/visits/orphan?type=base_url
      PUT /rest/v3/tags||{"oldName":"shop","newName":"store"}
      DELETE /rest/v3/tags?tags[]=shop
      DELETE /rest/v3/short-urls/docs/visits
      PATCH /rest/v3/domains/redirects||{"domain":"go.example","baseUrlRedirect":"https://example.org/","regular404Redirect":null,"invalidShortUrlRedirect":"https://example.org/{DOMAIN}/{ORIGINAL_PATH}"}|---|GET /rest/v3/domains
      GET /yourls-api.php?signature={secret}&action=shorturl&format=json&keyword=a&title=b&url=https://example.org/
      POST /yourls-api.php|Content-Type: application/x-www-form-urlencoded||password={secret}&action=shorturl&title=%3Ca&url=https%3A%2F%2Fexample.org
      GET /yourls-api.php?signature={secret}&action=expand&format=jsonp&callback=a.b&shorturl=docs
      GET /yourls-api.php?signature={secret}&action=url-stats&shorturl=http://goto.example/menu
      GET /yourls-api.php?signature={secret}&action=stats&filter=top&limit=5000&start=1
      GET /yourls-api.php?signature={secret}&action=stats&filter=last&limit=1&start=0&format=json
      GET /yourls-api.php?signature=0123456789abcdef0123456789abcdef&timestamp=1769860800&hash=md5&action=db-stats
      """;

  private static final List<String> SHLINK_CONDITIONS =
      List.of(
          "device=ios",
          "browser=edge",
          "language=de_CH",
          "geolocation-country-code=DE",
          "ip-address=10.1.*.*",
          "before-date=2026-01-31T12:00:00Z",
          "after-date=2026-01-31",
          "query-param=1",
          "valueless-query-param=");

  private final JsonSchema document;
  private final Set<String> seeds = new LinkedHashSet<>();

  ApiSeeds(JsonSchema document) {
    this.document = document;
  }

  List<byte[]> all() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("goto-http/src/test/resources/api-examples"))) {
      for (Path file : files.sorted().toList()) {
        EXAMPLE
            .matcher(Files.readString(file))
            .results()
            .forEach(example ->
                seeds.add(example.group().replace("\nAuthorization: Bearer {secret}", "")));
      }
    }
    seeds.add("PATCH " + API + "/links/menu\n\n" + InMemoryServer.LINK);
    for (String condition : SHLINK_CONDITIONS) {
      String json =
          "{\"type\":\""
              + condition.replace("=", "\",\"matchKey\":\"a\",\"matchValue\":\"")
              + "\"}";
      OTHERS.lines().forEach(line -> seeds.add(line.replace('|', '\n').replace("%s", json)));
    }
    document
        .at("paths")
        .forEach((path, methods) ->
            object(methods)
                .forEach((method, operation) -> {
                  if (operation instanceof Map<?, ?>) {
                    add(
                        method.toUpperCase(Locale.ROOT) + " " + API + withValues(path),
                        object(operation));
                  }
                }));
    return seeds.stream().map(seed -> seed.getBytes(UTF_8)).toList();
  }

  private static String withValues(String path) {
    return path.replace("{shortCode}", "menu")
        .replace("{tag}", "shop")
        .replace("users/{number}", "users/{user}")
        .replace("webhooks/{id}", "webhooks/{hook}")
        .replaceAll("\\{(name|host)}", "go.example")
        .replaceAll("\\{(number|id|version)}", "1");
  }

  private void add(String line, Map<String, @Nullable Object> operation) {
    String head = line.contains("/account") ? "\nCookie: goto-80={session}\n\n" : "\n\n";
    Matcher schema =
        Pattern.compile("schemas/(\\w+)").matcher(String.valueOf(operation.get("requestBody")));
    String body = "";
    if (schema.find()
        && document.at("components/examples/" + schema.group(1)).get("value")
            instanceof Map<?, ?> example) {
      body = JsonTree.write(example);
      document
          .at("components/schemas/" + schema.group(1) + "/properties")
          .forEach((name, type) -> {
            Map<Object, Object> fields = new LinkedHashMap<>(example);
            fields.putIfAbsent(name, sample(name, object(type)));
            seeds.add(
                line
                    + head
                    + JsonTree.write(fields)
                        .replace("docs", line.endsWith("/links") ? "new" : "docs"));
          });
    }
    for (Map<String, @Nullable Object> parameter : JsonTree.objects(operation.get("parameters"))) {
      if ("query".equals(parameter.get("in"))) {
        String name = JsonTree.text(parameter, "name");
        seeds.add(
            line
                + "?"
                + name
                + "="
                + JsonTree.display(sample(name, object(parameter.get("schema"))))
                + head
                + body);
      }
    }
  }

  /** Returns a value that a field with this name and schema is likely to accept. */
  private static Object sample(String name, Map<String, @Nullable Object> schema) {
    String type = String.valueOf(schema.get("type"));
    if (schema.get("enum") instanceof List<?> choices) {
      return choices.getFirst();
    } else if (type.contains("array")) {
      return List.of(sample(name, object(schema.get("items"))));
    } else if (type.contains("boolean")) {
      return true;
    } else if (type.contains("integer")) {
      return Objects.requireNonNullElse(schema.get("minimum"), 1);
    } else if ("date-time".equals(schema.get("format")) || name.matches("from|to")) {
      return "2036-01-31T12:00:00Z";
    } else if (name.matches("(?i).*(url|redirect|image)")) {
      return "https://example.org/a";
    }
    return name.matches("(?i).*domains?") ? "go.example" : "shop";
  }
}
