package gotourl.store.embedded;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.record.DeletedRowCodec;
import gotourl.store.embedded.record.JournalRecord.RowDeleted;
import gotourl.store.embedded.record.JournalRecord.RowForgotten;
import gotourl.store.embedded.table.DeletedRowTable;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.AuxiliarySave.AuxiliaryFrames;
import gotourl.store.embedded.write.StoreSave;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The embedded {@link DeletedRowStore}. A save does not see the others in its batch, so concurrent
 * adds can store a row several times.
 */
public final class EmbeddedDeletedRows implements DeletedRowStore {

  private final StoreTables tables;
  private final DeletedRowTable table;
  private final SaveLoop saveLoop;
  private final Supplier<Instant> now;
  private final AuxiliaryFrames frames = new AuxiliaryFrames();

  EmbeddedDeletedRows(StoreTables tables, SaveLoop saveLoop, Supplier<Instant> now) {
    this.tables = tables;
    this.table = tables.auxiliary().deletedRows();
    this.saveLoop = saveLoop;
    this.now = now;
  }

  /** Streams all rows, so that they can be copied to another store. */
  public Stream<DeletedRow> all() {
    return table.all().map(RowDeleted::row);
  }

  @Override
  public CompletionStage<List<DeletedRow>> find(long hash) {
    return completedFuture(table.find(hash).stream().map(RowDeleted::row).distinct().toList());
  }

  @Override
  public CompletionStage<Optional<Unsaved>> add(DeletedRow row) {
    return adding(row).submitTo(saveLoop);
  }

  /** Returns the save that adds a row, which can also run as part of another save. */
  StoreSave<Optional<Unsaved>> adding(DeletedRow row) {
    return save(
        1,
        batch -> {
          if (copies(row).isEmpty()) {
            frames.append(batch, new RowDeleted(table.takeNumber(), row, now.get()));
          }
        });
  }

  @Override
  public CompletionStage<Optional<Unsaved>> remove(DeletedRow row) {
    List<RowDeleted> copies = copies(row);
    return save(
            copies.size(),
            batch ->
                copies.forEach(
                    each -> frames.append(batch, new RowForgotten(each.number(), now.get()))))
        .submitTo(saveLoop);
  }

  private List<RowDeleted> copies(DeletedRow row) {
    List<RowDeleted> found = table.find(row.hash());
    found.removeIf(each -> !each.row().equals(row));
    return found;
  }

  private StoreSave<Optional<Unsaved>> save(int maxFrames, Consumer<Batch> write) {
    return new AuxiliarySave<Optional<Unsaved>>(
        tables,
        maxFrames * DeletedRowCodec.MAX_FRAME_BYTES,
        frames,
        batch -> {
          write.accept(batch);
          return Optional.empty();
        },
        Optional::of);
  }
}
