package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.journal.Disk;
import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.ClickSnapshot.Part;
import gotourl.store.clicks.column.MappedFile;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.store.clicks.merge.ClickSorter;
import gotourl.store.clicks.merge.MergeInput;
import gotourl.store.clicks.merge.MonthFileWriter;
import gotourl.store.clicks.merge.SortedClicks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Collects any number of clicks in limited memory. Clicks that do not fit are spilled to temporary
 * files, which are deleted as soon as they are mapped. Not thread-safe.
 */
public final class ClickBuffer implements AutoCloseable {

  private final Disk temporary;
  private final long maxBytes;
  private final List<Part> spilled = new ArrayList<>();
  private RecentClicks recent = new RecentClicks(0);

  /** Creates a buffer that spills clicks to disk once they use more than {@code maxBytes}. */
  public ClickBuffer(Disk temporary, long maxBytes) {
    this.temporary = temporary;
    this.maxBytes = maxBytes;
  }

  public void addAll(List<Click> clicks) throws IOException {
    for (Click click : clicks) {
      if (recent.isFull()) {
        spill();
      }
      recent.add(click);
    }
    if (recent.bytes() > maxBytes) {
      spill();
    }
  }

  /** Returns whether clicks have been spilled or use more than half of the heap limit. */
  public boolean isHalfFull() {
    return !spilled.isEmpty() || recent.bytes() > maxBytes / 2;
  }

  private void spill() throws IOException {
    for (Map.Entry<MonthFileId, SortedClicks> each :
        ClickSorter.sortOnce(recent.view()).entrySet()) {
      MappedFile file = write(each.getKey(), each.getValue());
      file.retain();
      spilled.add(new Part(each.getKey(), false, 0, file, file.groups()));
    }
    recent = new RecentClicks(0);
  }

  private MappedFile write(MonthFileId fileId, ClickBlock clicks) throws IOException {
    String name = UUID.randomUUID() + ".parquet";
    Disk.Appender out = temporary.create(name);
    try (out) {
      ParquetWriter writer = new ParquetWriter(out::append, ClickColumn.SCHEMA);
      MonthFileWriter.writeDelta(
          writer, fileId, new MergeInput(clicks, false, new BitSet(), 0), new AbortCheck());
      writer.finish(Map.of());
      return MappedFile.open(temporary, name);
    } finally {
      temporary.delete(name);
    }
  }

  /** Returns the clicks so far. They can be read until the buffer is closed. */
  public ClickSnapshot snapshot() {
    return new ClickSnapshot(List.copyOf(spilled), List.of(recent.view()), () -> {});
  }

  @Override
  public void close() {
    spilled.forEach(part -> part.file().release());
    spilled.clear();
  }
}
