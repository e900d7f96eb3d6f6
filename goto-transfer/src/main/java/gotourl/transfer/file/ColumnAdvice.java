package gotourl.transfer.file;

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
    return isStated ? byNumber(index, field) : plus(field + "=" + head.reference(index));
  }

  /** Gives a column a field or a role, without changing how the others are detected. */
  ColumnAdvice byNumber(int index, String field) {
    ColumnAdvice advice = this;
    for (TableColumn column : TableColumn.SHORT_URLS) {
      Integer shortUrl = head.indexes().get(column);
      if (shortUrl != null && field.equals(TableColumn.CODE.label())) {
        advice = advice.plus((shortUrl + 1) + "=" + ColumnCorrections.UNUSED); // It would win.
      }
    }
    return advice.plus((index + 1) + "=" + field);
  }

  private ColumnAdvice plus(String entry) {
    return new ColumnAdvice(TableOptions.ofMapping(options.columnsWith(entry)), head);
  }

  String mapping() {
    return options.mapping();
  }

  String flag() {
    return QuotedText.option("columns", mapping());
  }
}
