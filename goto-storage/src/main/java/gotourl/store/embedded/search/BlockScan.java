package gotourl.store.embedded.search;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.TextFilter;
import gotourl.store.embedded.record.FrameCondition;
import gotourl.store.embedded.record.Match;
import gotourl.store.embedded.table.CodeStart;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.LinkSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the links of a block that pass a filter. Every list, count and ranking selects its links
 * here, in stages of increasing cost: the columns of the index, the search text, a test of one
 * frame, and the decoded link. The first stage decides most filters. Not thread-safe.
 */
final class BlockScan {
  private final LinkSource source;
  private final LinkFilter filter;
  private final BlockCondition indexed;
  private final BlockCondition inTexts;

  /** The conditions that the index cannot decide. */
  private final List<FrameCondition> unindexed = new ArrayList<>();

  /** Whether a frame can show that a link fails, so that it need not be decoded. */
  private final boolean testsKeys;

  private long linksRead;

  BlockScan(LinkSource source, LinkFilter filter) {
    this.source = source;
    this.filter = filter;
    TextConditions texts = new TextConditions(source);
    BlockCondition all = (_, _, _) -> {};
    BlockCondition allTexts = all;
    boolean hasKeyCondition = false;
    for (LinkFilter.Condition condition : cheapestFirst(filter)) {
      Optional<BlockCondition> known = BlockCondition.of(condition, source);
      if (known.isPresent()) {
        all = all.and(known.get());
      } else if (condition instanceof TextFilter text) {
        allTexts = allTexts.and(texts.of(text));
      } else {
        allTexts = texts.narrowing(condition).map(allTexts::and).orElse(allTexts);
        if (condition instanceof LinkFilter.WithPrefix(String prefix)) {
          all = all.and(BlockCondition.has(Column.CODE_START, CodeStart.matching(prefix)));
        }
        unindexed.add(FrameCondition.of(condition));
        hasKeyCondition |= condition instanceof LinkFilter.OnKey;
      }
    }
    this.indexed = all;
    this.inTexts = allTexts;
    this.testsKeys = hasKeyCondition;
  }

  /** Each condition is tested only on the links that those before it have left. */
  private static List<LinkFilter.Condition> cheapestFirst(LinkFilter filter) {
    return filter.conditions().stream()
        .distinct()
        .sorted(Comparator.comparingInt(BlockScan::cost))
        .toList();
  }

  private static int cost(LinkFilter.Condition condition) {
    return switch (condition) {
      case LinkFilter.OtherCode _, LinkFilter.WithSeveralCodes _ -> 0;
      case LinkFilter.WithNumber _ -> 2;
      default -> 1;
    };
  }

  /** Returns whether links are ruled out without being read, in microseconds per block. */
  boolean isIndexed() {
    return unindexed.isEmpty();
  }

  /** Returns the number of links whose frames had to be read one by one. */
  long linksRead() {
    return linksRead;
  }

  /**
   * Finds the links of a block that may pass. The result is valid until the next call.
   *
   * @param range removes the rows that the caller has no use for
   */
  Candidates candidates(long first, BiConsumer<IndexBlock, BitSet> range) {
    IndexBlock block = source.block(first);
    BitSet rows = block.rows(Column.IS_LINK);
    BitSet unsure = new BitSet(0);
    indexed.narrow(block, rows, unsure);
    range.accept(block, rows);
    inTexts.narrow(block, rows, unsure);
    return new Candidates(block, rows, unsure);
  }

  /** Returns the link with this number if it passes the filter. */
  @Nullable Link link(long number) {
    linksRead++;
    if (testsKeys && source.match(number, unindexed) == Match.NO) {
      return null;
    }
    Link link = source.link(number);
    return link != null && filter.passes(link) ? link : null;
  }

  /** The rows of a block that may pass the filter. */
  final class Candidates {
    final IndexBlock block;
    final BitSet rows;
    private final BitSet unsure;

    private Candidates(IndexBlock block, BitSet rows, BitSet unsure) {
      this.block = block;
      this.rows = rows;
      this.unsure = unsure;
    }

    /** Returns whether one of the rows passes, and reads its link only as far as necessary. */
    boolean passes(int row) {
      if (unsure.get(row)) {
        return link(block.number(row)) != null;
      }
      if (isIndexed()) {
        return true;
      }
      linksRead++;
      Match match = source.match(block.number(row), unindexed);
      return match == Match.YES || (match == Match.MAYBE && link(block.number(row)) != null);
    }

    int count() {
      BitSet undecided = (BitSet) rows.clone();
      if (isIndexed()) {
        undecided.and(unsure);
      }
      return rows.cardinality() - (int) undecided.stream().filter(row -> !passes(row)).count();
    }
  }
}
