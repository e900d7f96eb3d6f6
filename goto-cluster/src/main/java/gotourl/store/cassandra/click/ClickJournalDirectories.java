package gotourl.store.cassandra.click;

import gotourl.journal.Disk;
import gotourl.store.clicks.ClickDisk;
import gotourl.store.clicks.ClickDisks;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The click journals and other click directories of a server in a cluster.
 *
 * <pre>
 * clicks/unshared/JOURNAL/POSITION.clicks   see ClickJournal
 * clicks/unshared/JOURNAL/FIRST-LAST.batch  see UploadBatch
 * clicks/unshared/JOURNAL/POSITION.part     see JournalParts
 * clicks/temporary/                         clicks spilled to disk by a download
 * clicks/purges/                            purges that are not complete yet
 * </pre>
 */
final class ClickJournalDirectories implements ClickJournals {

  private static final String DIRECTORY = "unshared";

  private final Path data;
  private final Path directory;
  private final Map<UUID, Disk> disks = new ConcurrentHashMap<>();

  ClickJournalDirectories(Path data) {
    this.data = data;
    this.directory = data.resolve(ClickDisks.DIRECTORY).resolve(DIRECTORY);
  }

  @Override
  public Set<UUID> all() throws IOException {
    if (!Files.isDirectory(directory)) {
      return Set.of();
    }
    try (Stream<Path> journals = Files.list(directory)) {
      return journals
          .map(journal -> journal.getFileName().toString())
          .filter(name -> name.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
          .map(UUID::fromString)
          .collect(Collectors.toSet());
    }
  }

  private Path directory(UUID journal) {
    return directory.resolve(journal.toString());
  }

  @Override
  public Disk disk(UUID journal) {
    return disks.computeIfAbsent(journal, _ -> new ClickDisk(data, directory(journal), false));
  }

  @Override
  public Disk temporary() {
    return new ClickDisk(data, directory.resolveSibling("temporary"), false);
  }

  Disk purges() {
    return new ClickDisk(data, directory.resolveSibling("purges"), false);
  }

  @Override
  public void delete(UUID journal) throws IOException {
    disks.remove(journal);
    try {
      Files.deleteIfExists(directory(journal));
    } catch (DirectoryNotEmptyException _) {
      // The directory still contains a damaged file, which is kept for the operator.
    }
  }
}
