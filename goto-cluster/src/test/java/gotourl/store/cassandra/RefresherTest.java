package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.Refresher.Part;
import gotourl.support.LogLines;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RefresherTest {

  @Test
  void aPartThatHangsOrFailsDoesNotStopTheOthers() throws Exception {
    Semaphore hanging = new Semaphore(0);
    Semaphore failures = new Semaphore(0);
    Semaphore polls = new Semaphore(0);
    Refresher refresher =
        new Refresher(
            Duration.ofMillis(1),
            List.of(
                new Part("tags", hanging::acquireUninterruptibly),
                new Part(
                    "domains",
                    () -> {
                      throw new UnreachableException("no response", Duration.ZERO);
                    }),
                new Part(
                    "shares",
                    () -> {
                      failures.release();
                      throw new IllegalStateException("a bug");
                    }),
                new Part("API keys", polls::release)));

    try (LogLines log = LogLines.named(CassandraStore.class.getName())) {
      refresher.start();
      try {
        assertThat(polls.tryAcquire(5, 1, TimeUnit.MINUTES)).isTrue();
        assertThat(failures.tryAcquire(5, 1, TimeUnit.MINUTES)).isTrue();
        assertThat(refresher.overdue(Duration.ofMillis(1))).contains("tags", "domains", "shares");
        assertThat(refresher.overdue(Duration.ofHours(1))).isEmpty();
      } finally {
        hanging.release(Integer.MAX_VALUE);
        refresher.close();
      }
      assertThat(log.lines()).anyMatch(line -> line.contains("cannot refresh the shares"));
    }
  }
}
