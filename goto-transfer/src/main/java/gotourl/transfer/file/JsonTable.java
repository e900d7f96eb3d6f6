package gotourl.transfer.file;

import gotourl.transfer.file.table.NumberedColumns;
import gotourl.transfer.file.table.Table;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableSource;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.JsonFault;
import gotourl.transfer.model.Row;
import gotourl.transfer.redirects.JsonMaps;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Presents the links in a JSON, YAML or TOML file as table rows. Supports a document that contains
 * a list or a map, a top-level array, and JSON Lines. The header row lists all field names, so the
 * file is read twice.
 */
final class JsonTable implements Table {

  private final InputStream source;
  private final TableOptions options;

  /** Converts the source to JSON, or is null if it is JSON already. */
  private final TemporaryCopy.@Nullable Copier converter;

  private final JsonShape shape = new JsonShape();
  private final PageSigns pages = new PageSigns();
  private @Nullable InputStream in;
  private @Nullable JsonDocuments texts;
  private JsonShape.@Nullable Walk walk;
  private @Nullable JsonRows rows;
  private boolean hasRow;
  private boolean hasEnded;

  /** Opens a file whose start is {@code json} after its conversion. */
  static TableSource source(
      InputStream in, byte[] json, TextOptions options, TemporaryCopy.@Nullable Copier converter)
      throws IOException {
    TableOptions table = withTargetField(json, options.table());
    return new TableSource(new JsonTable(in, table, converter), options.withTable(table));
  }

  /** Maps the target to the only URL field of a map's objects, unless the user has chosen. */
  private static TableOptions withTargetField(byte[] json, TableOptions options)
      throws IOException {
    Optional<String> field = maps(options).findTargetField(json);
    if (field.isEmpty()
        || options.columns().containsKey(TableColumn.TARGET.label())
        || options.mentions(field.get())
        || shapeAt(json).findLinks(options)) {
      return options;
    }
    return options.with(TableColumn.TARGET.label(), field.get());
  }

  private JsonTable(
      InputStream source, TableOptions options, TemporaryCopy.@Nullable Copier converter) {
    this.source = source;
    this.options = options;
    this.converter = converter;
  }

  /**
   * Copies the input to a temporary file and collects all field names. It then reopens the file for
   * the second pass and unlinks it while it is open, so that nothing is left behind.
   */
  private JsonDocuments begin() throws IOException {
    try (TemporaryCopy copy =
        converter == null ? TemporaryCopy.of(source) : TemporaryCopy.of(source, converter)) {
      byte[] head;
      try (InputStream begin = open(copy)) {
        head = begin.readNBytes(LOOKAHEAD_BYTES);
      }
      boolean isLines = converter == null && JsonDocuments.isJsonLines(FileKind.latin(head));
      if (!isLines) {
        expectMaps(head, copy);
      }
      try (InputStream first = open(copy)) {
        scan(shape, new JsonDocuments(first, isLines));
      }
      if (shape.isTooWide()) {
        throw new IOException("the JSON has too many distinct field names to be a list of links");
      }
      // Numbers would also fit the other lists in a page without links.
      boolean hasNames = shape.hasText() && NumberedColumns.of(options).isEmpty();
      if (!shape.findLinks(options) && (options.columns().isEmpty() || hasNames)) {
        var _ = shape.findUnknownLinks();
      }
      shape.addEmptyColumns();
      rows = new JsonRows(shape, options);
      in = open(copy);
      return new JsonDocuments(in, isLines);
    }
  }

  private void expectMaps(byte[] head, TemporaryCopy copy) throws IOException {
    JsonMaps maps = maps(options);
    JsonMaps.Places places = maps.find(head);
    shape.expect(places);
    if (!places.sections().isEmpty() && head.length == LOOKAHEAD_BYTES) {
      try (InputStream whole = open(copy)) {
        maps.findSections(whole, shape::expectSection);
      }
    }
  }

  private static InputStream open(TemporaryCopy copy) throws IOException {
    return new BufferedInputStream(Files.newInputStream(copy.path()));
  }

  /** The bytes needed to detect the format: enough to reach the end of the first link. */
  static final int LOOKAHEAD_BYTES = 1 << 16;

  static boolean beginsAt(LookaheadBuffer window, TableOptions options) throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    return shapeAt(head).findLinks(options)
        || (!JsonDocuments.isJsonLines(FileKind.latin(head)) && hasMaps(head, options));
  }

  /** Returns whether the start of a file has links, after it was converted to JSON. */
  static boolean hasLinks(byte[] json, TableOptions options) throws IOException {
    return json.length > 0 && (shapeAt(json).findLinks(options) || hasMaps(json, options));
  }

  private static boolean hasMaps(byte[] json, TableOptions options) throws IOException {
    return maps(withTargetField(json, options)).find(json).exist();
  }

  private static JsonMaps maps(TableOptions options) {
    String target = options.columns().get(TableColumn.TARGET.label());
    return new JsonMaps(
        name -> TableColumn.isKnown(name) || name.equalsIgnoreCase(target),
        names -> JsonShape.areLinkFields(names, options));
  }

  /** Returns the structure of the start of a file, which is empty if the file is not JSON. */
  static JsonShape shapeAt(byte[] head) throws IOException {
    JsonShape shape = new JsonShape();
    boolean isLines = JsonDocuments.isJsonLines(FileKind.latin(head));
    scan(shape, new JsonDocuments(new ByteArrayInputStream(head), isLines));
    return shape;
  }

  private static void scan(JsonShape shape, JsonDocuments texts) throws IOException {
    while (texts.next()) {
      JsonParser parser = texts.parser();
      if (parser != null) {
        try {
          shape.scan(parser);
        } catch (JacksonException damage) {
          // Keep the fields seen so far. next() reports the error in the second pass.
        }
      }
    }
  }

  @Override
  public @Nullable TableRow next() throws IOException {
    JsonDocuments from = texts;
    if (from == null) {
      texts = begin();
      return shape.hasText() || !shape.columns().isEmpty()
          ? new TableRow(1, shape.columns(), "")
          : next();
    }
    while (!hasEnded) {
      TableRow row = walk == null ? nextText(from) : nextLink(from, walk);
      if (row != null) {
        return row;
      }
    }
    return null;
  }

  private @Nullable TableRow nextText(JsonDocuments from) throws IOException {
    hasRow = false;
    if (!from.next()) {
      hasEnded = true;
      return null;
    }
    JsonParser parser = from.parser();
    if (parser == null) {
      return damaged(from, JsonDocuments.LINE_TOO_LONG);
    }
    walk = shape.new Walk(parser);
    return null;
  }

  private static TableRow damaged(JsonDocuments from, String reason) {
    return new TableRow(from.line(), List.of(), reason);
  }

  private @Nullable TableRow nextLink(JsonDocuments from, JsonShape.Walk in) throws IOException {
    try {
      JsonToken token = in.next();
      if (token == null) {
        walk = null;
        return from.isJsonLines() && !hasRow && shape.hasText()
            ? damaged(from, "expected a link")
            : null;
      }
      if (in.at().isEntry() || (token == JsonToken.START_OBJECT && in.at().isLink())) {
        hasRow = true;
        pages.countLink();
        return Objects.requireNonNull(rows).read(from.line(), token, in);
      }
      pages.take(token, in);
      return null;
    } catch (JacksonIOException e) {
      throw new IOException(e.getMessage(), e);
    } catch (JacksonException e) {
      walk = null;
      hasEnded = !from.isJsonLines();
      return damaged(
          from, JsonFault.message(e) + (hasEnded ? "; the rest of the file was skipped" : ""));
    }
  }

  @Override
  public boolean hasObjects() {
    return true;
  }

  @Override
  public List<Row> takeWarnings() {
    JsonRows read = rows;
    rows = null;
    return read == null
        ? List.of()
        : Stream.concat(pages.warning().stream(), read.warnings().stream()).toList();
  }

  @Override
  public void close() throws IOException {
    if (in != null) {
      in.close();
    }
  }
}
