package gotourl.transfer.file;

import static gotourl.transfer.model.ExportNames.LONG_URL;
import static gotourl.transfer.model.ExportNames.SHORT_CODE;
import static gotourl.transfer.model.ExportNames.TYPE;

import gotourl.json.JsonReader;
import gotourl.transfer.file.LookaheadBuffer.WindowStream;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonFault;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;

/** Reads links from a JSON document of Goto's API, such as a {@code GET links} response. */
final class ExportDocument implements Source {

  private final JsonShape.Walk walk;
  private final Queue<Row> warnings = new ArrayDeque<>();
  private final PageSigns pages = new PageSigns();
  private boolean hasEnded;

  ExportDocument(LookaheadBuffer window) throws IOException {
    JsonShape shape = shapeAt(window);
    this.walk = shape.new Walk(JsonReader.lenientParser(new WindowStream(window)));
  }

  private static JsonShape shapeAt(LookaheadBuffer window) throws IOException {
    JsonShape shape = JsonTable.shapeAt(window.head(JsonTable.LOOKAHEAD_BYTES));
    var _ = shape.findLinks(TableOptions.DEFAULT);
    return shape;
  }

  /** Returns whether the input has Goto links in a document or in pages, not one per line. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    byte[] head = window.head(JsonTable.LOOKAHEAD_BYTES);
    List<String> names = shapeAt(window).outermostNames();
    boolean hasRowPerLine =
        JsonDocuments.isJsonLines(FileKind.latin(head))
            && (names.contains(TYPE) || names.contains(SHORT_CODE));
    return !hasRowPerLine && hasOurLinks(window);
  }

  /**
   * Returns whether the input starts with valid or invalid Goto links, either in a JSON document or
   * one per line. Links from an export are recognized by their {@code type} field. Links without
   * that field are recognized only if all of their fields are known.
   */
  static boolean hasOurLinks(LookaheadBuffer window) throws IOException {
    List<String> columns = shapeAt(window).columns();
    return columns.containsAll(List.of(SHORT_CODE, LONG_URL))
        && (columns.contains(TYPE) || columns.stream().allMatch(ExportNames::isLinkMember));
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!warnings.isEmpty()) {
      return warnings.remove();
    }
    try {
      while (!hasEnded) {
        JsonToken token = walk.next();
        if (token == JsonToken.START_OBJECT && walk.at().isLink()) {
          pages.countLink();
          return link();
        }
        if (token == null) {
          hasEnded = true;
          return pages.warning().orElse(null);
        }
        pages.take(token, walk);
      }
      return null;
    } catch (JacksonIOException e) {
      throw new IOException(e.getMessage(), e);
    } catch (JacksonException e) {
      hasEnded = true;
      return new Row.Unreadable(
          place(), JsonFault.message(e) + "; the rest of the file was skipped");
    }
  }

  private RowPosition place() {
    return new RowPosition(RowPosition.Unit.LINE, walk.in().currentTokenLocation().getLineNr());
  }

  private Row link() {
    RowPosition place = place();
    ExportLine line = new ExportLine(walk.in(), place);
    Row row;
    try {
      line.read();
      row = line.row();
      line.reportIgnored(warnings::add);
    } catch (InvalidRowException fault) {
      row = new Row.Unreadable(place, fault.reason());
    }
    walk.leave();
    return row;
  }
}
