package gotourl.webhook;

import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The events that a webhook can receive. Receivers rely on their labels, which must never change.
 */
public enum WebhookEventType {
  LINK_CREATED("link.created"),
  LINK_UPDATED("link.updated"),
  LINK_DELETED("link.deleted"),
  LINK_BROKEN("link.broken"),
  LINK_CLICKED("link.clicked"),
  IMPORT_FINISHED("import.finished"),
  /** Sent only on request, whatever a webhook subscribes to. */
  TEST("webhook.test");

  public static final List<WebhookEventType> SUBSCRIBABLE =
      Stream.of(values()).filter(type -> type != TEST).toList();

  /** The events of a new webhook. Clicks are left out because of their volume. */
  public static final Set<WebhookEventType> DEFAULTS =
      Set.of(LINK_CREATED, LINK_UPDATED, LINK_DELETED, LINK_BROKEN, IMPORT_FINISHED);

  /** The fields of the link in an event. */
  public static final List<LinkField> LINK_FIELDS =
      LinkField.ALL.stream()
          .filter(
              field -> !field.access().isWriteOnly() && field.type().kind() != ValueType.Kind.JSON)
          .toList();

  private final String label;

  WebhookEventType(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  public static Optional<WebhookEventType> ofLabel(String label) {
    return Stream.of(values()).filter(type -> type.label.equals(label)).findFirst();
  }
}
