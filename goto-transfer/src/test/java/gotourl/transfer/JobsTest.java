package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.owner.Owner;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobsTest {

  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-31T12:00:00.123Z"));

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private final MemoryStore store = new MemoryStore();
  private final Transfer transfer = new Transfer(store, new MemoryCredentials(), POLICY, BASE);

  @TempDir Path directory;

  private Jobs jobs() {
    return new Jobs(directory.resolve("jobs"), CLOCK);
  }

  private static InputStream rows(String... rows) {
    return new ByteArrayInputStream(String.join("\n", rows).getBytes(StandardCharsets.UTF_8));
  }

  private JobSummary run(Jobs jobs, InputStream in) throws Exception {
    return jobs.runImport(transfer, "rows", ImportOptions.DEFAULT, false, 7, in, _ -> {}).job();
  }

  private static String report(Jobs jobs, long id) throws IOException {
    try (InputStream in = jobs.report(id)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static final String GOOD = "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\"}";
  private static final String BAD = "{\"shortCode\":\"add\",\"longUrl\":\"http://a/\"}";

  @Test
  void theResultAndReportOfAnImportSurviveARestart() throws Exception {
    JobSummary done = run(jobs(), rows(GOOD, BAD));

    assertThat(done.state()).isEqualTo(State.DONE);
    assertThat(done.report()).isEqualTo(new Report(1, 0, 0, 0, 0, 1));
    assertThat(done.author()).isEqualTo(7);
    Jobs again = jobs();
    assertThat(again.all()).containsExactly(done);
    assertThat(again.find(1)).contains(done);
    assertThat(report(again, 1))
        .startsWith(
            "{\"row\":\"line 2\",\"shortCode\":\"add\",\"outcome\":\"refused\",\"words\":\"")
        .endsWith("}\n");
    assertThat(run(again, rows(GOOD)).id()).isEqualTo(2);
  }

  @Test
  void aStoppingServerBeginsNoImport() {
    Jobs jobs = jobs();
    jobs.cancelAll();

    assertThatThrownBy(() -> run(jobs, rows(GOOD))).isInstanceOf(Jobs.BusyException.class);
    assertThat(store.size()).isZero();
  }

  @Test
  void theHistoryShowsWhoseImportCreatedOrChangedALink() throws Exception {
    LinkContent anna = LinkContent.to("http://anna/").withAuthor(3);
    MemoryStore other = new MemoryStore();
    other.add(key("annas"), anna);
    other.add(key("changed"), anna);
    other.add(key("nobodys"), "http://nobody/");
    ByteArrayOutputStream export = new ByteArrayOutputStream();
    new Transfer(other, new MemoryCredentials(), POLICY, BASE)
        .exporting(LinkFilter.ALL)
        .run(export, new ExportOptions(ExportFormat.GOTO, false), _ -> {});
    store.add(key("changed"), "http://before/");

    jobs()
        .runImport(
            transfer,
            "export",
            ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE),
            false,
            7,
            new ByteArrayInputStream(export.toByteArray()),
            _ -> {});

    assertThat(author("nobodys")).isEqualTo(7);
    assertThat(author("changed")).isEqualTo(7);
    assertThat(author("annas")).as("a new link comes along with its author").isEqualTo(3);
  }

  private int author(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow().author();
  }

  @Test
  void aReportCanHaveEveryRow() throws Exception {
    Jobs jobs = jobs();
    jobs.runImport(
        transfer, "rows", ImportOptions.DEFAULT.dry(), true, 0, rows(GOOD, GOOD), _ -> {});
    assertThat(report(jobs, 1)).contains("\"outcome\":\"new\"").contains("\"outcome\":\"same\"");
    assertThat(jobs.find(1).orElseThrow().message()).isEqualTo("nothing was changed");
    assertThat(store.size()).isZero();
  }

  @Test
  void aReportListsOmittedDataWithoutCountingItAsARow() throws Exception {
    Jobs jobs = jobs();
    JobSummary done = run(jobs, rows("code,url,clicks,colour", "a,http://a/,many,red"));

    assertThat(done.report()).isEqualTo(new Report(1, 0, 0, 0, 0, 0));
    assertThat(report(jobs, 1))
        .isEqualTo(
            """
            {"row":"line 1","words":"line 1: ignored columns: \\"colour\\"","code":"ignored-columns","values":["colour"],"remark":true,"wholeFile":true}
            {"row":"line 2","words":"line 2: code \\"a\\": importedVisits \\"many\\" is not a number; the value was ignored","code":"ignored-value","values":["many"]}
            """);
  }

  @Test
  void aReportDescribesEachLinkAndItsSecondCode() throws Exception {
    String[] file = {
      "Bitlink,Custom Link,Long URL,Title,Tags,Engagements,Password",
      "bit.ly/3xYz,go.test/menu,http://a/,Menu,print,6941,",
      "bit.ly/locked,,http://b/,,,,hunter2"
    };
    Jobs jobs = jobs();
    jobs.runImport(transfer, "rows", ImportOptions.DEFAULT.dry(), true, 0, rows(file), _ -> {});
    jobs.runImport(transfer, "rows", ImportOptions.DEFAULT, true, 0, rows(file), _ -> {});

    assertThat(report(jobs, 1))
        .contains(
            "code \\\"3xYz\\\" redirects to",
            """
            "link":{"domain":"DEFAULT","sourceDomain":"go.test","longUrl":"http://a/","title":"Menu","tags":["print"],"importedVisits":6941}}
            """,
            "\"importedVisits\":0,\"movedTo\":\"menu\"}",
            "\"code\":\"password-missing\"}")
        .doesNotContain("hunter2")
        .isEqualTo(report(jobs, 2));
  }

  @Test
  void aDryRunAndTheCodeOfItsFailureSurviveARestart() throws Exception {
    Jobs jobs = jobs();
    ImportOptions dry = ImportOptions.DEFAULT.dry();
    jobs.runImport(
        transfer, "rows", dry, false, 0, rows("code,url,created", "a,http://a/,5/6/2023"), _ -> {});
    jobs.runImport(transfer, "rows", dry, false, 0, rows(GOOD), _ -> {});
    run(jobs, rows("%PDF-1.7"));

    assertThat(jobs().all())
        .isEqualTo(jobs.all())
        .extracting(job -> job.code() + " " + job.isDryRun())
        .containsExactly("unsupported-file false", " true", "ambiguous-date true");
  }

  @Test
  void reportFilesAreOwnerOnly() throws Exception {
    run(jobs(), rows(GOOD));
    assertThat(
            PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("jobs"))))
        .isEqualTo("rwx------");
    for (String file : new String[] {"1.json", "1.ndjson", "1.undo"}) {
      assertThat(
              PosixFilePermissions.toString(
                  Files.getPosixFilePermissions(directory.resolve("jobs").resolve(file))))
          .isEqualTo("rw-------");
    }
  }

  @Test
  void anImportThatCannotContinueFailsWithTheReason() throws Exception {
    JobSummary failed = run(jobs(), rows("neither this nor that"));
    assertThat(failed.state()).isEqualTo(State.FAILED);
    assertThat(failed.message()).startsWith("rows is not in a supported import format");
    assertThat(jobs().all()).containsExactly(failed);
  }

  @Test
  void aFailingSourceKeepsTheImportedRowsAndAReport() throws Exception {
    InputStream breaking =
        new FilterInputStream(rows(GOOD + "\n")) {
          @Override
          public int read(byte[] into, int from, int length) throws IOException {
            int read = super.read(into, from, length);
            if (read < 0) {
              throw new IOException("the line is cut");
            }
            return read;
          }
        };
    JobSummary failed = run(jobs(), breaking);
    assertThat(failed.state()).isEqualTo(State.FAILED);
    assertThat(failed.message()).contains("the line is cut");
  }

  /** A stream of rows whose reads block until the test releases them. */
  private static final class Slow extends FilterInputStream {
    final CountDownLatch asked = new CountDownLatch(1);
    final CountDownLatch goOn = new CountDownLatch(1);

    Slow() {
      super(rows((GOOD + "\n").repeat(100_000)));
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      asked.countDown();
      try {
        goOn.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      return super.read(into, from, length);
    }
  }

  @Test
  void aRunningImportIsVisibleAndCanBeCancelled() throws Exception {
    Jobs jobs = jobs();
    Slow slow = new Slow();
    CompletableFuture<JobSummary> ended = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try {
                ended.complete(run(jobs, slow));
              } catch (Exception e) {
                ended.completeExceptionally(e);
              }
            });
    slow.asked.await();
    assertThat(jobs.find(1).orElseThrow().state()).isEqualTo(State.RUNNING);
    assertThat(jobs().find(1).orElseThrow().state())
        .as("what a server finds that was started after a kill")
        .isEqualTo(State.BROKEN_OFF);

    assertThat(jobs.cancel(1)).isTrue();
    slow.goOn.countDown();

    assertThat(ended.join().state()).isEqualTo(State.CANCELLED);
    assertThat(ended.join().message()).contains("was cancelled");
    assertThat(jobs.cancel(1)).as("it has ended").isFalse();
    thread.join();
  }

  @Test
  void aKilledImportReportsTheLinksThatItSaved() throws Exception {
    store.add(key("old"), "http://before/");
    JobFiles files = new JobFiles(directory.resolve("jobs"));
    Jobs.Work work = () -> {};
    JobSummary begun =
        new Jobs(files, CLOCK).begin(JobSummary.Kind.IMPORT, "rows", 7, work).summary();
    try (UndoLog log = files.beginUndoLog(begun.id(), begun.begun(), store.nextNumber())) {
      Stream.of("old", "recorded", "unrecorded", "unsaved")
          .forEach(code -> log.announce(key(code), "http://t/"));
      log.settled(Outcome.REPLACED, BlockingReads.find(store, key("old")).orElseThrow());
      store.add(key("recorded"), "http://t/");
      log.settled(Outcome.NEW, BlockingReads.find(store, key("recorded")).orElseThrow());
      store.add(key("unrecorded"), "http://t/");
    }

    JobSummary killed = new JobFiles(directory.resolve("jobs"), store).find(1).orElseThrow();

    assertThat(killed.state()).isEqualTo(State.BROKEN_OFF);
    assertThat(killed.report()).isEqualTo(new Report(2, 0, 1, 0, 0, 0));
    store.add(key("unsaved"), "http://t/");
    assertThat(new JobFiles(directory.resolve("jobs"), store).find(1)).contains(killed);
  }

  @Test
  void theNumberOfConcurrentJobsIsLimited() throws Exception {
    Jobs jobs = jobs();
    Jobs.Job first = jobs.begin(JobSummary.Kind.BACKUP, "a", 0, () -> {});
    jobs.begin(JobSummary.Kind.BACKUP, "b", 0, () -> {});
    assertThatThrownBy(() -> run(jobs, rows(GOOD))).isInstanceOf(Jobs.BusyException.class);
    first.succeed("");
    assertThat(run(jobs, rows(GOOD)).state()).isEqualTo(State.DONE);
  }

  @Test
  void theExportsOfOtherCallersLeaveRoomForAnAdmin() throws Exception {
    Jobs jobs = jobs();
    ExportOptions options = new ExportOptions(ExportFormat.GOTO, false);
    jobs.beginExport(transfer.exporting(LinkFilter.ALL), options, 3, false);
    jobs.beginExport(transfer.exporting(LinkFilter.ALL), options, 3, false);
    assertThatThrownBy(
            () -> jobs.beginExport(transfer.exporting(LinkFilter.ALL), options, 4, false))
        .isInstanceOf(Jobs.BusyException.class);

    jobs.begin(JobSummary.Kind.BACKUP, "a", 1, () -> {});
    assertThatThrownBy(() -> run(jobs, rows(GOOD))).isInstanceOf(Jobs.BusyException.class);
  }

  @Test
  void anExportRemembersItsOwnersAfterARestart() throws Exception {
    Set<Owner> owners = Set.of(Owner.ofGroup("sales"), Owner.ofGroup("legal"));
    ExportTask own = transfer.exporting(LinkFilter.of(new LinkFilter.OwnedBy(owners)));
    jobs()
        .beginExport(own, new ExportOptions(ExportFormat.GOTO, false), 3, false)
        .run(new ByteArrayOutputStream());

    assertThat(jobs().find(1).orElseThrow().owners()).isEqualTo(owners);
  }

  @Test
  void theOldestJobsAreDeletedAtTheLimit() throws Exception {
    Jobs jobs = jobs();
    run(jobs, rows(GOOD));
    assertThat(directory.resolve("jobs").resolve("1.undo")).exists();
    for (int i = 0; i < JobStore.MAX_KEPT + 2; i++) {
      jobs.begin(JobSummary.Kind.BACKUP, "b", 0, () -> {}).succeed("");
    }
    assertThat(jobs.all()).hasSize(JobStore.MAX_KEPT);
    assertThat(jobs.find(3)).isEmpty();
    assertThat(jobs.find(4)).isPresent();
    assertThat(directory.resolve("jobs").resolve("3.json")).doesNotExist();
    assertThat(directory.resolve("jobs").resolve("1.undo")).doesNotExist();
  }

  /** Later versions of Goto read the job files, so the file format must never change. */
  @Test
  void theJobFileFormatIsStable() throws Exception {
    Jobs jobs = jobs();
    run(
        jobs,
        rows("{\"Key\":\"a\",\"URL\":\"http://x/\"}", "{\"Key\":\"add\",\"URL\":\"http://x/\"}"));
    assertThat(directory.resolve("jobs").resolve("1.json"))
        .hasContent(
            """
            {"id":1,"kind":"import","state":"done","what":"rows","author":7,\
            "begun":"2026-01-31T12:00:00.123Z","ended":"2026-01-31T12:00:00.123Z",\
            "new":1,"same":0,"replaced":0,"renamed":0,"taken":0,"refused":1,"done":0,"message":""}\
            """);
    assertThat(Arrays.stream(JobSummary.Kind.values()).map(JobSummary.Kind::word))
        .containsExactly("import", "export", "backup", "undo", "replace", "report");
    assertThat(Arrays.stream(JobSummary.State.values()).map(JobSummary.State::word))
        .containsExactly("running", "done", "failed", "cancelled", "broken-off");
  }

  @Test
  void readsJobFilesOfTheFirstRelease() throws Exception {
    Path files = Files.createDirectory(directory.resolve("jobs"));
    String format =
        """
        {"id":%d,"kind":"%s","state":"%s","what":"goto","author":7,"begun":"2026-01-31T12:00:00Z",\
        "ended":"2026-01-31T12:00:01.5Z","NEW":1,"SAME":2,"REPLACED":3,"RENAMED":4,"TAKEN":5,\
        "REFUSED":6,"done":7,"message":"m"}\
        """;
    Files.writeString(files.resolve("1.json"), format.formatted(1, "IMPORT", "DONE"));
    Files.writeString(files.resolve("2.json"), format.formatted(2, "EXPORT", "FAILED"));
    Files.writeString(files.resolve("3.json"), format.formatted(3, "BACKUP", "CANCELLED"));
    Files.writeString(files.resolve("4.json"), format.formatted(4, "IMPORT", "BROKEN_OFF"));
    Files.writeString(files.resolve("5.json"), format.formatted(5, "IMPORT", "RUNNING"));
    assertThat(jobs().all())
        .extracting(job -> job.id() + " " + job.kind().word() + " " + job.state().word())
        .containsExactlyInAnyOrder(
            "1 import done",
            "2 export failed",
            "3 backup cancelled",
            "4 import broken-off",
            "5 import broken-off");
    JobSummary first = jobs().find(1).orElseThrow();
    assertThat(first.report()).isEqualTo(new Report(1, 2, 3, 4, 5, 6));
    assertThat(first.ended()).isEqualTo("2026-01-31T12:00:01.500Z");
  }

  /**
   * The file of an undo job contains different counts than the file of an import. Its format must
   * never change either.
   */
  @Test
  void theUndoJobFileFormatIsStable() throws Exception {
    Path files = Files.createDirectory(directory.resolve("jobs"));
    Files.writeString(
        files.resolve("1.json"),
        """
        {"id":1,"kind":"undo","state":"done","what":"job 7","author":7,\
        "begun":"2026-01-31T12:00:00.123Z","binned":1,"restored":2,"unchanged":3,"left":4,"done":10}\
        """);
    assertThat(jobs().find(1).orElseThrow().undone()).isEqualTo(new UndoReport(1, 2, 3, 4));
  }

  @Test
  void aDamagedSummaryIsIgnored() throws Exception {
    run(jobs(), rows(GOOD));
    Path file = directory.resolve("jobs").resolve("1.json");
    byte[] whole = Files.readAllBytes(file);
    for (int cut = 0; cut < whole.length; cut++) {
      Files.write(file, java.util.Arrays.copyOf(whole, cut));
      assertThat(jobs().all()).as("cut at %d", cut).isEmpty();
    }
  }

  @Test
  void anExportIsAJobAsWell() throws Exception {
    run(jobs(), rows(GOOD));
    Jobs jobs = jobs();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    jobs.beginExport(
            transfer.exporting(LinkFilter.ALL),
            new ExportOptions(ExportFormat.GOTO, false),
            3,
            true)
        .run(out);
    JobSummary done = jobs.find(2).orElseThrow();
    assertThat(done.state()).isEqualTo(State.DONE);
    assertThat(done.done()).isEqualTo(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("\"nextNumber\":1}\n");
  }

  @Test
  void aFullReportSaysHowManyRowsItLacks() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JobReport report = new JobReport(out, true, 1_000)) {
      for (int i = 1; i <= 10; i++) {
        report.add(
            new RowReport(
                new RowPosition(RowPosition.Unit.LINE, i), "a", Outcome.NEW, () -> "is new"),
            false);
      }
    }
    assertThat(out.toString(StandardCharsets.UTF_8).lines().toList())
        .hasSize(4)
        .last()
        .isEqualTo(
            "{\"words\":\"7 more rows are omitted because the report reached its size limit\"}");
  }

  /** Returns jobs whose directory cannot be created, because its name is a dangling link. */
  private Jobs jobsWithoutDisk() throws IOException {
    Files.createSymbolicLink(directory.resolve("jobs"), directory.resolve("missing/jobs"));
    return jobs();
  }

  @Test
  void exportsAndReportsNeedNoDisk() throws Exception {
    Jobs jobs = jobsWithoutDisk();
    store.add(key("a"), "http://a/").toCompletableFuture().join();
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    jobs.beginExport(
            transfer.exporting(LinkFilter.ALL), new ExportOptions(ExportFormat.CSV, false), 3, true)
        .run(out);

    assertThat(out.toString(StandardCharsets.UTF_8)).contains("http://a/");
    assertThat(jobs.find(1).orElseThrow())
        .returns(State.DONE, JobSummary::state)
        .returns("", JobSummary::message);
    assertThat(jobs.begin(JobSummary.Kind.REPORT, "clicks", 3, () -> {}).succeed("").state())
        .isEqualTo(State.DONE);
  }

  @Test
  void anExportSaysIfItsOmissionsCannotBeSaved() throws Exception {
    Jobs jobs = jobsWithoutDisk();
    LinkContent limited =
        LinkContent.to("http://a/").withSettings(LinkSettings.NONE.withMaxVisits(1));
    store.add(key("a"), limited, AddOptions.DEFAULT).toCompletableFuture().join();
    ExportOptions options = new ExportOptions(ExportFormat.NGINX_MAP, false);

    jobs.beginExport(transfer.exporting(LinkFilter.ALL), options, 3, true)
        .run(new ByteArrayOutputStream());

    JobSummary job = jobs.find(1).orElseThrow();
    assertThat(job.state()).isEqualTo(State.DONE);
    assertThat(job.message()).contains("omitted", "cannot write to its disk");
  }

  @Test
  void anImportThatCannotBeStoredIsRefusedAndNamesTheDisk() throws Exception {
    Jobs jobs = jobsWithoutDisk();

    assertThatThrownBy(() -> run(jobs, rows(GOOD)))
        .isInstanceOf(Jobs.BusyException.class)
        .hasMessageContaining("cannot write to its disk");
    assertThat(jobs.all()).isEmpty();
  }

  @Test
  void anImportWithoutRoomForItsUndoLogIsRefusedAndNamesTheDisk() throws Exception {
    Jobs jobs = jobs();
    LongConsumer blockUndoLog =
        id -> assertThat(directory.resolve("jobs/" + id + ".undo/a").toFile().mkdirs()).isTrue();

    assertThatThrownBy(() ->
            jobs.runImport(
                transfer, "rows", ImportOptions.DEFAULT, false, 7, rows(GOOD), blockUndoLog))
        .isInstanceOf(Jobs.BusyException.class)
        .hasMessageContaining("cannot write to its disk");
    assertThat(jobs.find(1).orElseThrow().state()).isEqualTo(State.FAILED);
  }
}
