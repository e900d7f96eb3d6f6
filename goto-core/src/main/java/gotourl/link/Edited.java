package gotourl.link;

import gotourl.owner.Owner;
import gotourl.owner.OwnerRules;

/** The outcome of editing a link: the store's result, or a validation failure. */
public sealed interface Edited
    permits LinkStore.Replaced,
        LinkStore.Moved,
        LinkStore.Unlisted,
        Shortened.CodeRefused,
        Aliases.Refused,
        Aliases.Taken,
        Edited.TargetRefused,
        Edited.InTrash,
        Edited.HasMoved,
        Edited.DomainRefused,
        Edited.WouldLoseAccess,
        Edited.NotOwner,
        Edited.OwnerRefused,
        Edited.NeverValid,
        Edited.TooDeepForPaths,
        Edited.NoSuchVersion,
        Edited.TooManyConflicts {

  /** The URL is not allowed as a target; {@code reason} is a message for users. */
  record TargetRefused(String reason) implements Edited, Shortened {}

  /** The link was not changed, because it must be restored from the trash first. */
  record InTrash(Link link) implements Edited {}

  /**
   * The edit was rejected because it addressed the link by a previous code. It is allowed only
   * under the link's current code.
   */
  record HasMoved(Link previous) implements Edited {}

  /** The link cannot move to the new domain; {@code reason} is a message for users. */
  record DomainRefused(String reason) implements Edited {}

  /** Nothing was changed, because the caller would no longer have access to the edited link. */
  record WouldLoseAccess() implements Edited {}

  /** Nothing was changed, because the caller may change only their own links. */
  record NotOwner() implements Edited, Removal {}

  /** Nothing was changed, because the link cannot be given to this owner. */
  record OwnerRefused(Owner owner, OwnerRules.Refusal reason) implements Edited {}

  /** Nothing was changed, because the link would expire before it becomes valid. */
  record NeverValid() implements Edited {}

  /** Nothing was changed, because the code has too many segments for a link that takes paths. */
  record TooDeepForPaths() implements Edited {}

  /** The requested version of the link is no longer stored, or never existed. */
  record NoSuchVersion() implements Edited {}

  /** The change was abandoned, because every attempt conflicted with a concurrent change. */
  record TooManyConflicts() implements Edited, Removal {}
}
