package gotourl.transfer.file.table;

import gotourl.transfer.model.QuotedText;

/**
 * Builds the value of {@code -columns} that a message advises. It includes the user's other
 * entries, because it replaces their value.
 *
 * @param head how the table is read so far
 */
record ColumnAdvice(TableOptions options, TableHeader head) {

  /**
   * Gives a column a field or a role. It prefers the column's name, which still works if the
   * columns change their order, but only a number overrules the user's entries.
   */
  ColumnAdvice byName(int index, String field) {
    boolean isStated =
        !options.corrections().isEmpty()
            || options.mentions(head.name(index))
            || options.mentions(Integer.toString(index + 1))
            || options.columns().containsKey(field);
    return isStated
        ? byNumber(index, field)
        : new ColumnAdvice(options.with(field, head.reference(index)), head);
  }

  /** Gives a column a field or a role, without changing how the others are detected. */
  ColumnAdvice byNumber(int index, String field) {
    ColumnCorrections all = options.corrections();
    for (TableColumn column : TableColumn.SHORT_URLS) {
      Integer shortUrl = head.indexes().get(column);
      if (shortUrl != null && field.equals(TableColumn.CODE.label())) {
        all = all.with(shortUrl, ColumnCorrections.UNUSED); // It would win over the code.
      }
    }
    return new ColumnAdvice(options.with(all.with(index, field)), head);
  }

  String mapping() {
    return options.mapping();
  }

  String flag() {
    return QuotedText.option("columns", mapping());
  }
}
