package gotourl.access;

import gotourl.owner.Owner;
import java.util.Set;

/**
 * The links that a credential owns, and whether it is limited to them.
 *
 * @param user the owner of the links that the credential creates
 * @param owners the user and their groups
 */
public record Ownership(Owner user, Set<Owner> owners, Limit limit) {

  /** The ownership of an API key that belongs to no user. */
  public static final Ownership NONE = new Ownership(Owner.NONE, Set.of(), Limit.NONE);

  public enum Limit {
    NONE,
    /** The credential can change only its own links. */
    CHANGES,
    /** The credential can see and change only its own links. */
    CHANGES_AND_READS
  }

  public Ownership {
    owners = Set.copyOf(owners);
  }

  public boolean changesOnlyOwnLinks() {
    return limit != Limit.NONE;
  }

  public boolean seesOnlyOwnLinks() {
    return limit == Limit.CHANGES_AND_READS;
  }

  /** Returns whether this ownership shows at least the links that the other one shows. */
  public boolean seesAllOf(Ownership other) {
    return !seesOnlyOwnLinks() || (other.seesOnlyOwnLinks() && owners.containsAll(other.owners));
  }

  /** Returns whether this ownership permits at least the changes that the other one permits. */
  public boolean changesAllOf(Ownership other) {
    return !changesOnlyOwnLinks()
        || (other.changesOnlyOwnLinks() && owners.containsAll(other.owners));
  }
}
