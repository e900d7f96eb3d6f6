package gotourl.link;

/**
 * The outcome of starting a request that has an idempotency key. After {@link
 * LinkStore.Recalled.Unknown}, the caller must report when its request finishes.
 */
public sealed interface CreationStart
    permits LinkStore.Recalled, LinkStore.Unlisted, CreationStart.InProgress {

  /** A request with this key is in progress. */
  record InProgress() implements CreationStart {}
}
