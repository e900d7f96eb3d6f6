package gotourl.transfer.redirects;

import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An import source for a file of redirect rules. */
public final class RedirectSource implements Source {

  /** The parser of one file format. */
  public interface RuleReader extends Closeable {

    /** Reads at most a few rules into {@code rows}. Returns false at the end of the file. */
    boolean read(RedirectRows rows) throws IOException;

    @Override
    default void close() throws IOException {}
  }

  private final RuleReader reader;
  private final RedirectRows rows;
  private boolean hasEnded;

  public RedirectSource(RuleReader reader, TargetSite site, Precedence precedence) {
    this.reader = reader;
    this.rows = new RedirectRows(site, precedence);
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = rows.poll();
    while (row == null && !hasEnded) {
      hasEnded = !reader.read(rows);
      if (hasEnded) {
        rows.end();
      }
      row = rows.poll();
    }
    return row;
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
