package gotourl.support;

import gotourl.link.DocumentStore;
import gotourl.link.LinkStore.Unsaved;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

final class MemoryDocuments implements DocumentStore {

  private final NavigableMap<String, String> bodies = new ConcurrentSkipListMap<>();
  private @Nullable Unsaved refusal;

  synchronized void refuseWith(@Nullable Unsaved unsaved) {
    refusal = unsaved;
  }

  @Override
  public NavigableMap<String, String> all() {
    return Collections.unmodifiableNavigableMap(bodies);
  }

  @Override
  public synchronized CompletionStage<Outcome> put(String name, String body) {
    DocumentStore.requireValid(name, body);
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    if (!DocumentStore.hasRoom(bodies, name, body)) {
      return CompletableFuture.completedFuture(new NoRoom());
    }
    bodies.put(name, body);
    return CompletableFuture.completedFuture(new Done());
  }

  @Override
  public synchronized CompletionStage<Outcome> delete(String name) {
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    bodies.remove(name);
    return CompletableFuture.completedFuture(new Done());
  }
}
