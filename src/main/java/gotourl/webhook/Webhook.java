package gotourl.webhook;

import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import gotourl.link.TagName;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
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
 * @param isGone whether it is disabled because the receiver responded with status 410
 */
public record Webhook(
    String id,
    WebhookSettings settings,
    SigningSecret secret,
    Optional<PreviousSecret> previousSecret,
    String installation,
    boolean isGone,
    Instant created) {
  static final String PREFIX = "webhook/";
  static final int ID_BYTES = 6;

  private static final Pattern ID = Pattern.compile("[0-9a-f]{" + 2 * ID_BYTES + "}");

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

  /** Returns the headers of a request, as the Standard Webhooks specification defines them. */
  Map<String, String> headers(String eventId, byte[] body, Instant now) {
    long timestamp = now.getEpochSecond();
    String signatures =
        secret.sign(eventId, timestamp, body)
            + previousSecret
                .filter(previous -> now.isBefore(previous.expires()))
                .map(previous -> " " + previous.secret().sign(eventId, timestamp, body))
                .orElse("");
    return Map.of(
        "Content-Type",
        "application/json",
        "webhook-id",
        eventId,
        "webhook-timestamp",
        Long.toString(timestamp),
        "webhook-signature",
        signatures);
  }

  String documentName() {
    return PREFIX + id;
  }

  String body() {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("url", settings.url());
    members.put("description", settings.description());
    members.put(
        "events", settings.events().stream().sorted().map(WebhookEventType::label).toList());
    members.put("domains", settings.domains().stream().sorted().toList());
    members.put("tags", settings.tags().stream().sorted(TagName.ORDER).map(TagName::text).toList());
    members.put("enabled", settings.isEnabled());
    members.put("gone", isGone);
    members.put("secret", secret.reveal());
    previousSecret.ifPresent(previous -> {
      members.put("previousSecret", previous.secret().reveal());
      members.put("previousSecretExpiresAt", previous.expires());
    });
    members.put("installation", installation);
    members.put("createdAt", created);
    return JsonTree.write(members);
  }

  /**
   * Parses a document, and returns empty if it is invalid. Events of later versions are ignored.
   */
  static Optional<Webhook> parse(String name, String body) {
    String id = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : "";
    try {
      StoredJson json = StoredJson.parse(body);
      WebhookSettings settings =
          new WebhookSettings(
              json.text("url"),
              json.text("description"),
              json.texts("events").stream()
                  .flatMap(label -> WebhookEventType.ofLabel(label).stream())
                  .collect(Collectors.toSet()),
              Set.copyOf(json.texts("domains")),
              json.texts("tags").stream().map(TagName::ofStored).collect(Collectors.toSet()),
              json.flag("enabled"));
      Optional<PreviousSecret> previous =
          SigningSecret.parse(json.text("previousSecret"))
              .map(secret -> new PreviousSecret(secret, json.time("previousSecretExpiresAt")));
      return SigningSecret.parse(json.text("secret"))
          .filter(_ -> ID.matcher(id).matches() && settings.faults().isEmpty())
          .map(secret ->
              new Webhook(
                  id,
                  settings,
                  secret,
                  previous,
                  json.text("installation"),
                  json.flag("gone"),
                  json.time("createdAt")));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
