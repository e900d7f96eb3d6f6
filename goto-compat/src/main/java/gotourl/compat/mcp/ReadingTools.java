package gotourl.compat.mcp;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.compat.mcp.McpTool.Effect;
import gotourl.json.JsonField;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.link.Link;
import gotourl.link.LinkState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tools that find links, domains and tags. */
final class ReadingTools {

  private static final int USUAL_LINKS = 20;
  private static final int TAGS_PER_PAGE = 200;

  private static final String LISTED_FIELDS =
      "shortUrl,longUrl,title,tags,state,movedTo,createdAt,validUntil,clicks,importedVisits,broken";

  private static final JsonField<Number> LIMIT =
      ToolArguments.limit("limit", USUAL_LINKS, 100, "The number of links per page.");

  private static final JsonField<List<String>> STATES =
      JsonField.of(
          "state",
          ToolArguments.choice(Stream.of(LinkState.values()).map(LinkState::label).toList()).list(),
          "Filters by any of these states. Links in the trash are listed only with binned.");

  private static final List<JsonField<?>> FILTERS =
      Stream.concat(
              ToolArguments.ofRoute(
                  "links",
                  "search",
                  "tag",
                  "tagsMode",
                  "domain",
                  "targetHost",
                  "owner",
                  "createdAfter",
                  "createdBefore",
                  "cursor")
                  .stream(),
              Stream.of(
                  ToolArguments.passedOn(
                      "broken",
                      JsonType.FLAG,
                      "Lists only links whose destination fails, or if false only the others."),
                  ToolArguments.passedOn(
                      "archived",
                      JsonType.FLAG,
                      "Lists only archived links, or if false only the others."),
                  ToolArguments.passedOn(
                      "order",
                      JsonType.oneOf("newest", "oldest", "clicks"),
                      "The sort order. clicks counts all time; for a period, use get_statistics.")))
          .toList();

  private static final List<JsonField<?>> TAG_FILTERS =
      List.of(
          ToolArguments.passedOn("search", JsonType.TEXT, "Filters the tags by name."),
          ToolArguments.ofRoute("tags", "cursor").getFirst());

  static final McpTool FIND =
      new McpTool(
          "find_links",
          """
          Searches, lists and counts short links. search looks in the code, destination, title, note \
          and tags. While the result has next, there can be more links, even after an empty page.\
          """,
          Scope.READ,
          Effect.READS,
          Stream.concat(FILTERS.stream(), Stream.of(STATES, LIMIT)).toList(),
          ReadingTools::find);

  static final McpTool GET =
      new McpTool(
          "get_link",
          "Returns a link's destination, all settings that are set, and its clicks of all time.",
          Scope.READ,
          Effect.READS,
          List.of(ToolCall.LINK.required()),
          ReadingTools::get);

  static final McpTool DOMAINS_AND_TAGS =
      new McpTool(
          "list_domains_and_tags",
          "Lists the domains of short links, and the tags with their numbers of links.",
          Scope.READ,
          Effect.READS,
          TAG_FILTERS,
          ReadingTools::listDomainsAndTags);

  private ReadingTools() {}

  private static Map<String, @Nullable Object> find(ToolCall call) throws ApiException {
    List<Parameter> query = call.query(FILTERS);
    query.add(new Parameter("limit", call.values().find(LIMIT).orElse(USUAL_LINKS).toString()));
    call.values()
        .find(STATES)
        .ifPresent(states -> query.add(new Parameter("state", String.join(",", states))));
    query.add(new Parameter("fields", LISTED_FIELDS));
    query.add(new Parameter("total", String.valueOf(!call.given().containsKey("cursor"))));
    Map<String, @Nullable Object> page = call.client().get(List.of("links"), query).orThrow();
    Map<String, @Nullable Object> result =
        ToolResults.only(page, "total", "totalExact", "searchExact", "orderExact", "next");
    result.put(
        "links",
        JsonTree.objects(page.get("links")).stream()
            .map(link -> ToolResults.cut(ToolResults.link(link)))
            .toList());
    return result;
  }

  /** Returns the link that an alias or a previous code leads to, and says how it was named. */
  private static Map<String, @Nullable Object> get(ToolCall call) throws ApiException {
    LinkName name = call.link();
    Map<String, @Nullable Object> found = ToolResults.link(call.send("GET", name, Map.of(), null));
    Optional<NativeReply> current =
        Optional.of(name)
            .filter(_ -> found.containsKey("movedTo"))
            .flatMap(call.client().access()::find)
            .flatMap(Link::successor)
            .map(key -> call.send("GET", call.name(key), Map.of(), null))
            .filter(reply -> !reply.is(Problem.NOT_FOUND));
    if (current.isEmpty()) {
      return found;
    }
    Map<String, @Nullable Object> link = ToolResults.link(current.get());
    link.put("foundByOtherCode", ToolResults.only(found, "shortUrl", "state"));
    return link;
  }

  private static Map<String, @Nullable Object> listDomainsAndTags(ToolCall call)
      throws ApiException {
    List<Parameter> query = call.query(TAG_FILTERS);
    query.add(new Parameter("limit", String.valueOf(TAGS_PER_PAGE)));
    NativeReply tags = call.client().get(List.of("tags"), query);
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put(
        "domains",
        call.client().access().domains().stream()
            .map(domain ->
                Map.of(
                    "name",
                    domain.name(),
                    "shortUrlPrefix",
                    call.client().urls().baseOf(domain).url()))
            .toList());
    if (tags.is(Problem.NOT_FOUND)) {
      result.put("tagsHidden", "An API key that is limited to domains cannot list tags.");
    } else {
      result.putAll(tags.orThrow());
      result.remove("next", null);
    }
    return result;
  }
}
