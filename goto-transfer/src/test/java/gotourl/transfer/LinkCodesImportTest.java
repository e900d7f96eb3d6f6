package gotourl.transfer;

import static gotourl.support.Keys.key;
import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.RENAME;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.model.Report;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that imports and undos treat a link, its aliases and its previous codes as one link. */
class LinkCodesImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private static final String MENU =
      "{'shortCode':'menu','longUrl':'http://a/','aliases':['lunch']}\n";
  private static final String LUNCH =
      "{'shortCode':'lunch','longUrl':'http://a/','movedTo':'menu'}\n";

  private MemoryStore store = new MemoryStore();
  private Jobs jobs;
  private long lastJob;

  @BeforeEach
  void createJobs(@TempDir Path directory) {
    jobs = new Jobs(directory, InstantSource.system());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRowThatNamesAPreviousCodeUpdatesItsLinkAndCanBeUndone(boolean hasMoved) throws Exception {
    load(KEEP, MENU);
    LinkKey card = hasMoved ? LinkKey.ofStored(addShop(DomainOptions.NONE), "card") : key("card");
    rename("menu", card);
    change(card, settings -> settings.withPrivate(true));
    Link before = link("menu");

    assertThat(counts(load(REPLACE, row("menu", "http://b/")))).isEqualTo("1 replaced");

    assertThat(link("menu")).isEqualTo(link("lunch"));
    assertThat(link("menu").key()).isEqualTo(card);
    assertThat(link("menu").target()).isEqualTo("http://b/");
    assertThat(link("menu").settings().isPrivate()).isTrue();
    assertThat(undo()).isEqualTo(new UndoReport(0, 1, 0, 0));
    assertThat(link("menu").content()).isEqualTo(before.content());
  }

  @ParameterizedTest
  @ValueSource(strings = {"card", "lunch"})
  void anExportFromBeforeARenameUpdatesTheRenamedLink(String code) throws Exception {
    load(KEEP, MENU);
    String file = export(ExportFormat.GOTO);
    rename("menu", key(code));
    retarget(code, "http://b/");

    assertThat(counts(load(REPLACE, file))).isEqualTo("1 same, 1 replaced");

    assertThat(link("menu")).isEqualTo(link("lunch"));
    assertThat(link("menu").key()).isEqualTo(key(code));
    assertThat(link("menu").target()).isEqualTo("http://a/");
  }

  @Test
  void theRowOfTheCurrentCodeWinsOverRowsThatNameOtherCodes() throws Exception {
    load(KEEP, MENU);

    Report report = load(REPLACE, row("lunch", "http://b/") + row("menu", "http://c/"));

    assertThat(counts(report)).isEqualTo("1 replaced, 1 taken");
    assertThat(link("lunch").target()).isEqualTo("http://c/");
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP", "RENAME", "REPLACE"})
  void aLinkDoesNotKeepListingAnAliasThatALaterRowTakes(OnConflict mode) throws Exception {
    assertThat(counts(load(mode, MENU + row("lunch", "http://b/")))).isEqualTo("2 new");

    assertThat(link("lunch").target()).isEqualTo("http://b/");
    assertThat(link("menu").otherKeys()).isEmpty();
    assertThat(undo()).isEqualTo(new UndoReport(2, 0, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"menu stray bar", "stray menu bar", "bar stray menu", "menu stray"})
  void aListedAliasRedirectsEvenIfItsOwnRowNamesAnotherLink(String order) throws Exception {
    Map<String, String> rows =
        Map.of("menu", MENU, "stray", LUNCH.replace("menu", "bar"), "bar", row("bar", "http://b/"));

    Report report = load(KEEP, Stream.of(order.split(" ")).map(rows::get).collect(joining()));

    assertThat(report.taken() + report.refused()).isEqualTo(1);
    assertThat(link("lunch").key()).isEqualTo(key("menu"));
  }

  @Test
  void theAliasOfARepeatedCodeFollowsItsOwnRow() throws Exception {
    load(RENAME, "code,url,aliases\nmenu,http://a/,lunch\nmenu,http://b/,dinner\n");

    assertThat(link("lunch").key()).isEqualTo(key("menu"));
    assertThat(link("dinner").key()).isEqualTo(key("menu-2"));
  }

  @Test
  void aDryRunKnowsTheAliasesOfEarlierRows() throws Exception {
    String file =
        "code,url,aliases\nmenu,http://a/,lunch\nlunch,http://b/,menu\nmenu,http://c/,lunch\n";

    assertThat(counts(load(REPLACE, file))).isEqualTo("2 new, 2 same, 2 taken");
  }

  @Test
  void aRowCannotMakeALinkRedirectToItsOwnCode() throws Exception {
    load(KEEP, MENU);

    Report report = load(REPLACE, row("lunch", "http://localhost:3000/menu"));

    assertThat(counts(report)).isEqualTo("1 rejected");
  }

  @Test
  void theRowOfAnAliasDoesNotOverwriteALink() throws Exception {
    load(KEEP, row("lunch", "http://b/"));

    assertThat(counts(load(REPLACE, LUNCH + MENU))).isEqualTo("1 new, 1 taken");

    assertThat(link("lunch").target()).isEqualTo("http://b/");
    assertThat(link("menu").otherKeys()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP", "RENAME", "REPLACE"})
  void theCodesOfARefusedLinkAreRefused(OnConflict mode) throws Exception {
    String refused = MENU.replace("}", ",'hasPassword':true}");
    String numbered = LUNCH.replace("}", ",'number':5}");

    for (String file : List.of(refused + LUNCH, LUNCH + refused, numbered + refused)) {
      assertThat(counts(load(mode, file))).isEqualTo("2 rejected");
      assertThat(store.size()).isZero();
    }

    load(KEEP, MENU);
    rename("menu", key("lunch"));
    assertThat(counts(load(mode, LUNCH + refused))).isEqualTo("2 rejected");
    assertThat(link("menu").key()).isEqualTo(key("lunch"));
  }

  @ParameterizedTest
  @ValueSource(strings = {MENU + LUNCH, LUNCH + MENU})
  void theCodesOfALinkWhoseCodeIsTakenShareItsOutcome(String file) throws Exception {
    load(KEEP, row("menu", "http://b/"));

    assertThat(counts(load(KEEP, file))).isEqualTo("2 taken");
    assertThat(store.size()).isOne();

    assertThat(counts(load(RENAME, file))).isEqualTo("1 new, 1 renamed");
    assertThat(link("lunch").key()).isEqualTo(key("menu-2"));
    assertThat(counts(load(RENAME, file))).isEqualTo("2 same");
  }

  @Test
  void aRowIsComparedWithTheCurrentTargetOfAnAlias() throws Exception {
    load(KEEP, MENU);
    retarget("menu", "http://b/");

    assertThat(counts(load(KEEP, row("lunch", "http://a/")))).isEqualTo("1 taken");
    assertThat(counts(load(KEEP, row("lunch", "http://b/")))).isEqualTo("1 same");
  }

  @Test
  void theOutdatedTargetInTheRowOfAnAliasIsNotChecked() throws Exception {
    Report report = load(KEEP, LUNCH.replace("http://a/", "ftp://old/") + MENU);

    assertThat(counts(report)).isEqualTo("2 new");
    assertThat(link("lunch").key()).isEqualTo(key("menu"));
    assertThat(export(ExportFormat.GOTO)).doesNotContain("ftp:");
  }

  @Test
  void aPreviousCodeKeepsItsNumberAlthoughItsRowComesFirst() throws Exception {
    load(KEEP, row("meun", "http://a/") + row("other", "http://b/"));
    rename("meun", key("menu"));
    String file = export(ExportFormat.GOTO);
    store = new MemoryStore();

    assertThat(counts(load(KEEP, file))).isEqualTo("3 new");

    assertThat(export(ExportFormat.GOTO)).isEqualTo(file);
  }

  @Test
  void aDryRunCountsRepeatedCodesLikeTheImport() throws Exception {
    load(KEEP, row("a", "http://old/"));
    String file =
        row("a", "http://1/")
            + row("a", "http://old/")
            + row("a", "http://1/")
            + row("b", "http://1/")
            + row("b", "http://2/")
            + row("b-2", "http://3/");

    assertThat(counts(load(KEEP, file))).isEqualTo("2 new, 1 same, 3 taken");
    assertThat(counts(load(RENAME, file.replace("'b", "'c"))))
        .isEqualTo("1 new, 2 same, 3 renamed");
  }

  @Test
  void replacingRepairsCodesThatPointToEachOther() throws Exception {
    store.add(key("menu"), LinkContent.to("http://a/").movedTo("lunch", true));
    store.add(key("lunch"), LinkContent.to("http://a/").movedTo("menu", true));

    assertThat(counts(load(KEEP, row("menu", "http://a/")))).isEqualTo("1 taken");
    load(REPLACE, LUNCH + MENU);

    assertThat(link("lunch").metadata().aliases()).containsExactly("lunch");
  }

  @Test
  void anUndoKeepsTheAliasesOfALinkThatItKeeps() throws Exception {
    load(KEEP, MENU);
    retarget("menu", "http://b/");

    assertThat(undo()).isEqualTo(new UndoReport(0, 0, 0, 2));

    assertThat(link("lunch").target()).isEqualTo("http://b/");
  }

  @Test
  void aLinkComesBackFromAnUndoWithItsAliases() throws Exception {
    load(KEEP, MENU);
    assertThat(undo()).isEqualTo(new UndoReport(2, 0, 0, 0));

    change(key("menu"), settings -> settings.withTrashed(false));

    assertThat(link("lunch").key()).isEqualTo(key("menu"));
  }

  @Test
  void anUndoRevertsTheCodesThatAReplacementAddedOrChanged() throws Exception {
    load(KEEP, MENU);
    LinkContent before = link("menu").content();
    String file =
        LUNCH.replace("}", ",'enabled':false}")
            + MENU.replace("]", ",'food'],'tags':['new']").replace("//a", "//b");
    assertThat(counts(load(REPLACE, file))).isEqualTo("1 new, 2 replaced");
    assertThat(link("lunch").settings().enabled()).isFalse();

    assertThat(undo()).isEqualTo(new UndoReport(1, 2, 0, 0));

    assertThat(link("lunch").content()).isEqualTo(before.keepingCodesOf(link("menu")));
    assertThat(link("menu").metadata().aliases()).containsExactly("lunch", "food");
    assertThat(link("food").settings().trashed()).isTrue();
    assertThat(export(ExportFormat.CSV).lines().filter(line -> line.contains("lunch")))
        .noneMatch(line -> line.contains("new"));
    assertThat(undo()).isEqualTo(new UndoReport(0, 3, 0, 0));
    assertThat(link("food").target()).isEqualTo("http://b/");
  }

  @ParameterizedTest
  @EnumSource(OnConflict.class)
  void linksThatAnUndoTrashedGiveWayToANewImport(OnConflict mode) throws Exception {
    String file = LUNCH + MENU + row("a", "http://a/") + row("b", "http://typo/");
    load(KEEP, file);
    undo();

    assertThat(counts(load(mode, file.replace("typo", "b")))).isEqualTo("4 new");

    assertThat(List.of("lunch", "menu", "a", "b"))
        .noneMatch(code -> link(code).settings().trashed());
    assertThat(link("lunch").key()).isEqualTo(key("menu"));
    assertThat(link("b").target()).isEqualTo("http://b/");
  }

  @Test
  void anAliasThatAnUndoTrashedGivesWayToANewImport() throws Exception {
    load(KEEP, row("menu", "http://a/"));
    load(REPLACE, MENU);
    undo();

    assertThat(counts(load(KEEP, MENU))).isEqualTo("1 new, 1 same");
    assertThat(link("lunch").key()).isEqualTo(key("menu"));
    undo();

    assertThat(counts(load(KEEP, row("lunch", "http://b/")))).isEqualTo("1 new");
    assertThat(link("menu").otherKeys()).isEmpty();
  }

  @Test
  void aDryRunKnowsThatAnEarlierRowDisplacesAnUndoneLink() throws Exception {
    load(KEEP, row("a", "http://old/"));
    undo();
    String trashed = row("a", "http://old/").replace("}", ",'binned':true}");

    assertThat(counts(load(KEEP, row("a", "http://new/") + trashed))).isEqualTo("1 new, 1 taken");
  }

  @Test
  void aDryRunKnowsThatAnUndoneAliasGivesWayToATrashedOne() throws Exception {
    load(KEEP, row("lunch", "http://b/"));
    undo();

    assertThat(counts(load(KEEP, MENU + LUNCH.replace("}", ",'binned':true}")))).isEqualTo("2 new");
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP", "RENAME", "REPLACE"})
  void anotherSpellingConflictsLikeTheCodeItself(OnConflict mode) throws Exception {
    ignoreSeparators();

    Report report =
        load(mode, row("ab", "http://1/") + row("a-b", "http://2/") + row("a_b", "http://1/"));
    load(mode, MENU.replace("lunch", "a_b"));

    assertThat(report.added()).isOne();
    assertThat(report.same()).isOne();
    assertThat(link("menu").otherKeys()).isEmpty();
  }

  @Test
  void replacingALinkUnderAnotherSpellingCanBeUndone() throws Exception {
    ignoreSeparators();
    load(KEEP, row("ab", "http://one/"));
    assertThat(counts(load(REPLACE, row("a-b", "http://2/")))).isEqualTo("1 replaced");

    undo();

    assertThat(link("ab").target()).isEqualTo("http://one/");
  }

  @Test
  void aDryRunKnowsThatARowForAnAliasAddsNoSpelling() throws Exception {
    load(KEEP, "code,url,aliases\nmenu,http://a/,ab\n");
    ignoreSeparators();
    String file = "code,url,aliases\ndocs,http://b/,ab\na-b,http://c/,a_b\n";

    assertThat(counts(load(REPLACE, file))).isEqualTo("2 new, 1 replaced, 1 taken");
  }

  @Test
  void anUndoneLinkDoesNotHideAnotherSpellingOfAnAlias() throws Exception {
    load(KEEP, row("ab", "http://one/"));
    load(KEEP, row("a_b", "http://undone/"));
    undo();
    ignoreSeparators();

    load(KEEP, "code,url,aliases\nmenu,http://a/,a_b\n");

    assertThat(link("menu").otherKeys()).isEmpty();
  }

  private void ignoreSeparators() {
    store
        .domains()
        .update(
            DomainKey.DEFAULT_NUMBER,
            domain -> domain.withOptions(DomainOptions.NONE.withIgnoresSeparators(true)))
        .toCompletableFuture()
        .join();
  }

  @Test
  void aLinkThatAUserTrashedKeepsItsCodeEvenAfterAnUndo() throws Exception {
    load(KEEP, row("a", "http://a/"));
    undo();
    change(key("a"), settings -> settings.withTrashed(false));
    change(key("a"), settings -> settings.withTrashed(true));

    assertThat(counts(load(KEEP, row("a", "http://b/")))).isEqualTo("1 taken");
  }

  @Test
  void importingAnExportLeavesTheTrashAsItIs() throws Exception {
    load(KEEP, MENU);
    undo();

    assertThat(counts(load(REPLACE, export(ExportFormat.GOTO)))).isEqualTo("2 same");
  }

  @Test
  void anUndoGivesEveryUrlBackAndAnExportKeepsThat() throws Exception {
    addShop(DomainOptions.NONE.withUsesDefaultLinks(true));
    load(KEEP, row("docs", "http://a/").replace("}", ",'extraPath':'append'}"));
    String inShop =
        (row("docs", "http://b/") + row("own", "http://b/").replace("}", ",'aliases':['Docs']}"))
            .replace("}", ",'domain':'shop.example'}");
    load(KEEP, inShop + row("docs/api", "http://c/"));

    undo();

    assertThat(TestImports.report(jobs, lastJob)).isEmpty();
    assertThat(targetsOfDocs()).containsOnly("http://a/");
    String file = export(ExportFormat.GOTO);
    store = new MemoryStore();
    load(KEEP, file);
    assertThat(targetsOfDocs()).containsOnly("http://a/");
  }

  private List<String> targetsOfDocs() {
    CodeResolver resolver = new CodeResolver(store, BASE);
    return store.domains().current().all().stream()
        .flatMap(domain ->
            Stream.of("docs", "Docs", "DOCS", "docs/api", "docs/x")
                .map(path -> resolver.resolve(domain.domain(), path)))
        .map(result -> result instanceof CodeResolver.Match match ? match.link().target() : "none")
        .toList();
  }

  private static String row(String code, String target) {
    return "{'shortCode':'%s','longUrl':'%s'}\n".formatted(code, target);
  }

  private Transfer transfer() {
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE);
  }

  /** Imports the file after a dry run, which must have the same counts. */
  private Report load(OnConflict mode, String file) throws Exception {
    ImportOptions options = ImportOptions.DEFAULT.onConflict(mode);
    Report predicted = load(options.dry(), file);
    Report report = load(options, file);
    assertThat(predicted).as("the dry run").isEqualTo(report);
    return report;
  }

  private Report load(ImportOptions options, String file) throws Exception {
    var in = new ByteArrayInputStream(file.replace('\'', '"').getBytes(UTF_8));
    JobSummary job = jobs.runImport(transfer(), "rows", options, true, 0, in, _ -> {}).job();
    assertThat(job.state()).as(job.message()).isEqualTo(State.DONE);
    lastJob = job.id();
    return job.report();
  }

  private static String counts(Report report) {
    return "%d new, %d same, %d replaced, %d renamed, %d taken, %d rejected"
        .formatted(
            report.added(),
            report.same(),
            report.replaced(),
            report.renamed(),
            report.taken(),
            report.refused())
        .replaceAll("\\b0 \\w+(, )?", "")
        .replaceFirst(", $", "");
  }

  /** Undoes the last job after a dry run, which must have the same counts. */
  private UndoReport undo() throws Exception {
    JobSummary job = jobs.find(lastJob).orElseThrow();
    UndoReport predicted = undo(job, true);
    assertThat(undo(job, false)).as("the dry run").isEqualTo(predicted);
    return predicted;
  }

  private UndoReport undo(JobSummary job, boolean isDryRun) throws Exception {
    lastJob = jobs.startUndo(transfer(), job, new UndoOptions(isDryRun, false), 0).id();
    return TestImports.awaitEnd(jobs, lastJob).undone();
  }

  private String export(ExportFormat format) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    transfer().exporting(LinkFilter.ALL).run(out, new ExportOptions(format, false), _ -> {});
    return out.toString(UTF_8);
  }

  private DomainKey addShop(DomainOptions options) {
    var created = store.domains().create("shop.example", false, Fallbacks.NONE, options);
    return ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
  }

  private void rename(String code, LinkKey to) {
    Link link = link(code);
    store.move(link.key(), link.version(), to, link.content(), true).toCompletableFuture().join();
  }

  private void retarget(String code, String target) {
    new LinkWriter(store, store).replace(link(code), link(code).content().withTarget(target));
  }

  private void change(LinkKey key, UnaryOperator<LinkSettings> change) {
    Link link = store.find(key).toCompletableFuture().join().orElseThrow();
    store.replace(key, link.version(), link.content().withSettings(change.apply(link.settings())));
  }

  /** Returns the link that visitors of this code reach. */
  private Link link(String code) {
    Optional<Link> found = store.findCurrent(key(code)).toCompletableFuture().join();
    return found.orElseThrow();
  }
}
