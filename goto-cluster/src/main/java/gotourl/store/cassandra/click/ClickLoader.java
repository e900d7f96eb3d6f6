package gotourl.store.cassandra.click;

import gotourl.click.LinkGroup;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.store.clicks.ClickJournal;
import gotourl.store.clicks.JournalContent;
import gotourl.store.clicks.JournalContent.JournalClick;
import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Uploads the clicks in this server's journals to the cluster. Files that are complete and durable
 * are uploaded in {@linkplain UploadBatch batches}, and are then deleted. Uploads are idempotent,
 * because every row has the journal ID and a position in the journal. Not thread-safe.
 */
final class ClickLoader {

  private static final Logger LOG = System.getLogger(ClickLoader.class.getName());

  private final ClickJournals journals;

  /** The journal that this process writes. */
  private final UUID current;

  private final BlockUploader blocks;
  private final GroupSums sums;
  private final ClickGrouper grouper;
  private final CampaignGroups campaigns = new CampaignGroups();
  private final Map<UUID, JournalParts> parts = new HashMap<>();

  /** The uploaded journals of earlier processes. One with a damaged file stays on the disk. */
  private final Set<UUID> finished = new HashSet<>();

  /** The position in the current journal up to which clicks are in the overall totals. */
  private long totaled;

  /** The position in the current journal from which no file has been part of a batch. */
  private long untouched;

  ClickLoader(
      ClickJournals journals,
      UUID current,
      BlockUploader blocks,
      GroupSums sums,
      ClickGrouper grouper) {
    this.journals = journals;
    this.current = current;
    this.blocks = blocks;
    this.sums = sums;
    this.grouper = grouper;
  }

  /**
   * Adds the complete files to the totals of all links and of all orphan visits. That takes only a
   * few writes, so these totals stay current while the clicks wait for {@link #load}.
   *
   * @param durable the position up to which the current journal is durable
   * @throws RuntimeException if the cluster does not accept the clicks
   */
  void loadTotals(long durable) throws IOException {
    for (String name : completeFiles(durable)) {
      if (ClickJournal.position(name) >= totaled) {
        addToTotals(current, read(current, name, new HashSet<>()));
      }
    }
  }

  /**
   * Uploads all complete files.
   *
   * @param durable the position up to which the current journal is durable
   * @param shouldContinue checked after each batch; false stops the upload early
   * @return whether all files were uploaded
   * @throws RuntimeException if the cluster does not accept the clicks
   */
  boolean load(long durable, BooleanSupplier shouldContinue) throws IOException {
    for (UUID journal : journals.all()) {
      if (!journal.equals(current) && !finished.contains(journal)) {
        Disk disk = journals.disk(journal);
        // The process that wrote this journal may have uploaded any of its files on its own.
        List<UploadBatch> batches =
            UploadBatch.plan(disk, ClickJournal.names(disk), Long.MAX_VALUE);
        if (!load(journal, batches, shouldContinue)) {
          return false;
        }
        parts(journal).finish();
        deleteJournal(journal);
        finished.add(journal);
      }
    }
    return load(
        current,
        UploadBatch.plan(journals.disk(current), completeFiles(durable), untouched),
        shouldContinue);
  }

  /** Lets the cluster fold the aggregates so far. {@link #load} must just have returned true. */
  void beginPart() throws IOException {
    parts(current).beginAt(totaled);
  }

  private JournalParts parts(UUID journal) {
    return parts.computeIfAbsent(journal, id -> new JournalParts(id, journals.disk(id), sums));
  }

  private List<String> completeFiles(long durable) throws IOException {
    List<String> names = ClickJournal.names(journals.disk(current));
    return IntStream.range(1, names.size())
        .filter(next -> ClickJournal.position(names.get(next)) <= durable)
        .mapToObj(next -> names.get(next - 1))
        .toList();
  }

  /**
   * Declares the current journal finished if no file has clicks left, because the data directory
   * may never be used again. The journal must be closed, and must not have failed.
   *
   * @param end the position after the journal's last click
   */
  void finishIfUploaded(long end) throws IOException {
    List<String> left = ClickJournal.names(journals.disk(current));
    if (end > 0 && left.stream().allMatch(name -> ClickJournal.position(name) >= end)) {
      parts(current).finish();
    }
  }

  /**
   * Deletes a journal and its temporary files. This is safe because a temporary file never holds
   * the only copy of a durable click.
   */
  private void deleteJournal(UUID journal) throws IOException {
    Disk disk = journals.disk(journal);
    for (String name : disk.list()) {
      if (name.endsWith(Journal.TEMPORARY_SUFFIX)) {
        disk.delete(name);
      }
    }
    journals.delete(journal);
  }

  private boolean load(UUID journal, List<UploadBatch> batches, BooleanSupplier shouldContinue)
      throws IOException {
    int left = batches.size();
    for (UploadBatch batch : batches) {
      if (journal.equals(current)) {
        untouched = Math.max(untouched, batch.lastPosition() + 1);
      }
      Set<String> damaged = new HashSet<>();
      if (!batch.isUploaded()) {
        batch.begin();
        upload(journal, batch.names(), damaged);
      }
      batch.delete(damaged);
      left--;
      if (!shouldContinue.getAsBoolean() && left > 0) {
        return false;
      }
    }
    return true;
  }

  private void upload(UUID journal, List<String> names, Set<String> damaged) throws IOException {
    List<JournalClick> clicks = new ArrayList<>();
    for (String name : names) {
      List<JournalClick> ofFile = read(journal, name, damaged);
      addToTotals(journal, ofFile);
      clicks.addAll(ofFile);
    }
    // A click can be in 52 groups, so grouping a whole batch at once could take too much memory.
    for (int start = 0; start < clicks.size(); start += RecentClicks.MAX_ROWS) {
      List<JournalClick> chunk =
          clicks.subList(start, Math.min(start + RecentClicks.MAX_ROWS, clicks.size()));
      Map<LinkGroup, List<JournalClick>> groups = grouper.byGroup(chunk, campaigns);
      sums.add(parts(journal).idFor(end(chunk)), end(chunk), groups);
    }
    blocks.write(journal, clicks, sums.deletions());
  }

  private List<JournalClick> read(UUID journal, String name, Set<String> damaged) {
    return JournalContent.clicks(
        journals.disk(journal),
        name,
        problem -> {
          LOG.log(Level.ERROR, problem);
          damaged.add(name);
        });
  }

  /** Adds one file. The steps must be the same when an upload is repeated after a crash. */
  private void addToTotals(UUID journal, List<JournalClick> ofFile) throws IOException {
    boolean isCurrent = journal.equals(current);
    if (ofFile.isEmpty() || (isCurrent && end(ofFile) <= totaled)) {
      return;
    }
    sums.add(parts(journal).idFor(end(ofFile)), end(ofFile), ClickGrouper.byKind(ofFile));
    if (isCurrent) {
      totaled = end(ofFile);
    }
  }

  private static long end(List<JournalClick> clicks) {
    return clicks.getLast().position() + 1;
  }
}
