package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.http.message.BrowserSignals;
import gotourl.http.proxy.Peer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kinds of request headers that the fast path tells apart. */
@SuppressWarnings("ImmutableEnumChecker") // The lists of names are immutable.
enum FastPathHeader {
  HOST("host"),
  REFERRER("referer"),
  USER_AGENT("user-agent"),
  LANGUAGES("accept-language"),
  BRANDS(BrowserSignals.BRANDS),
  PLATFORM(BrowserSignals.PLATFORM),
  MOBILE(BrowserSignals.MOBILE),
  FORWARDED_FOR(Peer.FORWARDED_FOR),
  CONNECTION("connection"),
  /** A header that may mark a prefetch or a tracking opt-out. */
  SIGNAL(BrowserSignals.HEADERS.toArray(CharSequence[]::new)),
  /** A header that announces a body. Netty reads one after a 2010 WebSocket draft's key. */
  BODY("content-length", "transfer-encoding", "expect", "sec-websocket-key1"),
  /** Any other header. Upgrade and TE have no effect unless the Connection header lists them. */
  OTHER;

  /** A hash table with linear probing. It is sparse, so that most other names hit an empty slot. */
  private static final @Nullable Name[] TABLE = new Name[256];

  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

  /** A name in lowercase, with eight bytes in each word. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record Name(FastPathHeader header, int length, long[] words) {
    boolean matches(byte[] bytes, int start, int end) {
      boolean isSame = end - start == length;
      for (int i = 0; isSame && i < words.length; i++) {
        isSame = words[i] == AsciiWords.lowercase(bytes, start + i * Long.BYTES, end);
      }
      return isSame;
    }
  }

  static {
    for (FastPathHeader header : values()) {
      header.names.forEach(name -> add(header, name.toString()));
    }
  }

  private final List<CharSequence> names;

  FastPathHeader(CharSequence... names) {
    this.names = List.of(names);
  }

  private static void add(FastPathHeader header, String name) {
    int length = name.length();
    byte[] bytes = Arrays.copyOf(name.getBytes(US_ASCII), length + Long.BYTES);
    long[] words = new long[Math.ceilDiv(length, Long.BYTES)];
    Arrays.setAll(words, i -> AsciiWords.lowercase(bytes, i * Long.BYTES, length));
    int slot = slot(bytes, 0, length);
    while (TABLE[slot] != null) {
      slot = next(slot);
    }
    TABLE[slot] = new Name(header, length, words);
  }

  /**
   * Classifies a header name, which must be a valid token in a padded array ({@link AsciiWords}).
   */
  static FastPathHeader of(byte[] bytes, int start, int end) {
    for (int slot = slot(bytes, start, end); ; slot = next(slot)) {
      Name name = TABLE[slot];
      if (name == null) {
        return OTHER;
      }
      if (name.matches(bytes, start, end)) {
        return name.header;
      }
    }
  }

  private static int slot(byte[] bytes, int start, int end) {
    long key = AsciiWords.lowercase(bytes, start, end) + (end - start);
    return (int) ((key * GOLDEN_RATIO) >>> (Long.SIZE - Byte.SIZE));
  }

  private static int next(int slot) {
    return (slot + 1) % TABLE.length;
  }

  @SuppressWarnings("EnumOrdinal") // The index is only used in memory.
  int index() {
    return ordinal();
  }
}
