package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.SearchRow;
import gotourl.owner.Owner;
import gotourl.store.embedded.record.FrameCondition;
import gotourl.store.embedded.record.Match;
import gotourl.store.embedded.record.TagTable;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A fake link source that keeps its links in a map. */
public final class FrameSource implements LinkSource {

  public final TreeMap<Long, Link> links = new TreeMap<>();

  /** How many links were decoded. */
  public int decoded;

  /** Runs whenever a block of texts is read. */
  public Runnable meanwhile = () -> {};

  public void put(Link link) {
    links.put(link.number(), link);
  }

  public void remove(long number) {
    links.remove(number);
  }

  @Override
  public TagTable tags() {
    return new TagTable();
  }

  @Override
  public long end() {
    return links.isEmpty() ? 0 : links.lastKey() + 1;
  }

  @Override
  public long ownerHash(Owner owner) {
    return owner.hashCode();
  }

  @Override
  public long skipUnused(long number) {
    return number;
  }

  @Override
  public IndexBlock block(long first) {
    IndexBlock.Builder block = new IndexBlock.Builder();
    block.reset();
    for (Link link : links.subMap(first, first + IndexBlock.ROWS).values()) {
      block.addRow((int) (link.number() - first), link.created().toEpochMilli(), 0);
      block.set(IndexBlock.Column.IS_TRASHED, link.settings().trashed());
    }
    return new IndexBlock(first, block.build().words());
  }

  @Override
  public long position(long number) {
    return links.containsKey(number) ? number + 1 : NOWHERE;
  }

  @Override
  public TextBlock texts(long first) {
    meanwhile.run();
    BitSet all = new BitSet();
    all.set(0, IndexBlock.ROWS);
    TextBlock texts = new TextBlock();
    texts.fill(first, all, links::get, null);
    return texts;
  }

  @Override
  public String text(long number, SearchRow.Text field) {
    throw new UnsupportedOperationException("no test visits the rows of this source");
  }

  @Override
  public Match match(long number, List<FrameCondition> conditions) {
    return links.containsKey(number) ? Match.MAYBE : Match.NO;
  }

  @Override
  public @Nullable Link link(long number) {
    Link link = links.get(number);
    decoded++;
    return link;
  }
}
