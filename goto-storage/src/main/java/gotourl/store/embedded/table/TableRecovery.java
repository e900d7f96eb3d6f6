package gotourl.store.embedded.table;

import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.link.ExternalId;
import gotourl.link.IdempotencyKey;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.RetryField;
import gotourl.store.embedded.record.VisitsField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies journal frames to the {@link StoreTables} in order during recovery. The highest version
 * of a link wins, and a deleted link never reappears.
 *
 * <p>After a checkpoint is loaded, the table already reflects some of the replayed frames, because
 * the checkpoint was written while the save loop continued. The key index was written before the
 * number index, so a number's entry is at least as new as its key's slot. If such a frame's segment
 * has since been compacted, the slot is missing and the entry is {@link NumberEntry#UNRESOLVED}
 * until the frame is replayed.
 */
final class TableRecovery {

  private final StoreTables tables;
  private final LinkTable links;
  private final LinkKeyIndex index;
  private final NumberIndex numbers;
  private final Set<Long> inDoubt;
  private final Set<Long> purging;
  private final LinkKeyHolders holders;
  private final TagCountRecovery tagCounts;
  private final FrameReader reader;
  private final LinkFrame known = new LinkFrame();

  /** Whether the checkpoint's search index is used, which is told about each replayed change. */
  private boolean keepsSearchIndex;

  /** Superseded aliases and previous codes. Their links can be looked up only after the replay. */
  private final List<Long> changedOtherCodes = new ArrayList<>();

  TableRecovery(
      StoreTables tables,
      LinkKeyIndex index,
      NumberIndex numbers,
      Set<Long> inDoubt,
      Set<Long> purging,
      Segments segments) {
    this.tables = tables;
    this.links = tables.links();
    this.index = index;
    this.numbers = numbers;
    this.inDoubt = inDoubt;
    this.purging = purging;
    this.holders = new LinkKeyHolders(index, segments);
    this.tagCounts = new TagCountRecovery(tables.auxiliary().tags(), segments);
    this.reader = new FrameReader(segments);
  }

  /** Continues from a loaded checkpoint, which may refer to segments that no longer exist. */
  void resume(boolean hasMissingSegments) {
    tagCounts.resume(hasMissingSegments);
    // Compaction may have dropped every frame of a change.
    keepsSearchIndex = !hasMissingSegments;
  }

  /** Returns whether the checkpoint's search index can be used. Call it after {@link #finish}. */
  boolean keepsSearchIndex() {
    return keepsSearchIndex && links.isIntact();
  }

  /** Applies a link's frame. The {@code key} parameter is the hash of its short code. */
  void link(LinkFrame frame, long position, long key, LinkFrameCodec fields) {
    long number = frame.number();
    links.raiseNextNumber(number + 1);
    if (frame.isAdd()) {
      links.lost().added(number);
    }
    if (frame.erasesHistory()) {
      links.needsErasure().set(true);
    }
    long entry = numbers.get(number);
    if (NumberEntry.isRemoved(entry)) {
      if (frame.isTombstone()) {
        removeAgain(frame, entry, position, key);
      }
      links.supersede(position);
      tagCounts.known(frame, false);
      return;
    }
    holders.lookUp(key, frame.domain(), frame.code(), number);
    long from = holders.own();
    if (from != LinkKeyIndex.NONE && holders.ownVersion() >= frame.version()) {
      if (from == position) {
        indexFields(frame, fields);
      } else {
        links.supersede(position);
      }
      tagCounts.known(frame, from == position);
      return;
    }
    if (from != LinkKeyIndex.NONE && holders.ownHasFields()) {
      tagCounts.remove(from);
      forgetExternalId(from);
    }
    if (from != LinkKeyIndex.NONE && keepsSearchIndex) {
      links.searchIndex().changed(number);
      if (links.mayBeOtherCode(from)) {
        changedOtherCodes.add(from);
      }
    }
    tagCounts.add(frame);
    indexFields(frame, fields);
    takeFromOther(key, number);
    if (frame.isTombstone()) {
      remove(key, from, position);
    } else if (from == LinkKeyIndex.NONE) {
      index.add(key, position);
    } else {
      index.move(key, from, position);
      links.supersede(from);
    }
    if (!isAtLeast(entry, from, frame)) {
      numbers.put(number, entryAfter(entry, position, frame.isTombstone()));
    }
    inDoubt.remove(number);
  }

  /**
   * Indexes the external ID, and whether the link is crawlable. The state from a checkpoint may be
   * outdated, but all later frames are replayed, and the last one wins.
   */
  private void indexFields(LinkFrame frame, LinkFrameCodec fields) {
    ExternalId.of(frame.domain(), fields.metadata())
        .ifPresent(id -> tables.secondary().externalIds().add(id, frame.number()));
    boolean isCrawlable = fields.settings().crawlable();
    // A newly added link has no earlier crawlable state that needs to be cleared.
    if (isCrawlable || !frame.isAdd()) {
      tables.secondary().crawlable().put(frame.domain(), frame.number(), isCrawlable);
    }
  }

  /** Removes the external ID of a superseded frame from the index. */
  private void forgetExternalId(long position) {
    ExternalIdIndex ids = tables.secondary().externalIds();
    if (!ids.isEmpty() && reader.read(position) && known.of(reader).mayHaveExternalId()) {
      Optional.ofNullable(known.linkIfValid(known.key(), links.tags()))
          .ifPresent(link -> ids.changed(link, null));
    }
  }

  /** Restores the number of visits that the link was imported with, if the frame contains it. */
  void importedVisits(long number, byte[] unknownFields) {
    int count = VisitsField.find(unknownFields);
    if (count > 0) {
      tables.auxiliary().visits().atLeast(number, count);
    }
  }

  /** Restores the idempotency key that the link was created with, if the frame contains it. */
  void retry(LinkFrame frame, byte[] unknownFields) {
    IdempotencyKey key = RetryField.find(unknownFields);
    if (key != null) {
      tables
          .secondary()
          .retries()
          .put(new RetryTable.Entry(key, frame.number(), frame.createdMillis()));
    }
  }

  /**
   * Applies a deletion again. The number index already reflects the deletion, but the key index may
   * not, because it was written to the checkpoint earlier.
   */
  private void removeAgain(LinkFrame frame, long entry, long position, long key) {
    if (NumberEntry.isUnresolved(entry)) {
      numbers.put(frame.number(), NumberEntry.at(entry, position));
    }
    holders.lookUp(key, frame.domain(), frame.code(), frame.number());
    if (holders.own() != LinkKeyIndex.NONE) {
      index.remove(key, holders.own());
      links.supersede(holders.own());
    }
  }

  private void remove(long key, long from, long tombstone) {
    if (from != LinkKeyIndex.NONE) {
      index.remove(key, from);
      links.supersede(from);
    }
    links.supersede(tombstone);
  }

  /** Removes an older link with the same short code, whose deletion record was lost to damage. */
  private void takeFromOther(long key, long number) {
    if (holders.other() != LinkKeyIndex.NONE && holders.otherNumber() < number) {
      numbers.put(holders.otherNumber(), NumberEntry.NONE);
      inDoubt.remove(holders.otherNumber());
      tagCounts.remove(holders.other());
      index.remove(key, holders.other());
    }
  }

  /** Returns whether the entry is at least as new as the frame. */
  private boolean isAtLeast(long entry, long from, LinkFrame frame) {
    long position = NumberEntry.position(entry);
    return entry != NumberEntry.NONE
        && !NumberEntry.isUnresolved(entry)
        && position != from
        && reader.read(position)
        && LinkFrame.isLink(reader.kind())
        && known.of(reader).number() == frame.number()
        && known.version() >= frame.version();
  }

  private static long entryAfter(long entry, long position, boolean removed) {
    int older = NumberEntry.olderFrames(entry);
    boolean hadFrame = entry != NumberEntry.NONE && !NumberEntry.isUnresolved(entry);
    return NumberEntry.of(position, removed, hadFrame ? older + 1 : older);
  }

  /** Applies a purge record, which always follows the tombstone of its link. */
  void purge(long number) {
    links.raiseNextNumber(number + 1);
    long entry = numbers.get(number);
    if (NumberEntry.isLink(entry)) {
      doubt(number); // The link's tombstone was lost to damage, so stop serving the link.
    }
    if (entry != NumberEntry.NONE) {
      purging.add(number);
    }
  }

  /**
   * Stops serving this link, because a damaged frame may have changed or removed it. Returns false
   * if there is no such link.
   */
  boolean doubt(long number) {
    return NumberEntry.isLink(numbers.get(number)) && inDoubt.add(number);
  }

  /** Like {@link #doubt(long)}, but only if the link and the damaged frame have the same code. */
  boolean doubt(LinkFrame suspected) {
    long number = suspected.number();
    holders.lookUp(suspected.hash(links.keyHash()), suspected.domain(), suspected.code(), number);
    return holders.own() != LinkKeyIndex.NONE && inDoubt.add(number);
  }

  /** Returns a best guess at each lost link's content. Call it after reading the whole journal. */
  List<LostLinks.Suspect> lost() {
    return links.lost().finish(number -> numbers.get(number) == NumberEntry.NONE, this::isHeld);
  }

  private boolean isHeld(LostLinks.Suspect suspect) {
    LinkKey key = suspect.key();
    byte[] code = key.code().getBytes(StandardCharsets.UTF_8);
    holders.lookUp(suspect.hash(), key.domain(), code, suspect.number());
    return holders.other() != LinkKeyIndex.NONE;
  }

  /**
   * Completes recovery after the whole journal has been read.
   *
   * @param hasUnresolved whether any entry was {@link NumberEntry#UNRESOLVED}
   */
  void finish(boolean hasUnresolved) {
    if (hasUnresolved) {
      long end = numbers.end();
      for (long number = 0; number < end; number++) {
        long entry = numbers.get(number);
        // These are deleted links whose tombstones have since been compacted away.
        if (entry != NumberEntry.NONE && NumberEntry.isUnresolved(entry)) {
          numbers.put(number, NumberEntry.NONE);
        }
      }
    }
    numbers.shrink();
    if (keepsSearchIndex()) {
      changedOtherCodes.forEach(links::invalidateLinkOf);
    }
    tagCounts.finish(numbers);
    tables.secondary().crawlable().retainIf(number -> NumberEntry.isLink(numbers.get(number)));
    purging.removeIf(number -> numbers.get(number) == NumberEntry.NONE);
  }
}
