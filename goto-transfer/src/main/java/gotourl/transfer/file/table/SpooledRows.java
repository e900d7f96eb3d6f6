package gotourl.transfer.file.table;

import gotourl.io.TemporaryFile;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.workbook.SheetCell;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A queue of rows in a temporary file. All rows must be added before any is removed. */
public final class SpooledRows implements Closeable {

  private static final int READ_BUFFER_BYTES = 1 << 13;

  private final TemporaryFile file;
  private final DataOutputStream out;
  private @Nullable DataInputStream in;
  private int count;

  public SpooledRows() throws IOException {
    file = new TemporaryFile("goto-import");
    out = file.out();
  }

  public void add(TableRow row) throws IOException {
    count++;
    out.writeLong(row.line());
    write(row.damage());
    out.writeInt(row.cells().size());
    for (String cell : row.cells()) {
      write(cell);
    }
    out.writeInt(row.sheetCells().size());
    for (SheetCell cell : row.sheetCells()) {
      write(cell.text());
      out.writeBoolean(cell.isApproximate());
      write(cell.fault());
      out.writeBoolean(cell.hyperlink() != null);
      write(Objects.requireNonNullElse(cell.hyperlink(), ""));
    }
    byte[] absent = row.absent().toByteArray();
    out.writeInt(absent.length);
    out.write(absent);
  }

  /** Writes raw chars to preserve the unpaired surrogates that mark invalid bytes. */
  private void write(String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * text.length());
    bytes.asCharBuffer().put(text);
    out.writeInt(bytes.capacity());
    out.write(bytes.array());
  }

  /** Returns the next row. When no rows are left, deletes the file and returns {@code null}. */
  public @Nullable TableRow take() throws IOException {
    if (count == 0) {
      close();
      return null;
    }
    count--;
    if (in == null) {
      long _ = file.flush();
      in = file.read(0, READ_BUFFER_BYTES);
    }
    return readRow(in);
  }

  private static TableRow readRow(DataInputStream in) throws IOException {
    long line = in.readLong();
    String damage = read(in);
    List<String> cells = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      cells.add(read(in));
    }
    List<SheetCell> sheetCells = new ArrayList<>();
    for (String value : cells.subList(0, in.readInt())) {
      String text = read(in);
      boolean isApproximate = in.readBoolean();
      String fault = read(in);
      boolean hasHyperlink = in.readBoolean();
      String hyperlink = read(in);
      sheetCells.add(
          new SheetCell(text, value, isApproximate, fault, hasHyperlink ? hyperlink : null));
    }
    return new TableRow(
        line, cells, damage, sheetCells, BitSet.valueOf(in.readNBytes(in.readInt())));
  }

  private static String read(DataInputStream in) throws IOException {
    return ByteBuffer.wrap(in.readNBytes(in.readInt())).asCharBuffer().toString();
  }

  @Override
  public void close() {
    file.close();
  }
}
