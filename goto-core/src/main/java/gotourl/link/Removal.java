package gotourl.link;

/** The outcome of permanently deleting a link: the store's result, or a refusal. */
public sealed interface Removal
    permits LinkStore.Removed, Edited.NotOwner, Edited.TooManyConflicts {}
