package gotourl.compat.mcp;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.DOMAIN;
import static gotourl.link.field.LinkField.EXPIRED_URL;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.MAX_VISITS;
import static gotourl.link.field.LinkField.NOTE;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.PRIVATE;
import static gotourl.link.field.LinkField.SHORT_CODE;
import static gotourl.link.field.LinkField.TAGS;
import static gotourl.link.field.LinkField.TEMPLATE;
import static gotourl.link.field.LinkField.TITLE;
import static gotourl.link.field.LinkField.VALID_SINCE;
import static gotourl.link.field.LinkField.VALID_UNTIL;

import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.compat.mcp.McpTool.Effect;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonObject.Order;
import gotourl.json.JsonTree;
import gotourl.json.RequestValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The tool that creates links. */
final class CreationTool {

  private static final int MAX_LINKS = 50;

  private static final List<JsonField<?>> FIELDS =
      List.of(
          ToolArguments.of(LONG_URL, "The destination, with any UTM parameters.").required(),
          ToolArguments.of(SHORT_CODE, "The path of the short URL. By default, it is generated."),
          ToolArguments.of(DOMAIN),
          ToolArguments.of(TITLE),
          ToolArguments.of(NOTE),
          ToolArguments.of(TAGS, "The tags. New ones are created."),
          ToolArguments.of(ALIASES, "Further short codes for the same link."),
          ToolArguments.of(VALID_SINCE),
          ToolArguments.of(VALID_UNTIL),
          ToolArguments.of(MAX_VISITS),
          ToolArguments.of(EXPIRED_URL),
          ToolArguments.of(TEMPLATE),
          ToolArguments.of(PASSWORD),
          ToolArguments.of(PRIVATE),
          ToolArguments.of(EXTERNAL_ID, "A unique ID, which makes the call safe to repeat."));

  private static final JsonField<List<RequestValues>> LINKS =
      JsonField.of(
              "links",
              JsonObject.request(Order.AS_SENT, FIELDS)
                  .nested("must be an object", RequestValues::new, values -> values)
                  .list()
                  .with("items", ToolArguments.schema(FIELDS))
                  .with("maxItems", MAX_LINKS)
                  .check(
                      links -> links.size() <= MAX_LINKS,
                      "must have at most %d items".formatted(MAX_LINKS)))
          .required();

  static final McpTool CREATE =
      new McpTool(
          "create_links",
          """
          Creates short links. Each succeeds or fails on its own, and the results are in the same \
          order, so repeat only those that have an error.\
          """,
          Scope.CREATE,
          Effect.ADDS,
          List.of(LINKS),
          CreationTool::create);

  private CreationTool() {}

  /** Fails only if no link was created, because a model repeats a failed call as a whole. */
  private static Map<String, @Nullable Object> create(ToolCall call) throws ApiException {
    List<Map<String, @Nullable Object>> results = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (Map<String, @Nullable Object> link : JsonTree.objects(call.given().get(LINKS.name()))) {
      NativeReply reply = call.client().createLink(link, Optional.empty());
      if (reply.status() < 400) {
        results.add(ToolResults.cut(ToolResults.link(reply)));
      } else {
        String message = ToolResults.message(reply);
        errors.add("links[%d]: %s".formatted(results.size(), message));
        results.add(Map.of("error", message));
      }
    }
    if (errors.size() == results.size()) {
      throw new ApiException(Problem.REFUSED, String.join("\n", errors));
    }
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("failed", errors.size());
    result.put("links", results);
    return result;
  }
}
