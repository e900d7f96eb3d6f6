package gotourl.webhook;

import gotourl.link.code.LinkKey;
import java.time.Instant;

/**
 * A change that is about to be saved, with all that is needed to create its event after a crash.
 */
sealed interface Intent {
  record Creation(LinkKey key, Instant time) implements Intent {}

  /** An edit. {@code key} is the link's key afterwards. */
  record Change(LinkKey key, LinkSnapshot before) implements Intent {}

  record Deletion(LinkKey key, LinkSnapshot last, Instant time) implements Intent {}

  /**
   * An operation that has this event if it is interrupted.
   *
   * @param run identifies the process that runs the operation
   */
  record Fallback(WebhookEvent event, String run) implements Intent {}
}
