package gotourl.store.embedded.table;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.SyncPolicy;
import gotourl.link.AddOptions;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.record.RetryField;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests how idempotency keys are stored, across crashes and compaction. */
class RetriesTest {

  private static final int SEGMENT_BYTES = 1 << 13;
  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);
  private static final IdempotencyKey RETRY = new IdempotencyKey(-1, 2, 3);

  private final SimStore.TestClock clock = new SimStore.TestClock();
  private final SimDisk disk = new SimDisk(1);

  private EmbeddedStore open() throws Exception {
    return SimStore.open(disk, SEGMENT_BYTES, clock, NO_HISTORY);
  }

  /** Simulates a power failure and opens the store again. */
  private EmbeddedStore reopen(boolean withCheckpoint) throws Exception {
    disk.crash();
    if (!withCheckpoint && disk.list().contains(CheckpointFile.NAME)) {
      disk.remove(CheckpointFile.NAME);
    }
    return open();
  }

  private static <T> T saved(EmbeddedStore store, CompletionStage<T> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }

  private static Added add(EmbeddedStore store, String code, IdempotencyKey retry) {
    return saved(
        store,
        store.add(
            key(code),
            LinkContent.to("http://a/" + code),
            new AddOptions(Optional.of(retry), false)));
  }

  private static void assertMade(EmbeddedStore store, String code) {
    assertThat(store.recall(RETRY).toCompletableFuture().join())
        .isInstanceOfSatisfying(
            Recalled.Created.class, made -> assertThat(made.link().key()).isEqualTo(key(code)));
  }

  @Test
  void anIdempotencyKeyIsRememberedAcrossCrashesForADay() throws Exception {
    EmbeddedStore store = open();
    Instant made = clock.now;
    assertThat(add(store, "a", RETRY)).isInstanceOf(Saved.class);
    assertMade(store, "a");
    assertThat(store.recall(new IdempotencyKey(-1, 2, 4)).toCompletableFuture().join())
        .isInstanceOf(Recalled.OtherRequest.class);
    assertThat(store.recall(new IdempotencyKey(-1, 3, 3)).toCompletableFuture().join())
        .isInstanceOf(Recalled.Unknown.class);
    clock.now = made.plus(IdempotencyKey.RETENTION).minusMillis(1);
    EmbeddedStore again = reopen(false);
    assertMade(again, "a");
    clock.now = made.plus(IdempotencyKey.RETENTION);
    assertThat(again.recall(RETRY).toCompletableFuture().join())
        .isInstanceOf(Recalled.Unknown.class);
    assertThat(reopen(false).recall(RETRY).toCompletableFuture().join())
        .isInstanceOf(Recalled.Unknown.class);
  }

  @Test
  void aCheckpointIncludesIdempotencyKeys() throws Exception {
    EmbeddedStore store = open();
    add(store, "a", RETRY);
    store.close();
    assertThat(disk.list()).contains(CheckpointFile.NAME);
    assertMade(reopen(true), "a");
  }

  @Test
  void aRequestWhoseCodeWasTakenIsNotRemembered() throws Exception {
    EmbeddedStore store = open();
    saved(store, store.add(key("a"), "http://other/"));
    assertThat(add(store, "a", RETRY)).isInstanceOf(LinkStore.Taken.class);
    assertThat(store.recall(RETRY).toCompletableFuture().join())
        .isInstanceOf(Recalled.Unknown.class);
  }

  @Test
  void anEditedLinkIsRememberedThoughItsFirstFrameIsCompactedAway() throws Exception {
    EmbeddedStore store = open();
    add(store, "a", RETRY);
    saved(store, store.replace(key("a"), 1, "http://b/"));
    for (int i = 0; i < 2_000; i++) {
      saved(store, store.add(key("k" + i), "http://a/"));
      saved(store, store.replace(key("k" + i), 1, "http://b/"));
    }
    compact(store);
    EmbeddedStore again = reopen(false);
    assertMade(again, "a");
    assertThat(again.peek(key("a")))
        .isInstanceOfSatisfying(
            LinkStore.Peek.Found.class,
            found -> assertThat(found.link().target()).isEqualTo("http://b/"));
  }

  @Test
  void anEditAfterADayDropsTheIdempotencyKey() throws Exception {
    EmbeddedStore store = open();
    add(store, "a", RETRY);
    saved(store, store.replace(key("a"), 1, "http://b/"));
    assertThat(store.tables().links().fieldsBytes(store.tables().links().hashed(key("a"))))
        .isEqualTo(RetryField.BYTES);
    clock.now = clock.now.plus(IdempotencyKey.RETENTION);
    saved(store, store.replace(key("a"), 2, "http://c/"));
    assertThat(store.tables().links().fieldsBytes(store.tables().links().hashed(key("a"))))
        .isZero();
  }

  @Test
  void aDeletedLinkIsReportedAsGoneAndNotRecreated() throws Exception {
    EmbeddedStore store = open();
    add(store, "a", RETRY);
    saved(store, store.remove(key("a"), LinkStore.ANY_VERSION));
    assertThat(store.recall(RETRY).toCompletableFuture().join()).isInstanceOf(Recalled.Gone.class);
    assertThat(reopen(false).recall(RETRY).toCompletableFuture().join())
        .isInstanceOf(Recalled.Gone.class);
  }

  @Test
  void aFullTableAcceptsNoNewKeysUntilOneExpires() throws Exception {
    RetryTable table = new RetryTable();
    for (int i = 0; i < RetryTable.MAX_ENTRIES; i++) {
      assertThat(table.tryMakeSpace(clock.now)).isTrue();
      long millis = clock.now.toEpochMilli() + (i == 0 ? 0 : 1);
      table.put(new RetryTable.Entry(new IdempotencyKey(i, 0, 0), i, millis));
    }
    assertThat(table.tryMakeSpace(clock.now)).isFalse();
    assertThat(table.tryMakeSpace(clock.now.plus(IdempotencyKey.RETENTION))).isTrue();
    assertThat(table.entries()).hasSize(RetryTable.MAX_ENTRIES - 1);
    assertThat(Unsaved.Cause.RETRY_KEYS_FULL.message()).contains("idempotency keys");
  }

  @Test
  void aCrashNeverLosesAcknowledgedKeysOrInventsOthers() throws Exception {
    long seed = Seed.next("RetriesTest");
    Random random = new Random(seed);
    Map<IdempotencyKey, Link> made = new HashMap<>();
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, seed);
    for (int turn = 0; turn < Seed.rounds(60, 1_000); turn++) {
      for (int i = random.nextInt(20); i > 0; i--) {
        IdempotencyKey retry = new IdempotencyKey(random.nextLong(), 0, random.nextLong());
        if (add(store, "k" + turn + "/" + i, retry) instanceof Saved(Link link)) {
          made.put(retry, link);
          if (random.nextInt(3) == 0) {
            saved(store, store.replace(link.key(), 1, "http://edited/"));
          }
        }
      }
      IdempotencyKey unheard = new IdempotencyKey(random.nextLong(), 0, 0);
      var _ =
          store.add(
              key("u" + turn),
              LinkContent.to("http://u/"),
              new AddOptions(Optional.of(unheard), false));
      if (random.nextInt(4) == 0) {
        store.close();
      }
      disk.crash();
      store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, seed + turn);
      for (Map.Entry<IdempotencyKey, Link> each : made.entrySet()) {
        assertThat(store.recall(each.getKey()).toCompletableFuture().join())
            .isInstanceOfSatisfying(
                Recalled.Created.class,
                now -> assertThat(now.link().number()).isEqualTo(each.getValue().number()));
      }
      if (store.recall(unheard).toCompletableFuture().join()
          instanceof Recalled.Created(Link link)) {
        made.put(unheard, link);
      }
    }
  }

  private static void compact(EmbeddedStore store) {
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }
}
