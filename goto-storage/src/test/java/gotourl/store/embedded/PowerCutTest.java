package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.store.embedded.search.SimStore;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Cuts the power repeatedly at random operations, which loses, tears or reorders unsynced data. In
 * between, the disk sometimes fills up while the store appends, starts a segment, compacts or
 * writes a checkpoint.
 */
@Tag("slow")
class PowerCutTest {

  private static final int CRASHES_PER_DISK = 5;
  private static final int MAX_OPERATIONS = 60;
  private static final int MAX_TURNS = 8;
  private static final int MAX_BATCHES = 40;

  /**
   * The maximum free space when the test makes the disk nearly full. It is so small that writing a
   * batch, a segment or a checkpoint soon fails.
   */
  private static final int MAX_FREE_BYTES = 4_000;

  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);
  private static final Retention SHORT_HISTORY = new Retention(Duration.ofDays(1), 1);

  @Test
  void nothingAcknowledgedIsLostAndTheRestIsAPrefix() throws Exception {
    long seed = Seed.next("PowerCutTest");
    int crashes = Seed.rounds(500, 1_000_000);
    int survived = 0;
    for (int run = 0; run < crashes / CRASHES_PER_DISK; run++) {
      try {
        survived += crashRepeatedly(seed + run, true);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + (seed + run), e);
      }
    }
    assertThat(survived).isGreaterThan(crashes / 2);
  }

  /**
   * Checks the power failure test itself. On a disk that ignores syncs, the same workload must lose
   * data. Otherwise that test could not detect a missing sync.
   */
  @Test
  void withSyncingSwitchedOffDataIsLost() {
    long seed = Seed.next("PowerCutTest control");
    assertThatThrownBy(
            () -> {
              for (int run = 0; run < 200; run++) {
                runWithoutSyncs(seed + run);
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasNoCause();
  }

  /**
   * Runs the crash test on a disk that ignores syncs, and throws only if acknowledged data is lost.
   * Such a disk can also leave a store that does not open. That error is ignored, because it would
   * not show that the test detects lost data.
   */
  private static void runWithoutSyncs(long seed) {
    try {
      crashRepeatedly(seed, false);
    } catch (AssertionError e) {
      if (!(e.getCause() instanceof IOException) && !(e.getCause() instanceof OpenException)) {
        throw e;
      }
    }
  }

  /**
   * Crashes one disk several times, and returns how many times the store opened and ran its
   * workload.
   */
  private static int crashRepeatedly(long seed, boolean syncs) {
    Random random = new Random(seed);
    SimDisk disk = new SimDisk(seed, syncs);
    CrashOracle oracle = new CrashOracle(random);
    // Half of the runs keep no old versions of links, so that compaction drops deletion records as
    // early as possible.
    Retention retention = random.nextBoolean() ? NO_HISTORY : SHORT_HISTORY;
    int inWork = 0;
    for (int crash = 0; crash < CRASHES_PER_DISK; crash++) {
      disk.faultAfter(random.nextInt(MAX_OPERATIONS), fault(random));
      try {
        EmbeddedStore store = open(disk, retention);
        oracle.check(store);
        work(store, disk, oracle, random);
        inWork++;
      } catch (IOException | OpenException e) {
        if (disk.isFaultPending()) {
          throw new AssertionError("nothing had gone wrong, and the store did not open", e);
        }
      }
      if (random.nextInt(3) == 0) {
        disk.restart();
      } else {
        disk.crash();
      }
    }
    disk.crash();
    try {
      oracle.check(open(disk, retention));
    } catch (IOException | OpenException e) {
      throw new AssertionError("a crash must not keep a store from opening", e);
    }
    return inWork;
  }

  /**
   * Saves batches until the power fails or the store is randomly closed. Continues after other
   * errors.
   */
  private static void work(EmbeddedStore store, SimDisk disk, CrashOracle oracle, Random random) {
    for (int batch = 0; batch < MAX_BATCHES && !disk.isDown(); batch++) {
      if (random.nextInt(20) == 0) {
        disk.capacity(disk.usedBytes() + random.nextInt(MAX_FREE_BYTES));
      }
      boolean saved = oracle.batch(store);
      if (random.nextInt(2) == 0) {
        oracle.maintain(store, random.nextInt(MAX_TURNS));
      }
      if (!saved && !disk.isDown()) {
        if (random.nextBoolean()) {
          disk.heal();
        }
        disk.faultAfter(random.nextInt(MAX_OPERATIONS), fault(random));
      }
      if (random.nextInt(4) == 0) {
        store.maintenance().maintainOnce();
      }
      if (random.nextInt(40) == 0) {
        store.close();
        return;
      }
    }
  }

  private static SimDisk.Fault fault(Random random) {
    return random.nextInt(4) == 0 ? SimDisk.Fault.ERROR : SimDisk.Fault.CRASH;
  }

  private static EmbeddedStore open(SimDisk disk, Retention retention)
      throws IOException, OpenException {
    return SimStore.open(disk, 2_000, InstantSource.system(), retention);
  }
}
