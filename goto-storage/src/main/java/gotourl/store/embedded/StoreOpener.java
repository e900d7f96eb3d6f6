package gotourl.store.embedded;

import gotourl.io.EmptyDirectory;
import gotourl.journal.Batch;
import gotourl.journal.CopyDetector;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.ReplayStart;
import gotourl.journal.SaveLoop;
import gotourl.journal.Segments;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.table.TableReplay;
import gotourl.store.embedded.write.LinkRecordWriter;
import gotourl.store.embedded.write.StoreSave;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Locks and recovers a data directory, or creates a new store if the directory is empty. */
public final class StoreOpener {

  private static final Logger LOG = System.getLogger(StoreOpener.class.getName());

  /** The save queue's size limit, which fits several batches without straining a small heap. */
  private static final long MAX_SAVE_QUEUE_BYTES = 16L << 20;

  private static final String CLICKS = "clicks";

  private StoreOpener() {}

  /**
   * Opens and starts a store whose history expires by the {@code trusted} time.
   *
   * @param isForReading whether to leave the journal, its format and its checkpoint as they are
   */
  public static EmbeddedStore open(
      EmbeddedStore.Options options, InstantSource trusted, boolean isForReading)
      throws OpenException {
    Path directory = options.directory();
    try {
      FileDisk disk = FileDisk.open(directory);
      rejectUnrelatedDirectory(directory);
      DirectoryLock lock = DirectoryLock.acquire(directory);
      disk.setLock(lock);
      try {
        Parts parts =
            new Parts(
                disk,
                Journal.Options.of(RecordCodec.CONTENT, options.sync()).forReading(isForReading),
                options,
                Checkpointing.MIN_BYTES,
                InstantSource.system(),
                trusted,
                new SecureRandom(),
                List.of(disk, lock));
        EmbeddedStore store = open(parts);
        if (Files.isDirectory(directory.resolve(CLICKS))) {
          store.maintenance().expectClicks();
        }
        if (isForReading) {
          store.startSaving();
          store.startReading();
        } else {
          store.keepSearchTextIn(directory);
          store.start();
        }
        return store;
      } catch (IOException | OpenException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw OpenException.of(directory, e);
    }
  }

  /** Rejects a directory that contains unrelated files, since it was probably chosen by mistake. */
  public static void rejectUnrelatedDirectory(Path directory) throws IOException, OpenException {
    List<String> names = EmptyDirectory.names(directory);
    // The root of a file system, which has lost+found, is a volume for the server's files.
    if (names.contains("lost+found")
        || names.contains(DirectoryLock.NAME)
        || names.stream().anyMatch(Journal::isSegment)) {
      return;
    }
    Optional<String> other = EmptyDirectory.firstOther(names, _ -> false);
    if (other.isPresent()) {
      throw new OpenException(
          "%s is not empty and is not a Goto data directory, since it contains \"%s\"; choose a new or empty directory"
              .formatted(directory, other.get()));
    }
  }

  /** Opens a store without threads. Call {@link EmbeddedStore#saveOnce} to run the save loop. */
  public static EmbeddedStore open(
      Disk disk,
      Journal.Options journalOptions,
      EmbeddedStore.Options options,
      long minCheckpointBytes,
      InstantSource clock,
      RandomGenerator random,
      List<Closeable> owned)
      throws IOException, OpenException {
    return open(
        new Parts(disk, journalOptions, options, minCheckpointBytes, clock, clock, random, owned));
  }

  private static EmbeddedStore open(Parts parts) throws IOException, OpenException {
    Disk disk = parts.disk;
    IncompleteMarker.requireAbsent(disk);
    if (disk.list().contains(CheckpointFile.NAME)) {
      try (CheckpointFile checkpoint = checkpoint(disk)) {
        return open(parts, checkpoint);
      } catch (CheckpointFile.DamagedException | ReplayStart.RefusedException e) {
        LOG.log(
            Level.WARNING,
            "ignoring the checkpoint and reading the whole journal instead: " + e.getMessage());
      }
    }
    return open(parts, null);
  }

  /** Opens the checkpoint. An unreadable checkpoint is ignored, because it is only a cache. */
  private static CheckpointFile checkpoint(Disk disk) throws CheckpointFile.DamagedException {
    try {
      return CheckpointFile.open(disk);
    } catch (CheckpointFile.DamagedException e) {
      throw e;
    } catch (IOException e) {
      throw new CheckpointFile.DamagedException("it cannot be read: " + e.getMessage());
    }
  }

  /** The parts of a store that exist before the journal is read. */
  private record Parts(
      Disk disk,
      Journal.Options journalOptions,
      EmbeddedStore.Options options,
      long minCheckpointBytes,
      InstantSource clock,
      InstantSource trusted,
      RandomGenerator random,
      List<Closeable> owned) {}

  private static EmbeddedStore open(Parts parts, @Nullable CheckpointFile checkpoint)
      throws IOException, OpenException {
    EmbeddedStore.Options options = parts.options;
    Segments segments = new Segments();
    LinkKeyHash hash =
        checkpoint == null
            ? LinkKeyHash.random(parts.random)
            : new LinkKeyHash(checkpoint.map().hashSeed());
    StoreTables tables = new StoreTables(segments, hash);
    if (options.reuseIndex()) {
      var _ = tables.indexTargets();
    }
    Recovery recovery = new Recovery(tables, line -> LOG.log(Level.WARNING, line));
    LinkRecordWriter recordWriter = new LinkRecordWriter(tables, parts.clock, parts.random);
    Journal journal;
    try {
      journal =
          Journal.open(
              parts.disk,
              parts.journalOptions.acceptingLoss(options.acceptLoss()),
              segments,
              new TableReplay(recovery, tables, parts.clock, checkpoint),
              parts.clock,
              parts.random);
    } catch (IOException | RuntimeException e) {
      segments.close();
      throw e;
    }
    if (recovery.keepsSearchIndex()) {
      tables.links().searchIndex().resumeFrom(parts.disk);
    }
    try {
      SaveLoop saveLoop =
          new SaveLoop(
              journal,
              new SaveLoop.Options(options.maxSaveQueue(), MAX_SAVE_QUEUE_BYTES),
              recordWriter::forget);
      JournalRecord.StoreIdentity identity = tables.identityIfAny();
      if (identity == null) {
        if (recovery.damages() > 0 && journal.losses().isEmpty()) { // No loss has been accepted.
          throw new OpenException(
              "the store's identity records are damaged or missing; restore the first "
                  + "segment from a backup");
        }
        identity =
            createIdentity(tables, recordWriter, saveLoop, options.foldsCase(), parts.random);
      }
      if (options.foldsCase() && !identity.foldsCase()) {
        throw new OpenException(
            "the store was created with case-sensitive codes, which cannot be changed");
      }
      if (!journal.losses().isEmpty()) {
        CopyDetector.end(parts.disk);
      }
      boolean isNewTimeline = CopyDetector.isNew(parts.disk);
      if (isNewTimeline) {
        LOG.log(
            Level.INFO,
            "starting a new timeline: codes generated here will not collide with those of"
                + " the original data directory or other copies of it");
        tables.forkAtNextClaim();
      }
      if (!journal.losses().isEmpty()) {
        LossAcceptance.save(tables, recordWriter, saveLoop);
        journal.acceptLosses();
        LOG.log(
            Level.WARNING,
            "continuing without the lost segments; -accept-loss is no longer needed");
      }
      Compactor compactor =
          new Compactor(
              parts.disk, tables, segments, journal, saveLoop, options.retention(), parts.trusted);
      Checkpointing checkpointing =
          new Checkpointing(
              parts.disk,
              journal,
              saveLoop,
              segments,
              tables,
              compactor,
              recovery.bytes(),
              parts.minCheckpointBytes);
      CopyDetectionTask timeline = new CopyDetectionTask(parts.disk, tables);
      Maintenance.Task preloading =
          checkpoint == null ? () -> {} : new PreloadTask(segments, tables.links());
      return new EmbeddedStore(
          tables,
          recordWriter,
          journal,
          saveLoop,
          segments,
          parts.disk,
          new StoreMaintenance(tables, segments, compactor, checkpointing, preloading, timeline),
          timeline,
          recovery.damages(),
          parts.owned);
    } catch (IOException | OpenException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  private static JournalRecord.StoreIdentity createIdentity(
      StoreTables tables,
      LinkRecordWriter recordWriter,
      SaveLoop saveLoop,
      boolean foldsCase,
      RandomGenerator random)
      throws OpenException {
    byte[] secret = new byte[CodeGenerator.SECRET_BYTES];
    random.nextBytes(secret);
    JournalRecord.StoreIdentity identity = new JournalRecord.StoreIdentity(foldsCase, secret);
    save(
        tables,
        saveLoop,
        2,
        (save, batch) -> save.change(recordWriter.sequences().identify(batch, identity)));
    return identity;
  }

  /** Saves records on the calling thread, before the save thread has started. */
  static void save(
      StoreTables tables,
      SaveLoop saveLoop,
      int maxFrames,
      BiConsumer<StoreSave<Boolean>, Batch> decision)
      throws OpenException {
    StoreSave<Boolean> save =
        new StoreSave<>(tables, maxFrames * RecordCodec.FRAME_OVERHEAD_BYTES) {
          @Override
          protected void decide(Batch batch) {
            decision.accept(this, batch);
            decided(true);
          }

          @Override
          public Boolean unsaved(LinkStore.Unsaved unsaved) {
            return false;
          }
        };
    CompletionStage<Boolean> saved = save.submitTo(saveLoop);
    saveLoop.saveOnce();
    if (!saved.toCompletableFuture().join()) {
      throw new OpenException("cannot write to the disk");
    }
  }
}
