package gotourl.compat.shlink;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.ClickStore.Count;
import gotourl.link.SearchRow;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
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

  /**
   * Returns a key whose unsigned bytes sort like this field.
   *
   * @param needsRest tests the first byte of a text's key. If it fails, the key may end there,
   *     which saves converting the text.
   */
  byte[] key(SearchRow link, Count visits, IntPredicate needsRest) {
    return switch (this) {
      case DATE_CREATED -> key(link.createdMillis());
      case SHORT_CODE -> key(link.text(SearchRow.Text.CODE), needsRest);
      case LONG_URL -> key(link.text(SearchRow.Text.TARGET), needsRest);
      case TITLE -> key(link.text(SearchRow.Text.TITLE), needsRest);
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

  private static byte[] key(String text, IntPredicate needsRest) {
    if (!text.isEmpty() && text.charAt(0) <= Byte.MAX_VALUE) {
      byte first = (byte) Character.toLowerCase(text.charAt(0));
      if (!needsRest.test(first)) {
        return new byte[] {first};
      }
    }
    return text.substring(0, Math.min(text.length(), MAX_CHARS))
        .toLowerCase(Locale.ROOT)
        .getBytes(UTF_8);
  }
}
