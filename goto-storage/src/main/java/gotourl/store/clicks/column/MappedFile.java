package gotourl.store.clicks.column;

import gotourl.journal.Disk;
import gotourl.parquet.ParquetFile;
import gotourl.parquet.RowGroup;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An open click file. It stays mapped while a {@link ClickSnapshot} uses it, even if the file has
 * been replaced on disk.
 */
public final class MappedFile {

  /**
   * Files smaller than this are left for the garbage collector to unmap, because explicitly closing
   * an arena briefly stalls every thread, including those that serve redirects.
   */
  private static final long CLOSED_BYTES = 1 << 20;

  private final String name;
  private final Arena arena;
  private final long bytes;
  private final ParquetFile file;
  private final List<StoredClicks> groups;

  /** The reference count. Guarded by {@code this}. */
  private int references;

  private volatile @Nullable MonthSummary summary;

  private MappedFile(
      String name, Arena arena, long bytes, ParquetFile file, List<StoredClicks> groups) {
    this.name = name;
    this.arena = arena;
    this.bytes = bytes;
    this.file = file;
    this.groups = groups;
  }

  /** Opens a click file. Throws if it is unreadable or is not a click file. */
  @SuppressWarnings("MustBeClosedChecker") // The last snapshot closes the arena.
  public static MappedFile open(Disk disk, String name) throws IOException {
    try (Disk.Reader reader = disk.open(name)) {
      return open(name, reader, reader.size() < CLOSED_BYTES ? Arena.ofAuto() : Arena.ofShared());
    }
  }

  private static MappedFile open(String name, Disk.Reader reader, Arena arena) throws IOException {
    try {
      MemorySegment file = reader.map(reader.size(), arena);
      ParquetFile read = ParquetFile.read(file, ClickColumn.SCHEMA, ClickColumn.VERSION_0.size());
      List<StoredClicks> groups = new ArrayList<>();
      AudienceMarks today = marks(read, ClickColumn.FIRST_TODAY);
      AudienceMarks onLink = marks(read, ClickColumn.FIRST_ON_LINK);
      long row = 0;
      for (RowGroup group : read.groups()) {
        int rows = group.rows();
        groups.add(StoredClicks.open(group, today.slice(row, rows), onLink.slice(row, rows)));
        row += rows;
      }
      return new MappedFile(name, arena, file.byteSize(), read, List.copyOf(groups));
    } catch (IOException e) {
      close(arena);
      throw new IOException(name + ": " + e.getMessage(), e);
    } catch (RuntimeException e) { // Damaged data can cause any runtime exception.
      close(arena);
      throw new IOException(name + " is damaged: " + e.getMessage(), e);
    }
  }

  private static AudienceMarks marks(ParquetFile file, ClickColumn column) {
    return AudienceMarks.parse(file.properties().getOrDefault(AudienceMarks.property(column), ""));
  }

  private static void close(Arena arena) {
    try {
      arena.close();
    } catch (UnsupportedOperationException e) {
      return; // An automatic arena is freed by the garbage collector.
    }
  }

  public String name() {
    return name;
  }

  /** Reads the whole file and returns whether all its checksums match. */
  public boolean isIntact() {
    return file.isIntact();
  }

  /** Verifies the whole file, closes it, and throws if it is damaged. */
  public void requireIntact() throws IOException {
    retain();
    try {
      if (!isIntact()) {
        throw new IOException(name + " is damaged");
      }
    } finally {
      release();
    }
  }

  /** Returns the size of the file and its summary. */
  public long bytes() {
    MonthSummary known = summary;
    return bytes + (known == null ? 0 : known.bytes());
  }

  public long checksum() {
    return file.checksum();
  }

  public @Nullable MonthSummary summary() {
    return summary;
  }

  /**
   * Maps a summary for as long as this file, and returns whether it is valid. The caller must have
   * retained this file.
   */
  public boolean tryOpenSummary(MonthFileId fileId, Disk.Reader reader, AbortCheck stop)
      throws IOException {
    if (reader.size() <= Integer.MAX_VALUE) {
      ByteBuffer mapped = reader.map(reader.size(), arena).asByteBuffer();
      summary = MonthSummary.read(fileId, checksum(), mapped, stop::check).orElse(null);
    }
    return summary != null;
  }

  public List<StoredClicks> groups() {
    return groups;
  }

  /** Returns a footer property, or an empty string if it is missing. */
  public String property(String property) {
    return file.properties().getOrDefault(property, "");
  }

  public synchronized void retain() {
    references++;
  }

  public synchronized void release() {
    references--;
    if (references == 0) {
      close(arena);
    }
  }
}
