package gotourl.journal;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** The files of a store outside the journal that belong in every backup, standby and replica. */
public interface StoreFiles {

  /**
   * Lists everything that was durable when the call began, in the order in which it must appear in
   * a copy. It takes no lock, and works while a server writes.
   *
   * @throws NoSuchFileException if a file was replaced meanwhile, so that the call must be repeated
   */
  List<BackupFile> list() throws IOException;

  /** Returns the paths of the store's directories, each with a trailing slash. */
  List<String> directories();

  /** Returns whether a {@link FileMirror} deletes this file once it is no longer listed. */
  boolean expires(String directory, String name);

  /** Returns whether a server derives this file from others, so that a copy must not keep it. */
  default boolean isCache(String name) {
    return false;
  }

  /** Reports that a file cannot be read. The copy continues without it unless this throws. */
  default void skip(BackupFile file, IOException failure) throws IOException {
    throw failure;
  }
}
