package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.DocumentStore;
import gotourl.link.TagStore;
import gotourl.link.Tags;

/**
 * How far a caller may fill the stores that all roles share: tags, and shares with UTM templates.
 * The lowest level has the limits of version 0.3.0, and each further level an eighth more. Changes
 * that are still being saved are not counted.
 */
public enum Allowance {
  /** A member, or an API key that is limited to domains or tags. */
  RESTRICTED(8),
  EDITOR(9),
  ADMIN(10);

  private final int eighths;

  Allowance(int eighths) {
    this.eighths = eighths;
  }

  private int partOf(int limit) {
    return limit / ADMIN.eighths * eighths;
  }

  /** Saves a document if it fits, or is no longer than the one that it replaces. May block. */
  public DocumentStore.Outcome put(DocumentStore documents, String name, String body) {
    String replaced = documents.all().get(name);
    boolean grows = replaced == null || body.length() > replaced.length();
    long length = DocumentStore.lengthAfter(documents.all(), name, body);
    return grows && length > partOf(DocumentStore.MAX_TOTAL_CHARS)
        ? new DocumentStore.NoRoom()
        : await(documents.put(name, body));
  }

  /** Returns whether a link may get these tags. The store itself enforces the limit for admins. */
  public boolean permits(TagStore store, Tags tags) {
    if (this == ADMIN) {
      return true;
    }
    long missing = tags.names().stream().filter(name -> !store.exists(name)).count();
    return missing == 0 || store.size() + missing <= partOf(TagStore.MAX_TAGS);
  }
}
