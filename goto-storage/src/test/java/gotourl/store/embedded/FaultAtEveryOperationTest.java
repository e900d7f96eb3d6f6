package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Injects a fault at every disk operation of a workload that opens a store, saves batches, starts
 * new segments, compacts, purges, and then closes and reopens the store.
 */
@Tag("long")
class FaultAtEveryOperationTest {

  /**
   * The number of maintenance rounds after each batch. It is high enough for segments to be
   * compacted during the workload.
   */
  private static final int TURNS = 4;

  private static final int SEEDS_PER_OPERATION = Seed.rounds(2, 20);

  /**
   * The number of seeds for the test that checks the workload itself. The workload must compact a
   * segment with more than half of these seeds.
   */
  private static final int WORKLOAD_SEEDS = 10;

  private static final Predicate<String> IS_COMPACTED =
      Pattern.compile("\\w{16}\\.\\w{8}\\.seg").asMatchPredicate();

  private static final long NEVER = Long.MAX_VALUE / 2;

  @Test
  void aCrashAtAnyOperationLosesNothingAcknowledged() {
    assertThat(atEveryOperation(SimDisk.Fault.CRASH)).isGreaterThan(50);
  }

  @Test
  void anErrorAtAnyOperationLosesNothingAcknowledged() {
    assertThat(atEveryOperation(SimDisk.Fault.ERROR)).isGreaterThan(50);
  }

  /**
   * If the workload wrote no checkpoints or never compacted, the tests above would inject no faults
   * into those operations.
   */
  @Test
  void theWorkloadWritesCheckpointsAndCompacts() throws Exception {
    int compacted = 0;
    for (int seed = 0; seed < WORKLOAD_SEEDS; seed++) {
      SimDisk disk = new SimDisk(seed);
      CrashOracle oracle = new CrashOracle(new Random(seed));
      EmbeddedStore store = open(disk, seed);
      batches(store, oracle);
      assertThat(disk.list()).as("seed %d", seed).contains(CheckpointFile.NAME);
      store.close();
      batches(open(disk, seed), oracle);
      compacted += disk.list().stream().anyMatch(IS_COMPACTED) ? 1 : 0;
    }
    assertThat(compacted).isGreaterThan(WORKLOAD_SEEDS / 2);
  }

  /** Injects the fault at each operation in turn, and returns the number of operations. */
  private static long atEveryOperation(SimDisk.Fault fault) {
    long operations = 0;
    for (int seed = 0; seed < SEEDS_PER_OPERATION; seed++) {
      operations = Math.max(operations, runWorkload(seed, NEVER, fault));
    }
    for (long n = 0; n < operations; n++) {
      for (int seed = 0; seed < SEEDS_PER_OPERATION; seed++) {
        try {
          runWorkload(seed, n, fault);
        } catch (AssertionError | RuntimeException e) {
          throw new AssertionError("operation " + n + ", seed " + seed, e);
        }
      }
    }
    return operations;
  }

  private static long runWorkload(long seed, long faultAfter, SimDisk.Fault fault) {
    SimDisk disk = new SimDisk(seed);
    CrashOracle oracle = new CrashOracle(new Random(seed));
    disk.faultAfter(faultAfter, fault);
    boolean cleanly = false;
    try {
      for (int start = 0; start < 2; start++) {
        EmbeddedStore store = open(disk, seed);
        oracle.check(store);
        batches(store, oracle);
        if (!disk.isDown()) {
          oracle.check(store);
        }
        store.close();
      }
      cleanly = true;
    } catch (IOException | OpenException e) {
      if (disk.operations() <= faultAfter) {
        throw new AssertionError("nothing had gone wrong yet", e);
      }
    }
    long operations = disk.operations();
    disk.crash();
    try {
      EmbeddedStore store = open(disk, seed);
      oracle.check(store);
      assertThat(cleanly || faultAfter < operations).isTrue();
    } catch (IOException | OpenException e) {
      throw new AssertionError("a fault must not keep a store from opening", e);
    }
    return operations;
  }

  private static void batches(EmbeddedStore store, CrashOracle oracle) {
    for (int batch = 0; batch < 18; batch++) {
      oracle.batch(store);
      oracle.maintain(store, TURNS);
    }
  }

  /**
   * Opens the store. With an even seed, the store keeps no old versions of links, so that
   * compaction drops deletion records as early as possible.
   */
  private static EmbeddedStore open(SimDisk disk, long seed) throws IOException, OpenException {
    Retention retention =
        seed % 2 == 0 ? new Retention(Duration.ZERO, 0) : new Retention(Duration.ofDays(1), 1);
    return SimStore.open(disk, 1_500, InstantSource.system(), retention);
  }
}
