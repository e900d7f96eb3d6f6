package gotourl.store.cassandra.click;

import gotourl.click.Attribution;
import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.io.Varint;
import gotourl.store.cassandra.click.BlockStore.Summary;
import gotourl.store.clicks.query.Breakdowns;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Reads the exact statistics of one link on one UTC day. Numbers without a size are varints. A slot
 * is {@code quarter hour << 1 | bot}. Dimensions and IDs that are too large are left out.
 *
 * <pre>
 * counts      version | clicks | clicks per slot and {@link VisitorKind}
 *             | first visits per audience and quarter hour | dimension ...
 * dimension   name | bytes | (value | clicks of people | clicks of bots) ...
 * visitorIds  (slot u8 | visitor u32) per click with an ID
 * </pre>
 */
final class DaySummary {

  /** The version of the format and of the derived dimensions. */
  static final long VERSION = 1L << Integer.SIZE | Integer.toUnsignedLong(Attribution.version());

  static final int QUARTERS = (int) ClickTimes.QUARTERS_PER_DAY;
  static final List<VisitorKind> KINDS = List.of(VisitorKind.values());
  static final List<Audience> AUDIENCES = List.of(Audience.PEOPLE, Audience.BOTS, Audience.ALL);

  interface Counter {
    void add(long time, boolean isBot, VisitorKind kind, long clicks);
  }

  private final long day;
  private final long[] clicks = new long[2 * QUARTERS * KINDS.size()];
  private final long[] visitors = new long[AUDIENCES.size() * QUARTERS];
  private final Map<Dimension, ByteBuffer> values = new EnumMap<>(Dimension.class);
  private final byte[] visitorIds;

  DaySummary(long day, Summary stored) {
    this.day = day;
    this.visitorIds = stored.visitorIds();
    ByteBuffer in = ByteBuffer.wrap(stored.counts()).position(Varint.bytes(VERSION));
    var _ = Varint.read(in);
    Arrays.setAll(clicks, _ -> Varint.read(in));
    Arrays.setAll(visitors, _ -> Varint.read(in));
    while (in.hasRemaining()) {
      String name = Varint.readText(in);
      int bytes = Varint.readLength(in);
      Dimension.fromApiName(name).ifPresent(key -> values.put(key, in.slice().limit(bytes)));
      in.position(in.position() + bytes);
    }
  }

  /** Returns whether a summary has this server's version, and all the clicks of its day. */
  static boolean isCurrent(Summary stored, long clicks) {
    ByteBuffer in = ByteBuffer.wrap(stored.counts());
    return Varint.read(in) == VERSION && Varint.read(in) == clicks;
  }

  boolean has(Set<Dimension> dimensions) {
    return values.keySet().containsAll(dimensions);
  }

  boolean hasVisitorIds() {
    return visitorIds.length > 0 || Arrays.stream(visitors).sum() == 0;
  }

  private long time(int slot) {
    return (ClickTimes.firstQuarter(day) + slot / 2) * Click.QUARTER_HOUR;
  }

  void forEachCount(Counter counter) {
    for (int i = 0; i < clicks.length; i++) {
      int slot = i / KINDS.size();
      if (clicks[i] > 0) {
        counter.add(time(slot), slot % 2 == 1, KINDS.get(i % KINDS.size()), clicks[i]);
      }
    }
  }

  /** Returns how many visitors had their first click in each quarter hour. */
  long[] visitors(Audience audience) {
    int from = AUDIENCES.indexOf(audience) * QUARTERS;
    return Arrays.copyOfRange(visitors, from, from + QUARTERS);
  }

  void offerVisitorIds(Audience audience, RangeVisitors to) {
    for (ByteBuffer in = ByteBuffer.wrap(visitorIds); in.hasRemaining(); ) {
      int slot = Byte.toUnsignedInt(in.get());
      int visitor = in.getInt();
      if (audience.has(slot % 2 == 1)) {
        to.offer(time(slot), visitor);
      }
    }
  }

  void addValues(Audience audience, Breakdowns to) {
    for (Dimension dimension : to.pending()) {
      ByteBuffer in = Objects.requireNonNull(values.get(dimension)).duplicate();
      while (in.hasRemaining()) {
        String value = Varint.readText(in);
        long people = Varint.read(in);
        long bots = Varint.read(in);
        long selected = (audience.has(false) ? people : 0) + (audience.has(true) ? bots : 0);
        if (selected > 0) {
          to.add(dimension, value, selected);
        }
      }
    }
  }
}
