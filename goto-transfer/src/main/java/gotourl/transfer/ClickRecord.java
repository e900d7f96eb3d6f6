package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.FirstClick;
import gotourl.io.ExternalSort;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;

/**
 * Encodes and decodes imported clicks for {@link ExternalSort}. After sorting, the records of a
 * link are adjacent: first the holder records, which identify the link on this server, and then its
 * clicks in time order.
 *
 * <pre>
 * name    owner i64 | code | 0     the {@link Name}
 * holder  name | 0 | link i64      the link's number, {@link #TAKEN} or {@link #DELETED}
 * click   name | 1 | second i64 | row i64 | past visit u8 | the other properties
 * </pre>
 */
final class ClickRecord {

  /** Marks a code that a different link uses on this server. It sorts after all link numbers. */
  static final long TAKEN = Long.MAX_VALUE;

  /** Marks a code whose row was skipped, because a user has deleted its link. */
  static final long DELETED = TAKEN - 1;

  private static final int HOLDER = 0;
  private static final int CLICK = 1;

  /**
   * Identifies a link in the source. An empty code stands for orphan clicks, which have no link.
   *
   * @param owner the domain number, or the pseudo link number of the orphan clicks
   * @param code the short code, as returned by {@link gotourl.link.code.LinkKey#code}
   */
  record Name(long owner, String code) {

    boolean isOrphan() {
      return code.isEmpty();
    }
  }

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final DataOutputStream out = new DataOutputStream(bytes);

  private void begin(Name name, int kind) throws IOException {
    bytes.reset();
    out.writeLong(name.owner);
    out.write(name.code.getBytes(UTF_8));
    out.writeByte(0);
    out.writeByte(kind);
  }

  byte[] holder(Name name, long link) throws IOException {
    begin(name, HOLDER);
    out.writeLong(link);
    return bytes.toByteArray();
  }

  byte[] click(Name name, Click click, long row, boolean isPastVisit) throws IOException {
    begin(name, CLICK);
    out.writeLong(click.time().getEpochSecond());
    out.writeLong(row);
    out.writeBoolean(isPastVisit);
    writeProperties(click, out);
    return bytes.toByteArray();
  }

  /** Writes all properties of a click except for its link and time. */
  static void writeProperties(Click click, DataOutputStream out) throws IOException {
    out.writeShort(click.target());
    out.writeBoolean(click.isBot());
    out.writeInt(click.visitor());
    out.writeUTF(click.referrer());
    out.writeUTF(click.referrerPage());
    out.writeUTF(click.country());
    out.writeUTF(click.language());
    out.writeUTF(click.browser());
    out.writeUTF(click.system());
    out.writeUTF(click.device());
    out.writeUTF(click.rule());
    out.writeUTF(click.campaign().source());
    out.writeUTF(click.campaign().medium());
    out.writeUTF(click.campaign().name());
    out.writeBoolean(click.isQr());
    out.writeUTF(click.region());
    out.writeUTF(click.city());
    out.writeUTF(click.path());
    out.writeBoolean(click.first() == FirstClick.ON_LINK);
    out.writeBoolean(click.first() == FirstClick.TODAY);
  }

  static Click readProperties(long link, Instant time, DataInputStream in) throws IOException {
    return Click.at(link, time)
        .target(in.readUnsignedShort())
        .isBot(in.readBoolean())
        .visitor(in.readInt())
        .referrer(in.readUTF())
        .referrerPage(in.readUTF())
        .country(in.readUTF())
        .language(in.readUTF())
        .browser(in.readUTF())
        .system(in.readUTF())
        .device(in.readUTF())
        .storedRule(in.readUTF())
        .campaign(new Campaign(in.readUTF(), in.readUTF(), in.readUTF()))
        .isQr(in.readBoolean())
        .region(in.readUTF())
        .city(in.readUTF())
        .path(in.readUTF())
        .first(FirstClick.of(in.readBoolean(), in.readBoolean()))
        .build();
  }

  private static int nameEnd(byte[] record) {
    int end = Long.BYTES;
    while (record[end] != 0) {
      end++;
    }
    return end;
  }

  static Name name(byte[] record) throws IOException {
    int end = nameEnd(record);
    return new Name(
        new DataInputStream(new ByteArrayInputStream(record)).readLong(),
        new String(record, Long.BYTES, end - Long.BYTES, UTF_8));
  }

  static boolean haveSameLink(byte[] one, byte[] other) {
    int end = nameEnd(one) + 1;
    return other.length >= end && Arrays.equals(one, 0, end, other, 0, end);
  }

  static boolean isClick(byte[] record) {
    return record[nameEnd(record) + 1] == CLICK;
  }

  private static DataInputStream content(byte[] record) {
    int from = nameEnd(record) + 2;
    return new DataInputStream(new ByteArrayInputStream(record, from, record.length - from));
  }

  static long link(byte[] holder) throws IOException {
    return content(holder).readLong();
  }

  static long row(byte[] click) throws IOException {
    DataInputStream in = content(click);
    var _ = in.readLong();
    return in.readLong();
  }

  static boolean isPastVisit(byte[] click) throws IOException {
    DataInputStream in = content(click);
    in.skipNBytes(2 * Long.BYTES);
    return in.readBoolean();
  }

  static Click read(byte[] click, long link) throws IOException {
    DataInputStream in = content(click);
    Instant time = Instant.ofEpochSecond(in.readLong());
    in.skipNBytes(Long.BYTES + 1);
    return readProperties(link, time, in);
  }
}
