package gotourl.click;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.stream.Stream;

/**
 * A click as recorded by an event loop, with the raw request headers. The reader reuses one
 * instance for all entries, so its fields are only valid until the next read. The bytes are
 * untrusted and must never be stored or logged. {@link Click} is the stored form.
 */
public final class RecordedClick {

  // The indexes of the fields. The optional fields come last, in the order of their tags.
  private static final int REFERRER = 0;
  private static final int USER_AGENT = 1;
  private static final int LANGUAGES = 2;
  private static final int ADDRESS = 3;
  private static final int OPTIONAL = 4;
  private static final int FIELDS = OPTIONAL + OptionalField.values().length;

  private static final Field MISSING = new Field();

  private final Field[] fields = Stream.generate(Field::new).limit(FIELDS).toArray(Field[]::new);

  /** The optional fields of this entry, with one bit for each tag. */
  private int tags;

  private long link;
  private long millis;
  private int target;

  @SuppressWarnings("ReferenceEquality") // Consecutive entries usually come from the same ring.
  void read(byte[] ring, int entry) {
    if (fields[0].bytes != ring) {
      for (Field field : fields) {
        field.bytes = ring;
      }
    }
    link = (long) ClickRing.LONG.get(ring, entry + ClickRing.LINK_AT);
    millis = (long) ClickRing.LONG.get(ring, entry + ClickRing.MILLIS_AT);
    target = (short) ClickRing.SHORT.get(ring, entry + ClickRing.TARGET_AT) & 0xffff;
    int at = entry + ClickRing.HEAD_BYTES;
    for (int i = 0; i < ClickRing.HEADERS; i++) {
      at = readField(i, at);
    }
    tags = 0;
    while (ring[at] != ClickRing.ADDRESS_TAG) {
      tags |= 1 << ring[at];
      at = readField(OPTIONAL + ring[at], at + Byte.BYTES);
    }
    readField(ADDRESS, at + Byte.BYTES);
  }

  /** Locates the field that starts at this offset, and returns its end. */
  private int readField(int index, int at) {
    Field field = fields[index];
    field.start = at + Short.BYTES;
    field.end = field.start + ((short) ClickRing.SHORT.get(field.bytes, at) & 0xffff);
    return field.end;
  }

  public long link() {
    return link;
  }

  public long millis() {
    return millis;
  }

  public int target() {
    return target;
  }

  public Field referrer() {
    return fields[REFERRER];
  }

  public Field userAgent() {
    return fields[USER_AGENT];
  }

  public Field languages() {
    return fields[LANGUAGES];
  }

  /** Returns the IP address as 4 or 16 bytes, or an empty field if it is unknown. */
  public Field address() {
    return fields[ADDRESS];
  }

  public boolean has(OptionalField field) {
    return (tags & 1 << field.tag()) != 0;
  }

  /** Returns an optional field, which is empty if this click does not have it. */
  public Field get(OptionalField field) {
    return has(field) ? fields[OPTIONAL + field.tag()] : MISSING;
  }

  /**
   * Returns the numbers of the link's domain and then of its tags, separated by spaces. The result
   * is empty if they were not recorded.
   */
  public String groups() {
    if (!has(OptionalField.GROUPS)) {
      return "";
    }
    Field field = get(OptionalField.GROUPS);
    int domain = (int) ClickRing.INT.get(field.bytes, field.start);
    int tagsAt = field.start + Integer.BYTES;
    return tagsAt == field.end
        ? Integer.toString(domain)
        : domain + " " + new String(field.bytes, tagsAt, field.end - tagsAt, ISO_8859_1);
  }

  public boolean hasOptedOut() {
    return has(OptionalField.OPTED_OUT);
  }

  /** A slice of the ring buffer. It is empty if the request did not have the field. */
  public static final class Field {
    private byte[] bytes = {};
    private int start;
    private int end;

    private Field() {}

    public byte[] bytes() {
      return bytes;
    }

    public int start() {
      return start;
    }

    public int end() {
      return end;
    }

    public int length() {
      return end - start;
    }

    public boolean isEmpty() {
      return start == end;
    }

    public String text() {
      return new String(bytes, start, end - start, ISO_8859_1);
    }

    @Override
    public String toString() {
      return "a field of " + length() + " bytes";
    }
  }

  /** The fields that only some entries of a {@link ClickRing} have. Longer values are truncated. */
  public enum OptionalField {
    /** The Sec-CH-UA header. Browsers list three or four brands, in about 100 bytes. */
    BRANDS(256),
    /** The Sec-CH-UA-Platform header. */
    PLATFORM(32),
    /** The Sec-CH-UA-Mobile header. */
    MOBILE(8),
    /** The ID of the rule that chose the target. */
    RULE(8),
    /** The country code that a trusted proxy reported. */
    COUNTRY(2),
    /** The undecoded query string of the request, which is limited like the request line. */
    QUERY(8 * 1024),
    /** The undecoded query string of the target, which is limited like the target. */
    TARGET_QUERY(8 * 1024),
    /** The undecoded path of an unknown code. One character can take nine bytes when escaped. */
    PATH(16 * Click.MAX_PATH_CHARS),
    /** The link's domain and tags, see {@link ClickRing#groups}. The limit fits 50 tags. */
    GROUPS(1024),
    /** A flag: the request had the {@link QrMarker}. */
    QR(0),
    /** A flag: the visitor has opted out of tracking. */
    OPTED_OUT(0);

    final int maxBytes;

    OptionalField(int maxBytes) {
      this.maxBytes = maxBytes;
    }

    @SuppressWarnings("EnumOrdinal") // The tag is only used in memory.
    int tag() {
      return ordinal();
    }
  }
}
