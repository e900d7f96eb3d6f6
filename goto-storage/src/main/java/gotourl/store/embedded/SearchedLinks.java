package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.journal.RawFrameReader;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

final class SearchedLinks implements LinkSource {

  private static final Logger LOG = System.getLogger(SearchedLinks.class.getName());

  private final NumberIndex numbers;
  private final OwnerIndex owners;
  private final BlockSummaries summaries;
  private final NumberedLinks links;
  private final RawFrameReader raw;
  private final LinkFrame frame = new LinkFrame();
  private final FrameFields fields = new FrameFields();
  private byte[] payload = {};

  SearchedLinks(
      NumberIndex numbers,
      OwnerIndex owners,
      BlockSummaries summaries,
      NumberedLinks links,
      RawFrameReader raw) {
    this.summaries = summaries;
    this.owners = owners;
    this.numbers = numbers;
    this.links = links;
    this.raw = raw;
  }

  @Override
  public TagTable tags() {
    return links.tags();
  }

  @Override
  public long end() {
    return numbers.end();
  }

  @Override
  public @Nullable Preselection preselection(LinkFilter filter) {
    boolean needsSeveralCodes =
        filter.has(LinkFilter.OtherCode.class) || filter.has(LinkFilter.WithSeveralCodes.class);
    return filter
        .owners()
        .map(owners::select)
        .orElse(needsSeveralCodes ? summaries.severalCodes() : null);
  }

  @Override
  public BitSet accented(long first, int count) {
    return summaries.accented(first, count);
  }

  @Override
  public void positions(long first, int count, long[] into) {
    for (int i = 0; i < count; i++) {
      long entry = numbers.get(first + i);
      into[i] = NumberEntry.isLink(entry) ? NumberEntry.position(entry) : NOWHERE;
    }
  }

  @Override
  public @Nullable MemorySegment bytes(long first, long last) {
    return raw.read(first, last);
  }

  @Override
  public boolean mayPass(long position, FrameFilter filter) {
    if (!raw.seek(position) || !LinkFrame.isLink(raw.kind())) {
      return true; // The frame is damaged or has moved. The verified read will handle it.
    }
    if (!filter.mayPass(raw.kind())) {
      return false;
    }
    try {
      return (!filter.hasTimeLimit() || filter.mayPass(raw.kind(), createdMillis()))
          && (!filter.isSelective() || test(filter) != Match.NO);
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame is damaged or now belongs to another link", e);
      return true;
    }
  }

  private long createdMillis() {
    return frame.createdMillis(
        raw.segment(), raw.kind(), raw.bytes(), raw.payloadAt(), raw.payloadEnd());
  }

  private Match test(FrameFilter filter) {
    int bytes = raw.payloadEnd() - raw.payloadAt();
    if (bytes > payload.length) {
      payload = new byte[2 * bytes];
    }
    raw.bytes().get(raw.payloadAt(), payload, 0, bytes);
    return filter.test(frame.of(raw.segment(), raw.kind(), payload, 0, bytes), fields, bytes);
  }

  @Override
  public Match match(long number, FrameFilter filter) {
    return links.match(number, filter);
  }

  @Override
  public @Nullable Link link(long number, FrameFilter filter) {
    return links.link(number, filter);
  }

  @Override
  public void close() {
    try {
      raw.close();
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "cannot close a segment after reading it", e);
    }
  }
}
