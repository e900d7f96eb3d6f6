package gotourl.sequence;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.writer.CsvWriter;
import gotourl.sequence.ModelLink.OtherCode;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * An edit of one cell of a CSV export. {@code typing} changes the text of the cell, and {@code
 * effect} makes the same change in the model's row.
 */
record SheetEdit(Url url, String column, UnaryOperator<String> typing, Consumer<ModelLink> effect) {
  static SheetEdit of(Url url, Change change) {
    String text =
        change.value() instanceof List<?> items
            ? String.join(",", items.stream().map(String::valueOf).toList())
            : String.valueOf(change.value());
    return new SheetEdit(
        url, change.field(), _ -> text, row -> row.save(change.effect().apply(row.content())));
  }

  static SheetEdit addingAlias(Url url, String code) {
    return new SheetEdit(
        url,
        "aliases",
        cell -> cell.isEmpty() ? code : cell + "," + code,
        row -> row.saveCode(url.withCode(code).stored(), OtherCode.ALIAS));
  }

  String applyTo(String file) {
    List<CsvRecord> rows = CsvReader.builder().ofCsvRecord(file).stream().toList();
    List<String> header = rows.getFirst().getFields();
    StringWriter edited = new StringWriter();
    CsvWriter writer = CsvWriter.builder().bufferSize(0).build(edited);
    for (CsvRecord row : rows) {
      List<String> cells = new ArrayList<>(row.getFields());
      if (cells.get(header.indexOf("shortUrl")).equals(url.shortUrl())) {
        cells.set(header.indexOf(column), typing.apply(cells.get(header.indexOf(column))));
      }
      writer.writeRecord(cells);
    }
    return edited.toString();
  }

  @Override
  public String toString() {
    return "\"%s\" in %s of %s".formatted(typing.apply(""), column, url);
  }
}
