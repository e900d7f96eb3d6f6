package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.model.Report;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tests that {@link Jobs} must pass with every {@link JobStore}. */
public abstract class JobStoreContract {

  protected final MemoryStore links = new MemoryStore();
  protected final TestImports imports = new TestImports(links);
  protected volatile Instant now = Instant.parse("2026-01-31T12:00:00.123Z");
  protected final InstantSource clock = () -> now;

  @TempDir protected Path directory;

  /** Returns the size of the chunks in which the store saves a file. */
  protected int chunkBytes() {
    return 1 << 16;
  }

  /**
   * Opens the job store as a starting server would. Calling it again simulates a restart with the
   * same data directory.
   */
  protected abstract JobStore start();

  /**
   * Returns the jobs as another server sees them, either after a restart or elsewhere in the
   * cluster. They must include all jobs that have ended so far.
   */
  protected abstract Jobs reader();

  protected Jobs jobs(JobStore store) {
    return new Jobs(store, clock);
  }

  protected Optional<Link> link(String code) {
    return links.find(key(code)).toCompletableFuture().join();
  }

  @Test
  void aFinishedJobKeepsItsSummaryAndReport() throws Exception {
    JobSummary done = imports.run(jobs(start()), OnConflict.KEEP, "a", "add");

    Jobs reader = reader();
    assertThat(done.report()).isEqualTo(new Report(1, 0, 0, 0, 0, 1));
    assertThat(reader.all()).containsExactly(done);
    assertThat(reader.find(done.id())).contains(done);
    assertThat(reader.find(done.id() + 1)).isEmpty();
    assertThat(TestImports.report(reader, done.id()).lines()).hasSize(2);
    assertThat(imports.run(reader, OnConflict.KEEP, "b").id()).isEqualTo(done.id() + 1);
  }

  @Test
  void reportsOfAnySizeAreReadBackUnchanged() throws Exception {
    JobStore store = start();
    Jobs jobs = jobs(store);
    int chunk = chunkBytes();
    for (int size : new int[] {0, chunk - 1, chunk, 2 * chunk + 1}) {
      byte[] report = new byte[size];
      new Random(size).nextBytes(report);
      Job job = jobs.begin(Kind.EXPORT, "csv", 7, () -> {});
      try (OutputStream out = store.beginReport(job.id())) {
        out.write(report);
      }
      job.succeed("");

      try (InputStream in = reader().report(job.id())) {
        assertThat(in.readAllBytes()).isEqualTo(report);
      }
    }
  }

  @Test
  void anImportCanBeUndoneAndThatUndoneAgain() throws Exception {
    links.add(key("old"), "http://old/");
    long id = imports.run(jobs(start()), OnConflict.REPLACE, "a", "old").id();

    JobSummary undo = imports.undo(reader(), id);
    assertThat(undo.undone()).isEqualTo(new UndoReport(1, 1, 0, 0));
    assertThat(link("old").orElseThrow().target()).isEqualTo("http://old/");

    assertThat(imports.undo(reader(), undo.id()).undone()).isEqualTo(new UndoReport(0, 2, 0, 0));
  }

  @Test
  void anUndoDoesNotBringBackAPurgedLink() throws Exception {
    links.add(key("old"), "http://old/");
    long id = imports.run(jobs(start()), OnConflict.REPLACE, "old").id();
    links.purge(key("old"));

    assertThat(imports.undo(reader(), id).undone()).isEqualTo(new UndoReport(0, 0, 0, 1));
    assertThat(link("old")).isEmpty();
  }

  @Test
  void aRunningJobIsInterruptedAfterARestart() throws Exception {
    long id = jobs(start()).begin(Kind.IMPORT, "rows", 7, () -> {}).id();

    Jobs restarted = jobs(start());
    assertThat(restarted.find(id).orElseThrow().state()).isEqualTo(State.BROKEN_OFF);
    assertThatThrownBy(() -> imports.undo(restarted, id)).hasMessageContaining("no undo log");
  }

  @Test
  void theOldestJobIsDeletedWithItsFilesUnlessItIsBeingUndone() throws Exception {
    JobStore store = start();
    Jobs jobs = jobs(store);
    long first = imports.run(jobs, OnConflict.KEEP, "a").id();
    long second = imports.run(jobs, OnConflict.KEEP, "b").id();
    for (int i = 2; i < JobStore.MAX_KEPT; i++) {
      jobs.begin(Kind.BACKUP, "copy", 7, () -> {}).succeed("");
    }

    assertThat(imports.undo(jobs, first).undone().binned()).isEqualTo(1);
    assertThat(jobs.all()).hasSize(JobStore.MAX_KEPT);
    assertThat(jobs.find(first)).isPresent();
    assertThat(jobs.find(second)).isEmpty();
    assertThat(TestImports.report(jobs, second)).isEmpty();
    assertThatThrownBy(() -> store.undoLog(second)).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void replacementsDoNotDisplaceImports() throws Exception {
    Jobs jobs = jobs(start());
    long imported = imports.run(jobs, OnConflict.KEEP, "a").id();
    Jobs.Work replacement =
        new Jobs.Work() {
          @Override
          public boolean isReplacement() {
            return true;
          }

          @Override
          public void cancel() {}
        };
    for (int i = 0; i <= JobStore.MAX_KEPT; i++) {
      jobs.begin(Kind.REPLACE, "a", 7, replacement).succeed("");
    }

    assertThat(jobs.find(imported)).isPresent();
    assertThat(jobs.find(imported + 1)).isEmpty();
    assertThat(jobs(start()).find(imported + 2).orElseThrow().isReplacement()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"EXPORT", "REPORT"})
  void jobsOfReadersDisplaceOnlyTheirKindAndFirstThoseOfTheMostFrequentAuthor(Kind kind)
      throws Exception {
    Jobs jobs = jobs(start());
    long imported = imports.run(jobs, OnConflict.KEEP, "a").id();
    long ofAdmin = jobs.begin(kind, "csv", 1, () -> {}).succeed("").id();
    for (int i = 0; i < JobStore.MAX_KEPT; i++) {
      jobs.begin(kind, "csv", 7, () -> {}).succeed("");
    }

    assertThat(jobs.find(imported)).isPresent();
    assertThat(jobs.find(ofAdmin)).isPresent();
    assertThat(jobs.find(ofAdmin + 1)).isEmpty();
    assertThat(imports.undo(jobs, imported).undone().binned()).isEqualTo(1);
  }
}
