package gotourl.api.webhook;

import static gotourl.api.webhook.WebhookJson.DESCRIPTION;
import static gotourl.api.webhook.WebhookJson.DOMAINS;
import static gotourl.api.webhook.WebhookJson.ENABLED;
import static gotourl.api.webhook.WebhookJson.EVENTS;
import static gotourl.api.webhook.WebhookJson.FORMAT;
import static gotourl.api.webhook.WebhookJson.HEADER_NAME;
import static gotourl.api.webhook.WebhookJson.HEADER_VALUE;
import static gotourl.api.webhook.WebhookJson.SECRET;
import static gotourl.api.webhook.WebhookJson.TAGS;
import static gotourl.api.webhook.WebhookJson.TARGET;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.RequestValues;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkService;
import gotourl.webhook.SecretHeader;
import gotourl.webhook.SigningSecret;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookSettings;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The validated fields of a request that creates or updates a webhook. */
record WebhookInput(RequestValues body) {

  static final WebhookSettings DEFAULTS =
      new WebhookSettings("", "", WebhookEventType.DEFAULTS, Set.of(), Set.of(), true);

  static WebhookInput ofCreation(ApiRequest call, LinkService links) throws ApiException {
    return new WebhookInput(
        ContentTypes.read(
            call, ContentTypes.JSON, WebhookJson.NEW_WEBHOOK, checks(links, DEFAULTS)));
  }

  static WebhookInput ofChange(ApiRequest call, LinkService links, WebhookSettings current)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> json = ContentTypes.read(call, ContentTypes.MERGE_PATCH, faults);
    if (json.keySet().remove(SECRET.name())) {
      faults.add(FieldError.shape(SECRET.name(), "cannot be changed; rotate it instead"));
    }
    RequestValues body = WebhookJson.CHANGE.read(json, checks(links, current), faults);
    faults.throwIfAny();
    return new WebhookInput(body);
  }

  private static RequestValues checks(LinkService links, WebhookSettings current) {
    return new RequestValues()
        .checking(TARGET, url -> valid(TARGET, url))
        .checking(DESCRIPTION, text -> valid(DESCRIPTION, text))
        .checking(EVENTS, events -> valid(EVENTS, events))
        .checking(DOMAINS, names -> valid(DOMAINS, normalize(names, links, current)))
        .checking(TAGS, tags -> valid(TAGS, tags));
  }

  /** Checks one field against the rules of {@link WebhookSettings}. */
  private static <V> V valid(JsonField<V> field, V value) throws InvalidValueException {
    RequestValues alone = new RequestValues();
    alone.put(field, value);
    for (WebhookSettings.Fault fault : new WebhookInput(alone).applyTo(DEFAULTS).faults()) {
      if (fault.field().equals(field.name())) {
        throw InvalidValueException.value(fault.reason());
      }
    }
    return value;
  }

  /** Normalizes domain names. A webhook may keep a domain that has been deleted. */
  private static Set<String> normalize(
      Set<String> domains, LinkService links, WebhookSettings current)
      throws InvalidValueException {
    Set<String> names = new HashSet<>();
    for (String given : domains) {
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

  /** Returns the settings with the fields of this request replaced. */
  WebhookSettings applyTo(WebhookSettings settings) {
    String name = body.find(HEADER_NAME).orElse(settings.header().name());
    String value = body.find(HEADER_VALUE).orElse(name.isEmpty() ? "" : settings.header().value());
    return new WebhookSettings(
        body.find(TARGET).orElse(settings.url()),
        body.find(DESCRIPTION).orElse(settings.description()),
        body.find(EVENTS).orElse(settings.events()),
        body.find(DOMAINS).orElse(settings.domains()),
        body.find(TAGS).orElse(settings.tags()),
        body.find(ENABLED).orElse(settings.isEnabled()),
        body.find(FORMAT).orElse(settings.format()),
        new SecretHeader(name, value));
  }

  boolean enablesExplicitly() {
    return body.find(ENABLED).orElse(false);
  }

  Optional<SigningSecret> secret() {
    return body.find(SECRET);
  }
}
