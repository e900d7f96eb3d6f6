package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.FirstClick;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes all properties of a click except for its link and time, for temporary files. Equal
 * properties have equal bytes, which only the same instance can decode. Not thread-safe.
 *
 * <p>Most strings recur in many clicks, so each is replaced by its slot in a hash table. A slot
 * keeps its first string. If it is taken, or the table is full, the string is written out.
 *
 * <pre>
 * properties  target u16 | flags u8 | visitor i32 | string ...
 * string      slot u16     or     0xffff | length varint | UTF-8
 * </pre>
 */
final class ClickCodec {
  private static final int BOT = 1;
  private static final int QR = 2;
  private static final int FIRST_ON_LINK = 4;
  private static final int FIRST_TODAY = 8;

  private static final char NO_SLOT = 0xffff;

  /** The size of the properties if all strings have slots. */
  private static final int MIN_BYTES = 7 + 14 * Character.BYTES;

  /** The heap that is allowed for each slot. It suffices for a typical host and path. */
  private static final int SLOT_BYTES = 64;

  /** The heap overhead of a string. */
  private static final int STRING_BYTES = 48;

  private final @Nullable String[] slots;
  private int freeBytes;
  private ByteBuffer out = ByteBuffer.allocate(MIN_BYTES);

  /** The number of slots must be a power of two, up to 32,768. One slot holds the empty string. */
  ClickCodec(int slotCount) {
    slots = new String[slotCount];
    slots[0] = "";
    freeBytes = SLOT_BYTES * slotCount;
  }

  @SuppressWarnings("ByteBufferBackingArray") // The buffer comes from allocate().
  byte[] encode(Click click) {
    int flags =
        (click.isBot() ? BOT : 0)
            | (click.isQr() ? QR : 0)
            | (click.first() == FirstClick.ON_LINK ? FIRST_ON_LINK : 0)
            | (click.first() == FirstClick.TODAY ? FIRST_TODAY : 0);
    out.clear().putChar((char) click.target()).put((byte) flags).putInt(click.visitor());
    write(click.referrer());
    write(click.referrerPage());
    write(click.country());
    write(click.language());
    write(click.browser());
    write(click.system());
    write(click.device());
    write(click.rule());
    write(click.campaign().source());
    write(click.campaign().medium());
    write(click.campaign().name());
    write(click.region());
    write(click.city());
    write(click.path());
    return Arrays.copyOf(out.array(), out.position());
  }

  Click decode(long link, Instant time, ByteBuffer in) {
    int target = in.getChar();
    int flags = in.get();
    return Click.at(link, time)
        .target(target)
        .isBot((flags & BOT) != 0)
        .isQr((flags & QR) != 0)
        .first(FirstClick.of((flags & FIRST_ON_LINK) != 0, (flags & FIRST_TODAY) != 0))
        .visitor(in.getInt())
        .referrer(read(in))
        .referrerPage(read(in))
        .country(read(in))
        .language(read(in))
        .browser(read(in))
        .system(read(in))
        .device(read(in))
        .storedRule(read(in))
        .campaign(new Campaign(read(in), read(in), read(in)))
        .region(read(in))
        .city(read(in))
        .path(read(in))
        .build();
  }

  private void write(String text) {
    int slot = text.hashCode() & (slots.length - 1);
    if (slots[slot] == null && freeBytes > 0) {
      slots[slot] = text;
      freeBytes -= STRING_BYTES + Character.BYTES * text.length();
    }
    if (text.equals(slots[slot])) {
      out.putChar((char) slot);
    } else {
      writeInFull(text.getBytes(UTF_8));
    }
  }

  private void writeInFull(byte[] text) {
    int bytes = Varint.MAX_INT_BYTES + text.length + MIN_BYTES;
    if (out.remaining() < bytes) {
      out = ByteBuffer.allocate(out.position() + bytes).put(out.flip());
    }
    Varint.writeText(out.putChar(NO_SLOT), text);
  }

  private String read(ByteBuffer in) {
    char slot = in.getChar();
    return slot == NO_SLOT ? Varint.readText(in) : requireNonNull(slots[slot]);
  }
}
