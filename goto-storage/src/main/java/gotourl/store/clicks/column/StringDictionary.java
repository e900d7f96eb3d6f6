package gotourl.store.clicks.column;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A string dictionary with 16-bit indexes. One thread adds strings. Other threads may read any
 * string whose index they have seen in a published row.
 */
final class StringDictionary {

  /** A block is full once one of its dictionaries reaches this size. */
  static final int MAX_SIZE = 1 << Character.SIZE;

  /** The heap overhead of an entry, excluding its characters. */
  private static final int ENTRY_BYTES = 100;

  private static final int CACHE_SIZE = 1024;

  private final Map<String, Integer> numbers = new HashMap<>();
  private volatile String[] texts = new String[16];
  private volatile int size;

  /** The approximate heap size of the strings. Only the writing thread uses it. */
  private int bytes;

  /**
   * A direct-mapped cache in front of {@link #numbers}. The strings of most clicks come from other
   * caches, so comparing references finds them without reading their characters.
   */
  private final @Nullable String[] cachedTexts = new String[CACHE_SIZE];

  private final char[] cachedNumbers = new char[CACHE_SIZE];

  @SuppressWarnings({"ReferenceEquality", "StringEquality"})
  int number(String text) {
    int slot = text.hashCode() & (CACHE_SIZE - 1);
    if (text != cachedTexts[slot]) {
      Integer known = numbers.get(text);
      cachedNumbers[slot] = (char) (known == null ? add(text) : known);
      cachedTexts[slot] = text;
    }
    return cachedNumbers[slot];
  }

  private int add(String text) {
    int number = size;
    String[] all = texts;
    if (number == all.length) {
      all = Arrays.copyOf(all, number * 2);
    }
    all[number] = text;
    texts = all;
    numbers.put(text, number);
    bytes += text.getBytes(UTF_8).length + ENTRY_BYTES;
    size = number + 1;
    return number;
  }

  int size() {
    return size;
  }

  int bytes() {
    return bytes;
  }

  String text(int number) {
    return texts[number];
  }

  List<String> texts() {
    int count = size; // Read the size first, so the array has at least that many entries.
    return List.of(Arrays.copyOf(texts, count));
  }
}
