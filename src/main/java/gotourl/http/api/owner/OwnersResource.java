package gotourl.http.api.owner;

import static java.util.Objects.requireNonNull;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.http.api.click.ClickDays;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.FieldParsers;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.json.JsonWriter;
import gotourl.link.LinkChangeService;
import gotourl.link.LinkService;
import gotourl.link.owner.Handover;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code owners}: finds users and groups, and hands an owner's links over to another.
 *
 * @param linksOf returns the links within all limits of a credential
 * @param failures maps a failed change to its response
 */
public record OwnersResource(
    OwnerDirectory directory,
    Function<Credential, LinkService> linksOf,
    BiFunction<LinkChangeService.Edited, Credential, ApiResponse> failures) {

  private static final int DEFAULT_LIMIT = 20;

  /** A picker shows few owners at once. Admins list all users elsewhere. */
  private static final int MAX_LIMIT = 100;

  private static final Spec SEARCH =
      new Spec(
          "search", "Filters by a part of the name or email address, ignoring case.", Schemas.TEXT);
  private static final Spec LIMIT =
      new Spec(
          "limit", "The maximum number of results.", Schemas.integer(1, MAX_LIMIT, DEFAULT_LIMIT));
  public static final List<Spec> PARAMETERS = List.of(SEARCH, LIMIT);

  private static final Spec FROM = new Spec("from", Schemas.TEXT);
  private static final Spec TO = new Spec("to", Schemas.TEXT);

  /** Admits callers who can set an owner, except keys that are limited to domains or tags. */
  public static void requireDirectoryAccess(Credential credential) throws ApiException {
    if (!credential.allows(Scope.CREATE) && !credential.allows(Scope.WRITE)) {
      throw AccessDenied.forbidden();
    }
    if (!credential.limits().domains().isEmpty() || !credential.limits().tags().isEmpty()) {
      throw AccessDenied.limited();
    }
  }

  public ApiResponse list(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = RequestField.texts(call, PARAMETERS, faults);
    int limit = limit(given.get(LIMIT), faults);
    faults.throwIfAny();
    List<OwnerDirectory.Entry> found = directory.search(given.getOrDefault(SEARCH, ""), limit);
    return json(out -> {
      out.writeArrayPropertyStart("owners");
      for (OwnerDirectory.Entry entry : found) {
        out.writeStartObject();
        out.writeStringProperty("owner", entry.owner().text());
        out.writeStringProperty("name", entry.name());
        out.writeStringProperty("email", entry.email().isEmpty() ? null : entry.email());
        out.writeEndObject();
      }
      out.writeEndArray();
    });
  }

  private static int limit(@Nullable String text, FieldErrors faults) {
    try {
      return text == null ? DEFAULT_LIMIT : ClickDays.positiveInteger(text, MAX_LIMIT);
    } catch (InvalidValueException reason) {
      reason.addTo(LIMIT.label(), faults);
      return DEFAULT_LIMIT;
    }
  }

  public ApiResponse handOver(ApiRequest call, Credential credential) throws ApiException {
    Map<Spec, Owner> given = readOwners(call, credential);
    Owner from = requireNonNull(given.get(FROM));
    Owner to = requireNonNull(given.get(TO));
    if (from.equals(to)) {
      return FieldError.value(TO.label(), "must differ from the current owner").response();
    }
    AtomicBoolean isWanted = new AtomicBoolean(true);
    call.whenGivenUp(() -> isWanted.set(false));
    Handover handover =
        new Handover(linksOf.apply(credential), from, to, credential.number(), System::nanoTime);
    return switch (handover.run(isWanted::get)) {
      case Handover.Step(long changed, boolean isDone) ->
          json(out -> {
            out.writeNumberProperty("changed", changed);
            out.writeBooleanProperty("done", isDone);
          });
      case Handover.Failed(LinkChangeService.OwnerRefused refused) ->
          OwnerText.error(TO.label(), to, refused.reason()).response();
      case Handover.Failed(LinkChangeService.Edited reason) -> failures.apply(reason, credential);
    };
  }

  private Map<Spec, Owner> readOwners(ApiRequest call, Credential credential) throws ApiException {
    FieldErrors faults = new FieldErrors();
    OwnerText owners = new OwnerText(directory, credential.ownership());
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    Map<Spec, Owner> given = new HashMap<>();
    List<Spec> fields = List.of(FROM, TO);
    // An empty value is rejected, because an unset variable in a script must not mean "none".
    RequestField.read(
        body,
        fields,
        faults,
        (field, json) -> {
          if (FieldParsers.text(json).isEmpty()) {
            throw InvalidValueException.value("must not be empty; use \"none\" for no owner");
          }
          given.put(field, owners.parse(json));
        });
    fields.stream()
        .filter(field -> !body.containsKey(field.label()))
        .forEach(field -> faults.add(FieldError.shape(field.label(), "is required")));
    faults.throwIfAny();
    return given;
  }

  private static ApiResponse json(JsonWriter.Content members) {
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartObject();
          members.to(out);
          out.writeEndObject();
        });
    return ApiResponse.json(200, body).uncached();
  }
}
