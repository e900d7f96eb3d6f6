package gotourl.link;

import java.time.Duration;

/**
 * The idempotency key of a request to create a link. A client that retries the request gets the
 * link from the first attempt instead of a second link.
 *
 * @param high the high half of a hash of the client and the key that it sent
 * @param low the low half of that hash
 * @param requestHash a hash of the request, used to reject a key that is reused for a different
 *     request
 */
public record IdempotencyKey(long high, long low, long requestHash) {

  /** How long a key is remembered after its link was created. */
  public static final Duration RETENTION = Duration.ofHours(24);

  /** The hash of the client and its idempotency key, which is independent of the request body. */
  public record Name(long high, long low) {}

  public Name name() {
    return new Name(high, low);
  }
}
