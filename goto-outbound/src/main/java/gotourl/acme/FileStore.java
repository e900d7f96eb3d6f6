package gotourl.acme;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Stores small text files durably. The files are readable only by the server's operating system
 * user, and several servers can share them.
 */
public interface FileStore {

  /** Returns whether the file holds a domain's certificate and private key. */
  static boolean isCertificate(String name) {
    return name.endsWith(CertificateStore.SUFFIX) && !name.equals(AccountKey.FILE);
  }

  List<String> names() throws IOException;

  /** Reads a file, or returns empty if it does not exist. */
  Optional<String> read(String name) throws IOException;

  /** Writes a file durably and atomically. A crash leaves either the old or the new content. */
  void write(String name, String text) throws IOException;

  void delete(String name) throws IOException;

  /** Returns a number that changes whenever another server has changed a file. */
  default long revision() {
    return 0;
  }

  /**
   * Tries to acquire the cluster-wide lock for ordering certificates, and returns whether it
   * succeeded.
   */
  default boolean tryLock() {
    return true;
  }

  default void unlock() {}
}
