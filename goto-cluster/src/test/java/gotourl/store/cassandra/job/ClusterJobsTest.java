package gotourl.store.cassandra.job;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.job.JobTables.FileKind;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.support.CassandraKeyspaces;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobFiles;
import gotourl.transfer.JobStoreContract;
import gotourl.transfer.JobSummary;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.Jobs;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.TestImports;
import gotourl.transfer.UndoLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests jobs in a cluster. The servers run without their background upload thread, so each test
 * decides when a server uploads its jobs to the cluster.
 */
@Tag("cluster")
class ClusterJobsTest extends JobStoreContract {

  private static CassandraStore cluster;
  private static JobTables tables;

  @TempDir Path otherDirectory;

  /** Whether the first server is cut off from the cluster. */
  private volatile boolean isCutOff;

  /** The first server's queries hang until this completes. */
  private volatile CompletableFuture<Boolean> responses = CompletableFuture.completedFuture(true);

  @BeforeAll
  static void open() throws ClusterException {
    cluster = TestStores.open(CassandraKeyspaces.empty(false));
    tables = new CassandraJobs(cluster.session());
  }

  @AfterEach
  void deleteJobs() {
    tables.all().forEach(row -> tables.delete(row.id()));
  }

  @AfterAll
  static void close() {
    cluster.close();
    CassandraKeyspaces.release();
  }

  @Override
  protected int chunkBytes() {
    return JobTables.CHUNK_BYTES;
  }

  @Override
  protected ClusterJobs start() {
    JobTables unreliable =
        (JobTables)
            Proxy.newProxyInstance(
                JobTables.class.getClassLoader(),
                new Class<?>[] {JobTables.class},
                (_, method, arguments) -> {
                  responses.join();
                  if (isCutOff) {
                    throw new UnreachableException("cut off", Duration.ZERO);
                  }
                  return method.invoke(tables, arguments);
                });
    return new ClusterJobs(new JobFiles(directory, links), unreliable, clock);
  }

  @Override
  protected Jobs reader() {
    return jobs(new ClusterJobs(new JobFiles(otherDirectory), tables, clock));
  }

  private State stateElsewhere(long id) throws IOException {
    return reader().find(id).orElseThrow().state();
  }

  @Test
  @Tag("three-nodes")
  void serversThatStartJobsAtOnceGetDifferentIds() throws Exception {
    List<Future<Long>> ids = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 4; i++) {
        Jobs server = reader();
        ids.add(threads.submit(() -> server.begin(Kind.EXPORT, "csv", 7, () -> {}).id()));
      }
    }
    assertThat(ids.stream().map(Future::resultNow)).hasSize(4).doesNotHaveDuplicates();
  }

  @Test
  void anotherServerSeesProgressAndCancelsAJob() throws Exception {
    AtomicLong done = new AtomicLong();
    AtomicBoolean isCancelled = new AtomicBoolean();
    Jobs.Work work =
        new Jobs.Work() {
          @Override
          public long done() {
            return done.get();
          }

          @Override
          public void cancel() {
            isCancelled.set(true);
          }
        };
    ClusterJobs store = start();
    Job job = jobs(store).begin(Kind.EXPORT, "csv", 7, work);
    done.set(42);
    store.upload();
    assertThat(reader().find(job.id())).contains(job.summary());
    assertThat(isCancelled).isFalse();

    reader().requestCancel(job.id());
    store.upload();
    assertThat(isCancelled).isTrue();
    job.fail("stopped");
    assertThat(stateElsewhere(job.id())).isEqualTo(State.CANCELLED);
  }

  @Test
  void heartbeatsContinueAfterTheClockIsSetBack() throws Exception {
    ClusterJobs store = start();
    Job job = jobs(store).begin(Kind.EXPORT, "csv", 7, () -> {});
    now = now.minus(Duration.ofHours(1));
    store.upload();
    assertThat(tables.find(job.id()).orElseThrow().updated()).isBefore(job.begun());
  }

  @Test
  void theJobOfASilentServerIsInterruptedAndCanBeUndone() throws Exception {
    ClusterJobs store = start();
    Job job = jobs(store).begin(Kind.IMPORT, "rows", 7, () -> {});
    now = now.plus(ClusterJobs.MAX_SILENCE);
    store.upload();
    try (UndoLog log = store.beginUndoLog(job.id(), job.begun(), links.nextNumber())) {
      log.announce(key("a"), "http://new/");
      log.flush();
      links.add(key("a"), "http://new/");

      now = now.plus(ClusterJobs.MAX_SILENCE);
      assertThat(stateElsewhere(job.id())).isEqualTo(State.RUNNING);
      now = now.plusSeconds(1);
      assertThat(stateElsewhere(job.id())).isEqualTo(State.BROKEN_OFF);
      JobSummary undo = imports.undo(reader(), job.id());
      assertThat(undo.undone().binned()).isEqualTo(1);
      assertThat(undo.message()).contains("run the undo again");
    }
    store.upload();
    assertThat(job.fail("stopped").state()).isEqualTo(State.CANCELLED);
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aShutdownDoesNotWaitForAnUploadThatHangs() throws Exception {
    Jobs jobs = jobs(start());
    Job job = jobs.begin(Kind.EXPORT, "csv", 7, () -> {});
    responses = new CompletableFuture<>();
    try {
      jobs.cancelAll();
      JobSummary cancelled = job.fail("stopped");
      jobs.endAll();
      assertThat(new JobFiles(directory).load()).containsValue(cancelled);
    } finally {
      isCutOff = true;
      responses.complete(true);
    }
  }

  @Test
  void anUndoLogThatWasWrittenDuringAnOutageIsUploadedAfterARestart() throws Exception {
    ClusterJobs store = start();
    Jobs jobs = jobs(store);
    Job job = jobs.begin(Kind.IMPORT, "rows", 7, () -> {});
    isCutOff = true;
    try (UndoLog log = store.beginUndoLog(job.id(), job.begun(), links.nextNumber())) {
      log.announce(key("a"), "http://new/");
      log.flush();
      links.add(key("a"), "http://new/");
    }
    JobSummary failed = job.fail("the database is not responding");
    assertThat(jobs.find(job.id())).contains(failed);
    assertThatThrownBy(() -> imports.run(jobs, OnConflict.KEEP, "b"))
        .isInstanceOf(Jobs.BusyException.class);

    ClusterJobs restarted = start();
    restarted.upload();
    isCutOff = false;
    restarted.upload();
    assertThat(directory).isEmptyDirectory();
    assertThat(reader().all()).containsExactly(failed);
    assertThat(imports.undo(reader(), job.id()).undone().binned()).isEqualTo(1);
  }

  @Test
  void aRestartedServerSharesTheCountsOfItsKilledImport() throws Exception {
    ClusterJobs store = start();
    Job job = jobs(store).begin(Kind.IMPORT, "rows", 7, () -> {});
    try (UndoLog log = store.beginUndoLog(job.id(), job.begun(), links.nextNumber())) {
      log.announce(key("a"), "http://new/");
      links.add(key("a"), "http://new/");
    }

    start().upload();

    assertThat(reader().find(job.id()).orElseThrow().report().added()).isOne();
  }

  @Test
  void aJobIsNotUndoneOnTwoServersAtOnce() throws Exception {
    Jobs jobs = jobs(start());
    long id = imports.run(jobs, OnConflict.KEEP, "a").id();
    Job undo = jobs.begin(Kind.UNDO, JobSummary.UNDONE_PREFIX + id, 7, () -> {});

    assertThatThrownBy(() -> imports.undo(reader(), id))
        .isInstanceOf(Jobs.NotUndoableException.class)
        .hasMessage("job " + undo.id() + " is already undoing it");
    undo.fail("stopped");
    assertThat(imports.undo(reader(), id).state()).isEqualTo(State.DONE);
  }

  @Test
  void theJobsOfAnEarlierReleaseAreSharedUnderTheirIds() throws Exception {
    JobSummary old = imports.run(new Jobs(directory, clock), OnConflict.KEEP, "a");

    ClusterJobs upgraded = start();
    assertThat(jobs(upgraded).all()).containsExactly(old);
    upgraded.upload();
    assertThat(reader().all()).containsExactly(old);
    assertThat(TestImports.report(reader(), old.id())).contains("http://new/");
    assertThat(imports.undo(reader(), old.id()).undone().binned()).isEqualTo(1);
  }

  @Test
  void aFileFollowsItsSourceWhenThatGrowsOrIsEmptied() throws Exception {
    tables.tryAdd(1, "", now);
    Path file = directory.resolve("log");
    ChunkWriter writer = new ChunkWriter(tables, 1, FileKind.UNDO_LOG, file);
    for (int size : new int[] {10, JobTables.CHUNK_BYTES + 10, 5}) {
      byte[] content = new byte[size];
      new Random(1).nextBytes(content);
      Files.write(file, content);

      assertThat(writer.upload()).isTrue();
      assertThat(new ChunkReader(tables, 1, FileKind.UNDO_LOG).readAllBytes()).isEqualTo(content);
    }
  }

  @Test
  void deletingAJobDeletesEveryPartitionOfItsFiles() {
    int[] chunks = {0, 256, 512};
    for (int chunk : chunks) {
      tables.writeChunk(1, FileKind.REPORT, chunk, new byte[] {1});
    }
    assertThat(tables.readChunk(1, FileKind.REPORT, 512)).containsExactly(1);

    tables.delete(1);
    for (int chunk : chunks) {
      assertThat(tables.readChunk(1, FileKind.REPORT, chunk)).isEmpty();
    }
  }
}
