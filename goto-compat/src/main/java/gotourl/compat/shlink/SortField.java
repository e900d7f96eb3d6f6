package gotourl.compat.shlink;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.ClickStore.Count;
import gotourl.link.Link;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The fields by which short URLs can be sorted. */
enum SortField {
  DATE_CREATED("dateCreated"),
  SHORT_CODE("shortCode"),
  LONG_URL("longUrl"),
  TITLE("title"),
  VISITS("visits"),
  NON_BOT_VISITS("nonBotVisits");

  static final List<String> LABELS = Stream.of(values()).map(SortField::label).toList();

  /** Texts are compared by this many characters, which limits the size of a sort's files. */
  private static final int MAX_CHARS = 256;

  private final String label;

  SortField(String label) {
    this.label = label;
  }

  static SortField named(String label) {
    return values()[LABELS.indexOf(label)];
  }

  String label() {
    return label;
  }

  boolean needsVisits() {
    return this == VISITS || this == NON_BOT_VISITS;
  }

  /** Returns a key whose unsigned bytes sort like this field. */
  byte[] key(Link link, Count visits) {
    return switch (this) {
      case DATE_CREATED -> key(link.created().toEpochMilli());
      case SHORT_CODE -> key(link.key().code());
      case LONG_URL -> key(link.target());
      case TITLE -> key(link.metadata().title());
      case VISITS -> key(visits.total());
      case NON_BOT_VISITS -> key(visits.people());
    };
  }

  /** Returns a key that sorts like these signed numbers, of which the first matters most. */
  static byte[] key(long... numbers) {
    ByteBuffer key = ByteBuffer.allocate(numbers.length * Long.BYTES);
    for (long number : numbers) {
      key.putLong(number ^ Long.MIN_VALUE);
    }
    return key.array();
  }

  private static byte[] key(String text) {
    return text.substring(0, Math.min(text.length(), MAX_CHARS))
        .toLowerCase(Locale.ROOT)
        .getBytes(UTF_8);
  }
}
