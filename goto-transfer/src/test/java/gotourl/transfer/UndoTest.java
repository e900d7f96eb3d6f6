package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleBases;
import gotourl.support.Seed;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an undo reverts the changes of an import, and nothing else. */
class UndoTest {

  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-31T12:00:00.123Z"));

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private static final int IMPORTER = 7;
  private static final int UNDOER = 8;

  private final MemoryStore store = new MemoryStore(false, CLOCK);
  private final Transfer transfer =
      new Transfer(store, new MemoryCredentials(), POLICY, BASE, time -> store.refuseWith(null));

  @TempDir Path directory;

  private Jobs jobs() {
    return new Jobs(directory.resolve("jobs"), CLOCK);
  }

  private static String row(String code, String target) {
    return "{\"shortCode\":\"%s\",\"longUrl\":\"%s\"}\n".formatted(code, target);
  }

  private JobSummary replaceBy(String... rows) throws Exception {
    byte[] bytes = String.join("", rows).getBytes(StandardCharsets.UTF_8);
    ImportOptions options = ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE);
    return jobs()
        .runImport(
            transfer, "rows", options, false, IMPORTER, new ByteArrayInputStream(bytes), _ -> {})
        .job();
  }

  @Test
  void aTitleThatWasFetchedAfterTheJobDoesNotKeepItFromBeingUndone() throws Exception {
    replaceBy(row("a", "https://example.org/old"));
    JobSummary job = replaceBy(row("a", "https://example.org/new"));
    Link link = store.find(Keys.key("a")).toCompletableFuture().join().orElseThrow();
    LinkMetadata titled = link.metadata().withTitleFrom(link.target(), "New", link.version() + 1);
    store
        .replace(link.key(), link.version(), link.content().withMetadata(titled))
        .toCompletableFuture()
        .join();

    undo(job.id());

    assertThat(store.find(link.key()).toCompletableFuture().join().map(Link::target))
        .hasValue("https://example.org/old");
  }

  @Test
  void anImportAndItsUndoKeepTheApplyBaseAndANewBaseIsNoEdit() throws Exception {
    LinkContent old = LinkContent.to("https://example.org/old");
    store
        .add(Keys.key("a"), SampleBases.applied(old, SampleBases.listed(1)))
        .toCompletableFuture()
        .join();
    String tagged =
        "{\"shortCode\":\"%s\",\"longUrl\":\"https://example.org/new\",\"tags\":[\"git\"]}\n";
    JobSummary job = replaceBy(tagged.formatted("a"), tagged.formatted("b"));
    assertThat(link("a").target()).isEqualTo("https://example.org/new");
    assertThat(link("a").metadata().applyBase()).isEqualTo(SampleBases.listed(1));
    for (String code : List.of("a", "b")) {
      new LinkService(store, POLICY)
          .changes()
          .edit(Keys.key(code), VersionMatch.ANY, LinkEdit.NONE.withBase(SampleBases.listed(2)));
    }

    undo(job.id());

    assertThat(link("a").target()).isEqualTo(old.target());
    assertThat(link("a").metadata().applyBase()).isEqualTo(SampleBases.listed(2));
    assertThat(link("b").settings().trashed()).isTrue();
  }

  @Test
  void anUndoThatTakesOverAForwardedPathIsReported() throws Exception {
    String forwarding = "{\"shortCode\":\"%s\",\"longUrl\":\"https://%s/\",\"extraPath\":\"%s\"}\n";
    replaceBy(forwarding.formatted("docs/api", "b.example", "append"));
    JobSummary job = replaceBy(forwarding.formatted("docs/api", "b.example", "none"));
    replaceBy(forwarding.formatted("docs", "c.example", "append"));

    assertThat(report(undo(job.id()).id())).contains("hides-forwarded-path");
  }

  private JobSummary undo(long id) throws Exception {
    return undo(id, new UndoOptions(false, false));
  }

  private JobSummary undo(long id, UndoOptions options) throws Exception {
    Jobs jobs = jobs();
    JobSummary begun = jobs.startUndo(transfer, jobs.find(id).orElseThrow(), options, UNDOER);
    assertThat(begun.state()).isEqualTo(State.RUNNING);
    return TestImports.awaitEnd(jobs, begun.id());
  }

  private static UndoLog log(Path file, long nextNumber, long maxBytes) throws IOException {
    return new UndoLog(
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        CLOCK.instant(),
        nextNumber,
        maxBytes);
  }

  private String report(long id) throws IOException {
    try (InputStream in = jobs().report(id)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private Link link(LinkKey key) {
    return store.find(key).toCompletableFuture().join().orElseThrow();
  }

  private Link link(String code) {
    return link(key(code));
  }

  @Test
  void createdLinksAreTrashedAndReplacedLinksAreFullyRestored() throws Exception {
    Random random = new Random(Seed.next("whatItReplacedSaysAgainAllThatItSaidBefore"));
    Map<String, LinkContent> before = new HashMap<>();
    for (int i = 0; i < 50; i++) {
      LinkContent draft = RandomLinkContent.of(random, "http://before/" + i);
      before.put("old" + i, draft);
      store.add(key("old" + i), draft);
    }
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < 50; i++) {
      rows.append(row("old" + i, "http://bent/")).append(row("new" + i, "http://bent/"));
    }
    assertThat(replaceBy(rows.toString()).report()).isEqualTo(new Report(50, 0, 50, 0, 0, 0));

    JobSummary undo = undo(1);

    assertThat(undo.state()).isEqualTo(State.DONE);
    assertThat(undo.undone()).isEqualTo(new UndoReport(50, 50, 0, 0));
    assertThat(undo.done()).isEqualTo(100);
    assertThat(report(undo.id())).isEmpty();
    before.forEach((code, draft) -> {
      assertThat(link(code).content()).isEqualTo(draft.withAuthor(UNDOER));
      assertThat(link(code).version()).isEqualTo(3);
    });
    for (int i = 0; i < 50; i++) {
      assertThat(link("new" + i).settings().trashed()).isTrue();
      assertThat(link("new" + i).author()).isEqualTo(UNDOER);
    }
    assertThat(jobs().find(undo.id())).as("after a restart").contains(undo);
  }

  @Test
  void linksChangedSinceTheImportAreKeptAndReported() throws Exception {
    store.add(key("a"), "http://before/");
    store.add(key("b"), "http://before/");
    store.add(key("c"), "http://before/");
    replaceBy(
        row("a", "http://bent/"),
        row("b", "http://bent/"),
        row("c", "http://bent/"),
        row("d", "http://bent/"),
        row("e", "http://bent/"));
    store.replace(key("a"), 2, "http://mine/");
    store.remove(key("c"), 2);
    store.replace(key("d"), 1, "http://mine/");
    store.remove(key("e"), 1);

    JobSummary undo = undo(1);

    assertThat(undo.undone()).isEqualTo(new UndoReport(0, 1, 1, 3));
    assertThat(link("a").target()).isEqualTo("http://mine/");
    assertThat(link("b").target()).isEqualTo("http://before/");
    assertThat(link("d").target()).isEqualTo("http://mine/");
    assertThat(link("d").settings().trashed()).isFalse();
    assertThat(report(undo.id()))
        .isEqualTo(
            """
            {"shortCode":"a","outcome":"taken","words":"code \\"a\\" was changed after job 1"}
            {"shortCode":"c","outcome":"taken","words":"code \\"c\\" was deleted after job 1"}
            {"shortCode":"d","outcome":"taken","words":"code \\"d\\" was changed after job 1"}
            """);
  }

  @Test
  void aDryRunReportsTheOutcomeForEachLink() throws Exception {
    store.add(key("a"), "http://before/");
    replaceBy(row("a", "http://bent/"), row("b", "http://bent/"));

    JobSummary undo = undo(1, new UndoOptions(true, true));

    assertThat(undo.undone()).isEqualTo(new UndoReport(1, 1, 0, 0));
    assertThat(undo.message()).isEqualTo("nothing was changed");
    assertThat(report(undo.id()))
        .contains("code \\\"a\\\" redirects to \\\"http://before/\\\" again")
        .contains("code \\\"b\\\" is moved to the trash");
    assertThat(link("a").target()).isEqualTo("http://bent/");
    assertThat(link("b").settings().trashed()).isFalse();
  }

  @Test
  void aRepeatedUndoChangesNothingAndAnUndoCanBeUndone() throws Exception {
    store.add(key("a"), "http://before/");
    replaceBy(row("a", "http://bent/"), row("b", "http://bent/"));
    undo(1);

    assertThat(undo(1).undone()).isEqualTo(new UndoReport(0, 0, 2, 0));
    assertThat(undo(2).undone()).isEqualTo(new UndoReport(0, 2, 0, 0));

    assertThat(link("a").target()).isEqualTo("http://bent/");
    assertThat(link("b").settings().trashed()).isFalse();
  }

  @Test
  void linksOfOtherDomainsAndThoseThatGotAnotherCodeAreUndoneToo() throws Exception {
    var made = store.domains().create("shop.example", true, Fallbacks.NONE);
    int shop = ((Domains.Saved) made.toCompletableFuture().join()).domain().number();
    store.add(key("taken"), "http://before/");
    byte[] rows =
        (row("taken", "http://other/")
                + "{\"shortCode\":\"Sale\",\"domain\":\"shop.example\",\"longUrl\":\"http://s/\"}\n")
            .getBytes(StandardCharsets.UTF_8);
    ImportOptions options = ImportOptions.DEFAULT.onConflict(OnConflict.RENAME);
    jobs().runImport(transfer, "rows", options, false, 0, new ByteArrayInputStream(rows), _ -> {});
    assertThat(link("taken-2").target()).isEqualTo("http://other/");

    assertThat(undo(1).undone()).isEqualTo(new UndoReport(2, 0, 0, 0));

    assertThat(link("taken").settings().trashed()).isFalse();
    assertThat(link("taken-2").settings().trashed()).isTrue();
    LinkKey sale = LinkKey.ofStored(new DomainKey(shop, true), "sale");
    assertThat(link(sale).settings().trashed()).isTrue();
  }

  /**
   * Simulates a crash after the import has read {@code rowsRead} rows. The values are chosen around
   * the limits of the import, which saves rows in groups of 256 and keeps up to 4,096 rows pending.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 255, 256, 257, 3_000, 4_352, 6_000})
  void thePartialResultOfAKilledImportIsUndone(int rowsRead) throws Exception {
    for (int i = 0; i < 7_000; i += 2) {
      store.add(key("c" + i), "http://before/" + i);
    }
    long linksBefore = store.size();
    Path file = directory.resolve("log");
    UndoLog log = log(file, store.nextNumber(), UndoLog.MAX_BYTES);
    Source killed =
        new Source() {
          private int read;

          @Override
          public Row next() {
            if (read == rowsRead) {
              throw new Killed();
            }
            return new Row.Read(
                new RowPosition(RowPosition.Unit.LINE, ++read), "c" + read, "http://bent/");
          }
        };
    ImportOptions options = ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE);
    assertThatThrownBy(() ->
            transfer
                .importing("rows", options, _ -> {}, IMPORTER, log, CLOCK.instant())
                .run(killed, new DomainChoice.Own()))
        .isInstanceOf(Killed.class);

    UndoTask undoing =
        transfer.undoing(1, UNDOER, null, false, ChangeListener.UNRECORDED, (_, _, _, _) -> {});
    undoing.run(new ChangedLinks(new UndoLogReader(file), store, 500));

    assertThat(undoing.undone().left()).isZero();
    assertThat(undoing.undone().binned()).isEqualTo(store.size() - linksBefore);
    for (int i = 0; i < 7_000; i += 2) {
      assertThat(link("c" + i).target()).isEqualTo("http://before/" + i);
    }
    assertThat(undoing.undone().links())
        .as("what was read is saved but for the last group")
        .isEqualTo(rowsRead - rowsRead % ImportPipeline.GROUP_ROWS);
  }

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void aLinkSavedTwiceByOneImportReturnsToItsOriginalState() throws Exception {
    store.add(key("a"), "http://before/");
    Path file = directory.resolve("log");
    try (UndoLog log = log(file, store.nextNumber(), UndoLog.MAX_BYTES)) {
      for (int version = 1; version < 4; version++) {
        log.announce(key("a"), "http://bent/" + version);
        log.flush();
        Link link =
            ((LinkStore.Saved)
                    store
                        .replace(key("a"), version, "http://bent/" + version)
                        .toCompletableFuture()
                        .join())
                .link();
        log.settled(Outcome.REPLACED, link);
      }
    }
    UndoTask undoing =
        transfer.undoing(1, UNDOER, null, false, ChangeListener.UNRECORDED, (_, _, _, _) -> {});
    undoing.run(new ChangedLinks(new UndoLogReader(file), store, 500));
    assertThat(link("a").target()).isEqualTo("http://before/");
  }

  /**
   * A shutdown closes the store. A running undo must stop first, so that it does not read from a
   * closed store.
   */
  @Test
  void shutdownStopsARunningUndo() throws Exception {
    replaceBy(row("a", "http://bent/"), row("b", "http://bent/"));
    store.refuseWith(new LinkStore.Unsaved(LinkStore.Unsaved.Cause.DISK, Duration.ZERO));
    Transfer patient = new Transfer(store, new MemoryCredentials(), POLICY, BASE, time -> {});
    Jobs jobs = jobs();
    jobs.startUndo(patient, jobs.find(1).orElseThrow(), new UndoOptions(false, false), UNDOER);

    jobs.endAll();

    assertThat(jobs.find(2).orElseThrow().state()).isNotEqualTo(State.RUNNING);
    store.refuseWith(null);
    assertThat(undo(1).undone()).isEqualTo(new UndoReport(2, 0, 0, 0));
  }

  @Test
  void aLinkPointsToAnotherShortLinkAgain() throws Exception {
    store.add(key("map"), "http://a/");
    store.add(key("plan"), "http://localhost:3000/map");

    undo(replaceBy(row("plan", "http://b/")).id());

    assertThat(link("plan").target()).isEqualTo("http://localhost:3000/map");
  }

  @Test
  void aLinkThatCannotBeRestoredIsKeptAndTheReasonReported() throws Exception {
    store.add(key("a"), "http://localhost:3000/a");
    Link before = link("a");
    store.replace(key("a"), 1, "http://bent/");
    Optional<Link> now = Optional.of(link("a"));
    ChangedLinks.Changed changed = new ChangedLinks.Changed(key("a"), before.number(), 2, 2, false);
    UndoDecisions decisions = new UndoDecisions(POLICY, store.domains(), 1, UNDOER);

    assertThat(decisions.of(changed, null, now).message())
        .isEqualTo(
            "keeps the changes from job 1, because its previous version is no longer stored");
    assertThat(decisions.of(changed, before, now).message())
        .startsWith("cannot be restored to \"http://localhost:3000/a\": ");
    assertThat(decisions.of(changed, before, now).content()).isNull();
  }

  /**
   * Only a limited number of jobs is kept. Starting the undo job must not evict the job that it
   * undoes.
   */
  @Test
  void theOldestJobThatIsKeptCanBeUndone() throws Exception {
    replaceBy(row("a", "http://bent/"));
    Jobs jobs = jobs();
    for (int i = 1; i < JobStore.MAX_KEPT; i++) {
      jobs.begin(JobSummary.Kind.BACKUP, "b", 0, () -> {}).succeed("");
    }
    assertThat(undo(1).undone()).isEqualTo(new UndoReport(1, 0, 0, 0));
    assertThat(jobs().find(1)).isPresent();
    assertThat(jobs().find(2)).isEmpty();
  }

  @Test
  void waitsForAStoreThatTemporarilyCannotSave() throws Exception {
    store.add(key("a"), "http://before/");
    replaceBy(row("a", "http://bent/"), row("b", "http://bent/"));
    store.refuseWith(new LinkStore.Unsaved(LinkStore.Unsaved.Cause.DISK, Duration.ofSeconds(1)));
    assertThat(undo(1).undone()).isEqualTo(new UndoReport(1, 1, 0, 0));
  }

  @Test
  void anImpossibleUndoReportsWhy() throws Exception {
    Jobs jobs = jobs();
    jobs.beginExport(
            transfer.exporting(LinkFilter.ALL),
            new ExportOptions(ExportFormat.GOTO, false),
            0,
            true)
        .run(new ByteArrayOutputStream());
    assertNotUndoable(1, "it changed no links");

    replaceBy(row("a", "http://a/"));
    Path log = directory.resolve("jobs").resolve("2.undo");
    byte[] whole = Files.readAllBytes(log);
    Files.delete(log);
    assertNotUndoable(2, "it has no undo log; either the log was deleted");

    whole[UndoLog.MAGIC.length]++;
    Files.write(log, whole);
    assertNotUndoable(2, "it has no undo log");
    assertThat(link("a").settings().trashed()).isFalse();
  }

  private void assertNotUndoable(long id, String why) {
    assertThatThrownBy(() -> undo(id))
        .isInstanceOf(Jobs.NotUndoableException.class)
        .hasMessageStartingWith(why);
  }

  @Test
  void anUndoLogOverItsLimitIsMarkedAsFull() throws Exception {
    Path file = directory.resolve("log");
    try (UndoLog log = log(file, 5, 100)) {
      for (int i = 0; i < 100; i++) {
        log.announce(key("a" + i), "http://a/");
        log.flush();
        log.settled(Outcome.SAME, null);
      }
    }
    assertThat(new UndoLogReader(file).isFull()).isTrue();
    assertThat(Files.size(file)).isLessThan(100);
  }

  /** Later versions of Goto read the undo logs, so the file format must never change. */
  @Test
  void theUndoLogFormatIsStable() throws Exception {
    store.add(key("b"), "http://before/");
    replaceBy(row("a", "http://bent/"), row("b", "http://bent/"), row("a", "http://bent/"));
    assertThat(
            HexFormat.ofDelimiter(" ")
                .formatHex(Files.readAllBytes(directory.resolve("jobs").resolve("1.undo"))))
        .isEqualTo(
            "67 6f 74 6f 2d 75 6e 64 6f 00 00 00 01 9c 13 ec 9e 7b 00 00 00 00 00 00 00 01"
                + " 01 00 01 61 bb 06 15 59 01 00 01 62 bb 06 15 59 03 02 01 04 01 02");
  }
}
