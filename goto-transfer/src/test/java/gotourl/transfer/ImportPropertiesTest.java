package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.support.Seed;
import gotourl.support.Xlsx;
import gotourl.transfer.ImportOptions.OnConflict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests on random tables that only what a file states about its links decides what they are. */
class ImportPropertiesTest {
  private static final int ROUNDS = Seed.rounds(60, 5000);

  private static final String[] UNRELATED_NAMES = {
    "Admin URL", "Edit link", "French", "Thumbnail", "Organizer", "Approved", "Budget; net", "x"
  };

  /** PAGE stands for the row's target, ready for another parameter. */
  private static final String[] UNRELATED_VALUES = {
    "PAGEadmin=SECRET",
    "PAGElang=fr#top",
    "PAGEw=80&h=80",
    "PAGE",
    "https://other.example/?utm_source=a",
    "https://bit.ly/3x",
    "/old/*",
    "true",
    "301",
    "deleted",
    "1/2/2024",
    "TBD",
    "",
    "a,b;c|d\te",
    "say \"hello\"",
    "one\ntwo",
    "code,url",
    "code;url;title;tags;note",
    "/a https://other.example/ 301",
    "Redirect 301 /a https://other.example/",
    "redir /a https://other.example/",
    "# comment",
    "[[redirects]]",
    "location /a {\n  return 301 https://other.example/;\n}",
    "[{\"code\":\"z\",\"url\":\"PAGEkey=SECRET\"}]",
    "return 301 https://other.example/;",
    "{\"code\":\"z\",\"url\":\"https://other.example/\"}",
    "key: https://other.example/",
    "INSERT INTO links (code, url) VALUES ('z', 'https://other.example/');"
  };

  private enum Form {
    COMMAS,
    SEMICOLONS,
    TABS,
    BARS,
    JSON,
    JSON_LINES,
    YAML,
    TOML,
    WORKBOOK
  }

  private record Column(String name, List<String> cells) {}

  private final Random random = new Random(Seed.next("import properties"));

  @Test
  void anUnrelatedColumnChangesNoLink() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      List<Column> table = table();
      Form form = oneOf(Form.values());
      Map<String, LinkContent> before = load(table, form).contents();
      String usual = oneOf(UNRELATED_VALUES);
      Column added =
          beside(table.getFirst(), oneOf(UNRELATED_NAMES), usual, usual, oneOf(UNRELATED_VALUES));
      table.add(random.nextInt(table.size() + 1), added);

      assertThat(load(table, form).contents()).as("%s %s", form, table).isEqualTo(before);
    }
  }

  @Test
  void neitherTheOrderOfColumnsNorTheSeparatorChangesALink() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      List<Column> table = table();
      Map<String, LinkContent> before = load(table, Form.COMMAS).contents();
      Collections.shuffle(table, random);
      Form form = oneOf(Form.values());

      assertThat(load(table, form).contents()).as("%s %s", form, table).isEqualTo(before);
    }
  }

  @Test
  void importingAnUnchangedFileAgainChangesNothing() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      List<Column> table = table();
      Form form = oneOf(Form.values());
      ImportServer server = load(table, form);
      List<Link> before = server.links();
      OnConflict policy = oneOf(OnConflict.values());

      server.load(write(table, form), ImportOptions.DEFAULT.onConflict(policy));

      assertThat(server.links()).as("%s %s %s", policy, form, table).isEqualTo(before);
    }
  }

  /**
   * Returns a table whose first column has the targets. Some are longer than the reader's sample.
   */
  private List<Column> table() {
    // A single JSON object that has only URLs would be a map of links.
    int rows = oneOf(2, 3, 5, 25);
    Column targets =
        column(
            rows,
            oneOf("url", "longUrl", "Destination URL", "target", "to"),
            i -> "https://site.example/" + i + oneOf("", "/", ".php", "?id=7", "?a=1,2;3"));
    // Two neighboring codes differ only in case.
    IntFunction<String> code = i -> i / 2 + (i % 2 == 0 ? "a" : "A");
    String slash = oneOf("", "/");
    Column codes =
        random.nextBoolean()
            ? column(rows, oneOf("code", "Slug", "keyword", "source"), i -> slash + code.apply(i))
            : column(
                rows,
                oneOf("Short URL", "link"),
                i -> (i % 3 == 2 ? "" : "https://go.example/") + code.apply(i));
    List<Column> table = new ArrayList<>(List.of(targets, codes));
    Stream.of(
            beside(targets, "Title", "", "Menu", "Fish, chips; \"more\"", "Straße | Weg"),
            beside(targets, "Notes", "", "two\nlines", "https://wiki.example/a"),
            beside(targets, "Tags", "", "print", "print,web"),
            beside(targets, "Created", "2024-03-01T10:11:12Z", "13/2/2024"),
            beside(targets, "Expires", "", "never", "2090-01-01"),
            beside(targets, "Clicks", "", "0", "17"),
            beside(targets, "Status", "active", "disabled", "301"),
            beside(targets, "Newsletter URL", "", "PAGEutm_source=mail"),
            beside(
                targets, "Poster URL", "", "PAGEutm_source=poster", "PAGEutm_source=mail&utm_id=1"))
        .filter(_ -> random.nextInt(3) == 0)
        .forEach(table::add);
    return table;
  }

  private static Column column(int rows, String name, IntFunction<String> cell) {
    return new Column(name, IntStream.range(0, rows).mapToObj(cell).toList());
  }

  private Column beside(Column targets, String name, String... values) {
    return new Column(
        name,
        targets.cells.stream()
            .map(url -> oneOf(values).replace("PAGE", url + (url.contains("?") ? "&" : "?")))
            .toList());
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  private static ImportServer load(List<Column> table, Form form) throws IOException {
    ImportServer server = new ImportServer();
    assertThatCode(() -> server.load(write(table, form), ImportOptions.DEFAULT))
        .as("%s %s", form, table)
        .doesNotThrowAnyException();
    assertThat(server.links()).as("%s %s", form, table).hasSameSizeAs(table.getFirst().cells);
    return server;
  }

  private static byte[] write(List<Column> table, Form form) throws IOException {
    return switch (form) {
      case COMMAS -> separated(table, ",");
      case SEMICOLONS -> separated(table, ";");
      case TABS -> separated(table, "\t");
      case BARS -> separated(table, "|");
      case JSON -> objects(table, ":", ",").collect(joining("},\n{", "[{", "}]")).getBytes(UTF_8);
      case JSON_LINES ->
          objects(table, ":", ",").collect(joining("}\n{", "{", "}\n")).getBytes(UTF_8);
      case YAML ->
          objects(table, ": ", "\n  ").collect(joining("\n- ", "- ", "\n")).getBytes(UTF_8);
      case TOML ->
          objects(table, " = ", "\n")
              .collect(joining("\n[[links]]\n", "[[links]]\n", "\n"))
              .getBytes(UTF_8);
      case WORKBOOK ->
          new Xlsx()
              .sheet("Links", lines(table).map(Stream::toArray).toArray(Object[][]::new))
              .bytes();
    };
  }

  private static Stream<Stream<String>> lines(List<Column> table) {
    return IntStream.range(-1, table.getFirst().cells.size())
        .mapToObj(i -> table.stream().map(column -> i < 0 ? column.name : column.cells.get(i)));
  }

  /** Quotes only the cells that need it, as spreadsheets do. */
  private static byte[] separated(List<Column> table, String separator) {
    return lines(table)
        .map(line ->
            line.map(cell ->
                    cell.matches("[^\"\n" + separator + "]*")
                        ? cell
                        : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(joining(separator, "", "\n")))
        .collect(joining())
        .getBytes(UTF_8);
  }

  private static Stream<String> objects(List<Column> table, String colon, String comma) {
    return IntStream.range(0, table.getFirst().cells.size())
        .mapToObj(i ->
            table.stream()
                .map(column -> quoted(column.name) + colon + value(column.cells.get(i), colon))
                .collect(joining(comma)));
  }

  /** Nests a cell that is an object or a list. */
  private static String value(String cell, String colon) {
    return cell.contains("{\"") ? cell.replace("\":", '"' + colon) : quoted(cell);
  }

  private static String quoted(String text) {
    return '"' + text.replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t") + '"';
  }
}
