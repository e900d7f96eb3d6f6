package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.QueryBudget;
import gotourl.parquet.ParquetColumn;
import gotourl.parquet.ParquetColumn.ColumnType;
import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.merge.MergeInput;
import gotourl.store.clicks.merge.MonthFileWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Exports the clicks that match a filter as a Parquet file, with each link's domain and code. */
public final class ParquetExport {

  /**
   * The stored columns plus the domain, short code and external ID, because link numbers are
   * internal. The first two keep the positions that they had in version 0.
   */
  private static final List<ParquetColumn> COLUMNS =
      Stream.of(
              ClickColumn.VERSION_0.stream().map(ClickColumn::column),
              Stream.of(
                  new ParquetColumn("domain", ColumnType.TEXT),
                  new ParquetColumn("code", ColumnType.TEXT)),
              ClickColumn.ADDED.stream().map(ClickColumn::column),
              Stream.of(new ParquetColumn("external_id", ColumnType.TEXT)))
          .flatMap(Function.identity())
          .toList();

  private final ClickFilter filter;
  private final Function<Long, LinkName> names;
  private final QueryBudget budget;
  private final ParquetWriter writer;

  public ParquetExport(
      ClickFilter filter, Function<Long, LinkName> names, OutputStream out, QueryBudget budget)
      throws IOException {
    this.filter = filter;
    this.names = names;
    this.budget = budget;
    WritableByteChannel channel = Channels.newChannel(out);
    this.writer =
        new ParquetWriter(
            bytes -> {
              while (bytes.hasRemaining()) {
                channel.write(bytes);
              }
            },
            COLUMNS);
  }

  /** Writes the selected clicks month by month. The snapshot must contain whole UTC days. */
  public void write(ClickSnapshot snapshot) throws IOException {
    for (Map.Entry<MonthFileId, List<ClickBlock>> fileId :
        ClickExport.fileIds(snapshot).entrySet()) {
      budget.checkCancelled();
      List<MergeInput> inputs = ClickExport.inputs(filter, fileId.getValue());
      if (!inputs.isEmpty()) {
        MonthFileWriter.export(
            writer, fileId.getKey(), inputs, names, new AbortCheck(budget.isCancelled()));
      }
    }
  }

  public void finish() throws IOException {
    writer.finish(Map.of());
  }
}
