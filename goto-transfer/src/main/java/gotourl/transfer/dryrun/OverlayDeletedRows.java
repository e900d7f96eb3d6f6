package gotourl.transfer.dryrun;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.LinkStore.Unsaved;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the real deleted rows, and drops all writes. An import has none that it depends on. */
record OverlayDeletedRows(DeletedRowStore real) implements DeletedRowStore {

  @Override
  public CompletionStage<List<DeletedRow>> find(long hash) {
    return real.find(hash);
  }

  @Override
  public CompletionStage<Optional<Unsaved>> add(DeletedRow row) {
    return completedFuture(Optional.empty());
  }

  @Override
  public CompletionStage<Optional<Unsaved>> remove(DeletedRow row) {
    return completedFuture(Optional.empty());
  }
}
