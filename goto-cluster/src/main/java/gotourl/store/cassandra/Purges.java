package gotourl.store.cassandra;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.journal.Disk;
import gotourl.link.CodeChangeRules;
import gotourl.link.Link;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.PendingPurge.IndexKeys;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.SpellingIndex;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Permanently deletes links with their previous codes, index rows and clicks. This takes several
 * writes, so each purge is first recorded on the local disk, and {@link #resume} completes
 * interrupted purges. The ordinary deletion of a renamed link takes the same steps, but keeps the
 * clicks. All methods make blocking queries.
 */
final class Purges {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** The limit on purges resumed per call, so that a backlog does not delay shutdown. */
  private static final int MAX_RESUMED = 100;

  /** The placeholder in {@link #reported} for a failure that is not tied to a specific file. */
  private static final String DIRECTORY = ".";

  private final LinkPartition links;
  private final LinkDirectory directory;
  private final SpellingIndex spellings;
  private final ReuseTable reusable;
  private final VersionWriter writer;
  private final CodeChangeWriter codeChanges;
  private final ClickStore clicks;
  private final Disk disk;

  /** The file names of the purges that a request is still working on. */
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  /** The files whose failure has been logged. Only the resuming thread uses this set. */
  private final Set<String> reported = new HashSet<>();

  /** Creates the handler. {@code disk} must be a directory used only for pending purges. */
  Purges(
      LinkPartition links,
      LinkDirectory directory,
      SpellingIndex spellings,
      ReuseTable reusable,
      VersionWriter writer,
      CodeChangeWriter codeChanges,
      ClickStore clicks,
      Disk disk) {
    this.links = links;
    this.directory = directory;
    this.spellings = spellings;
    this.reusable = reusable;
    this.writer = writer;
    this.codeChanges = codeChanges;
    this.clicks = clicks;
    this.disk = disk;
  }

  Removed purge(LinkKey key, int version) {
    return writer.decide(
        key,
        null,
        version,
        new Missing(),
        Stale::new,
        (state, link) -> codeChanges.remove(link, () -> tryRemove(state, link, false)));
  }

  /** Permanently deletes a link. Returns {@code null} if a concurrent write came first. */
  @Nullable Removed tryRemove(LinkKeyState state, Link link, boolean keepsClicks) {
    PendingPurge purge =
        PendingPurge.of(
            Objects.requireNonNull(state.head()),
            link,
            CodeChangeRules.previousCodes(link, key -> links.readSerial(key).found()),
            keepsClicks);
    running.add(purge.name());
    try {
      purge.write(disk);
      if (!VersionWriter.followedBy(
          () -> writer.tryRemove(state, link, purge.claim()), () -> afterRemoval(purge, link))) {
        disk.delete(purge.name());
        return null;
      }
      return new Deleted(link);
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot record the permanent deletion of link " + link.number() + " on disk: " + e);
      return new Unsaved(Unsaved.Cause.DISK, CassandraSession.RETRY_AFTER);
    } finally {
      running.remove(purge.name());
    }
  }

  private void afterRemoval(PendingPurge purge, Link link) {
    try {
      complete(purge);
    } catch (NoSuchFileException _) {
      // The purge was resumed and completed before its write was settled.
    } catch (IOException | UnreachableException e) {
      LOG.log(
          Level.WARNING,
          "permanent deletion of link "
              + link.number()
              + " is incomplete and will be retried: "
              + e);
    }
    codeChanges.unlinkFromCurrent(link);
  }

  /** Deletes the previous codes, index rows and clicks of a removed link. This is idempotent. */
  private void complete(PendingPurge purge) throws IOException {
    List<Long> gone = new ArrayList<>(List.of(purge.number()));
    for (long number : purge.previousCodes()) {
      if (removePreviousCode(number, purge.key())) {
        codeChanges.deletedCodes().erase(number);
        gone.add(number);
      }
    }
    for (IndexKeys keys : purge.indexed()) {
      if (gone.contains(keys.number())) {
        spellings.erase(purge.key().resolve(keys.code()), keys.number());
        reusable.erase(keys.hash(), keys.number());
      }
    }
    gone.forEach(directory::erase);
    if (!purge.keepsClicks()) {
      long[] numbers = gone.stream().mapToLong(Long::longValue).toArray();
      var _ = clicks.purge(ClickFilter.of(LinkNumbers.of(numbers)));
    }
    disk.delete(purge.name());
  }

  /** Deletes a previous code. Returns false if the code has since been reused. */
  private boolean removePreviousCode(long number, LinkKey successor) {
    while (true) {
      LinkKeyState state = current(number);
      Link code = state.link();
      if (code == null) {
        return true;
      }
      if (code.successor().filter(successor::equals).isEmpty()) {
        return false;
      }
      if (writer.tryRemove(state, code)) {
        return true;
      }
    }
  }

  private LinkKeyState current(long number) {
    return directory
        .find(number)
        .map(links::readSerial)
        .filter(state -> state.found().filter(link -> link.number() == number).isPresent())
        .orElse(LinkKeyState.UNUSED);
  }

  /**
   * Completes interrupted purges and discards those that never deleted their link. A failed purge
   * stays pending and is logged once. Not thread-safe.
   */
  void resume() {
    try {
      resume(disk.list().stream().filter(name -> !isRunning(name)).toList());
      reported.remove(DIRECTORY);
    } catch (IOException | UnreachableException e) {
      report(DIRECTORY, e);
    }
  }

  private boolean isRunning(String name) {
    return running.contains(name.replace(PendingPurge.INCOMPLETE, ""));
  }

  private void report(String name, Exception failure) {
    if (reported.add(name)) {
      LOG.log(Level.WARNING, "cannot complete pending link deletions yet: " + failure);
    }
  }

  private void resume(List<String> names) {
    int resumed = 0;
    for (int i = 0; i < names.size() && resumed < MAX_RESUMED; i++) {
      String name = names.get(i);
      try {
        resume(name);
        reported.remove(name);
        resumed++;
      } catch (NoSuchFileException _) {
        // The original request completed this purge after the files were listed.
      } catch (IOException e) {
        report(name, e);
      }
    }
  }

  private void resume(String name) throws IOException {
    if (!name.endsWith(PendingPurge.INCOMPLETE)) {
      PendingPurge purge = PendingPurge.read(disk, name);
      if (hasRemovedLink(purge)) {
        complete(purge);
        return;
      }
    }
    disk.delete(name);
  }

  /**
   * Returns whether the purge deleted its link. If not, this method ensures that the purge's
   * pending write can never be applied. Write IDs expire after a week, so for older purges a
   * missing link is assumed to have been purged.
   */
  private boolean hasRemovedLink(PendingPurge purge) {
    return links.settle(purge.key(), purge.head(), purge.claim())
        || (!links.hasTrace(purge.key(), purge.number()) && current(purge.number()).link() == null);
  }
}
