package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.file.LookaheadBuffer.WindowStream;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.JsonFault;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.redirects.JsonOutline;
import gotourl.transfer.redirects.RedirectRows;
import gotourl.transfer.redirects.RedirectSource;
import gotourl.transfer.redirects.RedirectSource.RuleReader;
import gotourl.transfer.redirects.RuleFormat;
import gotourl.transfer.redirects.RuleObjects;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;

/** Finds the rules of a {@link RuleFormat} in a JSON document or in JSON Lines, in one pass. */
final class JsonRuleReader implements RuleReader {

  private final JsonDocuments documents;
  private final RuleFormat format;
  private final RuleObjects rules;
  private @Nullable JsonParser parser;

  /** The name of the list of rules that the parser is in, or null outside of such a list. */
  private @Nullable String list;

  private boolean hasList;
  private boolean isDamaged;

  private JsonRuleReader(JsonDocuments documents, RuleFormat format) {
    this.documents = documents;
    this.format = format;
    this.rules = new RuleObjects(format);
  }

  static Source open(RuleFormat format, LookaheadBuffer window, TextOptions options)
      throws IOException {
    boolean isLines = JsonDocuments.isJsonLines(FileKind.latin(head(window)));
    JsonDocuments documents = new JsonDocuments(new WindowStream(window), isLines);
    return new RedirectSource(
        new JsonRuleReader(documents, format), options.site(), format.layout().precedence());
  }

  /** Returns whether the file is in this format. A user who maps columns wants a plain table. */
  static boolean beginsAt(RuleFormat.Json format, LookaheadBuffer window, TextOptions options)
      throws IOException {
    if (options.table().statesColumns()) {
      return false;
    }
    byte[] head = head(window);
    if (!JsonDocuments.isJsonLines(FileKind.latin(head))) {
      return format.recognizes(JsonOutline.of(head));
    }
    return new String(head, UTF_8)
        .lines()
        .filter(line -> !line.isBlank())
        .limit(2) // The first line may be damaged.
        .anyMatch(line -> format.recognizes(JsonOutline.of(line.getBytes(UTF_8))));
  }

  private static byte[] head(LookaheadBuffer window) throws IOException {
    return window.head(JsonTable.LOOKAHEAD_BYTES);
  }

  @Override
  public boolean read(RedirectRows rows) throws IOException {
    JsonParser in = parser;
    if (in == null) {
      return tryNextDocument(rows);
    }
    try {
      readValue(in, rows);
    } catch (JacksonIOException e) {
      throw new IOException(e.getMessage(), e);
    } catch (JacksonException e) {
      String rest = documents.isJsonLines() ? "" : "; the rest of the file was skipped";
      rows.add(new Row.Unreadable(position(), JsonFault.message(e) + rest));
      isDamaged = true;
      parser = null;
    }
    return true;
  }

  private boolean tryNextDocument(RedirectRows rows) throws IOException {
    if (!documents.next()) {
      if (!hasList && !isDamaged && !format.layout().lists().isEmpty()) {
        rows.add(Row.Warning.noLinks(position(), "the file has no list of redirects"));
      }
      rules.end(rows);
      return false;
    }
    list = null;
    parser = documents.parser();
    if (parser == null) {
      rows.add(new Row.Unreadable(position(), JsonDocuments.LINE_TOO_LONG));
      isDamaged = true;
    }
    return true;
  }

  private void readValue(JsonParser in, RedirectRows rows) {
    JsonToken token = in.nextToken();
    if (token == null) {
      parser = null;
    } else if (token.isStructEnd()) {
      list = null;
    } else if (list != null) {
      rules.add(position(), list, in, rows);
    } else if (token == JsonToken.PROPERTY_NAME) {
      enterOrSkipField(in);
    } else if (token == JsonToken.START_ARRAY) {
      list = "";
      hasList = true;
    } else if (token != JsonToken.START_OBJECT || format.layout().lists().isEmpty()) {
      isDamaged |= token != JsonToken.START_OBJECT;
      rules.add(position(), "", in, rows);
    }
  }

  private void enterOrSkipField(JsonParser in) {
    String name = in.currentName();
    if (in.nextToken() == JsonToken.START_ARRAY && format.layout().lists().contains(name)) {
      list = name;
      hasList = true;
    } else if (!format.isSection(name)) {
      rules.ignore(position(), name);
      var _ = in.skipChildren();
    }
  }

  private RowPosition position() {
    return new RowPosition(RowPosition.Unit.LINE, documents.line());
  }
}
