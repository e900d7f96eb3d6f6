package gotourl.transfer;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the rows of a dry run, and adds samples of their non-ASCII text. Almost any bytes are
 * valid in an old charset, so only the user can tell whether it is the right one.
 */
final class CharsetSamples implements Source {

  private static final int MAX_SAMPLES = 8;

  /** Matches the text around non-ASCII characters. */
  private static final Pattern EXCERPT = Pattern.compile("\\p{ASCII}{0,30}\\P{ASCII}.{0,40}");

  private final Source rows;

  /** Similar charsets share many letters, so each sample must have a new one. */
  private final BitSet shown = new BitSet();

  private int samples;
  private @Nullable Row sample;

  CharsetSamples(Source rows) {
    this.rows = rows;
    shown.set(0, 0x80);
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = sample == null ? rows.next() : sample;
    sample = row == null || samples == MAX_SAMPLES ? null : takeSample(row);
    return row;
  }

  private @Nullable Row takeSample(Row row) {
    for (String text : texts(row)) {
      Matcher excerpts = EXCERPT.matcher(isShown(text) ? "" : text);
      while (excerpts.find()) {
        String excerpt = excerpts.group();
        if (!isShown(excerpt)) {
          excerpt.codePoints().forEach(shown::set);
          samples++;
          return new Row.Warning(
              row.position(),
              "check the letters in " + QuotedText.of(excerpt),
              Code.CHARSET_SAMPLE.of(excerpt));
        }
      }
    }
    return null;
  }

  private boolean isShown(String text) {
    return text.codePoints().allMatch(shown::get);
  }

  /** Returns the texts of a row that are not secret. */
  private static List<String> texts(Row row) {
    return switch (row) {
      case Row.Read(var _, var link) ->
          Stream.concat(
                  Stream.of(link.title(), link.code(), link.note(), link.target()),
                  link.tags().stream())
              .toList();
      case Row.OfClick(var _, var visit) ->
          List.of(visit.code(), visit.click().city(), visit.click().region());
      default -> List.of();
    };
  }
}
