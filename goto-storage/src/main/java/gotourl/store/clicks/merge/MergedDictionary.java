package gotourl.store.clicks.merge;

import static java.lang.foreign.ValueLayout.JAVA_CHAR;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickColumn;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The merged dictionary of one string column across all input blocks. The strings stay in their
 * blocks' dictionaries, so the heap holds only a reference to each. If there are too many, the
 * rarest ones become {@link Click#DROPPED_TEXT}.
 */
final class MergedDictionary {

  /** Limits the number of distinct strings, because visitors can send any number of referrers. */
  private static final int MAX_TEXTS = 1 << Character.SIZE;

  /** Limits the total size of the strings in bytes, which must fit in one dictionary page. */
  private static final int MAX_LENGTH = 8 << 20;

  /** The number of strings that are handled between two checks of the stop signal. */
  private static final int CHECKED_TEXTS = 1 << 8;

  /** The index of {@link Click#DROPPED_TEXT} in a dictionary that has dropped strings. */
  private static final int OTHER_NUMBER = 1;

  /**
   * A string in a block's dictionary. The record implements {@link Comparable} so that {@link
   * HashMap} lookups stay fast even with many hash collisions.
   */
  private record Entry(List<String> dictionary, int index, int hash) implements Comparable<Entry> {

    static Entry of(String text) {
      return new Entry(List.of(text), 0, text.hashCode());
    }

    String text() {
      return dictionary.get(index);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Entry entry && hash == entry.hash && compareTo(entry) == 0;
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public int compareTo(Entry other) {
      return text().compareTo(other.text());
    }
  }

  /** A candidate string, with its number of clicks and the last input in which it occurs. */
  private static final class Candidate {
    private final Entry entry;
    private final int length;
    private long clicks;
    private int input;
    private int number;

    Candidate(Entry entry, int length) {
      this.entry = entry;
      this.length = length;
    }
  }

  /** Newer strings win ties, so that a string that arrives click by click can become frequent. */
  private static final Comparator<Candidate> MOST_FREQUENT_FIRST =
      Comparator.<Candidate>comparingLong(each -> each.clicks)
          .thenComparingInt(each -> each.input)
          .reversed();

  private final List<Entry> texts = new ArrayList<>();

  /** Replaces {@link #texts} if there is only one block, whose strings are distinct and fit. */
  private @Nullable List<String> sole;

  /**
   * For each block, a mapping from its dictionary indexes to the merged indexes. The mappings are
   * stored off-heap because there can be many blocks.
   */
  private final List<CharBuffer> numbers = new ArrayList<>();

  /** The blocks whose indexes differ from the merged ones. The first block is rarely among them. */
  private final BitSet changed = new BitSet();

  private final Map<Entry, Candidate> candidates = new LinkedHashMap<>();
  private long length;

  private final Arena arena;
  private final AbortCheck stop;

  private MergedDictionary(Arena arena, AbortCheck stop) {
    this.arena = arena;
    this.stop = stop;
  }

  /** Merges the dictionaries of the inputs. The index mappings are allocated in {@code arena}. */
  static MergedDictionary of(
      ClickColumn column, List<MergeInput> inputs, Arena arena, AbortCheck stop)
      throws InterruptedIOException {
    MergedDictionary union = new MergedDictionary(arena, stop);
    if (inputs.size() == 1) {
      union.sole = inputs.getFirst().block().textsOrEmpty(column);
    } else if (!union.tryAddAll(column, inputs)) {
      union = new MergedDictionary(arena, stop);
      union.addMostFrequent(column, inputs);
      union.assignNumbers(column, inputs);
    }
    union.candidates.clear();
    return union;
  }

  private Candidate candidate(List<String> dictionary, int index) throws InterruptedIOException {
    String text = text(dictionary, index);
    Candidate candidate = candidates.get(Entry.of(text));
    if (candidate == null) {
      candidate =
          new Candidate(new Entry(dictionary, index, text.hashCode()), text.getBytes(UTF_8).length);
      candidates.put(candidate.entry, candidate);
      length += candidate.length;
    }
    return candidate;
  }

  private String text(List<String> dictionary, int index) throws InterruptedIOException {
    if (index % CHECKED_TEXTS == 0) {
      stop.check();
    }
    return dictionary.get(index);
  }

  /**
   * Adds and numbers all strings without counting their clicks. Returns false if they do not fit.
   */
  private boolean tryAddAll(ClickColumn column, List<MergeInput> inputs)
      throws InterruptedIOException {
    for (MergeInput input : inputs) {
      List<String> own = input.block().textsOrEmpty(column);
      CharBuffer table = addTable(own.size());
      for (int i = 0; i < own.size(); i++) {
        Candidate candidate = candidate(own, i);
        if (candidates.size() > MAX_TEXTS || length > MAX_LENGTH) {
          return false;
        }
        if (candidates.size() > texts.size()) {
          assignNumber(candidate);
        }
        put(table, i, candidate.number);
      }
    }
    return true;
  }

  private CharBuffer addTable(int entries) {
    CharBuffer table =
        arena
            .allocate(JAVA_CHAR, entries)
            .asByteBuffer()
            .order(ByteOrder.nativeOrder())
            .asCharBuffer();
    numbers.add(table);
    return table;
  }

  /** Stores a merged index in the table that was added last. */
  private void put(CharBuffer table, int own, int number) {
    table.put(own, (char) number);
    if (number != own) {
      changed.set(numbers.size() - 1);
    }
  }

  private void assignNumber(Candidate candidate) {
    candidate.number = texts.size();
    texts.add(candidate.entry);
  }

  private void addMostFrequent(ClickColumn column, List<MergeInput> inputs)
      throws InterruptedIOException {
    for (String always : List.of("", Click.DROPPED_TEXT)) {
      candidate(List.of(always), 0).clicks = Long.MAX_VALUE / 2;
    }
    for (int input = 0; input < inputs.size(); input++) {
      List<String> own = inputs.get(input).block().textsOrEmpty(column);
      int[] clicks = clicks(column, inputs.get(input), own.size());
      for (int i = 0; i < clicks.length; i++) {
        if (clicks[i] > 0) {
          Candidate candidate = candidate(own, i);
          candidate.clicks += clicks[i];
          candidate.input = input;
        }
        if (candidates.size() > MAX_TEXTS + MAX_TEXTS / 4) {
          dropRarest();
        }
      }
    }
    dropRarest();
  }

  /** Returns the number of clicks for each entry of a block's dictionary. */
  private int[] clicks(ClickColumn column, MergeInput input, int entries)
      throws InterruptedIOException {
    int[] clicks = new int[entries];
    Batch batch = new Batch();
    for (int from = 0; from < input.block().rows(); from += ClickBlock.BATCH_ROWS) {
      stop.check();
      int count = Math.min(ClickBlock.BATCH_ROWS, input.block().rows() - from);
      input.block().read(column, from, count, batch);
      for (int i = 0; i < count; i++) {
        clicks[batch.numbers[i]] += input.dropped().get(from + i) ? 0 : 1;
      }
    }
    return clicks;
  }

  private void dropRarest() {
    List<Candidate> sorted = candidates.values().stream().sorted(MOST_FREQUENT_FIRST).toList();
    length = 0;
    for (int i = 0; i < sorted.size(); i++) {
      Candidate candidate = sorted.get(i);
      if (i < MAX_TEXTS && length + candidate.length <= MAX_LENGTH) {
        length += candidate.length;
      } else {
        candidates.remove(candidate.entry);
      }
    }
  }

  private void assignNumbers(ClickColumn column, List<MergeInput> inputs)
      throws InterruptedIOException {
    candidates.values().forEach(this::assignNumber);
    for (MergeInput input : inputs) {
      List<String> own = input.block().textsOrEmpty(column);
      CharBuffer table = addTable(own.size());
      for (int i = 0; i < own.size(); i++) {
        Candidate candidate = candidates.get(Entry.of(text(own, i)));
        put(table, i, candidate == null ? OTHER_NUMBER : candidate.number);
      }
    }
  }

  int size() {
    return sole == null ? texts.size() : sole.size();
  }

  /** Replaces indexes into an input's dictionary with the merged indexes. */
  void renumber(int input, int[] indexes, int count) {
    if (changed.get(input)) {
      renumber(numbers.get(input), indexes, count);
    }
  }

  private static void renumber(CharBuffer table, int[] indexes, int count) {
    for (int i = 0; i < count; i++) {
      indexes[i] = table.get(indexes[i]);
    }
  }

  /** Returns a view of the strings at the selected indexes. */
  List<String> texts(List<Integer> selected) {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        int number = selected.get(index);
        return sole == null ? texts.get(number).text() : sole.get(number);
      }

      @Override
      public int size() {
        return selected.size();
      }
    };
  }
}
