package gotourl.transfer.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.ImportChecks;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.SourceClick;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Writes the clicks that an import has read, and reads them again. */
public final class ClickFiles {
  private ClickFiles() {}

  public static void assertRoundTrip(List<Row> rows) throws IOException {
    if (!clicks(rows).isEmpty()) {
      for (ImportFormat format : List.of(ImportFormat.CLICKS, ImportFormat.CLICKS_CSV)) {
        assertThat(clicks(ImportChecks.readOwn(write(rows, format), format)))
            .isEqualTo(clicks(rows));
      }
    }
  }

  public static byte[] write(List<Row> rows, ImportFormat format) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ClickWriter writer =
        format == ImportFormat.CLICKS
            ? ClickWriter.lines(out)
            : ClickWriter.csv(out, ZoneOffset.UTC);
    for (SourceClick click : clicks(rows)) {
      writer.write(click, "");
    }
    writer.flush();
    return out.toByteArray();
  }

  /** Replaces the codes, because only the clicks of a valid link are stored and exported. */
  private static List<SourceClick> clicks(List<Row> rows) {
    List<SourceClick> clicks = new ArrayList<>();
    for (Row row : rows) {
      if (row instanceof Row.OfClick(_, SourceClick read)) {
        String code = read.orphan().isPresent() ? "" : "a";
        clicks.add(new SourceClick("", code, read.orphan(), read.click(), false));
      }
    }
    return clicks;
  }
}
