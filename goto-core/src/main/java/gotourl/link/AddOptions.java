package gotourl.link;

import gotourl.owner.Owner;
import java.util.List;
import java.util.Optional;

/**
 * Options for adding a link.
 *
 * @param idempotencyKey the idempotency key, which keeps a repeated request from creating a second
 *     link
 * @param reuses whether an equal existing link may be returned instead of a new one
 * @param origin the number, version, timestamps and visit count that an imported link keeps
 * @param isGenerated whether the code was generated rather than chosen or imported
 * @param reusesUnowned whether that link may also be one without an owner
 */
public record AddOptions(
    Optional<IdempotencyKey> idempotencyKey,
    boolean reuses,
    ImportOrigin origin,
    boolean isGenerated,
    boolean reusesUnowned) {

  /** The default options, which always create a new link. */
  public static final AddOptions DEFAULT = new AddOptions(Optional.empty(), false);

  public AddOptions(Optional<IdempotencyKey> idempotencyKey, boolean reuses) {
    this(idempotencyKey, reuses, ImportOrigin.LOCAL, false, false);
  }

  public static AddOptions from(ImportOrigin origin) {
    return new AddOptions(Optional.empty(), false, origin, false, false);
  }

  AddOptions forGeneratedCode() {
    return new AddOptions(idempotencyKey, reuses, origin, true, reusesUnowned);
  }

  /** Lets a link that was created before there were owners be reused too. */
  public AddOptions alsoReusingUnowned() {
    return reuses ? new AddOptions(idempotencyKey, true, origin, isGenerated, true) : this;
  }

  /** Returns the contents that an existing link may have to be reused, best first. */
  public List<LinkContent> reusable(LinkContent requested) {
    if (!reuses) {
      return List.of();
    }
    return reusesUnowned && !requested.metadata().owner().isNone()
        ? List.of(requested, requested.withMetadata(requested.metadata().withOwner(Owner.NONE)))
        : List.of(requested);
  }

  /** Returns whether these options always create a new link, never returning an existing one. */
  public boolean alwaysCreates() {
    return idempotencyKey.isEmpty() && !reuses;
  }
}
