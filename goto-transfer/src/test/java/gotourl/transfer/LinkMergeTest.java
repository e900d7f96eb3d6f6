package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static gotourl.transfer.ImportOptions.OnConflict.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.JsonTree;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Row;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a later import treats the links of an earlier one. */
class LinkMergeTest {
  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final int ADMIN = 7;

  private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
  private final InstantSource clock = () -> Instant.ofEpochMilli(millis.incrementAndGet());
  private final MemoryStore store = new MemoryStore(false, clock);
  private final Transfer transfer =
      new Transfer(
              store,
              new MemoryCredentials(),
              new UrlPolicy(new UrlPolicy.Options(BASE, Set.of())),
              BASE)
          .withPlaces(KnownPlaces.NONE);
  private final Jobs jobs;
  private long lastJob;

  LinkMergeTest(@TempDir Path directory) {
    jobs = new Jobs(directory, clock);
  }

  @Test
  void eachFieldFollowsTheSideThatChangedIt() throws Exception {
    load(KEEP, "code,url,title,note,clicks\na,http://a/,One,One,2\n");
    edit("a", link -> link.withMetadata(link.metadata().withTitle("Ours").withNote("Ours")));
    String file = "code,url,title,note,clicks\na,http://b/,One,Theirs,53\n";

    assertThat(load(UPDATE, file)).containsExactly("replaced", "update-conflict [a, note]");

    assertThat(link("a").target()).isEqualTo("http://b/");
    assertThat(link("a").metadata().title()).isEqualTo("Ours");
    assertThat(link("a").metadata().note()).isEqualTo("Ours");
    assertThat(link("a").metadata().importedVisits()).isEqualTo(53);
    assertThat(load(UPDATE, file)).containsExactly("same", "update-conflict [a, note]");
  }

  @Test
  void aLanguageRuleOfAnEarlierImportStaysUntilTheSourceChangesIt() throws Exception {
    load(KEEP, withRule("preferredLanguage", "en"));

    assertThat(load(UPDATE, withRule("mainLanguage", "en"))).containsExactly("same");
    assertThat(link("a").version()).isOne();
    assertThat(load(UPDATE, withRule("mainLanguage", "fr"))).containsExactly("replaced");
    assertThat(link("a").settings().rules().texts().toString()).contains("mainLanguage");
  }

  @Test
  void anImportWarnsOfRulesByPlacesThatTheServerCannotTell() throws Exception {
    assertThat(load(UPDATE, withRule("country", "DE")))
        .anyMatch(line -> line.startsWith("needs-countries"));
    assertThat(load(UPDATE, withRule("city", "Ulm")))
        .anyMatch(line -> line.startsWith("needs-cities"));
  }

  @Test
  void anImportWarnsOfAListOfPlaces() throws Exception {
    assertThat(load(UPDATE, withRule("city", "Ulm, Bonn")))
        .anyMatch(line -> line.startsWith("several-places"));
  }

  @Test
  void ambiguousHoursAreImportedOnlyFromAnExportOrIntoALinkThatHasThem() throws Exception {
    String hours = withRule("time','name':'UTC", "sat,sun 10:00-14:00");

    assertThat(load(UPDATE, hours)).containsExactly("refused");
    load(UPDATE, hours.replace("'shortCode'", "'number':5,'shortCode'"));
    assertThat(link("a").settings().rules().rules()).hasSize(1);
    assertThat(load(REPLACE, hours.replace("http://a/", "http://c/"))).containsExactly("replaced");
  }

  private static String withRule(String type, String value) {
    return "{'type':'link','shortCode':'a','longUrl':'http://a/','rules':[{'longUrl':'http://b/','conditions':[{'type':'%s','value':'%s'}]}]}\n"
        .formatted(type, value);
  }

  @Test
  void onlyNewLinksGetTheQueryForwardingOfShlink() throws Exception {
    String header = "createdAt,shortUrl,longUrl,title,tags,visits\n";
    String rows = "2024-03-01T09:00:00Z,http://localhost:3000/old,http://t/,,,0\n";
    load(KEEP, header.replace("visits", "clicks") + rows);
    String file = header + rows + rows.replace("old", "new") + rows.replace("old", "edited");
    load(UPDATE, file);
    edit("edited", link -> link.withSettings(link.settings().withForwardsQuery(false)));

    for (var policy : List.of(KEEP, UPDATE, REPLACE, UPDATE)) {
      assertThat(load(policy, file)).containsExactly("same", "same", "same");
    }
    assertThat(link("old").version()).isOne();
    assertThat(link("new").version()).isOne();

    load(UPDATE, file.replace("http://t/", "http://u/"));
    assertThat(List.of(link("old"), link("new"), link("edited")))
        .map(link -> link.target() + " " + link.settings().forwardsQuery())
        .containsExactly("http://u/ false", "http://u/ true", "http://u/ false");
  }

  @Test
  void theSourceCanChangeAFieldManyTimes() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    for (String target :
        List.of("http://t2/", "http://t3/", "http://t1/", "http://t4/", "http://t5/")) {
      assertThat(load(UPDATE, row("a", target))).containsExactly("replaced");
      assertThat(link("a").target()).isEqualTo(target);
    }
    edit("a", link -> link.withTarget("http://ours/"));
    assertThat(load(UPDATE, row("a", "http://t5/"))).containsExactly("same");
    assertThat(link("a").target()).isEqualTo("http://ours/");
  }

  @Test
  void anUpdateCanBeUndoneAndRepeated() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    load(UPDATE, row("a", "http://t2/"));

    JobSummary update = jobs.find(lastJob).orElseThrow();
    TestImports.awaitEnd(
        jobs, jobs.startUndo(transfer, update, new UndoOptions(false, false), ADMIN).id());

    assertThat(link("a").target()).isEqualTo("http://t1/");
    assertThat(load(UPDATE, row("a", "http://t2/"))).containsExactly("replaced");
  }

  @Test
  void aLinkThatWasCreatedInGotoIsNotOverwritten() throws Exception {
    load(KEEP, row("earlier", "http://a/"));
    for (String code : List.of("a", "b")) {
      store.add(key(code), LinkContent.to("http://ours/").withAuthor(ADMIN), AddOptions.DEFAULT);
    }

    assertThat(load(UPDATE, "code,url,title,aliases\na,http://theirs/,,\nb,http://ours/,New,\n"))
        .containsExactly(
            "taken code-taken [http://ours/]",
            "same",
            "update-conflict [b, title]",
            "not-in-source [1, earlier]");
    assertThat(load(UPDATE, "{'shortCode':'a','longUrl':'http://theirs/','aliases':['x']}"))
        .first()
        .isEqualTo("taken code-taken [http://ours/]");

    assertThat(link("a").version()).isOne();
    assertThat(link("b").version()).isOne();
  }

  @Test
  void aLinkWithAnotherCreationTimeIsNotOverwritten() throws Exception {
    load(KEEP, "code,url,created\na,http://t1/,2020-01-01T00:00:00Z\n");
    assertThat(load(UPDATE, "code,url,created\na,http://t2/,2021-01-01T00:00:00Z\n"))
        .containsExactly("taken code-taken [http://t1/]", "other-creation-time [a]");
    assertThat(load(UPDATE, "code,url,title,created\na,http://t1/,New,2021-01-01T00:00:00Z\n"))
        .containsExactly("same", "other-creation-time [a]");
    assertThat(load(UPDATE, "code,url,created\na,http://t2/,2020-01-01T00:00:00Z\n"))
        .containsExactly("replaced");
  }

  @Test
  void anUpdateFollowsARenameAndKeepsTheEditsBeforeIt() throws Exception {
    load(KEEP, "code,url,title\na,http://t1/,One\n");
    edit("a", link -> link.withMetadata(link.metadata().withTitle("Ours")));
    store.move(key("a"), 2, key("b"), link("a").content(), true).toCompletableFuture().join();

    assertThat(load(UPDATE, "code,url,title\na,http://t2/,One\n")).containsExactly("replaced");

    assertThat(link("a").key()).isEqualTo(key("b"));
    assertThat(link("a").target()).isEqualTo("http://t2/");
    assertThat(link("a").metadata().title()).isEqualTo("Ours");
  }

  @Test
  void anUpdateAddsAliasesAndKeepsThoseThatWereDisabled() throws Exception {
    load(KEEP, "code,url,aliases\na,http://t1/,x\n");
    edit("x", link -> link.withSettings(link.settings().withEnabled(false)));

    load(UPDATE, "code,url,aliases\na,http://t2/,x y\n");

    assertThat(link("y").target()).isEqualTo("http://t2/");
    assertThat(link("x").settings().enabled()).isFalse();
  }

  @Test
  void aFetchedTitleIsNotAnEdit() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    edit("a", link -> link.withMetadata(link.metadata().withTitleFrom("http://t1/", "Page", 2)));

    assertThat(load(UPDATE, row("a", "http://t1/"))).containsExactly("same");
    assertThat(load(UPDATE, "code,url,title\na,http://t1/,Theirs\n")).containsExactly("replaced");
  }

  @Test
  void datesThatDoNotFitTogetherAreAConflict() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    Optional<Instant> start = Optional.of(Instant.parse("2095-01-01T00:00:00Z"));
    edit("a", link -> link.withSettings(link.settings().withValidSince(start)));

    assertThat(load(UPDATE, "code,url,expires\na,http://t1/,2090-01-01T00:00:00Z\n"))
        .containsExactly(
            "same", "update-conflict [a, validSince, validUntil]", "stays-public [a, validUntil]");
  }

  @Test
  void aLongerLifeIsTakenWithAWarning() throws Exception {
    String file = "code,url,expires\na,http://t1/,2090-01-01T00:00:00Z\n";
    load(KEEP, file);
    String later = file.replace("2090", "2095");

    assertThat(load(UPDATE, later)).containsExactly("replaced", "more-public [a, validUntil]");
  }

  @Test
  void anEditThatTakesBackAnUpdateIsKept() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    load(UPDATE, row("a", "http://t2/"));
    edit("a", link -> link.withTarget("http://t1/"));

    assertThat(load(UPDATE, row("a", "http://t2/"))).containsExactly("same");
  }

  @Test
  void aReplacingImportCountsAsAnEdit() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    load(OnConflict.REPLACE, row("a", "http://fixed/"));

    assertThat(load(UPDATE, row("a", "http://t1/"))).containsExactly("same");
    assertThat(load(UPDATE, row("a", "http://t2/")))
        .containsExactly("same", "update-conflict [a, longUrl]");
    assertThat(link("a").target()).isEqualTo("http://fixed/");
  }

  @Test
  void anUpdateHasTheAuthorThatRanIt() throws Exception {
    var in = new ByteArrayInputStream(row("a", "http://t1/").getBytes(UTF_8));
    transfer.importing("rows", ImportOptions.DEFAULT, _ -> {}).run(in);

    load(UPDATE, row("a", "http://t2/"));

    assertThat(link("a").author()).isEqualTo(ADMIN);
  }

  @Test
  void aNewRowDoesNotRetargetTheLinkThatHasItsCodeAsAnAlias() throws Exception {
    load(KEEP, "code,url,aliases\na,http://t1/,b\n");

    assertThat(load(UPDATE, row("b", "http://t2/")))
        .containsExactly("taken code-taken [http://t1/]");
  }

  @Test
  void aLinkThatAnEarlierReleaseImportedIsUpdatedUnlessItWasEdited() throws Exception {
    ImportOrigin origin = ImportOrigin.at(Instant.parse("2020-01-01T00:00:00Z"));
    for (String code : List.of("a", "b")) {
      store.add(key(code), LinkContent.to("http://t1/"), AddOptions.from(origin));
    }
    edit("b", link -> link.withMetadata(link.metadata().withTitle("Ours")));

    assertThat(
            load(
                UPDATE,
                "code,url,created,clicks\na,http://t2/,2020-01-01T00:00:00Z,5\nb,http://t2/,2020-01-01T00:00:00Z,5\n"))
        .containsExactly("replaced", "replaced", "update-conflict [b, longUrl]");

    assertThat(link("a").target()).isEqualTo("http://t2/");
    assertThat(link("b").target()).isEqualTo("http://t1/");
    assertThat(link("b").metadata().importedVisits()).isEqualTo(5);
  }

  @Test
  void anEditFromAnotherGotoIsNoBaseline() throws Exception {
    load(
        KEEP,
        "{'shortCode':'a','longUrl':'http://ours/','version':2,'createdAt':'2020-01-01T00:00:00Z'}");

    assertThat(load(UPDATE, "code,url,created\na,http://t1/,2020-01-01T00:00:00Z\n"))
        .containsExactly("same", "update-conflict [a, longUrl]");
  }

  @Test
  void aLongerLifeRestoresOnlyALinkThatTheCleanupHasTrashed() throws Exception {
    String file =
        "code,url,expires\na,http://t1/,2021-01-01T00:00:00Z\nb,http://t1/,2021-01-01T00:00:00Z\n";
    load(KEEP, file);
    UnaryOperator<LinkContent> trash = link -> link.withSettings(link.settings().withTrashed(true));
    store.replace(key("a"), 1, trash.apply(link("a").content()).withoutAuthor());
    edit("b", trash);

    assertThat(load(UPDATE, file.replace("2021", "2095"))).contains("update-conflict [b, state]");

    assertThat(link("a").settings().trashed()).isFalse();
    assertThat(link("b").settings().trashed()).isTrue();
  }

  @Test
  void anUpdateRemembersAChangeThatBothSidesHaveMade() throws Exception {
    load(KEEP, row("a", "http://t1/"));
    edit("a", link -> link.withTarget("http://t2/"));
    assertThat(load(UPDATE, row("a", "http://t2/"))).containsExactly("same");

    assertThat(load(UPDATE, row("a", "http://t3/"))).containsExactly("replaced");
  }

  @Test
  void aRowWithoutAStatusKeepsTheStatusOfItsLink() throws Exception {
    load(KEEP, "code,url,redirectStatus\na,http://t1/,301\n");

    assertThat(load(UPDATE, row("a", "http://t1/"))).containsExactly("same");
  }

  @Test
  void aLinkFromGotoGetsTheVisitsButIsNotAdopted() throws Exception {
    Optional<Instant> end = Optional.of(Instant.parse("2090-01-01T00:00:00Z"));
    LinkContent ours = LinkContent.to("http://t1/");
    store.add(key("a"), ours.withSettings(ours.settings().withValidUntil(end)), AddOptions.DEFAULT);

    assertThat(load(UPDATE, "code,url,clicks,expires\na,http://t1/,5,\n"))
        .containsExactly("replaced", "update-conflict [a, validUntil]");
    assertThat(load(UPDATE, row("a", "http://t2/")))
        .containsExactly("taken code-taken [http://t1/]");
  }

  @Test
  void anAliasThatIsDisabledOnlyInTheSourceIsReported() throws Exception {
    String file =
        """
        {'shortCode':'a','longUrl':'http://t1/','aliases':['x']}
        {'shortCode':'x','longUrl':'http://t1/','movedTo':'a','enabled':true}
        """;
    load(KEEP, file);

    assertThat(load(UPDATE, file.replace("true", "false"))).endsWith("stays-public [x, disabled]");
  }

  @Test
  void everyFieldThatAnImportCanSetIsMerged() {
    assertThat(LinkField.SIMPLE)
        .filteredOn(field -> !Checksums.FIELDS.contains(field))
        .containsExactlyInAnyOrder(LinkField.IMPORTED_VISITS, LinkField.ALIASES);
  }

  @Test
  void theStoredFormOfABaselineIsStable() throws Exception {
    load(
        KEEP,
        "code,url,tags,created,expires,private\na,http://t1/,\"b,A\",2020-01-01T00:00:00Z,2090-01-01T00:00:00Z,true\n");

    assertThat(link("a").metadata().baseline())
        .hasToString("64712af71beb03cfece83b0850ceffa71509087e7d");
  }

  @Test
  void aCreationTimeMayLoseItsPrecisionButNotItsColumn() throws Exception {
    String header = "code,url,created,expires\n";
    load(KEEP, header + "a,http://t1/,2020-01-01T10:11:12Z,\n");

    assertThat(load(UPDATE, row("a", "http://t2/")))
        .containsExactly("taken code-taken [http://t1/]");
    assertThat(load(UPDATE, header + "a,http://t3/,2020-01-01T10:11:00Z,\n"))
        .containsExactly("replaced");
    assertThat(load(UPDATE, header + "a,http://t3/,2020-01-01T10:11:00Z,2090-01-01T00:00:00Z\n"))
        .containsExactly("replaced");
  }

  @Test
  void aRowAppliesToTheLinkThatItsSpellingReaches() throws Exception {
    DomainOptions lenient = DomainOptions.NONE.withIgnoresSeparators(true);
    store
        .domains()
        .update(store.domain().number(), domain -> domain.withOptions(lenient))
        .toCompletableFuture()
        .join();
    load(KEEP, "code,url\nOnCall,http://t1/\nteam-notes,http://t1/\n");
    String file = "code,url\noncall,http://t2/\nteamnotes,http://t2/\n";

    assertThat(load(UPDATE, file))
        .containsExactly(
            "replaced",
            "other-spelling [oncall, OnCall]",
            "replaced",
            "other-spelling [teamnotes, team-notes]");
    assertThat(load(UPDATE, file)).containsExactly("same", "same");
    assertThat(link("OnCall").target()).isEqualTo("http://t2/");
    assertThat(load(OnConflict.REPLACE, row("team_notes", "http://t3/")))
        .containsExactly("replaced", "other-spelling [team_notes, team-notes]");
  }

  @Test
  void anotherSpellingOfAPreviousCodeIsReportedToo() throws Exception {
    load(KEEP, row("1a", "http://t1/"));
    store.move(key("1a"), 1, key("b"), link("1a").content(), true).toCompletableFuture().join();

    assertThat(load(UPDATE, row("1A", "http://t2/")))
        .containsExactly("replaced", "other-spelling [1A, b]");
  }

  @Test
  void aLinkThatWasCreatedLaterThatDayIsAnotherLink() throws Exception {
    load(KEEP, "code,url,created\naB,http://t1/,2020-01-01T09:00:07Z\n");
    load(UPDATE, "code,url,created\nAb,http://t2/,2020-01-01T17:31:44Z\n");

    assertThat(link("aB").target()).isEqualTo("http://t1/");
  }

  @Test
  void twoRowsNeverApplyToOneLink() throws Exception {
    load(KEEP, "code,url\nabc,http://abc/\nxyz,http://xyz/\nold,http://old/\n");
    List<String> codes = List.of("abc", "ABC", "XYZ", "xyz", "Old", "OLD", "both", "BOTH");
    List<String> rows = codes.stream().map(code -> code + ",http://t/" + code).toList();

    load(UPDATE, "code,url\n" + String.join("\n", rows) + "\n");

    codes.forEach(code -> assertThat(link(code).target()).isEqualTo("http://t/" + code));
  }

  @Test
  void aNewMainCodeBecomesAnAlias() throws Exception {
    String header = "Bitlink,Custom Link,Long URL,Clicks\n";
    load(KEEP, header + "bit.ly/3xYz,,http://t1/,100\n");

    for (String target : List.of("http://t2/", "http://t3/")) {
      assertThat(load(UPDATE, header + "bit.ly/3xYz,bit.ly/sale," + target + ",110\n"))
          .noneMatch(line -> line.matches("(taken|separate|not-in).*"));
      assertThat(link("sale")).isEqualTo(link("3xYz"));
      assertThat(link("sale").target()).isEqualTo(target);
      assertThat(link("sale").metadata().importedVisits()).isEqualTo(110);
    }
  }

  @Test
  void anUpdateNamesTheImportedLinksThatItsSourceLacks() throws Exception {
    load(KEEP, "code,url\na,http://t/\ngone,http://t/\ntrashed,http://t/\nbad,http://t/\n");
    edit("trashed", link -> link.withSettings(link.settings().withTrashed(true)));
    store.add(key("ours"), LinkContent.to("http://t/"), AddOptions.DEFAULT);

    assertThat(load(UPDATE, "code,url\na,http://t/\nb,http://t/\nbad,javascript:x\n"))
        .endsWith("not-in-source [1, gone]");
    assertThat(link("gone").version()).isOne();
  }

  @Test
  void onePageOfAListSaysNothingAboutOtherLinks() throws Exception {
    load(KEEP, row("abc", "http://t1/"));
    var place = new Row.RowPosition(Row.RowPosition.Unit.LINE, 1);
    var rows = new ArrayDeque<Row>();
    rows.add(new Row.Read(place, "ABC", "http://t2/"));
    rows.add(new Row.Warning(place, "one page", Code.PARTIAL_LIST.of("next")));
    List<Code> codes = new ArrayList<>();

    transfer
        .importing(
            "rows",
            ImportOptions.DEFAULT.onConflict(UPDATE),
            it -> codes.add(it.diagnostic().code()))
        .run(rows::poll, new DomainChoice.Own());

    assertThat(codes).doesNotContain(Code.NOT_IN_SOURCE);
    assertThat(link("abc").target()).isEqualTo("http://t1/");
  }

  private static String row(String code, String target) {
    return "code,url\n" + code + "," + target + "\n";
  }

  /** Imports a file, and returns the lines of the report, which a dry run must have predicted. */
  private List<String> load(OnConflict policy, String file) throws Exception {
    ImportOptions options = ImportOptions.DEFAULT.onConflict(policy);
    String predicted = report(options.dry(), file);
    String report = report(options, file);
    assertThat(predicted).as("the dry run").isEqualTo(report);
    return report
        .lines()
        .map(JsonTree::object)
        .map(line ->
            (line.getOrDefault("outcome", "")
                    + (line.containsKey("code")
                        ? " " + line.get("code") + " " + line.get("values")
                        : ""))
                .strip())
        .toList();
  }

  private String report(ImportOptions options, String file) throws Exception {
    var in = new ByteArrayInputStream(file.replace('\'', '"').getBytes(UTF_8));
    JobSummary job = jobs.runImport(transfer, "rows", options, true, ADMIN, in, _ -> {}).job();
    assertThat(job.state()).as(job.message()).isEqualTo(JobSummary.State.DONE);
    lastJob = job.id();
    return TestImports.report(jobs, lastJob);
  }

  private void edit(String code, UnaryOperator<LinkContent> change) {
    Link link = store.find(key(code)).toCompletableFuture().join().orElseThrow();
    new LinkWriter(store, store).replace(link, change.apply(link.content()).withAuthor(ADMIN));
  }

  private LinkKey key(String code) {
    return LinkKey.ofStored(store.domain(), code);
  }

  /** Returns the link that visitors of this code reach. */
  private Link link(String code) {
    return store.findCurrent(key(code)).toCompletableFuture().join().orElseThrow();
  }
}
