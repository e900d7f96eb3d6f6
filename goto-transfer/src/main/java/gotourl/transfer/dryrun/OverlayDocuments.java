package gotourl.transfer.dryrun;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.DocumentStore;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/** The documents of an {@link OverlayStore}, which start as a copy of the real ones. */
final class OverlayDocuments implements DocumentStore {
  private final NavigableMap<String, String> all;

  OverlayDocuments(DocumentStore real) {
    all = new ConcurrentSkipListMap<>(real.all());
  }

  @Override
  public NavigableMap<String, String> all() {
    return Collections.unmodifiableNavigableMap(all);
  }

  @Override
  public synchronized CompletionStage<Outcome> put(String name, String body) {
    DocumentStore.requireValid(name, body);
    if (!DocumentStore.hasRoom(all, name, body)) {
      return completedFuture(new NoRoom());
    }
    all.put(name, body);
    return completedFuture(new Done());
  }

  @Override
  public CompletionStage<Outcome> delete(String name) {
    all.remove(name);
    return completedFuture(new Done());
  }
}
