package gotourl.link.service;

import gotourl.link.code.Accents;
import gotourl.text.EditDistance;
import java.util.List;
import java.util.Locale;

/** Rates how well short codes match a path that a user has typed, ignoring case and accents. */
final class CodeSimilarity {

  /** The kinds of matches, best first. */
  enum Match {
    /** The code is the path, or its first segments. */
    SAME,
    /** The code starts with the path. */
    COMPLETION,
    ONE_TYPO,
    TWO_TYPOS,
    /** The code contains the path's first segment, or the path starts with the code. */
    PART,
    NONE
  }

  /** A text needs this many characters per typo, so that short codes do not match everything. */
  private static final int CHARS_PER_TYPO = 3;

  private static final int MIN_PART_LENGTH = 3;

  /** Longer texts are not checked for typos, because that takes quadratic time. */
  private static final int MAX_TYPO_LENGTH = 40;

  private final List<String> segments;
  private final String path;

  CodeSimilarity(List<String> segments) {
    this.segments = segments.stream().map(CodeSimilarity::fold).toList();
    this.path = String.join("/", this.segments);
  }

  /** Returns the number of segments in a code. */
  private static int depth(String code) {
    return 1 + (int) code.chars().filter(c -> c == '/').count();
  }

  Match of(String shortCode) {
    String code = fold(shortCode);
    // Further segments may be the path that the link forwards, so they are not compared.
    String head = String.join("/", segments.subList(0, Math.min(depth(code), segments.size())));
    if (code.equals(head)) {
      return Match.SAME;
    }
    if (code.startsWith(path)) {
      return Match.COMPLETION;
    }
    int allowed = head.length() > MAX_TYPO_LENGTH ? 0 : Math.min(head.length() / CHARS_PER_TYPO, 2);
    if (allowed > 0 && Math.abs(code.length() - head.length()) <= allowed) {
      int typos = EditDistance.between(head, code);
      if (typos <= allowed) {
        return typos == 1 ? Match.ONE_TYPO : Match.TWO_TYPOS;
      }
    }
    String first = segments.getFirst();
    boolean isPart =
        (first.length() >= MIN_PART_LENGTH && code.contains(first))
            || (code.length() >= MIN_PART_LENGTH && path.startsWith(code));
    return isPart ? Match.PART : Match.NONE;
  }

  private static String fold(String text) {
    return Accents.fold(text.toLowerCase(Locale.ROOT));
  }
}
