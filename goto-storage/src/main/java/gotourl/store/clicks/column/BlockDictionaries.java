package gotourl.store.clicks.column;

import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The string dictionaries of one block, each decoded on first use. Not thread-safe. */
public final class BlockDictionaries {

  private final Map<ClickColumn, List<String>> columns = new EnumMap<>(ClickColumn.class);

  /** Returns a row's string, or an empty string if the block lacks the column. */
  String of(ClickBlock block, ClickColumn column, int row, Batch batch) {
    List<String> texts = columns.get(column);
    if (texts == null) {
      texts = block.textsOrEmpty(column);
      columns.put(column, texts);
    }
    return texts.size() == 1 ? texts.getFirst() : texts.get(block.value(column, row, batch));
  }
}
