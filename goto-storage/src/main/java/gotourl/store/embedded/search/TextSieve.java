package gotourl.store.embedded.search;

import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import gotourl.link.code.Accents;
import gotourl.store.embedded.record.AccentSearch;
import gotourl.store.embedded.record.TagTable;
import gotourl.store.embedded.table.IndexBlock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Excludes the frames whose bytes cannot match a text condition.
 *
 * <p>Only the first word needs a pass over all bytes, and each further word is looked for only in
 * the frames that are left. The words are reordered by how many frames they have just excluded, so
 * a common word next to a rare one costs almost nothing.
 *
 * <p>The index knows which frames may have accents. Only those are also searched with their accents
 * removed, so other links cost nothing extra. Not thread-safe.
 */
final class TextSieve {

  private static final Comparator<Term> RAREST_FIRST =
      Comparator.comparingDouble(term -> term.matchRate);

  private static final BlockCondition NO_ROWS = (_, rows, _) -> rows.clear();

  /** A frame may match if it may match all terms of any one alternative. */
  private final Term[][] alternatives;

  private final BitSet unmatched = new BitSet();
  private final BitSet matching = new BitSet();
  private BitSet accented = new BitSet(0);

  private TextSieve(Term[]... alternatives) {
    this.alternatives = alternatives;
  }

  static TextSieve of(TextFilter text, TagTable tags) {
    Stream<Term[]> words =
        text.alternatives().stream().map(terms -> terms(terms, text.coversOtherCodes(), tags));
    Stream<Term[]> urls = text.urlStart().stream().map(start -> terms(start));
    return new TextSieve(Stream.concat(words, urls).toArray(Term[][]::new));
  }

  private static Term[] terms(TextFilter.UrlStart start) {
    if (!start.code().isEmpty()) {
      return new Term[] {Term.of(SearchTerm.of(start.code()), false, NO_ROWS)};
    }
    BlockCondition ofDomain =
        BlockCondition.has(IndexBlock.Column.DOMAIN, domain -> domain == start.domain());
    return new Term[] {new Term(null, null, ofDomain)};
  }

  /** Returns a sieve for an ASCII prefix of a code, which may have "ı" for "i" or "ſ" for "s". */
  static TextSieve ofPrefix(String prefix) {
    String text = Accents.fold(prefix);
    TextPatterns literal = TextPatterns.of(new TextSearch(text));
    return new TextSieve(new Term[] {new Term(literal, new AccentSearch(text), NO_ROWS)});
  }

  /** Returns a sieve for a lowercase ASCII text that a matching frame contains literally. */
  static TextSieve ofLiteral(String text) {
    return new TextSieve(
        new Term[] {new Term(TextPatterns.of(new TextSearch(text)), null, NO_ROWS)});
  }

  /** Returns the longest term first, because it is likely to be the rarest. */
  private static Term[] terms(List<SearchTerm> terms, boolean coversOtherCodes, TagTable tags) {
    return terms.stream()
        .sorted(Comparator.comparingInt(term -> -term.text().length()))
        .map(term ->
            Term.of(term, coversOtherCodes, BlockCondition.hasTags(tags.numbers(term::isIn), 1)))
        .toArray(Term[]::new);
  }

  /** Prepares to search the frames of these rows. */
  void startBlock(IndexBlock block, BitSet rows) {
    accented = block.rows(IndexBlock.Column.MAY_HAVE_ACCENTS);
    for (Term[] terms : alternatives) {
      for (Term term : terms) {
        copy(rows, term.taggedRows);
        term.tagged.narrow(block, term.taggedRows, new BitSet(0));
      }
    }
  }

  /** Removes the frames that cannot match from {@code frames}. */
  void retainMatching(FrameRun run, BitSet frames) {
    copy(frames, unmatched);
    for (Term[] terms : alternatives) {
      copy(unmatched, matching);
      for (int i = 0; i < terms.length && !matching.isEmpty(); i++) {
        terms[i].retainMatching(run, accented, matching);
      }
      Arrays.sort(terms, RAREST_FIRST);
      unmatched.andNot(matching);
    }
    frames.andNot(unmatched);
  }

  private static void copy(BitSet from, BitSet to) {
    to.clear();
    to.or(from);
  }

  private static final class Term {

    /** The patterns, or null if only {@link #tagged} accepts frames. */
    private final @Nullable TextPatterns patterns;

    private final @Nullable AccentSearch unaccented;

    /** Accepts the links that match by the name of a tag or domain, which frames do not store. */
    private final BlockCondition tagged;

    private final BitSet taggedRows = new BitSet();

    private final BitSet containing = new BitSet();
    private final BitSet missing = new BitSet();

    /** The share of frames that matched most recently. It starts at 0, so every term is tried. */
    private double matchRate;

    /** Whether the required pattern has matched too many frames to be worth searching for first. */
    private boolean isNeededCommon;

    Term(
        @Nullable TextPatterns patterns, @Nullable AccentSearch unaccented, BlockCondition tagged) {
      this.unaccented = unaccented;
      this.patterns = patterns;
      this.tagged = tagged;
    }

    static Term of(SearchTerm term, boolean coversOtherCodes, BlockCondition tagged) {
      return new Term(
          TextPatterns.of(term, coversOtherCodes), new AccentSearch(term.unaccented()), tagged);
    }

    void retainMatching(FrameRun run, BitSet accented, BitSet frames) {
      int offered = frames.cardinality();
      containing.clear();
      if (patterns != null) {
        containing.or(frames);
        retainContaining(run, patterns);
      }
      copy(frames, missing);
      missing.andNot(containing);
      missing.andNot(taggedRows);
      if (unaccented != null) {
        run.removeContaining(unaccented, accented, missing);
      }
      frames.andNot(missing);
      matchRate = (double) frames.cardinality() / offered;
    }

    /** Keeps the frames that contain the required pattern and at least one of the others. */
    private void retainContaining(FrameRun run, TextPatterns patterns) {
      if (patterns.any().isEmpty()) {
        return;
      }
      TextSearch needed = patterns.needed();
      if (needed == null) {
        retainContainingAny(run, patterns);
      } else if (isNeededCommon) {
        retainContainingAny(run, patterns);
        retainContaining(run, needed);
      } else {
        retainContaining(run, needed);
        isNeededCommon = !run.areFew(containing);
        retainContainingAny(run, patterns);
      }
    }

    private void retainContaining(FrameRun run, TextSearch pattern) {
      copy(containing, missing);
      run.removeContaining(pattern, missing);
      containing.andNot(missing);
    }

    private void retainContainingAny(FrameRun run, TextPatterns patterns) {
      copy(containing, missing);
      for (int i = 0; i < patterns.any().size(); i++) {
        run.removeContaining(patterns.any().get(i), missing);
      }
      containing.andNot(missing);
    }
  }
}
