package gotourl.reference;

import gotourl.access.ApiKeyService;
import gotourl.access.Credential;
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

  /** A reference that keeps the name of a deleted tag, and therefore now covers other links. */
  public enum Warning {
    KEYS_KEEP_TAG("API keys that are limited to this tag can no longer access its links."),
    WEBHOOKS_KEEP_TAG(
        "Webhooks that are limited to this tag no longer get the events of its links.");

    private final String message;

    Warning(String message) {
      this.message = message;
    }

    /** Returns the name in the API. */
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

  /**
   * Returns the API keys that would lose or gain links through a rename, because they name only one
   * of the two tags. Keys cannot follow a rename, because their clients send the tag's name.
   */
  public List<Credential> keysAffectedByRenaming(TagName from, TagName to) {
    return keys.valid().stream().filter(key -> names(key, from) != names(key, to)).toList();
  }

  public List<Warning> ofDeleting(TagName tag) {
    List<Warning> warnings = new ArrayList<>();
    if (keys.valid().stream().anyMatch(key -> names(key, tag))) {
      warnings.add(Warning.KEYS_KEEP_TAG);
    }
    if (webhooks.administration().all().stream()
        .anyMatch(webhook -> webhook.settings().tags().contains(tag))) {
      warnings.add(Warning.WEBHOOKS_KEEP_TAG);
    }
    return warnings;
  }

  private static boolean names(Credential key, TagName tag) {
    return key.limits().tags().stream().map(TagName::ofStored).anyMatch(tag::equals);
  }
}
