package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.CreationStart;
import gotourl.link.CreationStart.InProgress;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Unlisted;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects repeated requests to create a link. It tracks requests in progress, and looks up
 * completed ones in the store.
 *
 * <p>Thread-safe.
 */
public final class IdempotentCreation {

  private final LinkStore store;

  /**
   * The idempotency keys of the requests in progress. The set needs no size limit, because it holds
   * at most one entry per running request.
   */
  private final Set<IdempotencyKey.Name> inProgress = ConcurrentHashMap.newKeySet();

  public IdempotentCreation(LinkStore store) {
    this.store = store;
  }

  public CreationStart begin(IdempotencyKey key) {
    if (!inProgress.add(key.name())) {
      return new InProgress();
    }
    // Query the store only after marking the key as in progress. Otherwise, an earlier request with
    // the same key could finish in between and go unnoticed.
    Recalled recalled;
    try {
      recalled = await(store.recall(key));
    } catch (RuntimeException e) {
      end(key);
      throw e;
    }
    if (!(recalled instanceof Recalled.Unknown)) {
      end(key);
    }
    return recalled instanceof Recalled.Created(Link link) && link.version() != 1
        ? first(link)
        : recalled;
  }

  /** Marks a request as finished, whether or not it succeeded. */
  public void end(IdempotencyKey key) {
    inProgress.remove(key.name());
  }

  /** Returns the first version of the link, or the current one if the first is no longer stored. */
  private CreationStart first(Link link) {
    return switch (await(store.earlier(Map.of(link.key(), 1)))) {
      case Page page ->
          new Recalled.Created(
              page.links().stream()
                  .filter(each -> each.number() == link.number())
                  .findFirst()
                  .orElse(link));
      case Unlisted unlisted -> unlisted;
    };
  }
}
