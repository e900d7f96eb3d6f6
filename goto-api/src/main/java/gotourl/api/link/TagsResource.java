package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;
import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.TEXT;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerTags;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.DocumentStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import gotourl.link.TextFilter;
import gotourl.link.code.Accents;
import gotourl.link.service.AccessibleTags;
import gotourl.reference.Effects;
import gotourl.reference.References;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves {@code tags}: lists tags with their link counts, and renames and deletes them. */
final class TagsResource {

  record TagPage(List<Tag> tags, @Nullable String next, boolean isExact) {}

  private final TagStore tags;

  private final References references;

  TagsResource(TagStore tags, References references) {
    this.tags = tags;
    this.references = references;
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ListQuery query = ListQuery.read(call, faults);
    String after = sortKey(decodeCursor(query.cursor, faults));
    faults.throwIfAny();
    TextFilter search = query.search;
    AccessibleTags.Counted visible =
        call.access().tags().list(query.isGrouped(), StepCancellation.ofSearches(call));
    List<Tag> rest =
        visible.tags().stream()
            .filter(tag -> search == null || search.isIn(tag.name()))
            .map(tag -> Map.entry(sortKey(tag.name().folded()), tag))
            .filter(each -> each.getKey().compareTo(after) > 0)
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .limit(query.limit + 1L)
            .toList();
    List<Tag> page = rest.subList(0, Math.min(query.limit, rest.size()));
    String next = rest.size() > query.limit ? encodeCursor(page.getLast()) : null;
    return ApiResponse.json(200, Json.PAGE, new TagPage(page, next, visible.isExact()));
  }

  /** Accents only decide between names that are otherwise equal. */
  private static String sortKey(String folded) {
    return Accents.mayBeIn(folded) ? Accents.fold(folded) + '\0' + folded : folded;
  }

  /**
   * Decodes a cursor, which is the last tag name on the previous page. Unlike an offset, it stays
   * correct when tags are added or deleted between requests.
   */
  private static String decodeCursor(@Nullable String cursor, FieldErrors faults) {
    try {
      return cursor == null
          ? ""
          : new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException garbled) {
      faults.add(
          FieldError.shape(
              ListParameter.CURSOR.label(), "is invalid: omit it to start from the first page"));
      return "";
    }
  }

  private static String encodeCursor(Tag last) {
    byte[] name = last.name().folded().getBytes(StandardCharsets.UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(name);
  }

  ApiResponse rename(RoutedCall call) throws ApiException {
    TagName name = CallerTags.parse(call.variable("tag"));
    Optional<TagName> wanted =
        ContentTypes.read(call, ContentTypes.MERGE_PATCH, Json.CHANGE).find(Json.NAME);
    if (wanted.isEmpty()) {
      return find(name).map(tag -> shown(tag, call.access())).orElseThrow(AccessDenied::noSuchTag);
    }
    List<Credential> keys = references.keysAffectedByRenaming(name, wanted.get());
    // A missing tag and a taken name have their own errors, which replacing a key would not fix.
    if (!keys.isEmpty() && find(name).isPresent() && find(wanted.get()).isEmpty()) {
      return inUse(name, wanted.get(), keys, call.access());
    }
    boolean merges = references.mergesWebhookFilters(name, wanted.get());
    return switch (await(tags.rename(name, wanted.get()))) {
      case TagStore.Known(Tag tag) -> {
        DocumentStore.Outcome followed = references.follow(name, tag.name(), call::audit);
        if (followed instanceof Unsaved unsaved) {
          yield StoreFailures.outcomeUnknown(
              "the tag's webhooks and shares were not all updated: " + unsaved.cause().message(),
              "Ask an admin to check them.",
              unsaved.retryAfter());
        }
        StoreFailures.requireDone(followed);
        ApiResponse response = shown(tag, call.access());
        yield merges
            ? response.withWarning(
                "webhooks-gain-tag",
                "Webhooks that are limited to the new name also get the events of this tag's links.")
            : response;
      }
      case TagStore.NameTaken(Tag holder) ->
          Problem.of(
              Problem.TAG_TAKEN,
              "A tag named " + holder.name() + " already exists.",
              List.of(FieldError.value(Json.NAME.name(), "is already used by another tag")));
      case TagStore.NoSuchTag _ -> throw AccessDenied.noSuchTag();
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  private static ApiResponse inUse(
      TagName from, TagName to, List<Credential> keys, CallerAccess access) {
    String names =
        keys.stream()
            .map(key -> "\"%s\" (ID %s)".formatted(key.name(), key.number()))
            .collect(Collectors.joining(", "));
    return Problem.of(
        Problem.TAG_IN_USE,
        "Renaming the tag \"%s\" to \"%s\" would change which links %s"
            .formatted(
                from,
                to,
                access.allows(Scope.ADMIN)
                    ? "these API keys can access: "
                        + names
                        + ". Revoke them, or replace them with keys that are limited to both names."
                    : "an API key can access. Ask an admin to revoke or replace that key."));
  }

  private static ApiResponse shown(Tag tag, CallerAccess access) {
    return access.mayRead()
        ? ApiResponse.json(200, Json.TAG, tag)
        : ApiResponse.empty(204).uncached();
  }

  private static ApiResponse warn(ApiResponse response, Effects effects) {
    ApiResponse warned = response;
    if (effects.has(Effects.Kind.KEY_LOSES_LINKS)) {
      warned =
          warned.withWarning(
              "keys-keep-tag",
              "API keys that are limited to this tag can no longer access its links.");
    }
    if (effects.has(Effects.Kind.WEBHOOK_LOSES_EVENTS)) {
      warned =
          warned.withWarning(
              "webhooks-keep-tag",
              "Webhooks that are limited to this tag no longer get the events of its links.");
    }
    return warned;
  }

  private static TagName parseName(String text) throws InvalidValueException {
    return switch (TagName.parse(text)) {
      case TagName.Valid(TagName name) -> name;
      case TagName.Invalid(TagName.Fault fault) ->
          throw InvalidValueException.value(fault.message());
    };
  }

  ApiResponse delete(RoutedCall call) throws ApiException {
    TagName name = CallerTags.parse(call.variable("tag"));
    Effects effects = references.ofDeleting(name);
    if (call.listsEffects()) {
      return find(name)
          .map(_ -> EffectsJson.response(effects, call.access()))
          .orElseThrow(AccessDenied::noSuchTag);
    }
    StoreFailures.requireDone(references.apply(effects, call::audit));
    return switch (await(tags.delete(name))) {
      case TagStore.Gone _ -> warn(ApiResponse.empty(204).uncached(), effects);
      case TagStore.NoSuchTag _ -> throw AccessDenied.noSuchTag();
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  private Optional<Tag> find(TagName name) {
    return tags.all().stream().filter(tag -> tag.name().equals(name)).findFirst();
  }

  static final class Json {
    private static final JsonField<TagName> NAME =
        JsonField.of(
            "name", JsonType.TEXT.withLength(1, TagName.MAX_CHARS).to(TagsResource::parseName));

    static final JsonObject<Tag> TAG =
        new JsonObject<Tag>()
            .field(NAME.name(), TEXT, tag -> tag.name().text())
            .field("links", COUNT, Tag::links)
            .doc("The number of links with this tag, excluding the trash.")
            .named("Tag");

    static final JsonObject<TagPage> PAGE =
        new JsonObject<TagPage>()
            .field("tags", TAG.list(), TagPage::tags)
            .field(ApiTypes.NEXT, TagPage::next)
            .optional("linksExact", JsonType.FLAG, page -> page.isExact ? null : false)
            .doc(
                "Present and false if there are too many aliases and previous codes to read, so that the counts still include some of them.")
            .named("TagPage");
    static final JsonObject<RequestValues> CHANGE =
        JsonObject.request(AS_SENT, NAME).named("TagChange");

    private Json() {}
  }
}
