package gotourl.link.domain;

import gotourl.link.url.UrlPolicy;
import java.util.Optional;

/**
 * The fallback targets of a domain, used when a request matches no active link. Targets are stored
 * in the form that {@link UrlPolicy} returned.
 *
 * @param base the target for the root path
 * @param unknown the target for unknown codes
 * @param expired the target for links that are expired, out of visits, not valid yet or disabled
 * @param expiredIsGone whether an expired link without a fallback target returns 410 Gone instead
 *     of 404, which reveals that it existed
 */
public record Fallbacks(
    Optional<String> base,
    Optional<String> unknown,
    Optional<String> expired,
    boolean expiredIsGone) {

  public static final Fallbacks NONE =
      new Fallbacks(Optional.empty(), Optional.empty(), Optional.empty(), false);

  public Fallbacks withBase(Optional<String> other) {
    return new Fallbacks(other, unknown, expired, expiredIsGone);
  }

  public Fallbacks withUnknown(Optional<String> other) {
    return new Fallbacks(base, other, expired, expiredIsGone);
  }

  public Fallbacks withExpired(Optional<String> other) {
    return new Fallbacks(base, unknown, other, expiredIsGone);
  }

  public Fallbacks withExpiredIsGone(boolean other) {
    return new Fallbacks(base, unknown, expired, other);
  }
}
