package gotourl.replica;

import gotourl.crypto.Sha256;
import gotourl.io.AtomicFile;
import gotourl.io.EmptyDirectory;
import gotourl.journal.DirectoryLock;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Stores each object as a file. A lock on the directory makes conditional writes atomic. */
record DirectoryStorage(Path root) implements ObjectStorage {

  private static final Pattern OWN_FILE =
      Pattern.compile("LOCK|data|states|probe-.*|" + Replica.HEAD + ".*");

  /**
   * Checks the directory for a replica that is to be written, and creates it if it is missing. Its
   * parent must exist, because a missing parent is probably a volume that is not mounted.
   */
  void prepare() throws IOException {
    Path parent = root.getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      throw new IOException("the directory " + parent + " does not exist; create or mount it");
    }
    FileDisk.open(root).close();
    Optional<String> other =
        EmptyDirectory.firstOther(EmptyDirectory.names(root), OWN_FILE.asMatchPredicate());
    if (other.isPresent() && Files.notExists(root.resolve(Replica.HEAD))) {
      throw new IOException(
          "the directory is not a replica and contains other files, such as \""
              + other.get()
              + "\"; use a new or empty directory");
    }
  }

  @Override
  public Optional<Stored> get(String key) throws IOException {
    try (InputStream in = Files.newInputStream(root.resolve(key))) {
      byte[] content = in.readNBytes(MAX_BYTES);
      return Optional.of(
          new Stored(content, key.startsWith(Replica.DATA) ? key : version(content)));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  private static String version(byte[] content) {
    return HexFormat.of().formatHex(Sha256.of(content));
  }

  @Override
  public String version(String key) throws IOException {
    return get(key).map(Stored::version).orElse(ABSENT);
  }

  @Override
  public void put(String key, byte[] content) throws IOException {
    Path file = root.resolve(key);
    if (!Files.isDirectory(root)) {
      throw new IOException("the directory has disappeared; check that it is mounted");
    }
    try (FileDisk directory = FileDisk.open(file.resolveSibling(""));
        AtomicFile written = new AtomicFile(file, Journal.TEMPORARY_SUFFIX)) {
      written.write(content);
      written.channel().force(false);
      written.commit();
      directory.sync();
    }
  }

  @Override
  public Optional<String> putIf(String key, byte[] content, String version) throws IOException {
    try (DirectoryLock _ = DirectoryLock.acquire(root)) {
      if (!version(key).equals(version)) {
        return Optional.empty();
      }
      put(key, content);
      return Optional.of(version(content));
    }
  }

  @Override
  public Map<String, Long> list(String directory) throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(directory))) {
      files.forEach(file -> sizes.put(file.getFileName().toString(), file.toFile().length()));
    } catch (NoSuchFileException nothingWritten) {
      return Map.of();
    }
    return Map.copyOf(sizes);
  }

  @Override
  public void delete(String key) throws IOException {
    Files.deleteIfExists(root.resolve(key));
  }

  @Override
  public void close() {}
}
