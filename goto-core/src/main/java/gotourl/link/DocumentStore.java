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

  /** The maximum length of all documents. They are held in memory, where they take about 4 MB. */
  int MAX_TOTAL_CHARS = 1 << 20;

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

  /** Returns whether these documents stay within {@link #MAX_TOTAL_CHARS} after a put. */
  static boolean hasRoom(NavigableMap<String, String> all, String name, String body) {
    long others =
        all.entrySet().stream()
            .filter(each -> !each.getKey().equals(name))
            .mapToLong(each -> each.getKey().length() + each.getValue().length())
            .sum();
    return others + name.length() + body.length() <= MAX_TOTAL_CHARS;
  }

  sealed interface Outcome permits Done, NoRoom, LinkStore.Unsaved {}

  record Done() implements Outcome {}

  /** The document would exceed {@link #MAX_TOTAL_CHARS}. Nothing was changed. */
  record NoRoom() implements Outcome {}
}
