package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import gotourl.transfer.model.Report;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a dry run on a store whose lookups are asynchronous, as in a cluster. */
class DryRunTest {

  @TempDir Path directory;

  private final MemoryStore links = new MemoryStore();

  /** Returns a store that answers no lookup until this many have been started. */
  private LinkStore answeringAfter(int lookups) {
    CompletableFuture<Void> enough = new CompletableFuture<Void>().orTimeout(1, TimeUnit.MINUTES);
    AtomicInteger started = new AtomicInteger();
    return new ForwardingStore(ForwardingStore.elsewhere(links)) {

      @Override
      public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
        if (started.incrementAndGet() == lookups) {
          enough.complete(null);
        }
        return enough.thenCompose(_ -> links.find(key));
      }
    };
  }

  @Test
  void rowsAreLookedUpConcurrentlyAndReportedInOrder() throws Exception {
    links.add(key("taken"), "http://old/");
    links.add(key("same"), "http://new/");
    Jobs jobs = new Jobs(directory, InstantSource.system());

    JobSummary job =
        new TestImports(answeringAfter(3))
            .run(jobs, ImportOptions.DEFAULT.dry(), "taken", "same", "fresh", "add", "last");

    assertThat(job.report()).isEqualTo(new Report(2, 1, 0, 0, 1, 1));
    assertThat(TestImports.report(jobs, job.id()))
        .containsSubsequence("\"taken\"", "\"same\"", "\"fresh\"", "\"add\"", "\"last\"");
  }

  @Test
  void moreRowsThanConcurrentLookupsAreAllCounted() throws Exception {
    String[] codes = IntStream.range(0, 200).mapToObj(i -> "k" + i).toArray(String[]::new);

    JobSummary job =
        new TestImports(answeringAfter(16))
            .run(new Jobs(directory, InstantSource.system()), ImportOptions.DEFAULT.dry(), codes);

    assertThat(job.report()).isEqualTo(new Report(200, 0, 0, 0, 0, 0));
  }
}
