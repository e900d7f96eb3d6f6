package gotourl.compat.mcp;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.ARCHIVED;
import static gotourl.link.field.LinkField.ENABLED;
import static gotourl.link.field.LinkField.EXPIRED_URL;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.MAX_VISITS;
import static gotourl.link.field.LinkField.NEW_DOMAIN;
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
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.Problem;
import gotourl.compat.NativeReply;
import gotourl.compat.mcp.McpTool.Effect;
import gotourl.json.JsonField;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.field.LinkField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tools that change a link. A person can undo all that they do, and they never remove a short
 * URL or a protection. Each change is saved only if the link is still the one that was checked.
 */
final class ChangingTools {

  /** Another attempt is needed only if someone else has saved the link in the meantime. */
  private static final int MAX_ATTEMPTS = 20;

  private static final List<LinkField> CLEARABLE =
      List.of(TITLE, NOTE, VALID_SINCE, VALID_UNTIL, MAX_VISITS, EXPIRED_URL, TEMPLATE);

  /** The fields whose earlier values are returned, so that the assistant can undo its change. */
  private static final List<LinkField> REVERSIBLE =
      Stream.concat(Stream.of(LONG_URL, ENABLED, ARCHIVED), CLEARABLE.stream()).toList();

  private static final List<JsonField<?>> FIELDS =
      Stream.concat(
              REVERSIBLE.stream().<JsonField<?>>map(ToolArguments::of),
              Stream.of(
                  ToolArguments.of(SHORT_CODE, "A new short code. The previous one keeps working."),
                  ToolArguments.of(PASSWORD, "A password, if the link has none."),
                  ToolArguments.of(PRIVATE, "Set to true to make visitors sign in.")))
          .toList();

  private static final JsonField<List<String>> ADD_TAGS =
      JsonField.of("addTags", JsonType.TEXT.list());
  private static final JsonField<List<String>> REMOVE_TAGS =
      JsonField.of("removeTags", JsonType.TEXT.list());
  private static final JsonField<List<String>> ADD_ALIASES =
      JsonField.of("addAliases", JsonType.TEXT.list(), "Further short codes for this link.");
  private static final JsonField<List<String>> CLEAR =
      JsonField.of(
          "clear",
          ToolArguments.choice(CLEARABLE.stream().map(LinkField::label).toList()).list(),
          "The fields to remove.");

  private static final JsonField<String> LINK = ToolCall.LINK.required();

  static final McpTool UPDATE =
      new McpTool(
          "update_link",
          """
          Changes the given fields of a link, and returns their earlier values in previous. Empty values \
          are ignored, so use clear to remove one. To reopen an expired or used-up link, change \
          validUntil or maxVisits. Only a person can remove an alias, a password or private again, \
          or change the domain or the redirect rules.\
          """,
          Scope.WRITE,
          Effect.CHANGES,
          Stream.of(List.of(LINK), FIELDS, List.of(ADD_TAGS, REMOVE_TAGS, ADD_ALIASES, CLEAR))
              .<JsonField<?>>flatMap(List::stream)
              .toList(),
          ChangingTools::update);

  static final McpTool TRASH =
      new McpTool(
          "trash_link",
          """
          Moves a link to the trash, where it and its aliases stop redirecting. It can be restored \
          until the server empties the trash. To pause a link, disable it with update_link instead.\
          """,
          Scope.WRITE,
          Effect.CHANGES,
          List.of(LINK),
          call -> ToolResults.link(change(call, "DELETE", _ -> null).reply()));

  static final McpTool RESTORE =
      new McpTool(
          "restore_link",
          "Restores a link from the trash.",
          Scope.WRITE,
          Effect.ADDS,
          List.of(LINK),
          ChangingTools::restore);

  private interface Body {
    @Nullable Object of(Link link) throws ApiException;
  }

  private record Change(Link before, NativeReply reply) {}

  private ChangingTools() {}

  private static Change change(ToolCall call, String method, Body body) throws ApiException {
    LinkName name = call.link();
    for (int attempt = 1; ; attempt++) {
      Link link = changeable(call, name);
      refuseOtherCode(call, link);
      Map<String, String> unchanged = Map.of("If-Match", "\"" + link.version() + "\"");
      NativeReply reply = call.send(method, name, unchanged, body.of(link));
      if (!reply.is(Problem.OUTDATED) || attempt == MAX_ATTEMPTS) {
        return new Change(link, reply);
      }
    }
  }

  private static Link changeable(ToolCall call, LinkName name) throws ApiException {
    call.client().access().requireWrite(name);
    return call.client().access().link(name);
  }

  /** The API would act on that code alone, and the cleanup would delete one in the trash. */
  private static void refuseOtherCode(ToolCall call, Link link) throws ApiException {
    if (link.successor().isPresent()) {
      CallerAccess access = call.client().access();
      String current =
          link.successor()
              .filter(key -> access.mayRead() && access.find(call.name(key)).isPresent())
              .map(call.client().urls()::shortUrl)
              .orElse("its current short URL");
      throw new ApiException(
          Problem.MOVED,
          "This is an alias or a previous code. To change the whole link with all its codes, use "
              + current);
    }
  }

  private static Map<String, @Nullable Object> restore(ToolCall call) throws ApiException {
    LinkName name = call.link();
    Link link = changeable(call, name);
    if (!link.settings().trashed()) {
      refuseOtherCode(call, link);
    }
    return ToolResults.link(call.send("POST", name, Map.of(), null, "restore"));
  }

  private static Map<String, @Nullable Object> update(ToolCall call) throws ApiException {
    Map<String, @Nullable Object> fields = fields(call);
    Change change = change(call, "PATCH", link -> patch(call, fields, link));
    Map<String, @Nullable Object> result = ToolResults.link(change.reply());
    if (call.client().access().mayRead()) {
      result.put("previous", previous(call, fields, change.before()));
    }
    return result;
  }

  private static Map<String, @Nullable Object> previous(
      ToolCall call, Map<String, @Nullable Object> fields, Link before) {
    Map<String, @Nullable Object> previous = new LinkedHashMap<>();
    REVERSIBLE.stream()
        .filter(field -> fields.containsKey(field.label()))
        .forEach(field -> previous.put(field.label(), field.get(before.content())));
    if (fields.containsKey(SHORT_CODE.label())) {
      previous.put(SHORT_CODE.label(), before.key().code());
    }
    if (changesTags(call.values())) {
      previous.put(
          TAGS.label(), before.metadata().tags().names().stream().map(TagName::text).toList());
    }
    return previous;
  }

  private static boolean changesTags(RequestValues values) {
    return values.find(ADD_TAGS).or(() -> values.find(REMOVE_TAGS)).isPresent();
  }

  private static Map<String, @Nullable Object> fields(ToolCall call) throws ApiException {
    Map<String, @Nullable Object> fields =
        ToolResults.only(call.given(), FIELDS.stream().map(JsonField::name).toArray(String[]::new));
    for (String name : call.values().find(CLEAR).orElse(List.of())) {
      if (fields.put(name, null) != null) {
        throw refusal(name, "cannot be both set and cleared");
      }
    }
    return fields;
  }

  private static Map<String, @Nullable Object> patch(
      ToolCall call, Map<String, @Nullable Object> fields, Link link) throws ApiException {
    if (link.settings().isPrivate() && Boolean.FALSE.equals(fields.get(PRIVATE.label()))) {
      throw refusal(PRIVATE.label(), "can be turned off only in the dashboard or the API");
    }
    if (link.settings().password().isPresent() && fields.containsKey(PASSWORD.label())) {
      throw refusal(PASSWORD.label(), "can be replaced only in the dashboard or the API");
    }
    Map<String, @Nullable Object> patch = new LinkedHashMap<>(fields);
    if (fields.containsKey(SHORT_CODE.label())) {
      // A short URL as the new code could otherwise move the link.
      patch.put(NEW_DOMAIN.label(), call.client().urls().domainName(link.key()));
    }
    RequestValues values = call.values();
    if (changesTags(values)) {
      List<TagName.Parsed> removed =
          values.find(REMOVE_TAGS).orElse(List.of()).stream().map(TagName::parse).toList();
      Stream<String> kept =
          link.metadata().tags().names().stream()
              .filter(tag -> !removed.contains(new TagName.Valid(tag)))
              .map(TagName::text);
      patch.put(TAGS.label(), with(kept, values.find(ADD_TAGS)));
    }
    if (values.find(ADD_ALIASES).isPresent()) {
      patch.put(
          ALIASES.label(), with(link.metadata().aliases().stream(), values.find(ADD_ALIASES)));
    }
    return patch;
  }

  private static List<String> with(Stream<String> kept, Optional<List<String>> added) {
    return Stream.concat(kept, added.stream().flatMap(List::stream)).toList();
  }

  private static ApiException refusal(String field, String reason) {
    return new ApiException(FieldError.value(field, reason).response());
  }
}
