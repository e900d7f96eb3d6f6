package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkWithCodes;
import gotourl.store.embedded.record.FrameFields;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.IndexBlock.ListColumn;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fills the columns of a block from its links' frames. It decodes only the links that have settings
 * or several codes. Not thread-safe.
 *
 * <p>Checkpoints store these values, so a change to them needs a new {@code
 * StoredLinkIndex.REVISION}.
 */
@SuppressWarnings("EnumOrdinal") // A stored block is used only with the same constants.
final class BlockIndexer {
  private final LinkTable table;
  private final NumberedLinks links;
  private final FrameFields fields = new FrameFields();
  private final IndexBlock.Builder block = new IndexBlock.Builder();

  BlockIndexer(LinkTable table) {
    this.table = table;
    this.links = table.byNumber();
  }

  /** Reads the links of these rows, and takes all other rows from the old block if there is one. */
  IndexBlock.Packed index(long first, BitSet rows, @Nullable IndexBlock old) {
    block.reset();
    for (int row = 0; row < IndexBlock.ROWS; ) {
      if (rows.get(row)) {
        LinkFrame frame = links.frame(first + row);
        if (frame != null && fields.read(frame)) {
          add(row, frame);
        }
        row++;
      } else {
        int end = row < rows.length() ? rows.nextSetBit(row) : IndexBlock.ROWS;
        if (old != null) {
          block.copyRows(old, row, end);
        }
        row = end;
      }
    }
    return block.build();
  }

  private void add(int row, LinkFrame frame) {
    if (frame.hasOnlyMetadata() && !frame.hasSeveralCodes()) {
      addMetadata(row, frame);
      block.set(Column.STATE, LinkState.ACTIVE.ordinal());
      return;
    }
    Link link = frame.linkIfValid(frame.key(), table.tags());
    if (link != null) {
      addMetadata(row, frame);
      addSettings(link.settings());
      if (link.isCurrentCode() && link.hasOtherCodes()) {
        addCodes(link);
      }
    }
  }

  private void addMetadata(int row, LinkFrame frame) {
    block.addRow(row, frame.createdMillis(), fields.ownerHash(table.keyHash()));
    block.set(Column.DOMAIN, frame.domain());
    block.set(Column.CODE_START, CodeStart.of(new String(frame.code(), StandardCharsets.UTF_8)));
    block.set(Column.AUTHOR, fields.author());
    block.set(Column.IS_ARCHIVED, fields.isArchived());
    block.set(Column.IMPORTED_VISITS, fields.importedVisits());
    fields.forEachTag(tag -> block.add(ListColumn.TAGS, tag));
  }

  private void addSettings(LinkSettings settings) {
    block.set(Column.IS_TRASHED, settings.trashed());
    block.set(Column.IS_PRIVATE, settings.isPrivate());
    block.set(Column.IS_OTHER_CODE, !settings.isCurrentCode());
    settings.validSince().ifPresent(time -> add(ListColumn.VALID_SINCE_MILLIS, time));
    settings.validUntil().ifPresent(time -> add(ListColumn.VALID_UNTIL_MILLIS, time));
    if (settings.hasVisitLimit()) {
      block.add(ListColumn.MAX_VISITS, settings.maxVisits());
    }
    boolean hasLimits =
        settings.validSince().isPresent()
            || settings.validUntil().isPresent()
            || settings.hasVisitLimit();
    block.set(
        Column.STATE,
        LinkState.regardlessOfLimits(settings)
            .map(LinkState::ordinal)
            .orElse(hasLimits ? IndexBlock.LIMITED : LinkState.ACTIVE.ordinal()));
  }

  private void add(ListColumn column, Instant time) {
    block.add(column, time.toEpochMilli());
  }

  private void addCodes(Link link) {
    LinkWithCodes codes = LinkWithCodes.of(link, key -> Optional.ofNullable(table.find(key)));
    block.set(Column.HAS_SEVERAL_CODES, true);
    block.set(Column.LACKS_A_CODE, codes.otherCodes().size() < link.metadata().otherCodes().size());
    codes.otherNumbers().forEach(number -> block.add(ListColumn.OTHER_NUMBERS, number));
  }
}
