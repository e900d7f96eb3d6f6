package gotourl.store.embedded.index;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WordHeapTest {
  @Test
  void arraysOfAnySizeKeepTheirWordsWhileOthersAreFreedAndAdded() {
    record Stored(long address, long seed, int words) {}
    Random random = new Random(Seed.next("WordHeapTest"));
    WordHeap heap = new WordHeap();
    List<Stored> stored = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      int words = random.nextInt(1 + (WordHeap.MAX_WORDS >> (3 + random.nextInt(16))));
      stored.add(new Stored(heap.add(new Random(i).longs(words).toArray()), i, words));
      if (random.nextBoolean()) {
        Stored freed = stored.remove(random.nextInt(stored.size()));
        heap.free(freed.address, freed.words);
      }
    }

    for (Stored each : stored) {
      long[] read = new long[each.words];
      heap.read(each.address, each.words, read);
      assertThat(read).isEqualTo(new Random(each.seed).longs(each.words).toArray());
    }
  }
}
