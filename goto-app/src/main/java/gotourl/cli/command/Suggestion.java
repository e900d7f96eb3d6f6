package gotourl.cli.command;

import gotourl.text.EditDistance;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Suggests the closest command or flag for a mistyped word. */
final class Suggestion {

  private static final int MAX_EDITS = 2;

  /**
   * A word is allowed one edit for every three characters, so that short words do not match
   * unrelated ones.
   */
  private static final int CHARS_FOR_ONE_EDIT = 3;

  /** Maps command and flag names that other programs use to Goto's names. */
  private static final Map<String, String> SYNONYMS =
      Map.ofEntries(
          Map.entry("create", "add"),
          Map.entry("new", "add"),
          Map.entry("shorten", "add"),
          Map.entry("show", "get"),
          Map.entry("find", "list"),
          Map.entry("search", "list"),
          Map.entry("update", "edit"),
          Map.entry("start", "serve"),
          Map.entry("run", "serve"),
          Map.entry("port", "http"),
          Map.entry("listen", "http"),
          Map.entry("data", "file"),
          Map.entry("slug", "code"),
          Map.entry("alias", "code"),
          Map.entry("expires", "valid-until"));

  private Suggestion() {}

  /**
   * Suggests a replacement for a mistyped word. Tries a synonym first, then the known word with the
   * smallest edit distance, and finally the first known word that starts with the typed text.
   */
  static Optional<String> of(String word, Collection<String> known) {
    String synonym = SYNONYMS.get(word);
    if (synonym != null && known.contains(synonym)) {
      return Optional.of(synonym);
    }
    String nearest = null;
    int least = Math.clamp(word.length() / CHARS_FOR_ONE_EDIT, 1, MAX_EDITS) + 1;
    for (String candidate : known) {
      int distance = EditDistance.between(word, candidate);
      if (distance < least) {
        least = distance;
        nearest = candidate;
      }
    }
    return nearest == null
        ? known.stream().filter(each -> !word.isEmpty() && each.startsWith(word)).findFirst()
        : Optional.of(nearest);
  }
}
