package gotourl.store.audit;

import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditStore;
import gotourl.io.FileOwner;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The audit log in the data directory. It is separate from the journal, so it needs no index,
 * checkpoint or compaction.
 *
 * <p>Each file is sorted, but files overlap after an import or a change of the clock. A scan merges
 * them, using only their names. It takes no lock, and works while other processes write.
 */
public final class AuditFiles implements AuditStore, AutoCloseable {

  private static final String DIRECTORY = "audit";
  private static final String EVENTS = ".events";
  private static final String FAILURES = ".failures";

  /** The size limit, which is enough for about 1.5 million events. */
  private static final long MAX_BYTES = 512L << 20;

  /** Failed sign-ins get this fraction in addition, so that they never displace other events. */
  private static final int FAILURES_DIVISOR = 8;

  /** Creates the directory if it is missing. */
  interface Preparation {
    void run() throws IOException;
  }

  /** The part of a file before {@code end}, whose IDs are at most {@code highest}. */
  private record Remainder(String name, long end, String highest) {}

  private final Disk disk;
  private final Preparation preparation;
  private final Lock writing = new ReentrantLock();
  private final AuditSeries events;
  private final AuditSeries failures;
  private volatile String lastDamaged = "";

  AuditFiles(Disk disk, Preparation preparation, long maxBytes) {
    this.disk = disk;
    this.preparation = preparation;
    this.events = new AuditSeries(disk, EVENTS, maxBytes);
    this.failures = new AuditSeries(disk, FAILURES, maxBytes / FAILURES_DIVISOR);
  }

  /** Returns the audit log of a data directory, without accessing any file. */
  public static AuditFiles in(Path data) {
    return new AuditFiles(
        FileDisk.openExisting(directory(data)), () -> createDirectory(data), MAX_BYTES);
  }

  public static Path directory(Path data) {
    return data.resolve(DIRECTORY);
  }

  /** Creates the directory if it is missing, with the same owner as the data directory. */
  public static void createDirectory(Path data) throws IOException {
    if (!Files.isDirectory(directory(data))) {
      FileDisk.open(directory(data)).close();
      FileOwner.inherit(directory(data));
    }
  }

  /** Lists the files with events, in no particular order. */
  static List<String> names(Disk disk) throws IOException {
    try {
      return disk.list().stream().filter(AuditFiles::hasEvents).toList();
    } catch (NoSuchFileException nothingWritten) {
      return List.of();
    }
  }

  static boolean hasEvents(String name) {
    return (name.endsWith(EVENTS) || name.endsWith(FAILURES))
        && AuditIds.isValid(name.substring(0, name.lastIndexOf('.')));
  }

  @Override
  public void append(List<AuditEvent> added) throws IOException {
    writing.lock();
    try {
      preparation.run();
      events.append(added.stream().filter(event -> !event.isFailedSignIn()).toList());
      failures.append(added.stream().filter(AuditEvent::isFailedSignIn).toList());
    } finally {
      writing.unlock();
    }
  }

  @Override
  public void scan(String first, String end, Visitor visitor) throws IOException {
    PriorityQueue<Remainder> queue =
        new PriorityQueue<>(Comparator.comparing(Remainder::highest).reversed());
    for (String name : names(disk)) {
      String lowest = name.substring(0, AuditIds.LENGTH);
      if (lowest.compareTo(end) < 0) {
        queue.add(new Remainder(name, Long.MAX_VALUE, AuditIds.endOfDay(lowest)));
      }
    }
    // Lowering this bound with each event also skips an event that two files contain.
    String bound = end;
    while (!queue.isEmpty() && queue.element().highest.compareTo(first) >= 0) {
      Remainder file = queue.remove();
      String rival = queue.isEmpty() ? first : queue.element().highest;
      try (AuditLines lines =
          new AuditLines(disk.open(file.name), file.end, () -> reportDamage(file.name))) {
        for (AuditLines.Line line = lines.previous(); line != null; line = lines.previous()) {
          String id = line.id();
          if (id.compareTo(rival) < 0 || id.compareTo(first) < 0) {
            queue.add(new Remainder(file.name, line.end(), id));
            break;
          }
          if (id.compareTo(bound) < 0) {
            AuditEvent event = line.event();
            if (event == null) {
              reportDamage(file.name);
              continue;
            }
            bound = id;
            if (!visitor.visit(event)) {
              return;
            }
          }
        }
      } catch (NoSuchFileException e) {
        if (names(disk).contains(file.name)) {
          throw e; // Otherwise the file has just expired.
        }
      }
    }
  }

  private void reportDamage(String name) {
    if (!name.equals(lastDamaged)) {
      lastDamaged = name;
      log().log(Level.WARNING, "skipping damaged events in " + DIRECTORY + "/" + name);
    }
  }

  @Override
  public void trim(String first) throws IOException {
    writing.lock();
    try {
      events.deleteBefore(AuditIds.day(first));
      failures.deleteBefore(AuditIds.day(first));
    } finally {
      writing.unlock();
    }
  }

  @Override
  public void close() {
    writing.lock();
    try (failures) {
      events.close();
    } catch (IOException e) {
      log().log(Level.WARNING, "cannot close the audit log: " + e.getMessage());
    } finally {
      writing.unlock();
    }
  }

  private static Logger log() {
    return System.getLogger(AuditFiles.class.getName());
  }
}
