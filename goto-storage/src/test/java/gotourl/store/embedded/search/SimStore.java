package gotourl.store.embedded.search;

import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.StoreOpener;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.support.Listings;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/**
 * Opens embedded stores on a simulated disk. The stores start no background threads, so the test
 * itself runs each save and each round of maintenance.
 */
public final class SimStore {

  /**
   * The amount of new journal data after which a checkpoint is due. One byte makes even the
   * shortest test write checkpoints.
   */
  private static final long MIN_CHECKPOINT_BYTES = 1;

  private static final long SEED = 5;

  private SimStore() {}

  /** Opens a store whose journal ID, salts and secret are derived from the seed. */
  public static EmbeddedStore open(SimDisk disk, long seed) throws IOException, OpenException {
    return open(
        disk,
        SyncPolicy.ALWAYS,
        1 << 20,
        InstantSource.system(),
        false,
        false,
        Retention.DEFAULT,
        seed);
  }

  /** Opens a store with 1 MiB segments and 16 KiB batches, which are smaller than in production. */
  public static EmbeddedStore open(SimDisk disk) throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, 1 << 20, InstantSource.system(), false);
  }

  /** Opens a store as {@code -accept-loss} does. */
  public static EmbeddedStore openAccepting(SimDisk disk) throws IOException, OpenException {
    return openAccepting(disk, InstantSource.system());
  }

  public static EmbeddedStore openAccepting(SimDisk disk, InstantSource clock)
      throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, 1 << 20, clock, false, true, Retention.DEFAULT, SEED);
  }

  public static EmbeddedStore open(
      SimDisk disk, SyncPolicy sync, long maxSegmentBytes, InstantSource clock, boolean foldsCase)
      throws IOException, OpenException {
    return open(disk, sync, maxSegmentBytes, clock, foldsCase, false, Retention.DEFAULT, SEED);
  }

  /** Opens a store with the given segment size, clock and history retention. */
  public static EmbeddedStore open(
      SimDisk disk, long maxSegmentBytes, InstantSource clock, Retention retention)
      throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, maxSegmentBytes, clock, false, false, retention, SEED);
  }

  /** Opens a store that indexes links by target, so that identical links can be reused. */
  public static EmbeddedStore openWithReuse(SimDisk disk) throws IOException, OpenException {
    return StoreOpener.open(
        disk,
        new Journal.Options(RecordCodec.CONTENT, SyncPolicy.ALWAYS, 1 << 16, 1 << 14),
        new EmbeddedStore.Options(
            Path.of("unused"), SyncPolicy.ALWAYS, 1 << 10, false, false, Retention.DEFAULT, true),
        MIN_CHECKPOINT_BYTES,
        InstantSource.system(),
        new Random(SEED),
        List.of());
  }

  /** Opens a store with the given sync policy, segment size, history retention and seed. */
  public static EmbeddedStore open(
      SimDisk disk, SyncPolicy sync, long maxSegmentBytes, Retention retention, long seed)
      throws IOException, OpenException {
    return open(disk, sync, maxSegmentBytes, InstantSource.system(), false, false, retention, seed);
  }

  /** Opens a store that never writes a checkpoint, because writing one syncs the journal. */
  public static EmbeddedStore openWithoutCheckpoints(
      SimDisk disk, SyncPolicy sync, long maxSegmentBytes, Retention retention, long seed)
      throws IOException, OpenException {
    return open(
        disk,
        sync,
        maxSegmentBytes,
        InstantSource.system(),
        false,
        false,
        retention,
        Long.MAX_VALUE,
        seed);
  }

  private static EmbeddedStore open(
      SimDisk disk,
      SyncPolicy sync,
      long maxSegmentBytes,
      InstantSource clock,
      boolean foldsCase,
      boolean acceptLoss,
      Retention retention,
      long seed)
      throws IOException, OpenException {
    return open(
        disk,
        sync,
        maxSegmentBytes,
        clock,
        foldsCase,
        acceptLoss,
        retention,
        MIN_CHECKPOINT_BYTES,
        seed);
  }

  private static EmbeddedStore open(
      SimDisk disk,
      SyncPolicy sync,
      long maxSegmentBytes,
      InstantSource clock,
      boolean foldsCase,
      boolean acceptLoss,
      Retention retention,
      long minCheckpointBytes,
      long seed)
      throws IOException, OpenException {
    return StoreOpener.open(
        disk,
        new Journal.Options(RecordCodec.CONTENT, sync, maxSegmentBytes, 1 << 14),
        new EmbeddedStore.Options(
            Path.of("unused"), sync, 1 << 10, foldsCase, acceptLoss, retention, false),
        minCheckpointBytes,
        clock,
        new Random(seed),
        List.of());
  }

  /** Returns all links, newest first. The scan runs on the calling thread. */
  public static List<Link> links(EmbeddedStore store) {
    return Listings.all(
        ListRequest.first(Order.NEWEST, ListRequest.MAX_LIMIT), listing -> page(store, listing));
  }

  public static Page page(EmbeddedStore store, ListRequest listing) {
    return page(store, store.list(listing));
  }

  /** Returns the versions of a link, newest first. */
  public static List<Link> history(EmbeddedStore store, LinkKey key) {
    return page(store, store.history(key)).links();
  }

  private static Page page(EmbeddedStore store, PendingPage pending) {
    while (!pending.isDone()) {
      store.searches().loop().scanOnce();
    }
    return Listings.page(pending);
  }

  /** A clock that a test sets. */
  public static final class TestClock implements InstantSource {
    public Instant now = Instant.parse("2026-11-23T12:00:00Z");

    @Override
    public Instant instant() {
      return now;
    }
  }
}
