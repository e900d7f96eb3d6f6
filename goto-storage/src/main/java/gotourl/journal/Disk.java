package gotourl.journal;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A flat directory of files, through which the journal does all its file I/O. {@link FileDisk} is
 * the real implementation. Tests use an implementation that loses unsynced data.
 *
 * <p>A file name is durable only after {@link #sync()}, and a file's contents are durable only
 * after {@link Appender#sync()}.
 */
public interface Disk extends Closeable {

  /** Returns the names of all files, in no particular order. */
  List<String> list() throws IOException;

  /** Creates an empty file, or fails if the name already exists. */
  Appender create(String name) throws IOException;

  Reader open(String name) throws IOException;

  /** Renames a file atomically, replacing any existing file with the new name. */
  void rename(String from, String to) throws IOException;

  void delete(String name) throws IOException;

  /**
   * Creates a hard link to a file in another directory and syncs its content.
   *
   * @return false, without changing anything, if hard links between the directories are impossible
   */
  boolean link(Disk from, String name, String to) throws IOException;

  /**
   * Returns an identifier for a file, consisting of letters, digits and hyphens. The identifier
   * stays the same when the file is renamed, but differs for every copy of the file.
   */
  String identity(String name) throws IOException;

  /** Makes creations, renames and deletions durable. */
  void sync() throws IOException;

  @Override
  void close() throws IOException;

  /** An append-only file. After any exception, the only valid operation is closing it. */
  interface Appender extends Closeable {
    /** Writes all remaining bytes at the end of the file. */
    void append(ByteBuffer bytes) throws IOException;

    /** Makes everything appended so far durable. */
    void sync() throws IOException;
  }

  interface Reader extends Closeable {
    long size() throws IOException;

    /**
     * Fills {@code into} starting at {@code offset}, stopping early only at the end of the file.
     */
    void read(ByteBuffer into, long offset) throws IOException;

    /**
     * Maps the first bytes of the file read-only for the lifetime of {@code arena}, which may
     * outlive this reader. The file must not shrink below the mapped size.
     */
    MemorySegment map(long bytes, Arena arena) throws IOException;
  }
}
