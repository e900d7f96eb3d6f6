package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.LinkStore;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Eventually;
import gotourl.support.MemoryCredentials;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.JobSummary.State;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs imports and undos as jobs on one store. */
public final class TestImports {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private final Transfer transfer;

  TestImports(LinkStore store) {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    transfer = new Transfer(store, new MemoryCredentials(), policy, BASE, _ -> {});
  }

  /**
   * Imports one link for each code, all with the target {@code http://new/}. The job's report lists
   * every row.
   */
  public JobSummary run(Jobs jobs, OnConflict onConflict, String... codes) throws Exception {
    return run(jobs, ImportOptions.DEFAULT.onConflict(onConflict), codes);
  }

  public JobSummary run(Jobs jobs, ImportOptions options, String... codes) throws Exception {
    String rows =
        Stream.of(codes)
            .map(code -> "{\"shortCode\":\"" + code + "\",\"longUrl\":\"http://new/\"}\n")
            .collect(Collectors.joining());
    InputStream in = new ByteArrayInputStream(rows.getBytes(UTF_8));
    return jobs.runImport(transfer, "rows", options, true, 7, in, _ -> {}).job();
  }

  /** Undoes a job, and waits for the result. */
  public JobSummary undo(Jobs jobs, long id) throws Exception {
    JobSummary undo =
        jobs.startUndo(transfer, jobs.find(id).orElseThrow(), new UndoOptions(false, true), 7);
    return awaitEnd(jobs, undo.id());
  }

  /** Waits until a job is no longer running, and returns its summary. */
  public static JobSummary awaitEnd(Jobs jobs, long id) {
    return Eventually.await(() -> jobs.find(id).orElseThrow(), job -> job.state() != State.RUNNING);
  }

  public static String report(Jobs jobs, long id) throws IOException {
    try (InputStream in = jobs.report(id)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
