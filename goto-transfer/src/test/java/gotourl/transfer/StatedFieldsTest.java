package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.RENAME;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.owner.Owner;
import gotourl.support.MemoryStore;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.export.ExportFormat;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an import changes only what its file says about an existing link. */
class StatedFieldsTest {
  private static final Optional<PasswordHash> PASSWORD =
      Optional.of(new PasswordHash("pbkdf2-sha256$1$" + "a".repeat(22) + "$" + "b".repeat(43)));

  private static final String NEW_TARGET = "replaced [longUrl, http://a/, http://b/]";

  private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
  private final InstantSource clock = () -> Instant.ofEpochMilli(millis.addAndGet(1_001));
  private final MemoryStore store = new MemoryStore(false, clock);
  private final Path directory;
  private final RoundTrips server;

  StatedFieldsTest(@TempDir Path directory) {
    this.directory = directory;
    this.server = new RoundTrips(store, directory.resolve("jobs"));
  }

  @BeforeEach
  void createALinkWithManySettings() throws Exception {
    server.load(
        KEEP,
        """
        {"shortCode":"board","longUrl":"http://a/","title":"=Board","note":"N","tags":["a|b"],\
        "validUntil":"2040-06-30T12:00:30.500Z","maxVisits":9,"forwardQuery":true,"version":2,\
        "redirectStatus":307,"owner":"group:staff","expiredUrl":"http://late/",\
        "rules":[{"longUrl":"http://de/","conditions":[{"type":"language","value":"de"}]}]}
        """);
    change(settings -> settings.withPassword(PASSWORD));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url\nboard,http://b/\n",
        "code,url\n/board,http://b/\n",
        "[{\"shortCode\": \"board\", \"longUrl\": \"http://b/\"}]",
        "code,url,title,expires\nboard,http://b/\n",
        "code,url,enabled,private,hasPassword,deletedAt\nboard,http://b/,,,,\n",
        "code,url,owner,expiredUrl\nboard,http://b/,nobody@example.org,javascript:x\n",
        "board: {url: 'http://b/'}\nother: {url: 'http://c/', title: T, expires: 2041-01-01}\n"
      })
  void aRowChangesNoFieldThatItDoesNotState(String file) throws Exception {
    change(settings -> settings.withEnabled(false).withPrivate(true).withTrashed(true));
    LinkContent before = board();

    assertThat(server.load(REPLACE, file)).contains(NEW_TARGET);

    assertThat(board().withoutAuthor()).isEqualTo(before.withTarget("http://b/").withoutAuthor());
  }

  @Test
  void anEmptyCellOrANullClearsItsField() throws Exception {
    assertThat(server.load(REPLACE, "code,url,title,tags,owner\nboard,http://a/,,,\n"))
        .containsExactly("replaced [title, =Board, , tags, [\"a|b\"], , owner, group:staff, ]");
    assertThat(server.load(REPLACE, "[{\"slug\":\"board\",\"url\":\"http://a/\",\"note\":null}]"))
        .containsExactly("replaced [note, N, ]");
  }

  @Test
  void anInvalidCellThatIsIgnoredClearsNothing() throws Exception {
    assertThat(server.load(REPLACE, "code,url,forwardQuery\nboard,http://a/,perhaps\n"))
        .containsExactly("ignored-value [perhaps]", "same");
  }

  @Test
  void aRedirectListStatesOnlyWhatItsFormatHas() throws Exception {
    assertThat(server.load(REPLACE, "/board http://a/ 301\n"))
        .containsExactly("replaced [redirectStatus, 307, 301]");
  }

  @Test
  void gotosNdjsonStatesWholeLinks() throws Exception {
    server.load(REPLACE, "{\"shortCode\":\"board\",\"longUrl\":\"http://b/\"}\n");

    assertThat(board().settings()).isEqualTo(LinkSettings.NONE);
    assertThat(board().metadata().title()).isEmpty();
    assertThat(board().metadata().owner()).isEqualTo(Owner.of("group:staff"));
  }

  @Test
  void anUpdateWithFewerColumnsKeepsTheOtherFieldsAndStillFollowsThemLater() throws Exception {
    server.load(KEEP, "code,url,title,expires\nsale,http://a/,One,2020-01-01T00:00:00Z\n");

    assertThat(server.load(UPDATE, "code,url\nsale,http://b/\n")).containsExactly(NEW_TARGET);
    assertThat(server.load(UPDATE, "code,url,title\nsale,http://b/,Two\n"))
        .containsExactly("replaced [title, One, Two]");
  }

  @Test
  void aRowIsRejectedIfItsDateContradictsOneThatTheLinkKeeps() throws Exception {
    assertThat(server.load(REPLACE, "code,url,validSince\nboard,http://b/,2041-01-01T00:00:00Z\n"))
        .containsExactly("refused date-order");
  }

  @Test
  void theRowOfALinkWithAPasswordAndRulesKeepsThem() throws Exception {
    LinkContent before = board();

    assertThat(server.load(KEEP, server.sheet().text())).containsExactly("same");
    assertThat(server.load(REPLACE, server.export(ExportFormat.GOTO))).containsExactly("same");
    assertThat(server.replace(server.sheet().set("board", "longUrl", "http://b/")))
        .containsExactly(NEW_TARGET);

    assertThat(board().settings()).isEqualTo(before.settings());
  }

  @Test
  void thatRowNeverCreatesOrChangesALinkWithoutThem() throws Exception {
    Sheet edited = server.sheet().set("board", "longUrl", "http://b/");
    RoundTrips other = new RoundTrips(new MemoryStore(), directory.resolve("other"));

    assertThat(other.load(KEEP, edited.text())).containsExactly("refused rules-missing");
    assertThat(server.load(RENAME, edited.text())).containsExactly("refused rules-missing");
    change(settings -> settings.withPassword(Optional.empty()));
    assertThat(server.replace(edited.keep("shortCode", "longUrl", "hasPassword")))
        .first()
        .isEqualTo("refused password-missing");
  }

  @Test
  void aCurrentRowRemovesAPasswordOrRulesIfItSaysSo() throws Exception {
    server.replace(server.sheet().set("board", "hasPassword", "FALSE").set("board", "rules", ""));

    assertThat(board().settings().password()).isEmpty();
    assertThat(board().settings().rules().isEmpty()).isTrue();
  }

  @Test
  void aRowThatEnablesALinkCanBeImportedAgainAfterAnUndo() throws Exception {
    change(settings -> settings.withEnabled(false));
    Sheet sheet = server.sheet().set("board", "enabled", "true");
    server.replace(sheet);
    server.undo(server.lastJob());

    server.replace(sheet);

    assertThat(board().settings().enabled()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "code,url,deletedAt;sale,http://a/,VALUE | ''",
        "[{\"slug\":\"sale\",\"url\":\"http://a/\",\"deletedAt\":VALUE}] | null"
      })
  void aSourceCanLiftWhatItHasDisabledItself(String file, String empty) throws Exception {
    server.load(KEEP, file.replace(';', '\n').replace("VALUE", "\"2024-01-01\""));

    assertThat(server.load(UPDATE, file.replace(';', '\n').replace("VALUE", empty) + "\n"))
        .contains("replaced [enabled, false, true]");
  }

  @Test
  void aRowWhoseLinkStaysInTheTrashIsNamed() throws Exception {
    change(settings -> settings.withTrashed(true));

    assertThat(server.load(REPLACE, "code,url\nboard,http://b/\n"))
        .containsExactly(NEW_TARGET, "in-trash [board]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true,banned", "true,expired", ",disabled"})
  void aHandwrittenFileWithGotosColumnNamesKeepsItsMeaning(String cells) throws Exception {
    server.load(KEEP, "shortCode,longUrl,domain,enabled,state\nx,http://a/,bit.ly," + cells + "\n");

    assertThat(server.link("x").settings().enabled()).isFalse();
  }

  @Test
  void anOutdatedNdjsonRowRestoresALinkButKeepsItsPassword() throws Exception {
    change(settings -> settings.withPassword(Optional.empty()));
    String old = server.export(ExportFormat.GOTO);
    change(settings -> settings.withPassword(PASSWORD).withTrashed(true));

    server.load(REPLACE, old);

    assertThat(board().settings().trashed()).isFalse();
    assertThat(board().settings().password()).isEqualTo(PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"30.06.2040 12:00", "6/30/2040 12:00:31 PM", "2040-06-30", "2040-06-30 12:00:30"})
  void aSpreadsheetsSpellingsAreNoEdits(String date) throws Exception {
    Sheet sheet = server.sheet().set("board", "validUntil", date).set("board", "title", "=Board");
    sheet.set("board", "forwardQuery", "PRAWDA").set("board", "crawlable", "FAŁSZ");

    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @Test
  void theExportIsRecognizedWithOtherHeadingsAndSpaces() throws Exception {
    change(settings -> settings.withValidUntil(Optional.of(Instant.EPOCH)));
    server.replace(
        server
            .sheet()
            .set("board", "aliases", "b1")
            .set("board", "note", "")
            .set("board", "tags", "a"));
    String[] lines = server.sheet().text().replace(",", ", ").split("\n", 2);

    assertThat(server.load(REPLACE, lines[0].toUpperCase(Locale.ROOT) + "\n" + lines[1]))
        .containsExactly("same");
  }

  @Test
  void aFewColumnsOfTheExportChangeNothing() throws Exception {
    change(settings -> settings.withValidUntil(Optional.of(Instant.EPOCH)));
    server.click(server.key("board"), 3);
    Sheet sheet = server.sheet().keep("shortCode", "longUrl", "title", "tags", "state", "clicks");
    server.click(server.key("board"), 1);

    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @Test
  void theShortUrlStandsInForTheCodeAndDomainColumns() throws Exception {
    BaseUrl base = new BaseUrl("https", "go.example", new BasePath("/s"));
    RoundTrips below = new RoundTrips(store, directory.resolve("below"), base);
    below.create(
        server.addDomain("shop.example", DomainOptions.NONE, "board"), LinkContent.to("http://s/"));

    assertThat(below.replace(below.sheet())).containsExactly("same", "same");
    assertThat(below.replace(below.sheet().drop("shortCode", "domain")))
        .containsExactly("same", "same");
  }

  @Test
  void theLinksOfAPrivateDomainStayPrivateElsewhereButGetNoSettingOfTheirOwnHere()
      throws Exception {
    LinkKey key =
        server.addDomain("corp.example", DomainOptions.NONE.withPrivate(true), "salaries");
    server.create(key, LinkContent.to("http://s/"));
    RoundTrips other = new RoundTrips(new MemoryStore(), directory.resolve("other"));

    other.load(KEEP, server.sheet().text());

    assertThat(other.sheet().row("salaries")).containsEntry("private", "true");
    assertThat(server.replace(server.sheet())).containsExactly("same", "same");
  }

  @Test
  void anAliasThatTheCellOmitsIsKeptAndNamed() throws Exception {
    server.load(REPLACE, "shortCode,longUrl,aliases\nboard,http://a/,b1 b2\n");

    assertThat(server.load(REPLACE, "shortCode,longUrl,aliases\nboard,http://a/,b2\n"))
        .containsExactly("same", "alias-kept [board, b1]", "same");
  }

  @Test
  void aDateInEitherOrderIsNoEditButAnAmbiguousEditIsRejected() throws Exception {
    change(each -> each.withValidUntil(Optional.of(Instant.parse("2040-02-01T12:00:00Z"))));

    assertThat(server.replace(server.sheet().set("board", "validUntil", "2/1/2040 12:00")))
        .containsExactly("same");
    assertThat(server.replace(server.sheet().set("board", "validUntil", "3/1/2040 12:00")))
        .containsExactly("refused invalid-value [3/1/2040 12:00]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"007|7", "1e5|1,00E+05", "mar1|01. Mrz", "1-2|02-Jan", "true|WAHR"})
  void aCodeThatASpreadsheetHasRewrittenIsNoEdit(String code, String rewritten) throws Exception {
    server.load(KEEP, "code,url,aliases\n" + code + ",http://c/,word\n");
    RoundTrips other = new RoundTrips(new MemoryStore(), directory.resolve("other"));
    other.load(KEEP, "code,url,aliases\nword,http://c/," + code + "\n");

    for (RoundTrips each : List.of(server, other)) {
      Sheet sheet = each.sheet();
      sheet
          .rows()
          .forEach(row ->
              row.replaceAll((column, cell) ->
                  cell.equals(code) && List.of("shortCode", "aliases").contains(column)
                      ? rewritten
                      : cell));

      assertThat(each.replace(sheet)).allMatch(it -> it.matches("same|respelled-cell .*aliases.*"));
    }
  }

  @Test
  void aDryRunListsEachChangeWithBothValues() throws Exception {
    ImportOptions options = ImportOptions.DEFAULT.onConflict(REPLACE).dry();

    assertThat(server.report(options, false, "code,url,note\nboard,http://b/,\n"))
        .contains(
            "code 'board' changes longUrl from 'http://a/' to 'http://b/', note from 'N' to ''"
                .replace("'", "\\\""));
  }

  private void change(UnaryOperator<LinkSettings> change) {
    server.edit("board", link -> link.withSettings(change.apply(link.settings())));
  }

  private LinkContent board() {
    return server.link("board").content();
  }
}
