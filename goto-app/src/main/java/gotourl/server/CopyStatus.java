package gotourl.server;

import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.json.JsonTree;
import gotourl.json.Timestamp;
import gotourl.store.embedded.StoreBackup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a backup or standby. The process that copies the data writes this status to a file,
 * which the primary server reads.
 *
 * @param copy the directory of the backup or standby
 * @param time the time up to which the copy contains every acknowledged change
 * @param staleAfter the time at which the copy becomes stale, or {@code null} if it never becomes
 *     stale
 * @param bytes the full size of a backup, or {@code null} if it is unknown
 */
public record CopyStatus(
    Path copy, Kind kind, Instant time, @Nullable Instant staleAfter, @Nullable Long bytes) {

  public enum Kind {
    /** A backup that a command or job wrote in a single run. */
    BACKUP,
    /** A backup that is updated continuously. */
    STANDBY;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public CopyStatus(Path copy, Kind kind, Instant time, @Nullable Instant staleAfter) {
    this(copy, kind, time, staleAfter, null);
  }

  /** Describes a backup that has just been made, and measures it if it is a directory. */
  public static CopyStatus ofBackup(Path copy, Instant time, @Nullable Instant staleAfter) {
    Long bytes;
    try (Stream<Path> walk = Files.walk(copy.toRealPath())) {
      bytes = walk.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    } catch (IOException | UncheckedIOException e) {
      bytes = null; // The backup is in object storage, or has an unreadable subdirectory.
    }
    return new CopyStatus(copy, Kind.BACKUP, time, staleAfter, bytes);
  }

  /** Returns the directory or URL. A path drops the second slash of {@code s3://}. */
  String location() {
    return copy.toString().replaceFirst("^s3:/", "s3://");
  }

  boolean isStale(Instant now) {
    return staleAfter != null && now.isAfter(staleAfter);
  }

  /** Returns whether a server has been started on the standby, replacing the primary. */
  public boolean hasTakenOver() {
    return kind == Kind.STANDBY && StoreBackup.isInService(copy);
  }

  /** Returns the failover warning for the operator of the old primary. */
  public String takeover() {
    return "another server has taken over from the standby in "
        + copy
        + "; that server will not have any links created on this one";
  }

  String json() {
    Map<String, String> members = new LinkedHashMap<>();
    members.put("copy", copy.toString());
    members.put("kind", kind.label());
    members.put("time", Timestamp.of(time));
    if (staleAfter != null) {
      members.put("staleAfter", Timestamp.of(staleAfter));
    }
    if (bytes != null) {
      members.put("bytes", bytes.toString());
    }
    return JsonTree.write(members) + "\n";
  }

  /** Parses a status file. Returns {@code null} if this version cannot read it. */
  static @Nullable CopyStatus parse(String text) {
    try {
      if (!(JsonInput.parse(text) instanceof Map<?, ?> object)) {
        return null;
      }
      Map<String, @Nullable Object> members = JsonTree.members(object);
      Object staleAfter = members.get("staleAfter");
      return new CopyStatus(
          Path.of(JsonTree.text(members, "copy")),
          Kind.valueOf(JsonTree.text(members, "kind").toUpperCase(Locale.ROOT)),
          Instant.parse(JsonTree.text(members, "time")),
          staleAfter == null ? null : Instant.parse(JsonTree.display(staleAfter)),
          members.get("bytes") instanceof String bytes ? Long.valueOf(bytes) : null);
    } catch (CommandException | DateTimeException | IllegalArgumentException e) {
      return null;
    }
  }
}
