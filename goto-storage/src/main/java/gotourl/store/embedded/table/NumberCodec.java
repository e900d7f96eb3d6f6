package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Compresses the entries of the {@link NumberIndex} for a checkpoint. Most take one byte.
 *
 * <pre>
 * 0        no entry, followed by a varint with the number of further empty entries
 * 1..250   the difference from the previous entry
 * 251      any other entry, followed by its 8 bytes
 * </pre>
 */
final class NumberCodec {

  /** The number of links per block, which allows parallel loading without creating many blocks. */
  static final int NUMBERS = 1 << 16;

  static final int MAX_BLOCK_BYTES = (int) maxBytes(NUMBERS);

  private static final int NONE = 0;
  private static final int MAX_STEP = 250;
  private static final int ANY = 251;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private NumberCodec() {}

  static long maxBytes(long numbers) {
    return numbers * (1 + Long.BYTES);
  }

  /**
   * Writes up to {@link #NUMBERS} entries, starting at {@code first} and stopping at {@code end}.
   */
  static void encode(NumberIndex numbers, long first, long end, ByteBuffer out) {
    long last = Math.min(end, first + NUMBERS);
    long before = 0;
    for (long number = first; number < last; number++) {
      long entry = numbers.get(number);
      if (entry == NumberEntry.NONE) {
        long run = number;
        while (run + 1 < last && numbers.get(run + 1) == NumberEntry.NONE) {
          run++;
        }
        out.put((byte) NONE);
        Varint.write(out, run - number);
        number = run;
      } else {
        long step = entry - before;
        // Entries whose flags or counts differ fall outside this range and are written in full.
        if (step >= 1 && step <= MAX_STEP) {
          out.put((byte) step);
        } else {
          out.put((byte) ANY).putLong(entry);
        }
        before = entry;
      }
    }
  }

  static void decode(byte[] in, int count, long[] entries) {
    long before = 0;
    int at = 0;
    for (int i = 0; i < count; i++) {
      int code = in[at++] & 0xff;
      if (code == NONE) {
        ByteBuffer rest = ByteBuffer.wrap(in).position(at);
        long more = Varint.read(rest);
        if (more < 0 || more >= count - i) {
          throw new MalformedRecordException("the block has too many numbers");
        }
        Arrays.fill(entries, i, i + (int) more + 1, NumberEntry.NONE);
        at = rest.position();
        i += (int) more;
      } else {
        if (code == ANY) {
          before = (long) LONG.get(in, at);
          at += Long.BYTES;
        } else {
          before += code;
        }
        entries[i] = before;
      }
    }
  }
}
