package gotourl.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackedNumbersTest {

  @ParameterizedTest
  @CsvSource({
    "1, 1",
    "2, 1",
    "3, 2",
    "4, 2",
    "5, 4",
    "16, 4",
    "17, 8",
    "256, 8",
    "257, 16",
    "65536, 16",
    "65537, 32"
  })
  void theWidthIsTheLeastPowerOfTwoThatSuffices(int size, int width) {
    assertThat(PackedNumbers.width(size)).isEqualTo(width);
  }

  @Test
  void theFirstNumberTakesTheLowestBitsAndTheLastGroupIsFull() {
    ByteBuffer packed = PackedNumbers.pack(new int[] {1, 2, 3}, 3, 4, Arena.ofAuto());
    assertThat(packed).isEqualTo(ByteBuffer.wrap(new byte[] {0x21, 0x03, 0, 0}));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 8, 16, 32})
  void anyRangeOfNumbersIsReadAsItWasWritten(int width) {
    Random random = new Random(Seed.next("PackedNumbersTest"));
    Scratch scratch = new Scratch();
    for (int size = 1; size <= 200; size++) {
      int[] numbers = random.ints(size).map(each -> each >>> (Integer.SIZE - width)).toArray();
      ByteBuffer packed = PackedNumbers.pack(numbers.clone(), size, width, Arena.ofAuto());
      assertThat(packed.remaining()).isEqualTo(PackedNumbers.bytes(size, width));
      PackedReader reader = PackedReader.of(packed.order(ByteOrder.LITTLE_ENDIAN), width);
      for (int i = 0; i < 20; i++) {
        int from = random.nextInt(size);
        int[] into = new int[random.nextInt(size - from + 1)];
        reader.read(from, into.length, into, scratch);
        assertThat(into).isEqualTo(Arrays.copyOfRange(numbers, from, from + into.length));
      }
    }
  }
}
