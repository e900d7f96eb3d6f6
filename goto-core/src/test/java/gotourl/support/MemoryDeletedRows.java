package gotourl.support;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.LinkStore.Unsaved;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

final class MemoryDeletedRows implements DeletedRowStore {

  private final Set<DeletedRow> rows = ConcurrentHashMap.newKeySet();

  @Override
  public CompletionStage<List<DeletedRow>> find(long hash) {
    return completedFuture(rows.stream().filter(row -> row.hash() == hash).toList());
  }

  @Override
  public CompletionStage<Optional<Unsaved>> add(DeletedRow row) {
    rows.add(row);
    return completedFuture(Optional.empty());
  }

  @Override
  public CompletionStage<Optional<Unsaved>> remove(DeletedRow row) {
    rows.remove(row);
    return completedFuture(Optional.empty());
  }
}
