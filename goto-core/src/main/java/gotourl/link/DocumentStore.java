package gotourl.link;

import gotourl.text.Utf16;
import java.util.NavigableMap;
import java.util.concurrent.CompletionStage;

/**
 * The storage interface for small texts that belong to no link, such as UTM templates. The store
 * does not interpret them. It is covered by {@code LinkStoreContract}.
 */
public interface DocumentStore {

  /** The maximum length of a document's name and body together, in UTF-16 units. */
  int MAX_DOCUMENT_CHARS = 8_192;

  /**
   * The maximum length of all documents other than webhooks and signatures. They are held in
   * memory, where they take about 5 MB.
   */
  int MAX_TOTAL_CHARS = 10 << 17;

  /**
   * The maximum length of all webhooks and signatures, which only admins save. It is enough for the
   * largest number of both, at their largest size.
   */
  int MAX_RESERVED_CHARS = 1 << 18;

  String WEBHOOK_PREFIX = "webhook/";
  String SIGNATURE_PREFIX = "yourls-signature/";

  /** The markers that releases up to 0.8.0 may have left. Nothing reads them. */
  String WITHHOLDING_PREFIX = "withholding/";

  /** Returns the bodies by name. Reads only memory and never blocks. */
  NavigableMap<String, String> all();

  /**
   * Creates or replaces a document.
   *
   * @throws IllegalArgumentException unless {@link #isValid} is true
   */
  CompletionStage<Outcome> put(String name, String body);

  /** Deletes a document if it exists. The deletion is durable in every sync mode. */
  CompletionStage<Outcome> delete(String name);

  /** Returns the documents whose names start with this prefix. */
  default NavigableMap<String, String> withPrefix(String prefix) {
    char last = prefix.charAt(prefix.length() - 1);
    String end = prefix.substring(0, prefix.length() - 1) + (char) (last + 1);
    return all().subMap(prefix, true, end, false);
  }

  /** Returns whether a document is an obsolete marker, which is never copied and takes no room. */
  static boolean isLocal(String name) {
    return name.startsWith(WITHHOLDING_PREFIX);
  }

  static boolean isValid(String name, String body) {
    return !name.isEmpty()
        && name.length() + body.length() <= MAX_DOCUMENT_CHARS
        && Utf16.isWellFormed(name)
        && Utf16.isWellFormed(body);
  }

  static void requireValid(String name, String body) {
    if (!isValid(name, body)) {
      throw new IllegalArgumentException("the document is unnamed, too long or malformed");
    }
  }

  /** Returns whether these documents stay within their total limit after a put. */
  static boolean hasRoom(NavigableMap<String, String> all, String name, String body) {
    return lengthAfter(all, name, body)
        <= (isReserved(name) ? MAX_RESERVED_CHARS : MAX_TOTAL_CHARS);
  }

  private static boolean isReserved(String name) {
    return name.startsWith(WEBHOOK_PREFIX) || name.startsWith(SIGNATURE_PREFIX);
  }

  /** Returns the length, after a put, of all documents that count towards the same limit. */
  static long lengthAfter(NavigableMap<String, String> all, String name, String body) {
    boolean isReserved = isReserved(name);
    long others =
        all.entrySet().stream()
            .filter(each -> isReserved(each.getKey()) == isReserved)
            .filter(each -> !each.getKey().equals(name) && !isLocal(each.getKey()))
            .mapToLong(each -> each.getKey().length() + each.getValue().length())
            .sum();
    return others + name.length() + body.length();
  }

  sealed interface Outcome permits Done, NoRoom, LinkStore.Unsaved {}

  record Done() implements Outcome {}

  /** The document would exceed a total limit. Nothing was changed. */
  record NoRoom() implements Outcome {}
}
