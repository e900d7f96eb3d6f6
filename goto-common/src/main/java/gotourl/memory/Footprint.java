package gotourl.memory;

import java.util.List;

/** Estimates the heap usage of values, so that queues can be limited by size in bytes. */
public final class Footprint {

  /** The size of a small object plus a reference to it, or of a string without its characters. */
  public static final int OBJECT = 48;

  /** The default heap size set by the launcher. All memory limits are tuned for this size. */
  private static final long DEFAULT_HEAP_BYTES = 128L << 20;

  private Footprint() {}

  /** Returns an upper bound on the heap usage of a string. */
  public static int of(String text) {
    return OBJECT + Character.BYTES * text.length();
  }

  public static int of(List<String> texts) {
    if (texts.isEmpty()) {
      return 0; // Most lists are, and then need no iterator.
    }
    int bytes = 0;
    for (String text : texts) {
      bytes += of(text);
    }
    return bytes;
  }

  /** Scales up a limit that was tuned for the default heap, in proportion to the actual heap. */
  public static int scaled(int bytes) {
    double factor = Math.max(1, (double) Runtime.getRuntime().maxMemory() / DEFAULT_HEAP_BYTES);
    return (int) (bytes * factor);
  }
}
