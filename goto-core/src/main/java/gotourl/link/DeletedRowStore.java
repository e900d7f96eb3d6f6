package gotourl.link;

import gotourl.link.LinkStore.Unsaved;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The storage interface for {@code DeletedRows}. It is a set, which grows with the deleted links
 * and therefore stays off the heap. It is covered by {@code LinkStoreContract}.
 */
public interface DeletedRowStore {

  /** Finds the rows with this hash. The stage may fail with {@link UnreachableException}. */
  CompletionStage<List<DeletedRow>> find(long hash);

  /** Adds a row unless it is present, and returns the failure if there is one. */
  CompletionStage<Optional<Unsaved>> add(DeletedRow row);

  /** Removes a row if it is present, and returns the failure if there is one. */
  CompletionStage<Optional<Unsaved>> remove(DeletedRow row);
}
