package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.export.ExportFormat;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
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

  @Test
  void aMigrationBringsItsTotals() throws Exception {
    server.create(docs, LinkContent.to("http://a/"));
    server.click(docs, 50);

    server.load(REPLACE, "bitlink,long_url,clicks\nbit.ly/docs,http://a/,20\n");
    assertThat(server.visits(docs)).isEqualTo(70);

    server.load(UPDATE, "shortUrl,longUrl,visits\nhttps://go.example/docs,http://a/,23\n");
    assertThat(server.visits(docs)).isEqualTo(73);
  }

  @ParameterizedTest
  @ValueSource(strings = {"code,url,visits\ndocs", "link,url,visits\nhttps://go.example/docs"})
  void aSyncBringsTheFirstVisitsThatTheOldServiceHasCounted(String start) throws Exception {
    server.load(KEEP, start + ",http://a/,0\n");
    server.click(docs, 5);

    server.load(UPDATE, start + ",http://a/,3\n");

    assertThat(server.visits(docs)).isEqualTo(8);
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLACE", "UPDATE"})
  void theExportOfALinkThatWasImportedWithoutATotalAddsNoClicks(OnConflict policy)
      throws Exception {
    server.load(KEEP, "code,url\ndocs,http://a/\n");
    server.click(docs, 5);

    server.load(policy, "shortCode,longUrl,clicks\ndocs,http://a/,3\n");
    server.load(policy, "Short link,Destination,Clicks\nhttps://go.example/docs,http://a/,5\n");

    assertThat(server.visits(docs)).isEqualTo(5);
  }

  @Test
  void anotherHostOrCreationTimeShowsThatATotalIsNotThisServers() throws Exception {
    server.create(docs, LinkContent.to("http://a/"));
    server.click(docs, 50);

    server.load(
        REPLACE, "link,url,clicks,created\nhttps://go.example/docs,http://a/,9,2001-01-01\n");
    assertThat(server.visits(docs)).isEqualTo(59);

    server.load(UPDATE, "shortUrl,longUrl,clicks\nhttps://bit.ly/docs,http://a/,12\n");
    assertThat(server.visits(docs)).isEqualTo(62);
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLACE", "UPDATE"})
  void aLaterTotalExcludesTheVisitsThatWereImportedOneByOne(OnConflict policy) throws Exception {
    server.load(KEEP, withVisits(2, 2));
    server.load(KEEP, withVisits(4, 4));
    server.click(docs, 1);

    server.load(policy, "keyword,url,clicks\ndocs,http://a/,4\n");
    assertThat(server.visits(docs)).isEqualTo(5);

    server.load(policy, "keyword,url,clicks\ndocs,http://a/,7\n");
    assertThat(server.visits(docs)).isEqualTo(8);

    server.load(policy, withVisits(1, 7));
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
