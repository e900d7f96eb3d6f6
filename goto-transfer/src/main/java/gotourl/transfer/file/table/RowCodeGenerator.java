package gotourl.transfer.file.table;

import static java.util.stream.Collectors.joining;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableHeader.Layout;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SeenCodes;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a {@link TargetCode} to the rows of one table, without merging rows that differ. */
final class RowCodeGenerator implements AutoCloseable {

  /** Created on first use, because only the thread that reads the rows may use it. */
  private @Nullable SeenCodes seen;

  /** Compares the unused columns too, because they may be all that tells two recipients apart. */
  String generate(TableRow row, Layout layout, TableLink link) throws InvalidRowException {
    String target = link.taggedTarget();
    String code = TargetCode.of(target);
    long cells =
        SeenCodes.hash(
            Stream.concat(
                    layout.cells().stream().map(Map.Entry::getValue), layout.ignored().stream())
                .filter(index -> !row.url(index).isEmpty())
                .map(index -> index + "=" + row.url(index))
                .collect(joining("\0")));
    if (seen == null) {
      seen = new SeenCodes();
    }
    if (!code.isEmpty()
        && seen.add(SeenCodes.hash(link.domain + "/" + code), cells).orElse(cells) != cells) {
      throw new InvalidRowException(
          "a different row already has the code that is generated for %s; give this row a code of its own"
              .formatted(QuotedText.of(target)),
          Code.REPEATED_URL.of(target));
    }
    return code;
  }

  @Override
  public void close() {
    if (seen != null) {
      seen.close();
    }
  }
}
