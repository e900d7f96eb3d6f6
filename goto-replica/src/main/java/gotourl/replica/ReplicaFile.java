package gotourl.replica;

import gotourl.journal.BackupFile;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A file in a replica. It consists of its extents, followed by its tail.
 *
 * @param identity see {@link BackupFile}
 * @param tail the last bytes in base64. They are stored in the state, so that a small change takes
 *     one request.
 * @param start a second copy of a segment's first bytes in base64, or an empty string. Without
 *     them, the loss of the first extent would make all others unreadable.
 */
record ReplicaFile(String path, String identity, List<Extent> extents, String tail, String start) {

  /** Covers a segment's header, and in the first segment the identity of the store. */
  static final int START_BYTES = 300;

  /** The files of the data directory's subdirectories that a replica may have. */
  private static final Pattern OTHER =
      Pattern.compile("(audit|clicks(/orphans|/new|/journal)?)/\\w[\\w.-]*");

  /**
   * A part of a file, which has an object of its own.
   *
   * @param size the number of bytes before encryption
   * @param checksum their CRC-32C
   */
  record Extent(String object, int size, long checksum) {

    private static final Pattern NAME = Pattern.compile("[0-9a-f]{24}");

    Extent {
      if (!isName(object) || size < 1 || size > FileUploader.MAX_EXTENT_BYTES) {
        throw new IllegalArgumentException("invalid object " + object + " of " + size + " bytes");
      }
    }

    static Extent of(String object, byte[] bytes) {
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      return new Extent(object, bytes.length, checksum.getValue());
    }

    boolean matches(byte[] bytes) {
      return bytes.length == size && equals(of(object, bytes));
    }

    static boolean isName(String text) {
      return NAME.matcher(text).matches();
    }
  }

  ReplicaFile {
    extents = List.copyOf(extents);
  }

  static ReplicaFile empty(BackupFile source) {
    return new ReplicaFile(source.path(), source.identity(), List.of(), "", "");
  }

  /** Returns whether a path may be restored. Any other could lead out of the data directory. */
  static boolean isPath(String path) {
    return JournalFiles.isListed(path) || OTHER.matcher(path).matches();
  }

  boolean isOfJournal() {
    return path.indexOf('/') < 0;
  }

  /** Returns the size without the tail. */
  long storedBytes() {
    return extents.stream().mapToLong(Extent::size).sum();
  }

  Map<Long, Extent> extentsByOffset() {
    Map<Long, Extent> byOffset = new LinkedHashMap<>();
    long offset = 0;
    for (Extent extent : extents) {
      byOffset.put(offset, extent);
      offset += extent.size();
    }
    return byOffset;
  }

  long size() {
    return storedBytes() + tail.length() * 3L / 4;
  }

  byte[] tailBytes() {
    return Base64.getDecoder().decode(tail);
  }

  /** Returns a copy with another extent in place of the tail. */
  ReplicaFile with(Extent next) {
    return new ReplicaFile(
        path, identity, Stream.concat(extents.stream(), Stream.of(next)).toList(), "", start);
  }

  ReplicaFile withTail(byte[] bytes) {
    return new ReplicaFile(
        path, identity, extents, Base64.getEncoder().withoutPadding().encodeToString(bytes), start);
  }

  boolean lacksStart() {
    return start.isEmpty() && !extents.isEmpty() && Journal.isSegment(path);
  }

  ReplicaFile withStart(byte[] bytes) {
    return new ReplicaFile(
        path, identity, extents, tail, Base64.getEncoder().encodeToString(bytes));
  }

  Stream<String> objects() {
    return extents.stream().map(Extent::object);
  }
}
