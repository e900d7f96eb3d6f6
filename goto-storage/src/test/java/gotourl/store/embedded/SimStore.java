package gotourl.store.embedded;

import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.support.Listings;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/** Embedded stores on a simulated disk, without a thread of their own. */
public final class SimStore {

  /** So that short lives have checkpoints. */
  private static final long MIN_CHECKPOINT_BYTES = 1;

  private static final long SEED = 5;

  private SimStore() {}

  /** A store of its own: journal, salts and secrets come from the seed. */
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

  /** Small segments and batches, so that short lives roll. */
  public static EmbeddedStore open(SimDisk disk) throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, 1 << 20, InstantSource.system(), false);
  }

  /** In spite of losses. */
  public static EmbeddedStore openAccepting(SimDisk disk) throws IOException, OpenException {
    return openAccepting(disk, InstantSource.system());
  }

  static EmbeddedStore openAccepting(SimDisk disk, InstantSource clock)
      throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, 1 << 20, clock, false, true, Retention.DEFAULT, SEED);
  }

  static EmbeddedStore open(
      SimDisk disk, SyncPolicy sync, long maxSegmentBytes, InstantSource clock, boolean foldsCase)
      throws IOException, OpenException {
    return open(disk, sync, maxSegmentBytes, clock, foldsCase, false, Retention.DEFAULT, SEED);
  }

  /** With a history of its own. */
  public static EmbeddedStore open(
      SimDisk disk, long maxSegmentBytes, InstantSource clock, Retention retention)
      throws IOException, OpenException {
    return open(disk, SyncPolicy.ALWAYS, maxSegmentBytes, clock, false, false, retention, SEED);
  }

  /** Which knows which links lead where. */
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

  /** In any mode, with a history of its own. */
  public static EmbeddedStore open(
      SimDisk disk, SyncPolicy sync, long maxSegmentBytes, Retention retention, long seed)
      throws IOException, OpenException {
    return open(disk, sync, maxSegmentBytes, InstantSource.system(), false, false, retention, seed);
  }

  /** Nothing is ever synced for a checkpoint's sake. */
  static EmbeddedStore openWithoutCheckpoints(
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

  /** Every link, newest first; does the work of the thread that is not there. */
  public static List<Link> links(EmbeddedStore store) {
    return Listings.all(
        ListRequest.first(Order.NEWEST, ListRequest.MAX_LIMIT), listing -> page(store, listing));
  }

  public static Page page(EmbeddedStore store, ListRequest listing) {
    return page(store, store.list(listing));
  }

  /** The versions of a link, newest first. */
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
