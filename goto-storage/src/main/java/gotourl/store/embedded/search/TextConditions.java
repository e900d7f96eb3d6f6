package gotourl.store.embedded.search;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.link.ExternalId;
import gotourl.link.LinkFilter;
import gotourl.link.SearchTerm;
import gotourl.link.SearchText;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.LinkSource;
import gotourl.store.embedded.table.TextBlock;
import gotourl.text.Ascii;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tests the conditions of one scan on {@link TextBlock}s. Not thread-safe. */
final class TextConditions {

  /** Decoding fewer links than this is faster than reading the texts of their block. */
  static final int MIN_ROWS = 16;

  /** Searching a row on its own costs about as much as searching this many in one pass. */
  private static final int ROWS_PER_SINGLE_SEARCH = 4;

  private static final BlockCondition NO_ROWS = (_, rows, _) -> rows.clear();

  private final LinkSource source;

  /** The texts of {@link #current}, which all conditions share. */
  private @Nullable TextBlock texts;

  private @Nullable IndexBlock current;

  TextConditions(LinkSource source) {
    this.source = source;
  }

  /** Returns the equivalent of a search. The longest word comes first, as the likely rarest. */
  BlockCondition of(TextFilter text) {
    BlockCondition any = NO_ROWS;
    for (List<SearchTerm> terms : text.alternatives()) {
      any =
          any.or(
              terms.stream()
                  .sorted(Comparator.comparingInt(term -> -term.text().length()))
                  .map(this::of)
                  .reduce(BlockCondition::and)
                  .orElseThrow());
    }
    if (text.urlStart().isPresent()) {
      any = any.or(of(text.urlStart().get()));
    }
    if (!text.resolved().isEmpty()) {
      any = any.or(BlockCondition.hasNumber(text.resolved()::containsKey));
    }
    return any;
  }

  private BlockCondition of(SearchTerm term) {
    BlockCondition any = BlockCondition.hasTags(source.tags().numbers(term::isIn), 1);
    any = any.or(contains(TextSearch.of(term.unaccented())));
    for (String form : term.otherForms()) {
      any = any.or(contains(TextSearch.of(form)).and(BlockCondition.unknown()));
    }
    for (String code : term.codes()) {
      any =
          any.or(contains(TextSearch.ofWhole(SearchText.fold(code))).and(BlockCondition.unknown()));
    }
    return any;
  }

  private BlockCondition of(TextFilter.UrlStart start) {
    BlockCondition ofDomain = BlockCondition.has(Column.DOMAIN, domain -> domain == start.domain());
    return start.code().isEmpty()
        ? ofDomain
        : ofDomain.and(startsWith(start.code())).and(BlockCondition.unknown());
  }

  /** Returns a test that all links which meet a condition pass, and few others. */
  Optional<BlockCondition> narrowing(LinkFilter.Condition condition) {
    return Optional.ofNullable(
        switch (condition) {
          case TargetHostFilter host -> contains(TextSearch.of(host.text()));
          case ExternalId.Prefix(String parts) -> startsWith(parts);
          case LinkFilter.WithPrefix(String prefix)
              when prefix.length() > 1 && Ascii.isAscii(prefix) ->
              startsWith(prefix);
          default -> null;
        });
  }

  private BlockCondition startsWith(String start) {
    return contains(TextSearch.ofStart(SearchText.fold(start)));
  }

  private BlockCondition contains(TextSearch text) {
    return (block, rows, unsure) -> {
      if (texts == null || block != current) {
        if (rows.cardinality() < MIN_ROWS) {
          unsure.or(rows);
          return;
        }
        texts = source.texts(block.number(0));
        current = block;
      }
      retainContaining(text, texts, rows, unsure);
    };
  }

  /** Only the link can decide a match in the extras, and a row that is too long to be stored. */
  private static void retainContaining(
      TextSearch text, TextBlock texts, BitSet rows, BitSet unsure) {
    MemorySegment bytes = texts.bytes();
    boolean areFew = rows.cardinality() < ROWS / ROWS_PER_SINGLE_SEARCH;
    BitSet kept = new BitSet(ROWS);
    long match = TextSearch.NOT_FOUND;
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      int start = texts.start(row);
      int end = texts.start(row + 1);
      if (match < start) {
        match = text.find(bytes, start, areFew ? end : bytes.byteSize());
        match = match == TextSearch.NOT_FOUND && !areFew ? Long.MAX_VALUE : match;
      }
      if (start == end || (match >= start && match < end)) {
        kept.set(row);
        if (start == end || match >= texts.extrasStart(row)) {
          unsure.set(row);
        }
      }
    }
    rows.and(kept);
  }
}
