package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.field.LinkField;
import gotourl.support.MemoryStore;
import gotourl.support.TagCounts;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.model.Diagnostic.Code;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a sheet does to its links. {@link MergeContract} mixes edits at random. */
class SheetMergeTest {
  private static final PasswordHash PASSWORD =
      new PasswordHash("pbkdf2-sha256$1$" + "a".repeat(22) + "$" + "b".repeat(43));

  private static final String NEW_TITLE = "replaced [title, Old, New]";

  private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
  private final MemoryStore store =
      new MemoryStore(false, () -> Instant.ofEpochMilli(millis.addAndGet(1_001)));
  private final RoundTrips server;
  private final RoundTrips other;

  SheetMergeTest(@TempDir Path directory) {
    server = new RoundTrips(store, directory.resolve("jobs"));
    MemoryStore otherStore = new MemoryStore();
    var _ =
        otherStore.adopt(
            new Generator(new byte[CodeGenerator.SECRET_BYTES], otherStore.generator().next()));
    other = new RoundTrips(otherStore, directory.resolve("other"));
  }

  @BeforeEach
  void createALink() {
    server.create("a", LinkField.TITLE.restore(LinkContent.to("http://a/"), "Old"));
  }

  @Test
  void anEditedCellIsAppliedAndAChangeInGotoIsKept() throws Exception {
    Sheet sheet = server.sheet().set("a", "title", "New");
    set(LinkField.LONG_URL, "http://b/");

    assertThat(server.replace(sheet))
        .containsExactly(NEW_TITLE, "kept-value [a, longUrl, http://b/, http://a/]");
    assertThat(server.lastReport().conflicts()).isZero();
  }

  @Test
  void aConflictKeepsGotosValueButNotTheRowsOtherCells() throws Exception {
    Sheet sheet = server.sheet().set("a", "title", "New").set("a", "note", "Mine");
    set(LinkField.NOTE, "Theirs");

    assertThat(server.replace(sheet))
        .containsExactly(NEW_TITLE, "edit-conflict [a, note, Theirs, Mine]");
    assertThat(server.lastReport().summary()).endsWith("1 conflict");
  }

  @Test
  void aSecondRoundChangesNoCellAgainUntilTheFirstIsUndone() throws Exception {
    Sheet sheet = server.sheet().set("a", "title", "New");
    server.replace(sheet);
    long first = server.lastJob();

    assertThat(server.replace(sheet)).containsExactly("same");
    assertThat(server.replace(sheet.set("a", "title", "Old")))
        .containsExactly("same", "kept-value [a, title, New, Old]");
    assertThat(server.replace(sheet.set("a", "title", "Newer")))
        .containsExactly("same", "edit-conflict [a, title, New, Newer]");
    server.undo(first);
    assertThat(server.replace(sheet)).containsExactly("replaced [title, Old, Newer]");
  }

  @Test
  void aFetchedTitleIsNobodysEdit() throws Exception {
    Sheet sheet = server.sheet();
    server.edit("a", it -> it.withMetadata(it.metadata().withTitleFrom("http://a/", "Page", 2)));

    assertThat(server.replace(sheet)).containsExactly("same");
    assertThat(server.replace(server.sheet().set("a", "note", "N")))
        .containsExactly("replaced [note, , N]");
    assertThat(server.link("a").metadata().hasFetchedText()).isTrue();
    assertThat(server.replace(sheet.set("a", "title", "New")))
        .startsWith("replaced [title, Page, New]");
  }

  @Test
  void aDateThatContradictsAChangedOneConflicts() throws Exception {
    Sheet sheet = server.sheet().set("a", "validSince", "2041-01-01T00:00:00Z");
    set(LinkField.VALID_UNTIL, Instant.parse("2040-01-01T00:00:00Z"));

    assertThat(server.replace(sheet)).first().isEqualTo("same");
    assertThat(server.lastReport().conflicts()).isEqualTo(2);
  }

  @Test
  void theRowOfAnExpiredLinkNeverDisablesIt() throws Exception {
    set(LinkField.VALID_UNTIL, Instant.EPOCH);
    Sheet sheet = server.sheet().drop("validUntil", "enabled");
    set(LinkField.VALID_UNTIL, null);

    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @Test
  void aPasswordAndRulesGoOnlyIfTheyAreTheExportedOnes() throws Exception {
    set(LinkField.PASSWORD, PASSWORD);
    server.setRules("a", "http://de/");
    Sheet sheet = server.sheet().set("a", "hasPassword", "false").set("a", "rules", "");
    set(
        LinkField.PASSWORD,
        new PasswordHash(PASSWORD.text().replace('a', 'c').replace("shc", "sha")));
    server.setRules("a", "http://at/");

    assertThat(server.replace(sheet))
        .containsExactly(
            "same",
            "edit-conflict [a, rules, language de: http://at/, ]",
            "edit-conflict [a, hasPassword, true, false]");
  }

  @Test
  void aRowIsStillValidAfterItsLinkHasLostItsPasswordAndRules() throws Exception {
    set(LinkField.PASSWORD, PASSWORD);
    server.setRules("a", "http://de/");
    Sheet sheet = server.sheet().set("a", "title", "New");
    server.edit("a", it -> it.withSettings(LinkSettings.NONE));

    assertThat(server.replace(sheet))
        .containsExactly(
            NEW_TITLE, "kept-value [a, rules, , 1]", "kept-value [a, hasPassword, false, true]");
  }

  @ParameterizedTest
  @CsvSource({"hasPassword,true,password-missing", "rules,2,rules-missing"})
  void aSheetCannotAddAPasswordOrRules(String column, String cell, String code) throws Exception {
    Sheet sheet = server.sheet().set("a", column, cell).set("a", "aliases", "b");

    assertThat(server.replace(sheet)).containsExactly("refused " + code);
  }

  @ParameterizedTest
  @CsvSource({"enabled,false", "private,true", "hasPassword,true"})
  void anEmptiedCellNeverOpensALink(String column, String value) throws Exception {
    closeTheLink();

    assertThat(server.replace(server.sheet().set("a", column, "")))
        .containsExactly("same", "ignored-edit [a, %s, %s, ]".formatted(column, value));
  }

  @Test
  void anEditOfTheStateIsReportedUnlessItMovesTheLinkToTheTrash() throws Exception {
    assertThat(server.replace(server.sheet().set("a", "state", "disabled")))
        .containsExactly("same", "ignored-edit [a, state, active, disabled]");
    assertThat(server.replace(server.sheet().set("a", "state", "binned")))
        .containsExactly("replaced [binned, false, true]");
  }

  @Test
  void anEditOfALinkThatIsNowInTheTrashSaysToRestoreIt() throws Exception {
    Sheet sheet = server.sheet().set("a", "note", "edited");
    server.edit("a", content -> LinkField.STATE.restore(content, true));

    assertThat(server.report(ImportOptions.DEFAULT.onConflict(REPLACE), true, sheet.text()))
        .contains("edit-conflict", "restore it");
  }

  @Test
  void aLinkCannotBeMadePublicInAPrivateDomain() throws Exception {
    LinkKey key = server.addDomain("corp.example", DomainOptions.NONE.withPrivate(true), "b");
    server.create(key, LinkContent.to("http://b/"));

    assertThat(server.replace(server.sheet().set("b", "private", "false")))
        .containsExactly("same", "same", "ignored-edit [b, private, true, false]");
  }

  @Test
  void aFewColumnsOfTheExportOpenNoLink() throws Exception {
    Sheet sheet = server.sheet().keep("shortUrl", "longUrl", "enabled", "private", "hasPassword");
    closeTheLink();

    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exportedAs", "shortUrl"})
  void anExportWithoutItsBaseOnlyAddsLinks(String column) throws Exception {
    String file = server.sheet().set("a", "title", "New").drop(column).text();

    assertThat(server.failure(REPLACE, file).code()).isEqualTo(Code.INCOMPLETE_SHEET.word());
    assertThat(server.link("a").version()).isEqualTo(1);
    assertThat(other.load(KEEP, file)).containsExactly("new");
  }

  @Test
  void anUpdateStopsAtAnExportThatMayBeThisServersOwn() throws Exception {
    String file = server.sheet().drop("exportedAs").text();

    assertThat(server.failure(UPDATE, file).code()).isEqualTo(Code.INCOMPLETE_SHEET.word());
  }

  @Test
  void anExportThatIsCutOffAfterEnabledOnlyAddsLinks() throws Exception {
    Sheet sheet =
        server.sheet().keep("shortCode", "shortUrl", "longUrl", "title", "note", "enabled");

    assertThat(server.failure(REPLACE, sheet.text()).code())
        .isEqualTo(Code.INCOMPLETE_SHEET.word());
  }

  @ParameterizedTest
  @CsvSource({"longUrl,url=longUrl", "longUrl,title=title", "New URL,url=New URL", "Destination,"})
  void aSheetIsMergedHoweverItsColumnsAreNamed(String heading, String mapping) throws Exception {
    String file = server.sheet().set("a", "title", "New").text().replaceFirst("longUrl", heading);
    set(LinkField.LONG_URL, "http://b/");
    ImportOptions usual = ImportOptions.DEFAULT;
    ImportOptions options =
        new ImportOptions(
            usual.format(),
            REPLACE,
            false,
            usual.domains(),
            usual.hosts(),
            usual.charset(),
            usual.zone(),
            mapping == null ? usual.table() : TableOptions.ofMapping(mapping),
            usual.site(),
            false,
            false);

    assertThat(server.load(options, file))
        .containsExactly(NEW_TITLE, "kept-value [a, longUrl, http://b/, http://a/]");
  }

  @Test
  void aCopiedRowHasNoneOfItsOriginalsHistory() throws Exception {
    set(LinkField.MAX_VISITS, 1L);
    set(LinkField.IMPORTED_VISITS, 500L);
    server.rename("a", "b", true);
    server.useVisit("b");
    Sheet sheet = server.sheet();
    sheet.row("b").putAll(Map.of("shortCode", "c", "shortUrl", "", "exportedAs", ""));

    assertThat(server.replace(sheet)).containsExactly("new");
    assertThat(server.visitsCounted("c")).isZero();
    assertThat(server.link("c").metadata().importedVisits()).isZero();
    assertThat(server.link("c").created()).isAfter(server.link("b").created());
  }

  @ParameterizedTest
  @CsvSource({
    "shortCode,b,shortCode",
    "domain,shop.example,domain",
    "exportedAs,gAAAAAAAAAAAAAAAA,exportedAs",
    "exportedAs,?,exportedAs",
    "shortUrl,https://other.example/a,exportedAs"
  })
  void aRowThatContradictsItsShortUrlIsRejected(String column, String cell, String blamed)
      throws Exception {
    Sheet sheet = server.sheet().set("a", "longUrl", "http://b/").set("a", column, cell);

    assertThat(server.replace(sheet)).containsExactly("refused mismatched-row [" + blamed + "]");
  }

  @Test
  void aCopiedRowBecomesALinkOnceItsShortUrlAndBaseAreCleared() throws Exception {
    Sheet sheet = server.sheet();
    Map<String, String> copy = new LinkedHashMap<>(sheet.row("a"));
    copy.putAll(Map.of("shortCode", "b", "longUrl", "http://b/", "shortUrl", "", "exportedAs", ""));
    copy.put("aliases", "b1");
    sheet.rows().addFirst(copy);

    assertThat(server.replace(sheet)).containsExactly("new", "new", "same");
    assertThat(server.replace(sheet)).containsExactly("same", "same");
    copy.putAll(Map.of("title", "New", "aliases", "b1 b2"));
    assertThat(server.replace(sheet))
        .containsExactly("taken existing-link [title, aliases]", "same");
    assertThat(server.find("b2")).isEmpty();
  }

  @Test
  void aSecondRowOfALinkIsMergedLikeALaterImport() throws Exception {
    Sheet sheet = server.sheet();
    sheet.rows().add(new LinkedHashMap<>(sheet.row("a")));
    sheet.rows().getLast().put("title", "New");

    assertThat(server.replace(sheet)).containsExactly("same", NEW_TITLE);
  }

  @Test
  void aRowNeverCreatesItsLinkOrDomainOrChangesALinkThatHasTakenItsCode() throws Exception {
    server.create(
        server.addDomain("shop.example", DomainOptions.NONE, "b"), LinkContent.to("http://b/"));
    Sheet sheet = server.sheet().set("a", "title", "New").set("a", "aliases", "c");
    server.purge("a");

    assertThat(other.replace(sheet))
        .containsExactly("refused missing-link", "refused missing-link");
    assertThat(server.replace(sheet)).containsExactly("refused missing-link", "same");
    createALink();
    assertThat(server.replace(sheet)).containsExactly("refused missing-link", "same");
    assertThat(server.find("c")).isEmpty();
    assertThat(other.domainNames()).containsExactly("DEFAULT");
  }

  @Test
  void aSyncStopsAtThisServersOwnSheetButReadsAnothers() throws Exception {
    String file = server.sheet().text();
    server.purge("a");

    assertThat(server.failure(UPDATE, file).code()).isEqualTo("own-sheet");
    assertThat(server.find("a")).isEmpty();
    assertThat(other.load(UPDATE, file)).containsExactly("new");
  }

  @Test
  void aRowThatASheetHasAddedStaysPurged() throws Exception {
    Sheet sheet = server.sheet();
    sheet.row("a").putAll(Map.of("shortCode", "b", "shortUrl", "", "exportedAs", ""));
    server.replace(sheet);
    server.purge("b");

    assertThat(server.replace(sheet)).containsExactly("taken deleted-link");
    assertThat(server.load(KEEP, sheet.text())).containsExactly("new");
    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @ParameterizedTest
  @CsvSource({"clicks,7", "visitsCounted,7", "formerCodes,old", "createdAt,2020-01-01T00:00:00Z"})
  void anEditOfALinksHistoryIsReported(String column, String cell) throws Exception {
    set(LinkField.MAX_VISITS, 9L);

    assertThat(server.replace(server.sheet().set("a", column, cell)))
        .containsExactly("same", "read-only-cell [a, " + column + "]");
  }

  @Test
  void aReadOnlyCellThatIsRespelledOrOutdatedIsNoEdit() throws Exception {
    set(LinkField.MAX_VISITS, 9L);
    set(LinkField.IMPORTED_VISITS, 1_234L);
    server.rename("a", "007", false);
    server.rename("007", "b", true);
    Sheet sheet = server.sheet().set("b", "clicks", "1,234").set("b", "formerCodes", "7");
    server.useVisit("b");

    assertThat(server.replace(sheet)).containsExactly("same");
  }

  @Test
  void aRowFollowsItsRenamedLink() throws Exception {
    Sheet sheet = server.sheet().set("a", "title", "New");
    server.rename("a", "b", true);

    assertThat(server.replace(sheet)).containsExactly(NEW_TITLE, "kept-value [a, shortCode, b, a]");
  }

  @Test
  void anAliasThatWasDeletedSinceStaysDeleted() throws Exception {
    server.replace(server.sheet().set("a", "aliases", "b c"));
    Sheet sheet = server.sheet();
    server.purge("b");

    assertThat(server.replace(sheet)).containsExactly("same", "kept-value [a, aliases, c, b c]");
    assertThat(server.replace(sheet.set("a", "aliases", "b c d")))
        .containsExactly("same", "edit-conflict [a, aliases, c, b c d]");
    assertThat(server.find("b")).isEmpty();
  }

  @Test
  void addingAnAliasToAnUndoneLinkLeavesItsOtherAliasesAlone() throws Exception {
    server.load(KEEP, "code,url,aliases\nmenu,http://m/,lunch\n");
    long job = server.lastJob();
    Sheet sheet = server.sheet().set("menu", "aliases", "lunch card");
    server.undo(job);
    long number = server.link("lunch").number();

    server.replace(sheet);

    assertThat(server.link("menu").metadata().aliases()).containsExactly("lunch", "card");
    assertThat(server.link("lunch").number()).isEqualTo(number);
  }

  @Test
  void anAliasThatWasUndoneReturnsWithoutAWarning() throws Exception {
    Sheet sheet = server.sheet().set("a", "aliases", "hb");
    server.replace(sheet);
    server.undo(server.lastJob());

    assertThat(server.replace(sheet)).noneMatch(line -> line.contains("[a, aliases, , hb]"));
    assertThat(server.link("hb").isActiveAlias()).isTrue();
  }

  @Test
  void aReplacedAliasIsAddedOnceAndTheOldOneIsKept() throws Exception {
    server.replace(server.sheet().set("a", "aliases", "12-24"));
    Sheet sheet = server.sheet().set("a", "aliases", "12-25");

    assertThat(server.replace(sheet))
        .containsExactly("replaced [aliases, 12-24, 12-24 12-25]", "alias-kept [a, 12-24]", "new");
    assertThat(server.replace(sheet)).containsExactly("same", "alias-kept [a, 12-24]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop,store", "shop, store", "shop; store", "shop store"})
  void aliasesAreSeparatedAsInAnyTable(String cell) throws Exception {
    server.replace(server.sheet().set("a", "aliases", cell).set("a", "tags", "new; a b"));

    assertThat(server.link("a").metadata().aliases()).containsExactly("shop", "store");
    assertThat(server.link("a").metadata().tags()).isEqualTo(TagCounts.tags("new", "a b"));
  }

  @Test
  void anAliasOrTagWithASeparatorSurvives() throws Exception {
    server.load(
        KEEP,
        "{\"shortCode\":\"b\",\"longUrl\":\"http://b/\",\"aliases\":[\"x,y\"],\"tags\":[\"p;q\"]}");

    assertThat(server.replace(server.sheet())).containsExactly("same", "same");
    other.load(KEEP, server.sheet().text());
    assertThat(other.link("b").metadata().aliases()).containsExactly("x,y");
    assertThat(other.link("b").metadata().tags()).isEqualTo(TagCounts.tags("p;q"));
  }

  @Test
  void theExportHasOneRowForEachLinkWithTheCodesThatRedirect() throws Exception {
    server.replace(server.sheet().set("a", "aliases", "on off"));
    server.edit("off", it -> it.withSettings(it.settings().withEnabled(false)));
    server.rename("a", "b", true);
    server.rename("b", "c", false);
    server.create("trashed", LinkField.STATE.restore(LinkContent.to("http://t/"), true));
    Sheet sheet = server.sheet();

    assertThat(sheet.rows()).hasSize(1);
    assertThat(server.omissions())
        .containsExactly(
            "code \"c\": its code \"off\" was not exported, because it does not redirect",
            "code \"c\": its code \"b\" was not exported, because it does not redirect");
    assertThat(other.load(KEEP, sheet.text())).containsExactly("new", "new", "new");
    assertThat(other.link("c").metadata().aliases()).containsExactly("on");
    assertThat(other.link("c").metadata().previousCodes()).containsExactly("a");
    assertThat(other.link("a").isActiveAlias()).isTrue();
    assertThat(server.replace(sheet.set("c", "aliases", "on off")))
        .containsExactly("same", "ignored-edit [c, aliases, on, on off]");
  }

  @Test
  void theClicksOfALinkIncludeThoseOfACodeThatNoLongerRedirects() throws Exception {
    server.click(server.key("a"), 2);
    server.rename("a", "b", false);

    assertThat(server.sheet().row("b")).containsEntry("clicks", "2");
  }

  @ParameterizedTest
  @CsvSource({"tags,1.10,1.1", "title,1/2,2-Jan", "externalId,5123456789012,5.12346E+12"})
  void aRespelledTextKeepsItsValueWithAWarning(String column, String text, String cell)
      throws Exception {
    server.replace(server.sheet().set("a", column, text));
    String warning = "respelled-cell [a, %s, %s, %s]".formatted(column, text, cell);
    Sheet sheet = server.sheet().set("a", column, cell);

    assertThat(server.replace(sheet)).containsExactly("same", warning);
    assertThat(server.replace(sheet.keep("shortUrl", "longUrl", column)))
        .containsExactly("same", warning);
  }

  private void closeTheLink() {
    set(LinkField.ENABLED, false);
    set(LinkField.PRIVATE, true);
    set(LinkField.PASSWORD, PASSWORD);
  }

  private void set(LinkField field, @Nullable Object value) {
    server.edit("a", content -> field.restore(content, value));
  }
}
