package gotourl.store.embedded.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberIndexTest {

  private static final long CHUNK = 1L << NumberIndex.CHUNK_SHIFT;

  private final NumberIndex index = new NumberIndex();

  @Test
  void anUnusedNumberHasNoEntry() {
    assertThat(index.end()).isZero();
    assertThat(index.bytes()).isZero();
    for (long number : new long[] {0, 1, CHUNK, Long.MAX_VALUE, -1, Long.MIN_VALUE}) {
      assertThat(index.get(number)).isZero();
    }
  }

  @Test
  void anEntryRemainsUntilItIsRemoved() {
    index.put(7, -1);
    index.put(8, 5);
    index.put(7, 0);
    assertThat(index.get(7)).isZero();
    assertThat(index.get(8)).isEqualTo(5);
    assertThat(index.end()).isEqualTo(9);
    index.put(3, 1);
    assertThat(index.end()).isEqualTo(9);
  }

  @Test
  void aJumpOfNumbersCostsOneChunk() {
    index.put(0, 1);
    long bytes = index.bytes();
    index.put(1L << 22, 2);
    assertThat(index.bytes()).isEqualTo(2 * bytes);
    index.put(5 * CHUNK, 0);
    assertThat(index.bytes()).isEqualTo(2 * bytes);
    assertThat(index.get(0)).isEqualTo(1);
    assertThat(index.get(1L << 22)).isEqualTo(2);
    assertThat(index.get(CHUNK)).isZero();
  }

  @Test
  void anEmptyEntryRaisesTheEndAndTakesNoMemory() {
    index.put(NumberIndex.MAX_NUMBER, 0);
    assertThat(index.end()).isEqualTo(NumberIndex.MAX_NUMBER + 1);
    assertThat(index.bytes()).isZero();
  }

  @Test
  void anInvalidNumberIsRefused() {
    assertThatThrownBy(() -> index.put(-1, 1)).hasMessageContaining("-1");
    assertThatThrownBy(() -> index.put(NumberIndex.MAX_NUMBER + 1, 1))
        .hasMessageContaining("invalid link number");
  }

  @Test
  void behavesLikeAMap() {
    SplittableRandom random = IndexKeys.random(NumberIndexTest.class);
    Map<Long, Long> model = new HashMap<>();
    long base = 0;
    for (int i = 0; i < 300_000; i++) {
      if (random.nextInt(30_000) == 0) {
        base += 1L << 22;
      }
      long number = base + random.nextInt(1 << 19);
      long entry = random.nextInt(4) == 0 ? 0 : random.nextLong();
      index.put(number, entry);
      model.put(number, entry);
    }
    model.forEach((number, entry) -> assertThat(index.get(number)).isEqualTo(entry));
    long entries = 0;
    for (long number = 0; number < index.end(); number++) {
      entries += index.get(number) == 0 ? 0 : 1;
    }
    assertThat(entries).isEqualTo(model.values().stream().filter(entry -> entry != 0).count());
  }

  /**
   * The writer adds enough entries to allocate several new chunks of memory, so the index replaces
   * its list of chunks while the reader is using it.
   */
  @Test
  void aConcurrentReaderSeesEntriesBelowTheEnd() throws Exception {
    long count = 4 * CHUNK;
    try (ExecutorService reader = Executors.newSingleThreadExecutor()) {
      Future<Long> seen =
          reader.submit(() -> {
            long end = 0;
            while (end < count) {
              end = index.end();
              if (end > 0 && index.get(end - 1) != end) {
                return end;
              }
            }
            return end;
          });
      for (long number = 0; number < count; number++) {
        index.put(number, number + 1);
      }
      assertThat(seen.get()).isEqualTo(count);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 1000})
  void scatteredEntriesDoNotKeepTheMemoryOfRemovedOnes(int every) {
    long count = 8 * CHUNK;
    LongStream.range(0, count).forEach(number -> index.put(number, number + 1));
    LongStream.range(0, count).filter(n -> n % every != 0).forEach(number -> index.put(number, 0));

    index.shrink();

    assertThat(index.bytes()).isEqualTo(2L * SlabAllocator.SLAB_BYTES);
    assertThat(LongStream.range(0, count).filter(n -> index.get(n) != (n % every == 0 ? n + 1 : 0)))
        .isEmpty();
  }

  @Test
  void onlyTheUnusedNumbersOfEarlierThinnedChunksAreReleased() {
    index.put(70, 1);
    LongStream.range(CHUNK, 2 * CHUNK - 1).forEach(number -> index.put(number, 1));
    index.put(3 * CHUNK + 1, 1);

    assertThat(
            LongStream.of(70, 71, 2 * CHUNK - 1, 2 * CHUNK, 3 * CHUNK, 4 * CHUNK, -1)
                .filter(index::isReleased))
        .containsExactly(71L, 2 * CHUNK);
    assertThat(index.remaining(64, 64).orElseThrow().stream()).containsExactly(6);
    assertThat(index.remaining(CHUNK, 64)).isEmpty();
  }

  @Test
  void aConcurrentReaderNeverSeesReusedMemory() throws Exception {
    index.put(7, 7);
    index.put(CHUNK, 1);
    AtomicBoolean isDone = new AtomicBoolean();
    try (ExecutorService reader = Executors.newSingleThreadExecutor()) {
      Future<Long> seen =
          reader.submit(() -> {
            long entry = 7;
            while (entry == 7 && !isDone.get()) {
              entry = index.get(7);
            }
            return entry;
          });
      try {
        for (int i = 0; i < 200; i++) {
          index.put(8, 8); // The sparse array has no room for this entry.
          index.put(8, 0);
          index.shrink();
        }
      } finally {
        isDone.set(true);
      }
      assertThat(seen.get()).isEqualTo(7);
    }
  }
}
