package gotourl.transfer.click;

import gotourl.click.Click;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.Orphan;
import gotourl.json.JsonWriter;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.SpreadsheetWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;

/** Writes clicks to a file that an import can read. Leaves its stream open. */
public abstract sealed class ClickWriter {

  private static final List<ClickFileColumn> COLUMNS = List.of(ClickFileColumn.values());

  /** Returns a writer for CSV that spreadsheets can open, with local times in this zone. */
  public static ClickWriter csv(OutputStream out, ZoneId zone) throws IOException {
    return new Csv(out, zone);
  }

  /** Returns a writer for one JSON object per line, which omits members that are empty or 0. */
  public static ClickWriter lines(OutputStream out) {
    return new Lines(out);
  }

  /** Writes a click. For an orphan visit, which matched no link, {@code name} has only a domain. */
  public void write(LinkName name, Click click) throws IOException {
    write(
        new SourceClick(name.domain(), name.code(), Orphan.of(click.link()), click, false),
        name.externalId());
  }

  abstract void write(SourceClick click, String externalId) throws IOException;

  public abstract void flush() throws IOException;

  /** Writes the columns of a click as members of the current JSON object. */
  public static void members(JsonGenerator json, SourceClick click) {
    for (ClickFileColumn column : COLUMNS) {
      String value = column.value(click);
      if (!value.isEmpty()) {
        switch (column.kind()) {
          case TEXT -> json.writeStringProperty(column.label(), value);
          case NUMBER -> json.writeNumberProperty(column.label(), Long.parseLong(value));
          case FLAG -> json.writeBooleanProperty(column.label(), Boolean.parseBoolean(value));
        }
      }
    }
  }

  private static final class Csv extends ClickWriter {

    private final SpreadsheetWriter rows;
    private final ReportColumns report;
    private final List<String> cells = new ArrayList<>();

    Csv(OutputStream out, ZoneId zone) throws IOException {
      rows = new SpreadsheetWriter(out);
      report = new ReportColumns(zone);
      COLUMNS.forEach(column -> cells.add(column.label()));
      cells.addAll(ReportColumns.LABELS);
      cells.add(ClickFileColumn.EXTERNAL_ID);
      rows.write(cells);
    }

    @Override
    void write(SourceClick click, String externalId) throws IOException {
      cells.clear();
      for (ClickFileColumn column : COLUMNS) {
        cells.add(column.value(click));
      }
      report.addTo(cells, click.click());
      cells.add(externalId);
      rows.write(cells);
    }

    @Override
    public void flush() throws IOException {
      rows.flush();
    }
  }

  private static final class Lines extends ClickWriter {

    private final JsonGenerator json;

    Lines(OutputStream out) {
      json = JsonWriter.generator(out);
    }

    @Override
    void write(SourceClick click, String externalId) throws IOException {
      try {
        json.writeStartObject();
        members(json, click);
        if (!externalId.isEmpty()) {
          json.writeStringProperty(ClickFileColumn.EXTERNAL_ID, externalId);
        }
        json.writeEndObject();
        json.writeRaw('\n');
      } catch (JacksonException e) {
        throw JsonWriter.ioFailure(e);
      }
    }

    @Override
    public void flush() throws IOException {
      try {
        json.flush();
      } catch (JacksonException e) {
        throw JsonWriter.ioFailure(e);
      }
    }
  }
}
