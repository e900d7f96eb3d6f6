package gotourl.api.endpoint;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.message.ApiResponse;
import gotourl.api.message.RequestField.Spec;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.reference.Effects;
import gotourl.reference.Effects.Effect;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameter and the result of a dry run that lists the effects of an action. */
public final class EffectsJson {

  public static final Spec DRY_RUN =
      new Spec(
          "dryRun",
          "If true, nothing is changed. A valid request gets status 200, and its effects on shares, API keys, webhooks and users.",
          FLAG.withDefault(false));

  private static final JsonObject<Effects.Item> ITEM =
      new JsonObject<Effects.Item>()
          .field("id", TEXT, Effects.Item::id)
          .doc("The ID or number that the item's own routes take.")
          .field("name", TEXT, Effects.Item::name);

  public static final JsonObject<Effect> EFFECT =
      new JsonObject<Effect>()
          .field("type", TEXT, effect -> effect.kind().label())
          .doc(
              Stream.of(Effects.Kind.values())
                  .map(Effects.Kind::label)
                  .collect(Collectors.joining(", ", "One of ", ". Later versions may add types.")))
          .field("permanent", FLAG, effect -> effect.kind().isPermanent())
          .doc("Whether the effect remains if the tag, domain or user is added or enabled again.")
          .field("count", COUNT, Effect::count)
          .doc("The number of affected items, including those that are not listed.")
          .field("items", ITEM.list(), Effect::items)
          .doc("The first 1,000 items that the caller may see.")
          .named("Effect");

  public static final JsonField<List<Effect>> FIELD =
      JsonField.of("effects", EFFECT.list(), "The effects of the request, if it is a dry run.");

  public static final JsonObject<List<Effect>> LIST =
      new JsonObject<List<Effect>>().field(FIELD, effects -> effects).named("Effects");

  private EffectsJson() {}

  public static ApiResponse response(Effects effects, CallerAccess access) {
    return ApiResponse.json(200, LIST, access.shown(effects)).uncached();
  }
}
