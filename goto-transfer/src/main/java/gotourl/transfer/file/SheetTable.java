package gotourl.transfer.file;

import gotourl.transfer.file.table.Table;
import gotourl.transfer.workbook.SheetCell;
import gotourl.transfer.workbook.SheetReader;
import gotourl.transfer.workbook.SheetReader.SheetRow;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

record SheetTable(SheetReader sheet) implements Table {

  @Override
  public @Nullable TableRow next() throws IOException {
    SheetRow row = sheet.next();
    if (row == null) {
      return null;
    }
    List<String> values = row.cells().stream().map(SheetCell::value).toList();
    return new TableRow(row.number(), values, row.damage(), row.cells());
  }

  @Override
  public void close() throws IOException {
    sheet.close();
  }
}
