package gotourl.store.embedded.table;

import gotourl.journal.Position;
import gotourl.link.Link;
import gotourl.link.SearchRow;
import gotourl.owner.Owner;
import gotourl.store.embedded.record.FrameCondition;
import gotourl.store.embedded.record.Match;
import gotourl.store.embedded.record.TagTable;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A fake link source with in-memory segments. As in the journal, old versions of a link stay in
 * place, and the link's number points to its newest version. Each frame consists of random bytes,
 * the code and the target.
 */
public final class FrameSource implements LinkSource {

  private static final int SEGMENT_BYTES = 20_000;
  private static final int HEADER_BYTES = 256;

  private final Random random;
  private final List<MemorySegment> segments = new ArrayList<>();
  private final Map<Long, Long> positions = new HashMap<>();
  private final Map<Long, Integer> frameBytes = new HashMap<>();

  public final TreeMap<Long, Link> links = new TreeMap<>();
  private int used = SEGMENT_BYTES;

  /** The number of readable segments. For all later segments, {@code bytes} returns null. */
  public int readable = Integer.MAX_VALUE;

  /** Runs at the start of each call to {@link #bytes}, to simulate another thread. */
  public Runnable meanwhile = () -> {};

  /** How many links were decoded. */
  public int decoded;

  /** How many times the source was closed. */
  public int closed;

  public FrameSource(Random random) {
    this.random = random;
  }

  public void put(Link link) {
    byte[] text = texts(link);
    byte[] frame = new byte[5 + random.nextInt(20) + text.length];
    random.nextBytes(frame);
    System.arraycopy(text, 0, frame, frame.length - text.length, text.length);
    if (used + frame.length > SEGMENT_BYTES) {
      segments.add(MemorySegment.ofArray(new byte[SEGMENT_BYTES]));
      used = HEADER_BYTES;
    }
    MemorySegment.copy(frame, 0, segments.getLast(), ValueLayout.JAVA_BYTE, used, frame.length);
    long position = Position.of(segments.size() - 1, used);
    positions.put(link.number(), position);
    frameBytes.put(position, frame.length);

    links.put(link.number(), link);
    used += frame.length;
  }

  private static byte[] texts(Link link) {
    return (link.key().code() + link.target()).getBytes(StandardCharsets.UTF_8);
  }

  /** Moves all links to new segments and overwrites the old ones, as compaction does. */
  public void moveAll() {
    List<MemorySegment> before = List.copyOf(segments);
    used = SEGMENT_BYTES;
    List.copyOf(links.values()).forEach(this::put);
    before.forEach(segment -> segment.fill((byte) '-'));
  }

  public void remove(long number) {
    positions.remove(number);
    links.remove(number);
  }

  public int segments() {
    return segments.size();
  }

  @Override
  public TagTable tags() {
    return new TagTable();
  }

  @Override
  public long end() {
    return links.isEmpty() ? 0 : links.lastKey() + 1;
  }

  @Override
  public long ownerHash(Owner owner) {
    return owner.hashCode();
  }

  @Override
  public long skipUnused(long number) {
    return number;
  }

  @Override
  public IndexBlock block(long first) {
    IndexBlock.Builder block = new IndexBlock.Builder();
    block.reset();
    for (Link link : links.subMap(first, first + IndexBlock.ROWS).values()) {
      block.addRow((int) (link.number() - first), link.created().toEpochMilli(), 0);
      block.set(IndexBlock.Column.IS_TRASHED, link.settings().trashed());
      block.set(IndexBlock.Column.MAY_HAVE_ACCENTS, true);
    }
    return new IndexBlock(first, block.build().words());
  }

  @Override
  public long position(long number) {
    return positions.getOrDefault(number, NOWHERE);
  }

  @Override
  public @Nullable MemorySegment bytes(long first, long last) {
    meanwhile.run();
    int ordinal = Position.ordinal(first);
    if (ordinal >= readable) {
      return null;
    }
    long from = Position.offset(first);
    int bytes = frameBytes.getOrDefault(last, 0);
    return segments.get(ordinal).asSlice(from, Position.offset(last) + bytes - from);
  }

  @Override
  public boolean tryCopy(long number, ByteBuffer out) {
    Link link = links.get(number);
    if (link != null) {
      out.put(texts(link));
    }
    return link != null;
  }

  @Override
  public String text(long number, SearchRow.Text field) {
    throw new UnsupportedOperationException("no test visits the rows of this source");
  }

  @Override
  public Match match(long number, List<FrameCondition> conditions) {
    return links.containsKey(number) ? Match.MAYBE : Match.NO;
  }

  @Override
  public void close() {
    closed++;
  }

  @Override
  public @Nullable Link link(long number) {
    Link link = links.get(number);
    decoded++;
    return link;
  }
}
