package gotourl.reference;

import gotourl.access.ApiKeyService;
import gotourl.link.DocumentStore;
import gotourl.link.TagName;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.webhook.Webhooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Updates everything that names a tag when the tag is renamed or deleted. Links need no update,
 * because they refer to a tag by its number. Methods may block.
 */
public record TagReferences(Shares shares, Webhooks webhooks, ApiKeyService keys) {

  /** A reference that keeps a tag's name, and therefore now covers other links. */
  public enum Warning {
    KEYS_KEEP_TAG(
        "API keys that are limited to the old tag name can no longer access its links. An admin"
            + " must replace or revoke them."),
    KEYS_GAIN_TAG("API keys that are limited to the new tag name can now access its links."),
    WEBHOOKS_KEEP_TAG(
        "Webhooks that are limited to this tag no longer get the events of its links.");

    private final String message;

    Warning(String message) {
      this.message = message;
    }

    /** Returns the name in the API, which must never change. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String message() {
      return message;
    }
  }

  /** Makes webhooks and shares follow a tag that has been renamed. Returns the first failure. */
  public DocumentStore.Outcome follow(TagName from, TagName to) {
    DocumentStore.Outcome ofWebhooks = webhooks.administration().renameTag(from, to);
    DocumentStore.Outcome ofShares = shares.rename(from, to);
    return ofWebhooks instanceof DocumentStore.Done ? ofShares : ofWebhooks;
  }

  /**
   * Revokes the shares of a tag that is about to be deleted. Webhooks and API keys keep its name,
   * because they would cover all links without it.
   */
  public DocumentStore.Outcome release(TagName tag) {
    return shares.revokeAll(new Share.OfTag(tag));
  }

  /** Returns the warnings for a rename. Keys do not follow it, because their limits are fixed. */
  public List<Warning> ofRenaming(TagName from, TagName to) {
    List<Warning> warnings = new ArrayList<>();
    if (!from.equals(to) && limitsAnyKey(from)) {
      warnings.add(Warning.KEYS_KEEP_TAG);
    }
    if (!from.equals(to) && limitsAnyKey(to)) {
      warnings.add(Warning.KEYS_GAIN_TAG);
    }
    return warnings;
  }

  public List<Warning> ofDeleting(TagName tag) {
    List<Warning> warnings = new ArrayList<>();
    if (limitsAnyKey(tag)) {
      warnings.add(Warning.KEYS_KEEP_TAG);
    }
    if (webhooks.administration().all().stream()
        .anyMatch(webhook -> webhook.settings().tags().contains(tag))) {
      warnings.add(Warning.WEBHOOKS_KEEP_TAG);
    }
    return warnings;
  }

  private boolean limitsAnyKey(TagName tag) {
    return keys.list().stream()
        .flatMap(key -> key.credential().limits().tags().stream())
        .map(TagName::ofStored)
        .anyMatch(tag::equals);
  }
}
