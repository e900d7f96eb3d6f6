package gotourl.store.cassandra.click;

import gotourl.journal.Disk;
import gotourl.store.clicks.ClickJournal;
import gotourl.store.clicks.JournalContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Consecutive files of a click journal that are uploaded together. The keys of the uploaded rows
 * depend on which files these are, so an interrupted upload must be repeated with the same files.
 *
 * <p>A batch of several files is therefore recorded first, as an empty marker file named {@code
 * FIRST-LAST.batch} after their positions. Deleting the first file records that the upload is
 * complete. A file without a marker has either been uploaded on its own or not at all.
 */
final class UploadBatch {

  /**
   * The number of clicks at which a batch takes no further file. A batch is decoded in memory,
   * where this limit and {@link #MAX_BYTES} keep it below about 100 MB.
   */
  static final int MAX_CLICKS = 500_000;

  /** The size at which a batch takes no further file. Visitors can send long referrers. */
  private static final int MAX_BYTES = 12 << 20;

  /** Excludes a leading 9, because such a position could overflow a {@code long}. */
  private static final Pattern MARKER =
      Pattern.compile("([0-8][0-9]{18})-([0-8][0-9]{18})\\.batch");

  private final Disk disk;

  /** The positions of the first and last file. */
  private final long first;

  private final long last;

  /** The files that still exist, oldest first. */
  private final List<String> names;

  private UploadBatch(Disk disk, long first, long last, List<String> names) {
    this.disk = disk;
    this.first = first;
    this.last = last;
    this.names = names;
  }

  /**
   * Divides the complete files of a journal into batches, oldest first.
   *
   * @param untouched the position from which no file can have been uploaded, even in part. Only
   *     those files are combined into new batches
   */
  static List<UploadBatch> plan(Disk disk, List<String> names, long untouched) throws IOException {
    List<UploadBatch> marked =
        disk.list().stream().flatMap(name -> ofMarker(disk, name, names).stream()).toList();
    List<String> rest = new ArrayList<>(names);
    marked.forEach(batch -> rest.removeAll(Set.copyOf(batch.names)));
    List<UploadBatch> batches = new ArrayList<>(marked);
    for (int start = 0; start < rest.size(); ) {
      long first = ClickJournal.position(rest.get(start));
      int end = first < untouched ? start + 1 : end(disk, rest, start);
      long last = ClickJournal.position(rest.get(end - 1));
      batches.add(new UploadBatch(disk, first, last, rest.subList(start, end)));
      start = end;
    }
    batches.sort(Comparator.comparingLong(batch -> batch.first));
    return batches;
  }

  private static Optional<UploadBatch> ofMarker(Disk disk, String marker, List<String> names) {
    Matcher range = MARKER.matcher(marker);
    if (!range.matches()) {
      return Optional.empty();
    }
    long first = Long.parseLong(range.group(1));
    long last = Long.parseLong(range.group(2));
    List<String> covered =
        names.stream()
            .filter(name -> ClickJournal.position(name) >= first)
            .takeWhile(name -> ClickJournal.position(name) <= last)
            .toList();
    return Optional.of(new UploadBatch(disk, first, last, covered));
  }

  /** Returns the index of the first file that does not fit into a batch that begins at a file. */
  private static int end(Disk disk, List<String> names, int start) throws IOException {
    long limit = ClickJournal.position(names.get(start)) + MAX_CLICKS;
    long bytes = 0;
    int end = start + 1;
    for (; end < names.size() && ClickJournal.position(names.get(end)) < limit; end++) {
      try (Disk.Reader previous = disk.open(names.get(end - 1))) {
        bytes += previous.size();
      }
      if (bytes >= MAX_BYTES) {
        break;
      }
    }
    return end;
  }

  List<String> names() {
    return names;
  }

  long lastPosition() {
    return last;
  }

  /** Returns whether the upload was complete and only {@link #delete} was interrupted. */
  boolean isUploaded() {
    return names.isEmpty() || ClickJournal.position(names.getFirst()) != first;
  }

  private boolean needsMarker() {
    return first != last;
  }

  private String marker() {
    return "%019d-%019d.batch".formatted(first, last);
  }

  /** Records the batch durably. This must succeed before any of its rows is written. */
  void begin() throws IOException {
    if (needsMarker()) {
      if (!disk.list().contains(marker())) {
        disk.create(marker()).close();
      }
      disk.sync();
    }
  }

  /** Deletes the files after the upload, but keeps the damaged ones under another name. */
  void delete(Set<String> damaged) throws IOException {
    if (isUploaded()) {
      disk.sync(); // The deletion of the first file may not be durable yet.
    }
    for (String name : names) {
      if (damaged.contains(name)) {
        JournalContent.setAside(disk, name);
      } else {
        disk.delete(name);
      }
      if (needsMarker() && ClickJournal.position(name) == first) {
        disk.sync();
      }
    }
    if (needsMarker()) {
      disk.sync(); // Without the marker, a file that survived a crash would be uploaded again.
      disk.delete(marker());
    }
  }
}
