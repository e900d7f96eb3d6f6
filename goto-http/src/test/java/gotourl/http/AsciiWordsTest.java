package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class AsciiWordsTest {
  private static final int LENGTH = 20;

  @Test
  void scansStopAtTheSameByteAsASimpleLoop() {
    Random random = new Random(Seed.next("AsciiWordsTest"));
    for (int at = 0; at < LENGTH; at++) {
      for (int value = 0; value < 0x100; value++) {
        byte[] bytes = new byte[LENGTH + Long.BYTES];
        for (int i = 0; i < LENGTH; i++) {
          bytes[i] = (byte) (i < at ? "azAZ-".charAt(random.nextInt(5)) : random.nextInt(0x100));
        }
        bytes[at] = (byte) value;

        assertThat(AsciiWords.skipPrintable(bytes, 0))
            .isEqualTo(skip(bytes, c -> c >= ' ' && c <= '~'));
        assertThat(AsciiWords.skipLettersAndHyphens(bytes, 0))
            .isEqualTo(skip(bytes, c -> c == '-' || (c >= 0 && Character.isLetter(c))));
      }
    }
  }

  private static int skip(byte[] bytes, IntPredicate isSkipped) {
    int at = 0;
    while (isSkipped.test(bytes[at])) {
      at++;
    }
    return at;
  }
}
