package gotourl.journal;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Overlays a writable directory on a read-only directory. Opening a journal rewrites its last
 * segment, so the overlay allows a journal to be opened without changing any file in the lower
 * directory.
 *
 * <p>The lower directory is listed when this object is created. Files added to it later are not
 * visible.
 */
public final class OverlayDisk implements Disk {

  private final Disk below;
  private final Disk above;

  /**
   * Maps the visible name of each lower file to its name in the lower directory. These names never
   * collide with files in the upper directory.
   */
  private final Map<String, String> visible = new ConcurrentHashMap<>();

  /**
   * Creates an overlay. Closing the overlay closes both directories.
   *
   * @param above an empty directory that receives all changes
   * @param isVisible selects the visible files of the lower directory by name
   */
  OverlayDisk(Disk below, Disk above, Predicate<String> isVisible) throws IOException {
    this.below = below;
    this.above = above;
    below.list().stream().filter(isVisible).forEach(name -> visible.put(name, name));
  }

  /** Exposes the journal in {@code below}, hiding all other files, such as the backup record. */
  public static OverlayDisk ofJournal(Disk below, Disk above) throws IOException {
    Set<String> others = Set.of(Manifest.NAME, IncompleteMarker.FILE);
    return new OverlayDisk(below, above, name -> Journal.isSegment(name) || others.contains(name));
  }

  @Override
  public List<String> list() throws IOException {
    List<String> names = new ArrayList<>(above.list());
    names.addAll(visible.keySet());
    return names;
  }

  @Override
  public Appender create(String name) throws IOException {
    if (visible.containsKey(name)) {
      throw new FileAlreadyExistsException(name);
    }
    return above.create(name);
  }

  @Override
  public Reader open(String name) throws IOException {
    String lowerName = visible.get(name);
    return lowerName == null ? above.open(name) : below.open(lowerName);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    String lowerName = visible.remove(from);
    if (lowerName == null) {
      above.rename(from, to);
      visible.remove(to);
    } else {
      if (above.list().contains(to)) {
        above.delete(to);
      }
      visible.put(to, lowerName);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    if (visible.remove(name) == null) {
      above.delete(name);
    }
  }

  @Override
  public boolean link(Disk from, String name, String to) {
    return false;
  }

  @Override
  public String identity(String name) throws IOException {
    String lowerName = visible.get(name);
    return lowerName == null ? above.identity(name) : below.identity(lowerName);
  }

  @Override
  public void sync() throws IOException {
    above.sync();
  }

  @Override
  public void close() throws IOException {
    try (below) {
      above.close();
    }
  }
}
