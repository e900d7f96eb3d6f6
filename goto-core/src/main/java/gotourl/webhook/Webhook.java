package gotourl.webhook;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.DocumentStore;
import gotourl.link.TagName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A stored webhook. It is a {@linkplain DocumentStore document}, so it is part of backups.
 *
 * @param previousSecret the secret before the last rotation
 * @param installation the {@linkplain WebhookStore#installation installation} that may send to it
 * @param isGone whether it is disabled because the receiver responded that the URL is gone
 */
public record Webhook(
    String id,
    WebhookSettings settings,
    SigningSecret secret,
    Optional<PreviousSecret> previousSecret,
    String installation,
    boolean isGone,
    Instant created) {
  static final String PREFIX = DocumentStore.WEBHOOK_PREFIX;
  static final int ID_BYTES = 6;

  private static final Pattern ID = Pattern.compile("[0-9a-f]{" + 2 * ID_BYTES + "}");

  private static final JsonField<String> URL = StoredFields.text("url");
  private static final JsonField<String> DESCRIPTION = StoredFields.text("description");
  private static final JsonField<List<String>> EVENTS = StoredFields.texts("events");
  private static final JsonField<List<String>> DOMAINS = StoredFields.texts("domains");
  private static final JsonField<List<String>> TAGS = StoredFields.texts("tags");
  private static final JsonField<Boolean> ENABLED = StoredFields.flag("enabled");
  private static final JsonField<Boolean> GONE = StoredFields.flag("gone");
  private static final JsonField<String> SECRET = StoredFields.text("secret");
  private static final JsonField<String> PREVIOUS = StoredFields.text("previousSecret");
  private static final JsonField<Instant> PREVIOUS_EXPIRES =
      JsonField.of("previousSecretExpiresAt", JsonType.TIME);
  private static final JsonField<String> INSTALLATION = StoredFields.text("installation");
  private static final JsonField<String> FORMAT = StoredFields.text("format");
  private static final JsonField<String> HEADER_NAME = StoredFields.text("headerName");
  private static final JsonField<String> HEADER_VALUE = StoredFields.text("headerValue");
  private static final JsonField<Instant> CREATED = JsonField.of("createdAt", JsonType.TIME);

  // Only releases up to 0.8.0 wrote these two, which override DESCRIPTION and INSTALLATION.
  private static final JsonField<String> FULL_DESCRIPTION = StoredFields.text("fullDescription");
  private static final JsonField<String> SENDER = StoredFields.text("sender");

  private static final JsonObject<WebhookSettings> SETTINGS =
      new JsonObject<WebhookSettings>()
          .field(URL, WebhookSettings::url)
          .field(DESCRIPTION, WebhookSettings::description)
          .field(
              EVENTS, each -> each.events().stream().sorted().map(WebhookEventType::label).toList())
          .field(DOMAINS, each -> each.domains().stream().sorted().toList())
          .field(
              TAGS, each -> each.tags().stream().sorted(TagName.ORDER).map(TagName::text).toList())
          .field(ENABLED, WebhookSettings::isEnabled)
          .optional(FORMAT, each -> each.format().isChat() ? each.format().label() : null)
          .optional(HEADER_NAME, each -> each.header().isPresent() ? each.header().name() : null)
          .optional(HEADER_VALUE, each -> each.header().isPresent() ? each.header().value() : null);

  private static final JsonObject<Webhook> JSON =
      new JsonObject<Webhook>()
          .include(SETTINGS, Webhook::settings)
          .field(GONE, Webhook::isGone)
          .field(SECRET, webhook -> webhook.secret.reveal())
          .optional(
              PREVIOUS,
              webhook -> webhook.previousSecret.map(old -> old.secret.reveal()).orElse(null))
          .optional(
              PREVIOUS_EXPIRES,
              webhook -> webhook.previousSecret.map(PreviousSecret::expires).orElse(null))
          .field(INSTALLATION, Webhook::installation)
          .field(CREATED, Webhook::created);

  /** A replaced secret, which still signs requests so that the receiver has time to switch. */
  public record PreviousSecret(SigningSecret secret, Instant expires) {
    static final Duration LIFE = Duration.ofDays(1);
  }

  /** Returns whether this is a document that Goto could have saved for a webhook. */
  public static boolean isWellFormed(String name, String body) {
    return parse(name, body).isPresent();
  }

  Webhook withSettings(WebhookSettings other) {
    return new Webhook(
        id, other, secret, previousSecret, installation, isGone && !other.isEnabled(), created);
  }

  Webhook withInstallation(String other) {
    return new Webhook(id, settings, secret, previousSecret, other, isGone, created);
  }

  Webhook withNewSecret(SigningSecret other, Instant now) {
    PreviousSecret previous = new PreviousSecret(secret, now.plus(PreviousSecret.LIFE));
    return new Webhook(id, settings, other, Optional.of(previous), installation, isGone, created);
  }

  Webhook asGone() {
    return new Webhook(
        id, settings.withEnabled(false), secret, previousSecret, installation, true, created);
  }

  /**
   * Returns the headers of a request, as the Standard Webhooks specification defines them, and the
   * secret one.
   */
  Map<String, String> headers(String eventId, byte[] body, Instant now) {
    long timestamp = now.getEpochSecond();
    String signatures =
        secret.sign(eventId, timestamp, body)
            + previousSecret
                .filter(previous -> now.isBefore(previous.expires()))
                .map(previous -> " " + previous.secret().sign(eventId, timestamp, body))
                .orElse("");
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", "application/json");
    headers.put("webhook-id", eventId);
    headers.put("webhook-timestamp", Long.toString(timestamp));
    headers.put("webhook-signature", signatures);
    if (settings.header().isPresent()) {
      headers.put(settings.header().name(), settings.header().value());
    }
    return headers;
  }

  String documentName() {
    return PREFIX + id;
  }

  String body() {
    return JSON.toText(this);
  }

  /**
   * Parses a document, and returns empty if it is invalid. Events of later versions are ignored.
   */
  static Optional<Webhook> parse(String name, String body) {
    String id = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : "";
    try {
      Map<?, ?> json = StoredFields.parse(body);
      WebhookSettings settings =
          new WebhookSettings(
              URL.in(json),
              (FULL_DESCRIPTION.in(json).isEmpty() ? DESCRIPTION : FULL_DESCRIPTION).in(json),
              EVENTS.in(json).stream()
                  .flatMap(label -> WebhookEventType.ofLabel(label).stream())
                  .collect(Collectors.toSet()),
              Set.copyOf(DOMAINS.in(json)),
              TAGS.in(json).stream().map(TagName::ofStored).collect(Collectors.toSet()),
              ENABLED.in(json),
              FORMAT.in(json).isEmpty()
                  ? WebhookFormat.JSON
                  : WebhookFormat.ofLabel(FORMAT.in(json))
                      .orElseThrow(() -> new IllegalArgumentException("the format is unknown")),
              new SecretHeader(HEADER_NAME.in(json), HEADER_VALUE.in(json)));
      Optional<PreviousSecret> previous =
          SigningSecret.parse(PREVIOUS.in(json))
              .map(secret -> new PreviousSecret(secret, PREVIOUS_EXPIRES.in(json)));
      return SigningSecret.parse(SECRET.in(json))
          .filter(_ -> ID.matcher(id).matches() && settings.faults().isEmpty())
          .map(secret ->
              new Webhook(
                  id,
                  settings,
                  secret,
                  previous,
                  (SENDER.in(json).isEmpty() ? INSTALLATION : SENDER).in(json),
                  GONE.in(json),
                  CREATED.in(json)));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
