package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.code.DomainKey;
import gotourl.transfer.file.LookaheadBuffer.WindowStream;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.Source;
import gotourl.transfer.redirects.FirebaseFormat;
import gotourl.transfer.redirects.GolinkFormat;
import gotourl.transfer.redirects.NetlifyTomlFormat;
import gotourl.transfer.redirects.RedirectFile;
import gotourl.transfer.redirects.RedirectionFormat;
import gotourl.transfer.redirects.RuleFormat;
import gotourl.transfer.redirects.TomlToJson;
import gotourl.transfer.redirects.TrottoFormat;
import gotourl.transfer.redirects.VercelFormat;
import gotourl.transfer.redirects.YamlHead;
import gotourl.transfer.redirects.YamlToJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

public enum ImportFormat {
  GOTO("goto", ExportSource.LOOKAHEAD_BYTES),
  CLICKS("clicks", ClickLinesSource.LOOKAHEAD_BYTES),
  CLICKS_CSV("clicks-csv", ClickCsvSource.LOOKAHEAD_BYTES),
  /** The data file of the original {@code goto} program. */
  GOB("gob", GobSource.LOOKAHEAD_BYTES),
  /** The JSON data file that later versions of the original {@code goto} program write. */
  JSON_LINES("jsonl", JsonLinesSource.LOOKAHEAD_BYTES),
  /** An export of Tailscale's golink. */
  GOLINK("golink", JsonTable.LOOKAHEAD_BYTES),
  /** A response from Trotto's API. */
  TROTTO("trotto", JsonTable.LOOKAHEAD_BYTES),
  FIREBASE("firebase", JsonTable.LOOKAHEAD_BYTES),
  /** A {@code vercel.json} file. */
  VERCEL("vercel", JsonTable.LOOKAHEAD_BYTES),
  /** The JSON export of the WordPress plugin Redirection. */
  REDIRECTION("redirection", JsonTable.LOOKAHEAD_BYTES),
  /** JSON from another product: a document with a list of links, or one link per line. */
  JSON("json", JsonTable.LOOKAHEAD_BYTES),
  WORKBOOK("xlsx", WorkbookSource.LOOKAHEAD_BYTES),
  NETLIFY_TOML("netlify-toml", JsonTable.LOOKAHEAD_BYTES),
  TOML("toml", JsonTable.LOOKAHEAD_BYTES),
  YAML("yaml", JsonTable.LOOKAHEAD_BYTES),
  /** Goto's static export for nginx or Netlify. */
  OUR_STATIC("goto-static", RedirectFile.LOOKAHEAD_BYTES),
  CADDY("caddy", RedirectFile.LOOKAHEAD_BYTES),
  NGINX("nginx-map", RedirectFile.LOOKAHEAD_BYTES),
  /** The {@code _redirects} file of Netlify, Cloudflare Pages and GitLab Pages. */
  NETLIFY("netlify", RedirectFile.LOOKAHEAD_BYTES),
  OUR_CSV("goto-csv", CsvSource.LOOKAHEAD_BYTES),
  /** A CSV with named columns, from another product or a spreadsheet. */
  CSV("csv", Math.max(CsvSource.LOOKAHEAD_BYTES, RedirectFile.LOOKAHEAD_BYTES)),
  /** An SQL dump of YOURLS, or of any other database that has a table of links. */
  YOURLS("yourls-sql", SqlRows.LOOKAHEAD_BYTES),
  APACHE("apache", RedirectFile.LOOKAHEAD_BYTES);

  /** How far to search a damaged gob file for its first complete type definition. */
  private static final int MAX_DAMAGED_HEAD_BYTES = 1 << 16;

  /** Number of leading bytes needed to detect the format. */
  static final int HEAD_BYTES = MAX_DAMAGED_HEAD_BYTES + GobSource.LOOKAHEAD_BYTES;

  private final String word;
  private final int lookaheadBytes;

  ImportFormat(String word, int lookaheadBytes) {
    this.word = word;
    this.lookaheadBytes = lookaheadBytes;
  }

  /** Returns the format's name on the command line and in the API. */
  public String word() {
    return word;
  }

  public static Optional<ImportFormat> named(String word) {
    return Arrays.stream(values()).filter(format -> format.word.equals(word)).findFirst();
  }

  Source source(LookaheadBuffer window, TextOptions options) throws IOException {
    return switch (this) {
      case GOTO ->
          ExportDocument.beginsAt(window) ? new ExportDocument(window) : new ExportSource(window);
      case CLICKS -> new ClickLinesSource(window, options);
      case CLICKS_CSV -> new ClickCsvSource(new WindowStream(window), options);
      case GOB -> new GobSource(window);
      case JSON_LINES -> {
        // Users also pass "jsonl" for the JSON Lines exports of other products.
        byte[] head = window.head(JsonTable.LOOKAHEAD_BYTES);
        yield JsonTable.beginsAt(window, options.table()) && !JsonLinesSource.hasMembers(head)
            ? JSON.source(window, options)
            : new JsonLinesSource(window);
      }
      case GOLINK, TROTTO, FIREBASE, VERCEL, REDIRECTION ->
          JsonRuleReader.open(rules(options), window, options);
      case JSON ->
          JsonTable.source(
              new WindowStream(window), window.head(JsonTable.LOOKAHEAD_BYTES), options, null);
      case WORKBOOK ->
          new WorkbookSource(() -> WorkbookSource.copyOf(new WindowStream(window)), options);
      case NETLIFY_TOML -> NetlifyTomlFormat.open(new WindowStream(window), options.site());
      case TOML ->
          JsonTable.source(
              new WindowStream(window),
              TomlToJson.ofHead(window.head(lookaheadBytes)),
              options,
              TomlToJson::convert);
      case YAML ->
          JsonTable.source(
              new WindowStream(window),
              YamlHead.toJson(window.head(lookaheadBytes)),
              options,
              YamlToJson::convert);
      case OUR_STATIC ->
          RedirectFile.EXPORT.source(new WindowStream(window), head(window), options.site());
      case CADDY ->
          RedirectFile.CADDY.source(new WindowStream(window), head(window), options.site());
      case NGINX ->
          RedirectFile.NGINX.source(new WindowStream(window), head(window), options.site());
      case NETLIFY ->
          CsvSource.withOrderWarning(
              RedirectFile.NETLIFY.source(new WindowStream(window), head(window), options.site()),
              window,
              options);
      case OUR_CSV, CSV -> new CsvSource(new WindowStream(window), options);
      case YOURLS -> new SqlDump(new WindowStream(window), options);
      case APACHE ->
          RedirectFile.APACHE.source(new WindowStream(window), head(window), options.site());
    };
  }

  /** Returns whether this is a text format, which can use any charset. */
  boolean isText() {
    return this != GOB && this != WORKBOOK;
  }

  /** Returns how imported links are assigned to domains unless the user chooses otherwise. */
  public DomainChoice defaultDomains() {
    return switch (this) {
      case GOTO, CLICKS, CLICKS_CSV, OUR_STATIC, OUR_CSV -> new DomainChoice.Own();
      default -> new DomainChoice.Named(DomainKey.DEFAULT_NAME);
    };
  }

  boolean beginsAt(LookaheadBuffer window, TextOptions options) throws IOException {
    return switch (this) {
      case GOTO -> ExportDocument.hasOurLinks(window) || ExportSource.beginsAt(window);
      case CLICKS -> ClickLinesSource.beginsAt(window);
      case CLICKS_CSV -> ClickCsvSource.beginsAt(window);
      case GOB -> GobSource.beginsAt(window);
      case JSON_LINES -> JsonLinesSource.beginsAt(window);
      case GOLINK, TROTTO, FIREBASE, VERCEL, REDIRECTION ->
          JsonRuleReader.beginsAt(rules(options), window, options);
      case JSON -> JsonTable.beginsAt(window, options.table());
      case WORKBOOK -> WorkbookSource.beginsWithPart(window.head(lookaheadBytes));
      case NETLIFY_TOML ->
          NetlifyTomlFormat.recognizes(window.head(lookaheadBytes), TableColumn::addsField)
              && !CsvSource.isStatedTable(window, options);
      case TOML ->
          JsonTable.hasLinks(TomlToJson.ofHead(window.head(lookaheadBytes)), options.table());
      case YAML ->
          JsonTable.hasLinks(YamlHead.toJson(window.head(lookaheadBytes)), options.table());
      case OUR_STATIC -> isRedirectFile(RedirectFile.EXPORT, window, options);
      case CADDY -> isRedirectFile(RedirectFile.CADDY, window, options);
      case NGINX -> isRedirectFile(RedirectFile.NGINX, window, options);
      case NETLIFY ->
          isRedirectFile(RedirectFile.NETLIFY, window, options)
              && !CsvSource.hasColumnsAt(window, options);
      case OUR_CSV -> CsvSource.isOursAt(window, options);
      case CSV ->
          !SqlRows.hasTablesAt(window)
              && CsvSource.beginsAt(window, options)
              && !(isRedirectFile(RedirectFile.APACHE, window, options)
                  && CsvSource.hasCommentAsHeaderAt(window, options));
      case YOURLS -> SqlRows.beginsAt(window);
      case APACHE -> isRedirectFile(RedirectFile.APACHE, window, options);
    };
  }

  private RuleFormat.Json rules(TextOptions options) {
    return switch (this) {
      case GOLINK -> new GolinkFormat(options.site(), TableColumn::addsField);
      case TROTTO -> new TrottoFormat(TableColumn::addsField);
      case FIREBASE -> new FirebaseFormat();
      case VERCEL -> new VercelFormat(TableColumn::addsField);
      case REDIRECTION -> new RedirectionFormat(options.table().skipsInactive());
      default -> throw new IllegalStateException(word + " is not a JSON format of rules");
    };
  }

  private static boolean isRedirectFile(
      RedirectFile kind, LookaheadBuffer window, TextOptions options) throws IOException {
    return kind.recognizes(head(window)) && !CsvSource.isStatedTable(window, options);
  }

  private static String head(LookaheadBuffer window) throws IOException {
    return new String(window.head(RedirectFile.LOOKAHEAD_BYTES), UTF_8);
  }

  int lookaheadBytes() {
    return lookaheadBytes;
  }

  /**
   * Detects the format of a file whose start is undamaged.
   *
   * @param text the start of the file converted to UTF-8, for text formats
   */
  static Optional<ImportFormat> of(byte[] head, byte[] text, TextOptions options)
      throws IOException {
    for (ImportFormat format : values()) {
      byte[] begin = format.isText() ? text : head;
      try (LookaheadBuffer window =
          new LookaheadBuffer(new ByteArrayInputStream(begin), format.lookaheadBytes)) {
        if (window.has(1) && format.beginsAt(window, options)) {
          return Optional.of(format);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Detects the format even if the start of the file is damaged. Used only when the user explicitly
   * asks to import the file.
   */
  static Optional<ImportFormat> ofDamaged(byte[] head, byte[] text, TextOptions options)
      throws IOException {
    Optional<ImportFormat> whole = of(head, text, options);
    if (whole.isPresent()) {
      return whole;
    }
    Optional<ImportFormat> damagedLines = ofDamagedLines(text);
    if (damagedLines.isPresent()) {
      return damagedLines;
    }
    try (LookaheadBuffer window =
        new LookaheadBuffer(new ByteArrayInputStream(head), GOB.lookaheadBytes)) {
      // A few lines of text can begin like one if their second byte is a letter with an accent.
      if (GobSource.isTruncatedDefinition(window)
          && !FileKind.latin(head).matches("[^\\x00-\\x08\\n]{4,}\\n[^\\x00-\\x08]*")) {
        return Optional.of(GOB);
      }
      while (window.offset() < MAX_DAMAGED_HEAD_BYTES && window.has(1)) {
        if (GobSource.beginsAt(window)) {
          return Optional.of(GOB);
        }
        window.skip(1);
      }
      return Optional.empty();
    }
  }

  /** Detects JSON Lines whose first line is damaged. */
  private static Optional<ImportFormat> ofDamagedLines(byte[] text) throws IOException {
    try (LookaheadBuffer window =
        new LookaheadBuffer(new ByteArrayInputStream(text), GOTO.lookaheadBytes)) {
      new JsonLinesSource(window).skipBlanks();
      if (!window.has(1) || window.at(0) != '{') {
        return Optional.empty();
      }
      List<String> names = JsonTable.shapeAt(text).outermostNames();
      if (names.contains(ExportNames.TYPE)) {
        return Optional.of(GOTO);
      }
      boolean isOtherProduct = !names.isEmpty() && !JsonLinesSource.hasMembers(text);
      return isOtherProduct ? Optional.empty() : Optional.of(JSON_LINES);
    }
  }
}
