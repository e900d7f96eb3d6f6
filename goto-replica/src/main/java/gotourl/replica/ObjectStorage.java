package gotourl.replica;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The place that holds a replica: a prefix in a bucket, or a directory. An object appears
 * atomically, and is durable once it has been written. Thread-safe.
 */
interface ObjectStorage extends AutoCloseable {

  /** The version of an object that does not exist. */
  String ABSENT = "";

  /** The limit on the bytes that are read from an object. Goto writes much smaller ones. */
  int MAX_BYTES = 16 << 20;

  /** An object with its version, which differs for other content. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Stored(byte[] content, String version) {}

  Optional<Stored> get(String key) throws IOException;

  String version(String key) throws IOException;

  void put(String key, byte[] content) throws IOException;

  /**
   * Writes an object only if it has this version, and returns its new version. An empty result or
   * an exception does not prove that nothing was written, because a request may have been repeated.
   */
  Optional<String> putIf(String key, byte[] content, String version) throws IOException;

  /**
   * Returns the sizes of the objects below a key that ends with a slash, by the rest of their keys.
   * An archived object has the size 0, because none of it can be read.
   */
  Map<String, Long> list(String directory) throws IOException;

  /** Deletes an object if it exists. */
  void delete(String key) throws IOException;

  @Override
  void close();
}
