package gotourl.link;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The storage interface for tags, covered by {@code LinkStoreContract}. A tag exists from its first
 * use until it is deleted. Renaming or deleting a tag does not rewrite any link.
 */
public interface TagStore {

  /** The maximum number of tags. All are held in memory, where they take at most 25 MB. */
  int MAX_TAGS = 81_920;

  /** A tag and the number of links that have it, not counting links in the trash. */
  record Tag(TagName name, long links) {}

  /** Returns all tags, sorted by {@link TagName#ORDER}. Reads only memory and never blocks. */
  List<Tag> all();

  /**
   * Works like {@link #all}, but counts the links that pass a filter. Returns empty if the store
   * has no counters for that filter.
   */
  default Optional<List<Tag>> counted(LinkFilter filter) {
    return Optional.empty();
  }

  /** Returns the number of tags. Reads only memory and never blocks. */
  int size();

  /** Returns whether a tag exists. Reads only memory and never blocks. */
  boolean exists(TagName name);

  /** Returns the key under which a cluster aggregates a tag's clicks. Never blocks. */
  default String aggregateKey(TagName name) {
    return name.folded();
  }

  /** Creates the tag unless it already exists. A tag can exist without any links. */
  CompletionStage<CreateOutcome> create(TagName name);

  CompletionStage<Renamed> rename(TagName from, TagName to);

  CompletionStage<Deleted> delete(TagName name);

  sealed interface CreateOutcome permits Known, LimitReached, LinkStore.Unsaved {}

  sealed interface Renamed permits Known, NameTaken, NoSuchTag, LinkStore.Unsaved {}

  sealed interface Deleted permits Gone, NoSuchTag, LinkStore.Unsaved {}

  /** The operation succeeded, and {@code tag} is the created or renamed tag. */
  record Known(Tag tag) implements CreateOutcome, Renamed {}

  record LimitReached() implements CreateOutcome {}

  /** Another tag already has the requested name. Nothing was changed. */
  record NameTaken(Tag holder) implements Renamed {}

  /** The tag was deleted. {@code tag} holds its last name and link count. */
  record Gone(Tag tag) implements Deleted {}

  record NoSuchTag() implements Renamed, Deleted {}
}
