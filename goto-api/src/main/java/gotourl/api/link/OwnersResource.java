package gotourl.api.link;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.message.StoreFailures;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.Edited;
import gotourl.link.document.ShareHandover;
import gotourl.link.service.Handover;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import gotourl.owner.OwnerRules;
import gotourl.reference.Effects.Effect;
import gotourl.reference.References;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code owners}: finds users and groups, and hands an owner's links over to another.
 *
 * @param failures maps a failed change to its response
 */
record OwnersResource(
    BiFunction<Edited, CallerAccess, ApiResponse> failures, References references) {

  private static final int DEFAULT_LIMIT = 20;

  /** A picker shows few owners at once. Admins list all users elsewhere. */
  private static final int MAX_LIMIT = 100;

  private static final Spec SEARCH =
      new Spec(
          "search",
          "Filters by a part of the name or email address, ignoring case.",
          JsonType.TEXT);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of results.",
          JsonType.integer(1, MAX_LIMIT).withDefault(DEFAULT_LIMIT));
  static final List<Spec> PARAMETERS = List.of(SEARCH, LIMIT);

  ApiResponse list(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = RequestField.texts(call, PARAMETERS, faults);
    String search = RequestField.filter(given, SEARCH, faults);
    int limit = RequestField.integer(given, LIMIT, faults);
    faults.throwIfAny();
    List<OwnerDirectory.Entry> found = call.access().directory().search(search, limit);
    return ApiResponse.json(200, Json.LIST, found);
  }

  ApiResponse handOver(RoutedCall call, CallerAccess access) throws ApiException {
    OwnerText owners = new OwnerText(access);
    Parties parties =
        ContentTypes.read(call, ContentTypes.JSON, Json.HANDOVER, new Parties(owners));
    Owner from = parties.from;
    Owner to = parties.to;
    if (from.equals(to)) {
      return FieldError.value(Json.TO.name(), "must differ from the current owner").response();
    }
    AtomicBoolean isWanted = new AtomicBoolean(true);
    call.whenGivenUp(() -> isWanted.set(false));
    Handover handover = new Handover(access.links(), from, to, access.author(), System::nanoTime);
    Optional<OwnerRules.Refusal> refusal = handover.refusal();
    if (refusal.isPresent()) {
      return OwnerText.error(Json.TO.name(), to, refusal.get()).response();
    }
    ShareHandover plan = access.shares().handover(from, to);
    if (call.listsEffects()) {
      var effects = access.shown(references.ofHandover(plan));
      return ApiResponse.json(200, Json.STEP, new HandoverProgress(0, 0, true, effects));
    }
    ShareHandover.Step shares = plan.run(access.allowance(), handover::handOverFirst);
    Handover.Outcome links =
        shares.isDone()
            ? handover.run(isWanted::get)
            : new Handover.Step(handover.changed(), false);
    // A step that has changed something must succeed. The next one reports a lasting failure.
    if (shares.count() == 0) {
      StoreFailures.requireDone(shares.outcome());
      if (links instanceof Handover.Failed(Edited reason)) {
        return reason instanceof Edited.OwnerRefused refused
            ? OwnerText.error(Json.TO.name(), to, refused.reason()).response()
            : failures.apply(reason, access);
      }
    }
    boolean isDone = links instanceof Handover.Step step && step.isDone();
    var progress = new HandoverProgress(handover.changed(), shares.count(), isDone, null);
    ApiResponse response = ApiResponse.json(200, Json.STEP, progress);
    return handover.exceedsNewOwnersDomains(access.directory())
        ? response.withWarning(
            "owner-lacks-domain",
            "The new owner is limited to other domains, and cannot see some of these links. An admin can add the domains to the user.")
        : response;
  }

  /** The links and shares that one request has handed over, or the effects in a dry run. */
  record HandoverProgress(
      long links, long shares, boolean isDone, @Nullable List<Effect> effects) {}

  /** The owners in a handover request. */
  static final class Parties {
    private final OwnerText owners;
    private Owner from = Owner.NONE;
    private Owner to = Owner.NONE;

    private Parties(OwnerText owners) {
      this.owners = owners;
    }
  }

  static final class Json {
    /** An empty value is rejected, because an unset variable in a script must not mean "none". */
    private static final JsonType<String> OWNER =
        TEXT.check(text -> !text.isEmpty(), OwnerText.EMPTY);

    private static final JsonField<String> FROM =
        JsonField.of(
            "from",
            OWNER,
            "The current owner: user:ID, group:NAME, an email address, me or none. The user may have been deleted.");
    private static final JsonField<String> TO =
        JsonField.of("to", OWNER, "The new owner, in the same form.");

    static final JsonObject<Parties> HANDOVER =
        new JsonObject<Parties>()
            .input(
                FROM.required(), (parties, text) -> parties.from = parties.owners.parseFormer(text))
            .input(TO.required(), (parties, text) -> parties.to = parties.owners.parse(text))
            .named("Handover");

    static final JsonObject<HandoverProgress> STEP =
        new JsonObject<HandoverProgress>()
            .field("changed", COUNT, HandoverProgress::links)
            .doc("The number of links that this request changed.")
            .field("done", FLAG, HandoverProgress::isDone)
            .doc("False if the request must be repeated.")
            .optional("shares", COUNT, step -> step.shares == 0 ? null : step.shares)
            .doc("The number of shares that this request handed over. Omitted if there were none.")
            .optional(EffectsJson.FIELD, HandoverProgress::effects)
            .named("HandoverStep");

    private static final JsonObject<OwnerDirectory.Entry> ENTRY =
        new JsonObject<OwnerDirectory.Entry>()
            .field("owner", TEXT, entry -> entry.owner().text())
            .doc("user:ID or group:NAME.")
            .field("name", TEXT, OwnerDirectory.Entry::name)
            .field("email", TEXT.nullFor(""), OwnerDirectory.Entry::email)
            .doc("Null for a group, and for a user without an email address.");

    static final JsonObject<List<OwnerDirectory.Entry>> LIST =
        JsonObject.of("owners", ENTRY.list()).named("OwnerList");

    private Json() {}
  }
}
