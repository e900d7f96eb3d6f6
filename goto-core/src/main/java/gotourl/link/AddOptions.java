package gotourl.link;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Options for adding a link.
 *
 * @param idempotencyKey the idempotency key, which keeps a repeated request from creating a second
 *     link
 * @param reuse which existing link may be returned instead of a new one
 * @param origin the number, version, timestamps and visit count that an imported link keeps
 * @param isGenerated whether the code was generated rather than chosen or imported
 */
public record AddOptions(
    Optional<IdempotencyKey> idempotencyKey,
    Optional<ReuseRule> reuse,
    ImportOrigin origin,
    boolean isGenerated) {

  /** The default options, which always create a new link. */
  public static final AddOptions DEFAULT = new AddOptions(Optional.empty(), false);

  public AddOptions(Optional<IdempotencyKey> idempotencyKey, boolean reuses) {
    this(
        idempotencyKey,
        reuses ? Optional.of(ReuseRule.IDENTICAL) : Optional.empty(),
        ImportOrigin.LOCAL,
        false);
  }

  public static AddOptions from(ImportOrigin origin) {
    return new AddOptions(Optional.empty(), Optional.empty(), origin, false);
  }

  public AddOptions forGeneratedCode() {
    return new AddOptions(idempotencyKey, reuse, origin, true);
  }

  public boolean reuses() {
    return reuse.isPresent();
  }

  public AddOptions reusing(ReuseRule rule) {
    return new AddOptions(idempotencyKey, Optional.of(rule), origin, isGenerated);
  }

  public AddOptions withoutReuse() {
    return reuses() ? new AddOptions(idempotencyKey, false) : this;
  }

  /** Changes the rule, if these options have one. */
  public AddOptions changingReuse(UnaryOperator<ReuseRule> change) {
    return reuses() ? reusing(change.apply(reuse.orElseThrow())) : this;
  }

  /** Returns whether these options always create a new link, never returning an existing one. */
  public boolean alwaysCreates() {
    return idempotencyKey.isEmpty() && !reuses();
  }
}
