package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Adopted;
import gotourl.link.LinkStore.AlreadyInUse;
import gotourl.link.LinkStore.Claimed;
import gotourl.link.LinkStore.Continued;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.SequenceRecordWriter;
import gotourl.store.embedded.write.StoreSave;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The embedded store's code generator secret and its sequences of codes and link numbers. See
 * {@link LinkStore} for the contracts.
 */
record EmbeddedSequences(
    StoreTables tables,
    SequenceRecordWriter recordWriter,
    SaveLoop saveLoop,
    CopyDetectionTask timeline) {

  private static final Logger LOG = System.getLogger(EmbeddedSequences.class.getName());

  Generator generator() {
    List<Long> next = IntStream.range(0, LinkStore.NUMBERS).mapToObj(tables::claimed).toList();
    return new Generator(tables.identity().secret().clone(), next);
  }

  CompletionStage<Adopted> adopt(Generator generator) {
    try {
      // Mark the data directory as forked before adopting the generator. Otherwise, after a
      // restart, this store and the generator's source could generate the same short codes.
      if (recordWriter.wouldAdopt(generator)) {
        timeline.forkAtNextClaim();
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot create a file in the data directory: " + e);
      return CompletableFuture.completedFuture(
          new Unsaved(Unsaved.Cause.DISK, StoreSave.RETRY_AFTER));
    }
    return new StoreSave<Adopted>(
        tables, (LinkStore.NUMBERS + 2) * RecordCodec.FRAME_OVERHEAD_BYTES) {
      @Override
      protected void decide(Batch batch) {
        Optional<LinkChange> adopted = recordWriter.adopt(batch, generator);
        adopted.ifPresent(this::change);
        decided(adopted.isPresent() ? new Continued() : new AlreadyInUse());
      }

      @Override
      public Adopted unsaved(Unsaved unsaved) {
        return unsaved;
      }
    }.submitTo(saveLoop);
  }

  CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    LinkStore.checkClaim(sequence, floor, count);
    return new ClaimSave(maxClaimBytes()) {
      @Override
      protected void decide(Batch batch) {
        List<LinkChange> changes = new ArrayList<>(recordWriter.fork(batch));
        long first = Math.max(floor, recordWriter.claimed(sequence));
        changes.add(recordWriter.claim(batch, sequence, first + count));
        change(new LinkChange.Several(changes));
        decided(new Range(first, first + count));
      }
    }.submitTo(saveLoop);
  }

  /**
   * Returns the maximum number of bytes that claiming a range of a sequence writes to the journal.
   * The first claim after a restore is larger because it advances every sequence.
   */
  private int maxClaimBytes() {
    return tables.needsFork()
        ? 2 * (LinkStore.NUMBERS + 1) * RecordCodec.FRAME_OVERHEAD_BYTES
        : RecordCodec.FRAME_OVERHEAD_BYTES;
  }

  CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    return new ClaimSave(RecordCodec.FRAME_OVERHEAD_BYTES) {
      @Override
      protected void decide(Batch batch) {
        long now = recordWriter.claimed(sequence);
        if (now == claimedEnd && next < now) {
          change(recordWriter.claim(batch, sequence, next));
          now = next;
        }
        decided(new Range(now, now));
      }
    }.submitTo(saveLoop);
  }

  private abstract class ClaimSave extends StoreSave<Claimed> {

    ClaimSave(int maxBytes) {
      super(tables, maxBytes);
    }

    @Override
    public final Claimed unsaved(Unsaved unsaved) {
      return unsaved;
    }
  }
}
