package gotourl.store.embedded.index;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PackedLongsTest {
  private final Random random = new Random(Seed.next("PackedLongsTest"));

  @Test
  void columnsOfEveryWidthKeepTheirValues() {
    List<long[]> columns = new ArrayList<>();
    List<PackedLongs.Builder> builders = new ArrayList<>();
    for (int width = 0; width <= Long.SIZE; width++) {
      long mask = width == 0 ? 0 : -1L >>> (Long.SIZE - width);
      long min = random.nextLong() >> 1;
      columns.add(random.longs(random.nextInt(200)).map(value -> min + (value & mask)).toArray());
      builders.add(new PackedLongs.Builder());
      LongStream.of(columns.getLast()).forEach(builders.getLast()::add);
    }

    PackedLongs[] packed = PackedLongs.unpack(PackedLongs.pack(builders), builders.size());

    for (int i = 0; i < packed.length; i++) {
      assertThat(IntStream.range(0, packed[i].size()).mapToLong(packed[i]::get).toArray())
          .isEqualTo(columns.get(i));
    }
  }

  @Test
  void aValueTakesOnlyTheBitsOfItsDistanceFromTheSmallest() {
    PackedLongs.Builder equal = new PackedLongs.Builder();
    PackedLongs.Builder close = new PackedLongs.Builder();
    for (int i = 0; i < 640; i++) {
      equal.add(Long.MAX_VALUE);
      close.add(Long.MAX_VALUE - i % 8);
    }

    assertThat(PackedLongs.pack(List.of(close)).length - PackedLongs.pack(List.of(equal)).length)
        .isEqualTo(640 * 3 / Long.SIZE);
  }

  @Test
  void aSortedColumnFindsExactlyItsValues() {
    for (int size = 0; size < 20; size++) {
      PackedLongs.Builder some = new PackedLongs.Builder();
      long[] values = random.longs(size, -8, 8).toArray();
      LongStream.of(values).forEach(some::add);
      PackedLongs.Builder sorted = new PackedLongs.Builder();
      LongStream.of(some.sortedDistinct()).forEach(sorted::add);
      PackedLongs column = PackedLongs.unpack(PackedLongs.pack(List.of(sorted)), 1)[0];

      List<Long> expected = LongStream.of(values).sorted().distinct().boxed().toList();
      for (long value = -9; value < 9; value++) {
        assertThat(column.binarySearch(value)).isEqualTo(expected.indexOf(value));
      }
    }
  }
}
