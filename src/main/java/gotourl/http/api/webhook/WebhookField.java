package gotourl.http.api.webhook;

import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.Schemas;
import gotourl.webhook.SigningSecret;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookSettings;
import java.util.List;

/** The fields of a webhook that a client can set. */
@SuppressWarnings("ImmutableEnumChecker") // A Spec has only strings.
public enum WebhookField implements RequestField {
  URL(
      "url",
      """
      {"type": "string", "maxLength": %s, "description": "The http or https URL that receives the events."}
      """
          .formatted(WebhookSettings.MAX_URL_LENGTH)),
  DESCRIPTION(
      "description",
      """
      {"type": ["string", "null"], "maxLength": %s, "description": "What the webhook is for. It may be empty."}
      """
          .formatted(WebhookSettings.MAX_DESCRIPTION_LENGTH)),
  EVENTS(
      "events",
      """
      {"type": ["array", "null"], "minItems": 1, "items": {"type": "string", "enum": %s}, "description": "The events to send. The default is all except link.clicked."}
      """
          .formatted(
              Schemas.array(
                  WebhookEventType.SUBSCRIBABLE.stream().map(WebhookEventType::label).toList()))),
  DOMAINS(
      "domains",
      """
      {"type": ["array", "null"], "maxItems": %s, "items": {"type": "string"}, "description": "Limits the events to the links of these domains. Use DEFAULT for the default domain. An empty array allows all domains."}
      """
          .formatted(WebhookSettings.MAX_FILTER_VALUES)),
  TAGS(
      "tags",
      """
      {"type": ["array", "null"], "maxItems": %s, "items": {"type": "string"}, "description": "Limits the events to links with one of these tags. An empty array allows all links."}
      """
          .formatted(WebhookSettings.MAX_FILTER_VALUES)),
  ENABLED(
      "enabled",
      """
      {"type": "boolean", "description": "Whether the webhook gets events. A new webhook is enabled by default. Setting it to true also resumes a paused webhook."}
      """),
  SECRET(
      "secret",
      """
      {"type": ["string", "null"], "description": "The signing secret: whsec_ followed by %s to %s bytes in base64. It is random by default, and is only shown once."}
      """
          .formatted(SigningSecret.MIN_BYTES, SigningSecret.MAX_BYTES));

  /** The fields that can be read and changed after the webhook has been created. */
  public static final List<WebhookField> SETTINGS =
      List.of(URL, DESCRIPTION, EVENTS, DOMAINS, TAGS, ENABLED);

  private final Spec spec;

  WebhookField(String name, String schema) {
    this.spec = new Spec(name, schema);
  }

  @Override
  public Spec spec() {
    return spec;
  }

  @Override
  public boolean isRequired() {
    return this == URL;
  }
}
