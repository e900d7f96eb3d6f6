package gotourl.store.cassandra.click;

import gotourl.journal.Disk;
import java.io.IOException;
import java.util.Set;
import java.util.UUID;

/**
 * The click journals of a server in a cluster. Each journal is in a directory named after the
 * journal's ID. The server creates a new journal on every start, so that click positions never
 * collide, even if the data directory was copied.
 */
interface ClickJournals {

  Set<UUID> all() throws IOException;

  /** Returns a journal's directory, which is created when its first file is written. */
  Disk disk(UUID journal);

  /** Returns the directory for temporary files, which is created on first use. */
  Disk temporary();

  /** Deletes a journal's directory unless it still contains damaged files. */
  void delete(UUID journal) throws IOException;
}
