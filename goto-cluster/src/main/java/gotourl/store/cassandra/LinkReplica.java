package gotourl.store.cassandra;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Adopted;
import gotourl.link.LinkStore.Removed;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.store.cassandra.list.LinkLists;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.table.CassandraSequences;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * Copies links from a data directory into the cluster. Copying is idempotent and preserves each
 * link's number, version and timestamps.
 *
 * <p>Link numbers below {@link #end} are reserved for these links, so servers that already use the
 * cluster assign higher numbers.
 */
public final class LinkReplica {

  private final ClusterExecutor calls;
  private final CassandraSequences sequences;
  private final LinkEditor editor;
  private final LinkLists lists;

  LinkReplica(
      ClusterExecutor calls, CassandraSequences sequences, LinkEditor editor, LinkLists lists) {
    this.calls = calls;
    this.sequences = sequences;
    this.editor = editor;
    this.lists = lists;
  }

  /**
   * Makes the cluster continue generating short codes from where the data directory left off. The
   * server that uses the data directory must either be stopped or have set aside a range of codes
   * for the cluster. See {@link LinkStore#adopt}.
   */
  public CompletionStage<Adopted> continueCodes(Generator generator) {
    return calls.save(() -> sequences.adopt(generator, false), unsaved -> unsaved);
  }

  /** Returns the exclusive upper limit of the link numbers reserved for copied links. */
  public long end() {
    return sequences.replicatedEnd();
  }

  /**
   * Reserves the link numbers below {@code end} for replicated links. This method makes blocking
   * queries.
   *
   * @return false if other links already use some of these numbers
   */
  public boolean tryReserveNumbers(long end) {
    return sequences.tryReserveForReplica(end);
  }

  /**
   * Releases the reserved link numbers that are {@code end} or higher, unless that would leave a
   * gap in the numbering. This method makes blocking queries.
   *
   * @return the new {@link #end}
   */
  public long releaseNumbers(long end) {
    sequences.releaseFromReplica(end);
    return end();
  }

  /** Queries the cluster for the link numbers below {@link #end} that may be in use, in order. */
  public LongStream numbers() {
    return lists.numbers(0, end());
  }

  /**
   * Saves an exact copy of a link and its visit count, replacing any earlier version.
   *
   * @return {@link LinkStore.Existing} if it was already copied, or {@link LinkStore.Taken} if
   *     another link has its short code or it was edited in the cluster
   */
  public CompletionStage<Added> copy(Link link, int visits) {
    return calls.save(() -> editor.copy(link, visits), unsaved -> unsaved);
  }

  /**
   * Adds an earlier version to the history of a copied link, unless the cluster already has it.
   *
   * @param record the record with the version's number, or the link that has inherited that number
   *     from a deleted code
   */
  public CompletionStage<Added> copyVersion(Link version, Link record, Duration lifetime) {
    return calls.save(() -> editor.copyVersion(version, record, lifetime), unsaved -> unsaved);
  }

  /** Deletes the versions that a link had under a deleted previous code. */
  public CompletionStage<Removed> removeDeletedCode(long number) {
    return calls.save(() -> editor.removeDeletedCode(number), unsaved -> unsaved);
  }

  /** Deletes the link with this number, but not its previous codes. */
  public CompletionStage<Removed> remove(long number) {
    return calls.save(() -> editor.removeByNumber(number), unsaved -> unsaved);
  }
}
