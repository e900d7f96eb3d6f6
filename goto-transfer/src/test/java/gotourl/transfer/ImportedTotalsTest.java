package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.code.LinkKey;
import gotourl.support.MemoryStore;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.export.ExportFormat;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an import counts no visit twice, and loses none. */
class ImportedTotalsTest {
  private final RoundTrips server;
  private final LinkKey docs;

  ImportedTotalsTest(@TempDir Path directory) {
    server = new RoundTrips(new MemoryStore(), directory);
    docs = server.key("docs");
  }

  @Test
  void aSheetOfThisServersOwnLinksAddsNoClicks() throws Exception {
    server.create(docs, LinkContent.to("http://a/"));
    server.click(docs, 3);

    server.load(REPLACE, "Short link,Destination,Clicks\nhttps://go.example/docs,http://b/,9\n");
    server.load(REPLACE, "code,url,clicks\ndocs,http://c/,2\n");

    assertThat(server.visits(docs)).isEqualTo(3);
  }

  @Test
  void theExportOfAnImportedLinkAddsNoClicksEither() throws Exception {
    server.load(KEEP, "code,url,clicks\ndocs,http://a/,100\n");
    server.click(docs, 5);
    Sheet whole = server.sheet().drop("importedVisits");
    Sheet part = server.sheet().keep("shortCode", "longUrl", "clicks");
    server.click(docs, 2);

    server.replace(whole);
    server.replace(part);

    assertThat(server.visits(docs)).isEqualTo(107);
  }

  @ParameterizedTest
  @ValueSource(strings = {"code,url", "shortCode,longUrl"})
  void aReplacementSetsATotalOnlyFromAColumnNamedImportedVisits(String header) throws Exception {
    server.load(KEEP, header + ",clicks\ndocs,http://a/,100\n");

    server.load(REPLACE, header + ",clicks\ndocs,http://a/,120\n");
    assertThat(server.visits(docs)).isEqualTo(100);

    server.load(REPLACE, header + ",importedVisits\ndocs,http://a/,20\n");
    assertThat(server.visits(docs)).isEqualTo(20);

    server.replace(server.sheet().set("docs", "importedVisits", "30"));
    assertThat(server.visits(docs)).isEqualTo(30);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"code,url,clicks\ndocs", "shortUrl,longUrl,clicks\nhttps://go.example/docs"})
  void aSyncFollowsTheTotalOfItsSourceWhateverThisServerHasCounted(String start) throws Exception {
    server.load(KEEP, start + ",http://a/,10\n");
    server.click(docs, 3);

    server.load(UPDATE, start + ",http://a/,13\n");

    assertThat(server.visits(docs)).isEqualTo(16);
  }

  @Test
  void aSyncWithGotosExportAddsNoClicks() throws Exception {
    server.load(KEEP, "code,url\ndocs,http://a/\n");
    server.click(docs, 5);

    server.load(UPDATE, server.sheet().drop("importedVisits").set("docs", "exportedAs", "").text());

    assertThat(server.visits(docs)).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"code,url,visits\ndocs", "link,url,visits\nhttps://go.example/docs"})
  void aSyncBringsTheFirstVisitsThatTheOldServiceHasCounted(String start) throws Exception {
    server.load(KEEP, start + ",http://a/,0\n");
    server.click(docs, 5);

    server.load(UPDATE, start + ",http://a/,3\n");

    assertThat(server.visits(docs)).isEqualTo(8);
  }

  @Test
  void aLaterTotalExcludesTheVisitsThatWereImportedOneByOne() throws Exception {
    server.load(KEEP, withVisits(2, 2));
    server.load(KEEP, withVisits(4, 4));
    server.click(docs, 1);

    server.load(UPDATE, "keyword,url,clicks\ndocs,http://a/,4\n");
    assertThat(server.visits(docs)).isEqualTo(5);

    server.load(UPDATE, "keyword,url,clicks\ndocs,http://a/,7\n");
    assertThat(server.visits(docs)).isEqualTo(8);

    server.load(UPDATE, withVisits(1, 7));
    assertThat(server.visits(docs)).isEqualTo(8);
  }

  @Test
  void gotosOwnExportsAlreadyExcludeThoseVisits() throws Exception {
    server.load(KEEP, withVisits(2, 5));

    server.load(REPLACE, server.export(ExportFormat.GOTO));
    server.replace(server.sheet());
    server.replace(server.sheet().keep("shortCode", "longUrl", "importedVisits"));

    assertThat(server.visits(docs)).isEqualTo(5);
  }

  @Test
  void anImportCanBeUndoneAfterALaterOneHasAddedOnlyVisits() throws Exception {
    server.load(KEEP, withVisits(2, 2));
    long first = server.lastJob();
    server.load(KEEP, withVisits(3, 3));

    server.undo(first);

    assertThat(server.link(docs).settings().trashed()).isTrue();
  }

  @Test
  void theSourcesNewVisitsCountTowardItsLimitBesideThoseInGoto() throws Exception {
    String file = "code,url,maxVisits,clicks\ndocs,http://a/,10,";
    server.load(KEEP, file + 2);
    server.useVisit("docs");

    assertThat(server.load(UPDATE, file + 5)).containsExactly("replaced [importedVisits, 2, 5]");
    assertThat(server.load(UPDATE, file + 5)).containsExactly("same");
    assertThat(server.visitsCounted("docs")).isEqualTo(6);

    server.load(UPDATE, file + 50);
    assertThat(server.visitsCounted("docs")).isEqualTo(10);
  }

  @Test
  void aNewLimitInTheSourceIncludesItsEarlierVisits() throws Exception {
    server.load(KEEP, "code,url,maxVisits,clicks\ndocs,http://a/,,3");

    server.load(UPDATE, "code,url,maxVisits,clicks\ndocs,http://a/,10,4");

    assertThat(server.visitsCounted("docs")).isEqualTo(4);
  }

  @Test
  void aLimitThatWasSetInGotoCountsOnlyItsOwnVisits() throws Exception {
    server.load(KEEP, "code,url,clicks\ndocs,http://a/,3");
    server.edit("docs", link -> link.withSettings(link.settings().withMaxVisits(1)));

    server.load(UPDATE, "code,url,clicks\ndocs,http://a/,4");

    assertThat(server.visitsCounted("docs")).isZero();
  }

  @Test
  void aCorrectedImportKeepsTheClicksOfTheUndoneOneButNoneOfItsValues() throws Exception {
    server.load(KEEP, "code,url,title,clicks,aliases\ndocs,http://wrong/,Wrong,500,old both\n");
    server.click(docs, 3);
    long number = server.link(docs).number();
    server.undo(server.lastJob());

    assertThat(server.load(KEEP, "code,url,aliases\ndocs,http://a/,both new\n"))
        .containsExactly("new", "new", "new");

    assertThat(server.link(docs).number()).isEqualTo(number);
    assertThat(server.visits(docs)).isEqualTo(3);
    assertThat(server.link(docs).settings()).isEqualTo(LinkSettings.NONE);
    assertThat(server.link(docs).metadata().title()).isEmpty();
    assertThat(server.link(docs).metadata().aliases()).containsExactly("both", "new");
    assertThat(server.find("old")).isEmpty();
    server.undo(server.lastJob());
    assertThat(server.link(docs).settings().isUndone()).isTrue();
  }

  @Test
  void aCorrectedImportCountsNoVisitOfTheUndoneOneTwice() throws Exception {
    server.load(KEEP, withVisits(2, 5));
    server.undo(server.lastJob());

    server.load(KEEP, "code,url,clicks\ndocs,http://a/,5\n");

    assertThat(server.visits(docs)).isEqualTo(5);
  }

  @Test
  void aCorrectedImportChangesTheCreationTimeOnlyOfALinkWithoutClicks() throws Exception {
    String file = "code,url,created\ndocs,http://a/,DAY\nblog,http://b/,DAY\n";
    server.load(KEEP, file.replace("DAY", "2024-01-02T00:00:00Z"));
    server.click(docs, 1);
    server.undo(server.lastJob());

    assertThat(server.load(KEEP, file.replace("DAY", "2024-02-01T00:00:00Z")))
        .containsExactly("new", "ignored-value [2024-02-01T00:00:00.000Z]", "new");

    assertThat(server.visits(docs)).isEqualTo(1);
    assertThat(server.link("blog").created()).isEqualTo("2024-02-01T00:00:00Z");
  }

  /** Returns a link with a total, after some of the visits that it includes. */
  private static String withVisits(int listed, int total) {
    String visit = "{'type':'visit','shortCode':'docs','time':'2025-01-0%dT10:00:00Z'}\n";
    String link =
        "{'type':'link','shortCode':'docs','longUrl':'http://a/','importedVisits':%d}\n"
            .formatted(total);
    return (IntStream.rangeClosed(1, listed)
                .mapToObj(visit::formatted)
                .collect(Collectors.joining())
            + link)
        .replace('\'', '"');
  }
}
