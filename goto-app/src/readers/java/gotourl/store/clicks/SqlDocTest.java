package gotourl.store.clicks;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.readers.DuckDb;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the SQL examples in docs/reference/sql.md. */
@Tag("readers")
class SqlDocTest {

  private static final Pattern STATEMENTS = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL);
  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  /**
   * A month of clicks in version 0 of the file format, written by the release at commit 5243dd06.
   */
  private static final Path VERSION_0 =
      Path.of("goto-app/src/readers/resources/version-0/2026-11.parquet");

  /** The number of clicks in {@link #VERSION_0} that are not from bots. */
  private static final long VERSION_0_PEOPLE = 47;

  private static final long VERSION_0_CLICKS = 55;

  @TempDir private Path data;

  @Test
  void eachStatementReturnsTheRightResult() throws IOException {
    long first = exportLinks();
    Instant evening = Instant.parse("2026-12-22T23:30:15Z");
    try (ClickLog log = new ClickLog(data)) {
      log.record(click(first, evening, "DE", 1));
      log.record(click(first + 2, evening.plusSeconds(60), "DE", 1));
      log.record(click(first + 1, evening.minusSeconds(3_600), "FR", 2));
      log.merge();
      assertThat(answers())
          .containsExactly(
              Set.of(List.of("DE", 2L), List.of("FR", 1L)),
              Set.of(List.of("", "menu", 2L), List.of("", "docs", 1L)),
              Set.of(List.of("shop", 2L), List.of("food", 2L), List.of("", 1L)),
              Set.of(
                  List.of(Instant.parse("2026-12-21T23:00:00Z"), 1L, 1L),
                  List.of(Instant.parse("2026-12-22T23:00:00Z"), 2L, 1L)),
              Set.of(
                  List.of(evening, "news.example", "DE"),
                  List.of(evening.plusSeconds(60), "news.example", "DE"),
                  List.of(evening.minusSeconds(3_600), "news.example", "FR")),
              Set.of(List.of("newsletter", "spring", 3L)));
    }
  }

  /**
   * DuckDB takes the list of columns from the first file. The two timestamps make the file in the
   * current format sort once before and once after the file in format version 0.
   */
  @ParameterizedTest
  @ValueSource(strings = {"2026-10-05T10:00:01Z", "2026-12-05T10:00:01Z"})
  void eachStatementReadsMonthsOfBothVersions(Instant time) throws IOException {
    long first = exportLinks();
    try (ClickLog log = new ClickLog(data)) {
      log.record(click(first, time, "CH", 1));
      log.merge();
    }
    Files.copy(VERSION_0, data.resolve("clicks").resolve(VERSION_0.getFileName()));

    List<Set<List<Object>>> answers = answers();

    assertThat(answers).allSatisfy(rows -> assertThat(rows).isNotEmpty());
    assertThat(answers.getFirst()).contains(List.of("CH", 1L));
    assertThat(answers.getFirst().stream().mapToLong(row -> (long) row.get(1)).sum())
        .isEqualTo(VERSION_0_CLICKS + 1);
    assertThat(answers.getLast())
        .containsExactlyInAnyOrder(
            List.of("newsletter", "spring", 1L), List.of("", "", VERSION_0_PEOPLE));
  }

  private static Click click(long link, Instant time, String country, int visitor) {
    return Click.at(link, time)
        .referrer("news.example")
        .country(country)
        .visitor(visitor)
        .campaign(new Campaign("newsletter", "email", "spring"))
        .build();
  }

  /**
   * Exports the links "menu" and "docs" to a Parquet file, and returns the link number of "menu".
   * The export also contains "card", which is a previous code of "menu".
   */
  private long exportLinks() throws IOException {
    MemoryStore store = new MemoryStore();
    Tags tags = Tags.of(List.of(TagName.ofStored("shop"), TagName.ofStored("food")));
    store.add(
        key("menu"),
        new LinkContent(
            "https://example.com/",
            LinkSettings.NONE,
            new LinkMetadata("", "", tags).withPreviousCodes(List.of("card")),
            LinkContent.NO_AUTHOR));
    store.add(key("docs"), "https://example.org/");
    store.add(
        key("card"),
        LinkContent.to("https://example.com/")
            .withSettings(LinkSettings.NONE.withMovedTo(Optional.of("menu"))));
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    try (OutputStream out = Files.newOutputStream(data.resolve("links.parquet"))) {
      new Transfer(store, new MemoryCredentials(), policy, BASE)
          .exporting(LinkFilter.ALL)
          .run(out, new ExportOptions(ExportFormat.PARQUET, false), _ -> {});
    }
    return store.find(key("menu")).toCompletableFuture().join().map(Link::number).orElseThrow();
  }

  /** Runs each example, and returns its rows as a set. */
  private List<Set<List<Object>>> answers() throws IOException {
    List<Set<List<Object>>> answers = new ArrayList<>();
    Matcher examples = STATEMENTS.matcher(Files.readString(Path.of("docs/reference/sql.md")));
    while (examples.find()) {
      List<List<Object>> rows = List.of();
      for (String statement : examples.group(1).strip().split(";", -1)) {
        if (!statement.isBlank()) {
          rows =
              DuckDb.query(
                  statement
                      .replace("'clicks/", "'" + data + "/clicks/")
                      .replace("'links.parquet'", "'" + data + "/links.parquet'"));
        }
      }
      answers.add(Set.copyOf(rows));
    }
    return answers;
  }
}
