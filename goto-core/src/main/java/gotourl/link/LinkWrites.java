package gotourl.link;

import gotourl.link.code.LinkKey;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The methods of a {@link LinkStore} that create, change and delete links. A class whose changes
 * must become webhook events gets them separately from the store, and writes only through them.
 *
 * <p>No write gives a link the {@link ExternalId} of another. If the code is taken too, that is the
 * outcome.
 */
public interface LinkWrites {

  /** Matches any current version in {@link #replace}, {@link #remove} and {@link #purge}. */
  int ANY_VERSION = 0;

  /**
   * Creates a link with the next number and version 1, if its key is free. The request's {@link
   * IdempotencyKey} is remembered for {@link IdempotencyKey#RETENTION}, even across restarts. While
   * the table of idempotency keys is full, requests with a new idempotency key fail. If the options
   * allow reuse and the {@link LinkStore#reuse} index is ready, a link that matches their rule is
   * returned instead of a new one.
   */
  CompletionStage<LinkStore.Added> add(LinkKey key, LinkContent content, AddOptions options);

  default CompletionStage<LinkStore.Added> add(LinkKey key, LinkContent content) {
    return add(key, content, AddOptions.DEFAULT);
  }

  default CompletionStage<LinkStore.Added> add(LinkKey key, String target) {
    return add(key, LinkContent.to(target));
  }

  /**
   * Saves this content as the link's next version.
   *
   * @param version the version that the caller saw, or {@link #ANY_VERSION}
   */
  CompletionStage<LinkStore.Replaced> replace(LinkKey key, int version, LinkContent content);

  /** Saves a new version of the link that has this target and no settings or metadata. */
  default CompletionStage<LinkStore.Replaced> replace(LinkKey key, int version, String target) {
    return replace(key, version, LinkContent.to(target));
  }

  /**
   * Changes the code of a link. The link is saved under the new key with this content and a higher
   * version, and keeps its creation time, visit count and {@link Lineage}. The old key and all
   * earlier ones become previous codes ({@link LinkContent#movedTo}), which only this link can use
   * again.
   *
   * @param version the version that the caller saw
   * @param to another key, which may be in another domain
   * @param keepsAlias whether the old key keeps redirecting as an alias
   */
  CompletionStage<LinkStore.Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent content, boolean keepsAlias);

  /**
   * Deletes the link and its previous codes. Its codes may be reused, but its number never is. A
   * previous code can also be deleted on its own, and its link then keeps its clicks and versions.
   *
   * @param version the version that the caller saw, or {@link #ANY_VERSION}
   * @param rows the rows to add to the {@link DeletedRowStore} before the link goes
   */
  CompletionStage<LinkStore.Removed> remove(LinkKey key, int version, List<DeletedRow> rows);

  default CompletionStage<LinkStore.Removed> remove(LinkKey key, int version) {
    return remove(key, version, List.of());
  }

  /**
   * Deletes the link, its previous codes and all their versions, so that none can be restored.
   * Their bytes are erased from the disk soon afterwards. On a previous code, this works like
   * {@link #remove}.
   *
   * @param version the version that the caller saw, or {@link #ANY_VERSION}
   */
  CompletionStage<LinkStore.Removed> purge(LinkKey key, int version);

  default CompletionStage<LinkStore.Removed> purge(LinkKey key) {
    return purge(key, ANY_VERSION);
  }

  /** A write to one link that was sent to the database, but got no response. */
  interface UnconfirmedWrite {

    /**
     * Returns the version that the write saves, or the last version of the link that it deletes.
     */
    Link link();

    /**
     * Finds out whether the write was applied. If it was not, it never will be. The stage fails
     * with {@link UnreachableException} if the database is still unavailable, and the call may be
     * repeated.
     */
    CompletionStage<Boolean> settle();
  }
}
