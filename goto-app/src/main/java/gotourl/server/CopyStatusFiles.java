package gotourl.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * The {@code copies} subdirectory of a data directory. It contains one small status file per backup
 * or standby, which tells the server how old that copy is. The files are written on a best-effort
 * basis, and a copy is still valid if its status file is missing.
 */
public final class CopyStatusFiles {

  static final String DIRECTORY = "copies";

  private static final String SUFFIX = ".json";

  /**
   * The number of status files to keep for backups that never become stale. Without a limit, status
   * files would pile up if each backup is written to a new directory.
   */
  private static final int MAX_IDLE = 20;

  private final Path data;
  private final PrivateFiles files;
  private final Consumer<String> printError;
  private boolean hasReportedError;

  /**
   * Opens the status files of {@code data}. {@code printError} is called once when writes start to
   * fail.
   */
  public CopyStatusFiles(Path data, Consumer<String> printError) {
    this.data = data;
    this.files = new PrivateFiles(data.resolve(DIRECTORY));
    this.printError = printError;
  }

  /**
   * Writes or replaces the status of a backup. Does nothing if the source is itself a backup,
   * because no server runs there.
   */
  public synchronized void write(CopyStatus note) {
    if (StoreBackup.timeOf(data).isPresent()) {
      return;
    }
    try {
      files.write(name(note.copy()), note.json());
      deleteOld();
      hasReportedError = false;
    } catch (IOException e) {
      if (!hasReportedError) {
        printError.accept(
            "cannot write the status file for the backup in " + note.location() + ": " + reason(e));
      }
      hasReportedError = true;
    }
  }

  private static String reason(IOException e) {
    return e.getClass().getSimpleName() + ": " + e.getMessage();
  }

  public List<CopyStatus> all() {
    try {
      return List.copyOf(byName().values());
    } catch (IOException e) {
      return List.of();
    }
  }

  private Map<String, CopyStatus> byName() throws IOException {
    Map<String, CopyStatus> notes = new TreeMap<>();
    for (String name : files.names()) {
      CopyStatus note =
          name.endsWith(SUFFIX) ? CopyStatus.parse(files.read(name).orElse("")) : null;
      if (note != null) {
        notes.put(name, note);
      }
    }
    return notes;
  }

  private void deleteOld() throws IOException {
    List<Map.Entry<String, CopyStatus>> idle = new ArrayList<>(byName().entrySet());
    idle.removeIf(entry -> entry.getValue().staleAfter() != null);
    idle.sort(Comparator.comparing(entry -> entry.getValue().time()));
    for (int i = 0; i < idle.size() - MAX_IDLE; i++) {
      files.delete(idle.get(i).getKey());
    }
  }

  /** Returns the status file's name: the copy's directory name plus a checksum of its full path. */
  static String name(Path copy) {
    CRC32 sum = new CRC32();
    sum.update(copy.toString().getBytes(UTF_8));
    String last = String.valueOf(copy.getFileName()).replaceAll("[^A-Za-z0-9._-]", "_");
    String start = last.substring(0, Math.min(last.length(), 64));
    return "%s-%08x%s".formatted(start, sum.getValue(), SUFFIX);
  }
}
