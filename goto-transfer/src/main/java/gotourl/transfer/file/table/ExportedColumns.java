package gotourl.transfer.file.table;

import gotourl.link.LinkState;
import gotourl.link.field.LinkField;
import java.util.List;
import java.util.stream.Stream;

/** The columns of Goto's own CSV format, which the export writes and the import recognizes. */
public final class ExportedColumns {

  /** The value of the state column for links in the trash. */
  public static final String BINNED = LinkState.BINNED.label();

  /** The columns before {@code exportedAs}. The clicks follow {@code private}. */
  public static final List<LinkField> ALL =
      LinkField.ALL.stream()
          .filter(field -> !field.access().isWriteOnly())
          .filter(field -> field != LinkField.AUTHOR && field != LinkField.CLICKS)
          .filter(field -> field != LinkField.RULE_IDS)
          .filter(field -> field != LinkField.MOVED_TO)
          .flatMap(field ->
              field == LinkField.PRIVATE ? Stream.of(field, LinkField.CLICKS) : Stream.of(field))
          .toList();

  /** An import skips this column, because it includes {@code importedVisits}. */
  static final String CLICKS = LinkField.CLICKS.label();

  private ExportedColumns() {}
}
