package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.FirstClick;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes all properties of a click except for its link and time, for temporary files. Equal
 * properties have equal bytes, which only the same instance can decode. Not thread-safe.
 *
 * <p>Most strings recur in many clicks, so each property numbers its values until the memory for
 * them is used up. The flags say which values follow, and the others are 0 or empty.
 *
 * <pre>
 * properties  flags varint | visitor i32 | target varint | string ...
 * string      number varint     or     0 | length varint | UTF-8
 * </pre>
 */
final class ClickCodec {
  private static final int BOT = 1;
  private static final int QR = 2;
  private static final int FIRST_ON_LINK = 4;
  private static final int FIRST_TODAY = 8;
  private static final int HAS_VISITOR = 16;
  private static final int HAS_TARGET = 32;

  /** The flag of the first string. Each further string has the next bit. */
  private static final int HAS_STRING = 64;

  private static final int STRINGS = 14;
  private static final int NO_NUMBER = 0;

  /** The size limit of the properties if all strings have numbers. */
  private static final int MAX_NUMBERED_BYTES = (3 + STRINGS) * Varint.MAX_INT_BYTES;

  /** The heap overhead of a string with its number. */
  private static final int STRING_BYTES = 96;

  /** The values of one property. A value's number is its index plus one. */
  private record Dictionary(Map<String, Integer> numbers, List<String> values) {}

  private final Dictionary[] dictionaries = new Dictionary[STRINGS];
  private int freeBytes;
  private ByteBuffer out = ByteBuffer.allocate(MAX_NUMBERED_BYTES);

  /** Creates a codec that keeps about this many bytes of strings on the heap. */
  ClickCodec(int dictionaryBytes) {
    Arrays.setAll(dictionaries, _ -> new Dictionary(new HashMap<>(), new ArrayList<>()));
    freeBytes = dictionaryBytes;
  }

  @SuppressWarnings("ByteBufferBackingArray") // The buffer comes from allocate().
  byte[] encode(Click click) {
    String[] strings = {
      click.referrer(),
      click.referrerPage(),
      click.country(),
      click.language(),
      click.browser(),
      click.system(),
      click.device(),
      click.rule(),
      click.campaign().source(),
      click.campaign().medium(),
      click.campaign().name(),
      click.region(),
      click.city(),
      click.path()
    };
    int flags =
        (click.isBot() ? BOT : 0)
            | (click.isQr() ? QR : 0)
            | (click.first() == FirstClick.ON_LINK ? FIRST_ON_LINK : 0)
            | (click.first() == FirstClick.TODAY ? FIRST_TODAY : 0)
            | (click.visitor() != 0 ? HAS_VISITOR : 0)
            | (click.target() != 0 ? HAS_TARGET : 0);
    for (int i = 0; i < STRINGS; i++) {
      flags |= strings[i].isEmpty() ? 0 : HAS_STRING << i;
    }
    Varint.write(out.clear(), flags);
    if (click.visitor() != 0) {
      out.putInt(click.visitor());
    }
    if (click.target() != 0) {
      Varint.write(out, click.target());
    }
    for (int i = 0; i < STRINGS; i++) {
      if (!strings[i].isEmpty()) {
        write(dictionaries[i], strings[i]);
      }
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  Click decode(long link, Instant time, ByteBuffer in) {
    int flags = (int) Varint.read(in);
    return Click.at(link, time)
        .isBot((flags & BOT) != 0)
        .isQr((flags & QR) != 0)
        .first(FirstClick.of((flags & FIRST_ON_LINK) != 0, (flags & FIRST_TODAY) != 0))
        .visitor((flags & HAS_VISITOR) != 0 ? in.getInt() : 0)
        .target((flags & HAS_TARGET) != 0 ? (int) Varint.read(in) : 0)
        .referrer(read(0, flags, in))
        .referrerPage(read(1, flags, in))
        .country(read(2, flags, in))
        .language(read(3, flags, in))
        .browser(read(4, flags, in))
        .system(read(5, flags, in))
        .device(read(6, flags, in))
        .storedRule(read(7, flags, in))
        .campaign(new Campaign(read(8, flags, in), read(9, flags, in), read(10, flags, in)))
        .region(read(11, flags, in))
        .city(read(12, flags, in))
        .path(read(13, flags, in))
        .build();
  }

  private void write(Dictionary dictionary, String text) {
    int number = dictionary.numbers.getOrDefault(text, NO_NUMBER);
    if (number == NO_NUMBER && freeBytes > 0) {
      freeBytes -= STRING_BYTES + Character.BYTES * text.length();
      dictionary.values.add(text);
      number = dictionary.values.size();
      dictionary.numbers.put(text, number);
    }
    Varint.write(out, number);
    if (number == NO_NUMBER) {
      writeInFull(text.getBytes(UTF_8));
    }
  }

  private void writeInFull(byte[] text) {
    int bytes = text.length + MAX_NUMBERED_BYTES;
    if (out.remaining() < bytes) {
      out = ByteBuffer.allocate(out.position() + bytes).put(out.flip());
    }
    Varint.writeText(out, text);
  }

  private String read(int property, int flags, ByteBuffer in) {
    if ((flags & (HAS_STRING << property)) == 0) {
      return "";
    }
    int number = (int) Varint.read(in);
    return number == NO_NUMBER
        ? Varint.readText(in)
        : dictionaries[property].values.get(number - 1);
  }
}
