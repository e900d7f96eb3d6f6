package gotourl.owner;

import gotourl.owner.OwnerDirectory.Status;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides which links a caller may change, and whom they may make the owner of a link.
 *
 * @param statuses looks up a new owner
 * @param limit the owners whose links the caller may change, or empty for all links
 */
public record OwnerRules(Function<Owner, Status> statuses, Optional<Set<Owner>> limit) {

  /** The rules of a process that has no users to check owners against. */
  public static final OwnerRules UNCHECKED = new OwnerRules(_ -> Status.ACTIVE, Optional.empty());

  /** The reason why a link cannot get an owner. */
  public enum Refusal {
    UNKNOWN_USER,
    DISABLED_USER,
    UNKNOWN_GROUP,
    /** A limited caller cannot leave a link without an owner. */
    OWNER_REQUIRED,
    /** A limited caller cannot create a link in the name of someone else. */
    NOT_OWN
  }

  public static OwnerRules of(OwnerDirectory directory) {
    return new OwnerRules(directory::status, Optional.empty());
  }

  public OwnerRules limitedTo(Set<Owner> owners) {
    return new OwnerRules(statuses, Optional.of(Set.copyOf(owners)));
  }

  public boolean isLimited() {
    return limit.isPresent();
  }

  public boolean mayChange(Owner owner) {
    return limit.map(own -> own.contains(owner)).orElse(true);
  }

  /** Returns why a new link cannot have this owner, or empty if it can. */
  public Optional<Refusal> checkNewLink(Owner owner) {
    return mayChange(owner) || owner.isNone() ? checkNewOwner(owner) : Optional.of(Refusal.NOT_OWN);
  }

  /** Returns why an existing link cannot be given to this owner, or empty if it can. */
  public Optional<Refusal> checkNewOwner(Owner owner) {
    if (owner.isNone()) {
      return isLimited() ? Optional.of(Refusal.OWNER_REQUIRED) : Optional.empty();
    }
    if (!owner.isUser()) {
      // An editor can prepare a group whose users have yet to sign in, and can correct a typo.
      return mayChange(owner) || statuses.apply(owner) == Status.ACTIVE
          ? Optional.empty()
          : Optional.of(Refusal.UNKNOWN_GROUP);
    }
    return switch (statuses.apply(owner)) {
      case ACTIVE -> Optional.empty();
      case DISABLED -> Optional.of(Refusal.DISABLED_USER);
      case UNKNOWN -> Optional.of(Refusal.UNKNOWN_USER);
    };
  }
}
