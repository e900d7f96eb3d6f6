package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.Tags;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The field of a link that holds the numbers of its tags. Searches and recovery read it from
 * millions of frames without decoding the other fields.
 */
final class TagField {

  static final int MAX_NUMBER_BYTES = 5;

  private TagField() {}

  /** Writes the whole field, or nothing if there are no tags. */
  static void write(ByteBuffer out, int[] numbers) {
    if (numbers.length > 0) {
      Varint.write(out, LinkFrameCodec.TAGS);
      int bytes = 0;
      for (int number : numbers) {
        bytes += Varint.bytes(number);
      }
      Varint.write(out, bytes);
      for (int number : numbers) {
        Varint.write(out, number);
      }
    }
  }

  static int[] read(ByteBuffer value) {
    int[] numbers = new int[Math.min(value.remaining(), Tags.MAX_COUNT)];
    int count = 0;
    while (value.hasRemaining()) {
      long number = Varint.read(value);
      if (count == Tags.MAX_COUNT || number < 0 || number > Integer.MAX_VALUE) {
        throw new MalformedRecordException("the tags are invalid");
      }
      numbers[count++] = (int) number;
    }
    return count == numbers.length ? numbers : Arrays.copyOf(numbers, count);
  }

  /** Reads only the tag numbers. A trashed link has none, as it is excluded from tag counts. */
  static int[] countedIn(byte[] fields, int from, int count) {
    return count == 0 ? NumberedTags.NO_NUMBERS : in(ByteBuffer.wrap(fields, from, count));
  }

  private static int[] in(ByteBuffer fields) {
    int[] numbers = NumberedTags.NO_NUMBERS;
    long flags = 0;
    while (fields.hasRemaining()) {
      long tag = Varint.read(fields);
      int length = Varint.readLength(fields);
      int end = fields.position() + length;
      if (tag == LinkFrameCodec.FLAGS) {
        flags = Varint.read(fields);
      } else if (tag == LinkFrameCodec.TAGS) {
        numbers = read(fields.slice(fields.position(), length));
      }
      fields.position(end);
    }
    return (flags & LinkFrameCodec.TRASHED) != 0 ? NumberedTags.NO_NUMBERS : numbers;
  }
}
