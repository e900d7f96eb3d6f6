package gotourl.owner;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The users and groups that can own links. Implementations are thread-safe and do no I/O. */
public interface OwnerDirectory {

  enum Status {
    ACTIVE,
    DISABLED,
    UNKNOWN
  }

  /**
   * A user or a group.
   *
   * @param email empty for a group, and for a user who has no email address
   */
  record Entry(Owner owner, String name, String email) {}

  /**
   * Returns the status of a user or a group. A group exists while an enabled user belongs to it.
   */
  Status status(Owner owner);

  Optional<Owner> withEmail(String email);

  /** Returns the name of a user or a group, or empty if the user has been deleted. */
  Optional<String> name(Owner owner);

  /** Returns the name of the user who has this author number. */
  Optional<String> authorName(int number);

  /** Finds groups and enabled users by a part of their name or email address, sorted by name. */
  List<Entry> search(String text, int limit);

  /**
   * Returns the directory as a user who is limited to these domains sees it. In its statuses and
   * searches, the users and groups of other domains do not exist.
   */
  OwnerDirectory within(Set<String> domains);

  /** Returns the domains that a user is limited to, or an empty set if there is no such limit. */
  Set<String> domainsOf(Owner user);

  /** Returns whether this is an editor or an admin. */
  boolean changesOthersLinks(Owner user);

  /** Returns a user and their groups, whose links they can change as a member. */
  Set<Owner> withGroups(Owner user);
}
