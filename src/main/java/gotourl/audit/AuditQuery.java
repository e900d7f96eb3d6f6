package gotourl.audit;

import java.util.List;
import java.util.Optional;

/**
 * A request for a page of events. An empty filter matches all events.
 *
 * @param first the lowest ID
 * @param end the bound above the highest ID, which is also the cursor
 * @param action an action or a category
 */
public record AuditQuery(
    String first, String end, String action, String actor, String target, int limit) {

  /**
   * A page of events, newest first.
   *
   * @param next the {@code end} of the next page, which may exist even if this page is not full
   */
  public record Page(List<AuditEvent> events, Optional<String> next) {}

  boolean matches(AuditEvent event) {
    AuditParty affected = event.target();
    return (action.isEmpty()
            || event.action().equals(action)
            || event.action().startsWith(action + "."))
        && (actor.isEmpty() || event.actor().matches(actor))
        && (target.isEmpty() || (affected != null && affected.matches(target)));
  }
}
