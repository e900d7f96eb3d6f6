package gotourl.http.api.webhook;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.link.LinkService;
import gotourl.link.TagName;
import gotourl.link.domain.NamedDomain;
import gotourl.webhook.SigningSecret;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookSettings;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The validated fields of a request that creates or updates a webhook. */
final class WebhookInput {

  static final WebhookSettings DEFAULTS =
      new WebhookSettings("", "", WebhookEventType.DEFAULTS, Set.of(), Set.of(), true);

  private final LinkService links;
  private final WebhookSettings current;

  // Each field is empty if the request does not have it.
  private Optional<String> url = Optional.empty();
  private Optional<String> description = Optional.empty();
  private Optional<Set<WebhookEventType>> events = Optional.empty();
  private Optional<Set<String>> domains = Optional.empty();
  private Optional<Set<TagName>> tags = Optional.empty();
  private Optional<Boolean> enabled = Optional.empty();
  private Optional<SigningSecret> secret = Optional.empty();

  private WebhookInput(LinkService links, WebhookSettings current) {
    this.links = links;
    this.current = current;
  }

  static WebhookInput ofCreation(ApiRequest call, LinkService links) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    RequestField.requireAll(body, List.of(WebhookField.values()), faults);
    body.remove(WebhookField.ENABLED.label(), null); // Null is an error only in an edit.
    return new WebhookInput(links, DEFAULTS).read(body, faults);
  }

  static WebhookInput ofChange(ApiRequest call, LinkService links, WebhookSettings current)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.MERGE_PATCH, faults);
    if (body.containsKey(WebhookField.SECRET.label())) {
      body.remove(WebhookField.SECRET.label());
      faults.add(
          FieldError.shape(WebhookField.SECRET.label(), "cannot be changed; rotate it instead"));
    }
    return new WebhookInput(links, current).read(body, faults);
  }

  private WebhookInput read(Map<String, @Nullable Object> body, FieldErrors faults)
      throws ApiException {
    RequestField.read(
        body,
        List.of(WebhookField.values()),
        faults,
        (field, json) -> {
          parse(field, json);
          for (WebhookSettings.Fault fault : applyTo(current).faults()) {
            if (fault.field().equals(field.label())) {
              throw InvalidValueException.value(fault.reason());
            }
          }
        });
    faults.throwIfAny();
    return this;
  }

  private void parse(WebhookField field, @Nullable Object json) throws InvalidValueException {
    switch (field) {
      case URL -> url = Optional.of(ApiTypes.text(json));
      case DESCRIPTION -> description = Optional.of(json == null ? "" : ApiTypes.text(json));
      case EVENTS -> events = Optional.of(parseEvents(json));
      case DOMAINS -> domains = Optional.of(parseDomains(json));
      case TAGS -> tags = Optional.of(Set.copyOf(ApiTypes.tags(json).names()));
      case ENABLED -> enabled = Optional.of(parseEnabled(json));
      case SECRET -> secret = json == null ? Optional.empty() : Optional.of(parseSecret(json));
    }
  }

  private static Set<WebhookEventType> parseEvents(@Nullable Object json)
      throws InvalidValueException {
    if (json == null) {
      return WebhookEventType.DEFAULTS;
    }
    Set<WebhookEventType> types = EnumSet.noneOf(WebhookEventType.class);
    for (String label : texts(json, "event names")) {
      types.add(
          WebhookEventType.ofLabel(label)
              .filter(WebhookEventType.SUBSCRIBABLE::contains)
              .orElseThrow(WebhookInput::unknownEvent));
    }
    return types;
  }

  private static InvalidValueException unknownEvent() {
    return InvalidValueException.value(
        WebhookEventType.SUBSCRIBABLE.stream()
            .map(WebhookEventType::label)
            .collect(Collectors.joining(", ", "contains an unknown event; use ", "")));
  }

  /** Normalizes domain names. A webhook may keep a domain that has been deleted. */
  private Set<String> parseDomains(@Nullable Object json) throws InvalidValueException {
    Set<String> names = new HashSet<>();
    for (String given : json == null ? List.<String>of() : texts(json, "domain names")) {
      names.add(
          links
              .findDomain(given)
              .map(NamedDomain::name)
              .or(() -> Optional.of(given).filter(current.domains()::contains))
              .orElseThrow(
                  () -> InvalidValueException.value("contains a domain that does not exist")));
    }
    return names;
  }

  private static List<String> texts(Object json, String kind) throws InvalidValueException {
    if (json instanceof List<?> items && items.stream().allMatch(String.class::isInstance)) {
      return items.stream().map(String.class::cast).toList();
    }
    throw InvalidValueException.shape("must be a list of " + kind);
  }

  /** Rejects null, which would leave it unclear whether a paused webhook resumes. */
  private static boolean parseEnabled(@Nullable Object json) throws InvalidValueException {
    if (json instanceof Boolean flag) {
      return flag;
    }
    throw InvalidValueException.shape("must be true or false");
  }

  private static SigningSecret parseSecret(Object json) throws InvalidValueException {
    return SigningSecret.parse(ApiTypes.text(json))
        .orElseThrow(() ->
            InvalidValueException.value(
                "must be whsec_ followed by %d to %d bytes in base64"
                    .formatted(SigningSecret.MIN_BYTES, SigningSecret.MAX_BYTES)));
  }

  /** Returns the settings with the fields of this request replaced. */
  WebhookSettings applyTo(WebhookSettings settings) {
    return new WebhookSettings(
        url.orElse(settings.url()),
        description.orElse(settings.description()),
        events.orElse(settings.events()),
        domains.orElse(settings.domains()),
        tags.orElse(settings.tags()),
        enabled.orElse(settings.isEnabled()));
  }

  boolean enablesExplicitly() {
    return enabled.orElse(false);
  }

  Optional<SigningSecret> secret() {
    return secret;
  }
}
