package gotourl.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** A PLAIN-encoded dictionary page, whose values a column's rows reference by index. */
public final class Dictionary {

  private final ByteBuffer page;
  private final int size;

  private Dictionary(ByteBuffer written, int size) {
    this.page = written.flip();
    this.size = size;
  }

  /** Returns a dictionary of strings. The list is read sequentially, so it may be lazy. */
  public static Dictionary texts(List<String> values) {
    ByteBuffer out =
        buffer(values.stream().mapToInt(text -> Integer.BYTES + text.getBytes(UTF_8).length).sum());
    for (String value : values) {
      byte[] text = value.getBytes(UTF_8);
      out.putInt(text.length).put(text);
    }
    return new Dictionary(out, values.size());
  }

  /** Returns a dictionary of the integers from 0 to {@code count - 1}. */
  public static Dictionary integers(int count) {
    ByteBuffer out = buffer(count * Integer.BYTES);
    for (int i = 0; i < count; i++) {
      out.putInt(i);
    }
    return new Dictionary(out, count);
  }

  public static Dictionary longs(long[] values, int count) {
    ByteBuffer out = buffer(count * Long.BYTES);
    out.asLongBuffer().put(values, 0, count);
    return new Dictionary(out.position(out.limit()), count);
  }

  /** Returns a dictionary of evenly spaced longs. */
  public static Dictionary steps(long first, long step, int count) {
    ByteBuffer out = buffer(count * Long.BYTES);
    for (int i = 0; i < count; i++) {
      out.putLong(first + i * step);
    }
    return new Dictionary(out, count);
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  int size() {
    return size;
  }

  ByteBuffer page() {
    return page.duplicate();
  }
}
