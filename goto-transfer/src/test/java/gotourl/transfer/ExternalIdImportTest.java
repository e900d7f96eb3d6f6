package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.MemoryStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests external IDs in imports. {@link RoundTrips} also checks each import's dry run. */
class ExternalIdImportTest {

  private final RoundTrips server;

  ExternalIdImportTest(@TempDir Path directory) {
    server = new RoundTrips(new MemoryStore(), directory);
  }

  private String id(String code) {
    return server.link(code).metadata().externalId();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Key,Destination URL,External ID\na,https://a.example/, 007 \n",
        "[{\"id\":\"link_1\",\"key\":\"a\",\"url\":\"https://a.example/\",\"externalId\":\"007\"}]",
        "{\"shortCode\":\"a\",\"longUrl\":\"https://a.example/\",\"externalId\":\"007\"}\n"
      })
  void filesOfDubAndGotoBringTheId(String file) throws Exception {
    server.load(KEEP, file);

    assertThat(id("a")).isEqualTo("007");
    assertThat(server.sheet().row("a")).containsEntry("externalId", "007");
  }

  @Test
  void aRowWhoseIdIsTakenIsImportedWithoutIt() throws Exception {
    String file = "code,url,externalId\na,http://a/,x\nb,http://b/,x\n";

    assertThat(server.load(KEEP, file)).containsExactly("new", "new", "ignored-value [x]");
    assertThat(server.load(REPLACE, file)).containsExactly("same", "same", "ignored-value [x]");
    assertThat(List.of(id("a"), id("b"))).containsExactly("x", "");
  }

  @Test
  void aLinkKeepsItsOwnIdIfTheRowHasNoneOrATakenOne() throws Exception {
    server.load(KEEP, "code,url,externalId\na,http://a/,x\nb,http://b/,y\n");

    server.load(REPLACE, "code,url\na,http://c/\n");
    server.load(REPLACE, "code,url,externalId\nb,http://d/,x\n");

    assertThat(List.of(id("a"), id("b"))).containsExactly("x", "y");
    assertThat(server.link("b").target()).isEqualTo("http://d/");
  }

  @Test
  void aSpreadsheetThatDropsLeadingZerosChangesNoId() throws Exception {
    server.load(KEEP, "code,url,externalId\na,http://a/,007\n");
    RoundTrips.Sheet sheet = server.sheet();
    sheet.row("a").put("externalId", "7");

    server.replace(sheet);

    assertThat(id("a")).isEqualTo("007");
  }

  @Test
  void anUndoReturnsTheIdsThatAnImportHasPassedOn() throws Exception {
    server.load(KEEP, "code,url,externalId\na,http://a/,x\nb,http://b/,y\nc,http://c/,\n");
    server.load(REPLACE, "code,url,externalId\na,http://a/,\nb,http://b/,x\nc,http://c/,y\n");

    server.undo(server.lastJob());

    assertThat(List.of(id("a"), id("b"), id("c"))).containsExactly("x", "y", "");
  }

  @Test
  void anUndoLeavesALinkWhoseEarlierIdIsTaken() throws Exception {
    server.load(KEEP, "code,url,externalId\na,http://a/,x\n");
    server.load(REPLACE, "code,url,externalId\na,http://a/,y\n");
    long job = server.lastJob();
    server.load(KEEP, "code,url,externalId\nb,http://b/,x\n");

    server.undo(job);

    assertThat(List.of(id("a"), id("b"))).containsExactly("y", "x");
  }
}
