package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.service.DeletedRows;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;

/**
 * Keeps an import from restoring the users, API keys and sensitive documents that were removed
 * here. This server has had them if an earlier import has recorded them, and may have had them if
 * the export is its own. Only the code generator's row shows that, so the rows before it may wait.
 */
final class RemovedAccess {

  /** Limits the waiting rows. It has room for all documents and several thousand users. */
  private static final int MAX_WAITING_BYTES = 8 << 20;

  private final LinkStore store;
  private final CredentialStore credentials;
  private final ImportPipeline pipeline;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int waitingBytes;
  private boolean isForeign;

  RemovedAccess(LinkStore store, CredentialStore credentials, ImportPipeline pipeline) {
    this.store = store;
    this.credentials = credentials;
    this.pipeline = pipeline;
  }

  /** Returns whether the export is known to be from neither this server nor a copy of it. */
  boolean isForeign() {
    return isForeign;
  }

  /** Returns whether this server may have had a user or key that it lacks now. */
  boolean includes(String id, int number) {
    return wasImported(id) || (!isForeign && isRetired(number));
  }

  boolean wasImported(String id) {
    return new DeletedRows(store).hasAccess(id);
  }

  void recordImport(String id) {
    Optional<Unsaved> failure = pipeline.retrying(() -> new DeletedRows(store).addAccess(id));
    if (failure.isPresent()) {
      throw pipeline.stopped(failure.get().message());
    }
  }

  /** Returns whether a number has been used, but belongs to no user or key. */
  private boolean isRetired(int number) {
    return number < credentials.nextNumber()
        && credentials.users().latest().packed(number).isEmpty()
        && credentials.all().stream().noneMatch(key -> key.credential().number() == number);
  }

  /** Imports a row once {@link #isForeign} is known, or there is no room to wait any longer. */
  void defer(int bytes, Runnable row) {
    waiting.add(row);
    waitingBytes += bytes;
    if (waitingBytes > MAX_WAITING_BYTES) {
      finish();
    }
  }

  /** Imports a user or key, which has to wait only if its number may be a deleted one's. */
  void deferIfRetired(int number, int bytes, Runnable row) {
    if (isRetired(number)) {
      defer(bytes, row);
    } else {
      row.run();
    }
  }

  /** Imports the waiting rows. Call this before the store adopts the export's generator. */
  void finish(Generator source) {
    isForeign = !Arrays.equals(source.secret(), store.generator().secret());
    finish();
    isForeign = false; // Links may follow, which would seem to have been here before.
  }

  void finish() {
    waitingBytes = 0;
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }
}
