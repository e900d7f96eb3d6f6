package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.ApiRouteList;
import gotourl.api.route.PathPattern;
import gotourl.api.route.Route;
import gotourl.api.route.RouteTable;
import gotourl.fuzz.FuzzTarget;
import gotourl.http.handler.InMemoryServer.Reply;
import gotourl.http.message.Request;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.support.JsonSchema;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Sends requests to the native, Shlink and YOURLS APIs of a new server. An input has up to three
 * requests in the format of {@code api-examples}, with a line of three hyphens between them.
 */
final class ApiFuzzer implements FuzzTarget {
  private record Operation(String method, PathPattern path) implements Route {}

  private static final RouteTable<Operation> ROUTES =
      new RouteTable<>(
          ApiRouteList.routes().stream()
              .map(route -> new Operation(route.method(), route.path()))
              .toList());

  /** Imports have their own targets, and a live stream never ends. */
  private static final Set<String> SKIPPED = Set.of("/import", "/stats/live");

  private final SAXParser xml = SAXParserFactory.newDefaultInstance().newSAXParser();
  private final JsonSchema document;

  ApiFuzzer() throws Exception {
    try (InMemoryServer server = new InMemoryServer()) {
      document = new JsonSchema(json(server.require("GET", "/openapi.json", "")));
    }
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    return new ApiSeeds(document).all();
  }

  @Override
  public void check(byte[] input) throws Exception {
    String script = new String(input, ISO_8859_1);
    if (InMemoryServer.request(script, Map.of()).filter(ApiFuzzer::isIncluded).isEmpty()) {
      return;
    }
    try (InMemoryServer server = new InMemoryServer()) {
      boolean mayHaveChanged = false;
      for (String text : fillIn(script, server).split("\n---\n", 3)) {
        Request request = server.apiRequest(text).filter(ApiFuzzer::isIncluded).orElse(null);
        if (request != null) {
          checkJsonRoundTrip(new String(request.body(), UTF_8));
          Reply reply = server.send(request);
          if (!request.isHead()) {
            checkBody(request, reply);
          }
          if (reply.status() == 202) {
            return; // A job is now changing the links.
          }
          mayHaveChanged |=
              reply.status() < 300 && !(request.isGetOrHead() && ApiTarget.isApiRequest(request));
        }
      }
      if (mayHaveChanged) {
        for (var link :
            JsonTree.objects(json(server.require("GET", "/links?limit=4", "")).get("links"))) {
          checkLinkRoundTrip(server, link);
        }
      }
    }
  }

  private static boolean isIncluded(Request request) {
    return ApiTarget.isShlinkRequest(request)
        || ApiTarget.isYourlsRequest(request)
        || (request.uri().startsWith(InMemoryServer.API + "/")
            && template(request).filter(SKIPPED::contains).isEmpty());
  }

  private static Optional<String> template(Request request) {
    return Optional.ofNullable(ApiTarget.segments(request.rawPath()))
        .flatMap(path -> ROUTES.match(path).route(request.method().name()))
        .map(route -> route.path().template());
  }

  /** Creates the objects that the placeholders of a script refer to. */
  private static String fillIn(String script, InMemoryServer server) throws IOException {
    String text = script.replace("{secret}", server.adminKey);
    if (text.contains("{hook}")) {
      Reply hook =
          server.require(
              "POST",
              "/webhooks",
              "{\"url\":\"https://crm.example/\",\"events\":[\"link.created\"]}");
      text = text.replace("{hook}", JsonTree.text(json(hook), "id"));
    }
    if (text.contains("{sharetoken}")) {
      text =
          text.replace(
              "{sharetoken}",
              token(server.require("POST", "/shares", "{\"shortCode\":\"docs\"}").body()));
    }
    if (Stream.of("{user}", "{invitation}", "{session}").anyMatch(text::contains)) {
      Reply user =
          server.require(
              "POST",
              "/users",
              "{\"name\":\"Ada\",\"email\":\"ada@example.org\",\"role\":\"editor\"}");
      String invitation = token(user.body());
      text =
          text.replace("{user}", JsonTree.text(json(user), "number"))
              .replace("{invitation}", invitation);
      if (text.contains("{session}")) {
        Reply session =
            server.require(
                "POST",
                "/session",
                JsonTree.write(
                    Map.of("invitation", invitation, "password", "correct horse battery")));
        text = text.replace("{session}", token(session.head().header("Set-Cookie").orElseThrow()));
      }
    }
    return text;
  }

  /** Returns the value of the first parameter or cookie in a text. */
  private static String token(String text) {
    return text.substring(text.indexOf('=') + 1).split("[\"&;]", 2)[0];
  }

  private static void checkJsonRoundTrip(String text) {
    JsonReader.object(text)
        .ifPresent(tree -> {
          assertThat(JsonReader.read(JsonTree.write(tree))).isEqualTo(tree);
          assertThat(JsonReader.readForeign(text.getBytes(UTF_8))).isEqualTo(tree);
        });
  }

  /**
   * Checks that a body is well-formed, and that it matches the OpenAPI document if it is native.
   */
  private void checkBody(Request request, Reply reply) throws Exception {
    String type = reply.head().header("Content-Type").orElse("");
    if (type.contains("xml")) {
      assertThat(reply.body()).doesNotContain("<!DOCTYPE");
      xml.parse(new ByteArrayInputStream(reply.body().getBytes(UTF_8)), new DefaultHandler());
    } else if (type.contains("json")) {
      Optional<Map<String, @Nullable Object>> schema =
          template(request).map(path -> schema(path, request, reply.status(), type));
      for (String text :
          type.contains("ndjson") ? reply.body().lines().toList() : List.of(reply.body())) {
        Object value = gotourl.support.JsonTree.parse(text);
        schema
            .filter(each -> !"binary".equals(each.get("format")))
            .ifPresent(each -> assertThat(document.faults(each, value)).isEmpty());
      }
    }
  }

  private Map<String, @Nullable Object> schema(
      String path, Request request, int status, String type) {
    return document.at(
        status >= 400
            ? "components/schemas/Problem"
            : "paths/%s/%s/responses/%d/content/%s/schema"
                .formatted(
                    path.replace("/", "~1"),
                    request.method().name().toLowerCase(Locale.ROOT),
                    status,
                    type.replace("/", "~1")));
  }

  /**
   * Checks that a listed link can be read, and that sending all its fields back changes nothing.
   */
  private void checkLinkRoundTrip(InMemoryServer server, Map<String, @Nullable Object> link)
      throws IOException {
    assertThat(document.faults(document.at("components/schemas/Link"), link)).isEmpty();
    String path =
        "/links/"
            + URLEncoder.encode(JsonTree.text(link, "shortCode"), UTF_8).replace("+", "%20")
            + "?domain="
            + Objects.requireNonNullElse(link.get("domain"), "DEFAULT");
    assertThat(json(server.require("GET", path, ""))).isEqualTo(link);
    if (link.get("movedTo") == null && link.get("blockedTargets") == null) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>(link);
      fields.keySet().retainAll(document.at("components/schemas/LinkChange/properties").keySet());
      assertThat(json(server.require("PATCH", path, JsonTree.write(fields)))).isEqualTo(link);
    }
  }

  private static Map<String, @Nullable Object> json(Reply reply) {
    return gotourl.support.JsonTree.object(reply.body());
  }
}
