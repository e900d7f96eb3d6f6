package gotourl.sequence;

import gotourl.support.CassandraKeyspaces;
import gotourl.support.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one random sequence of operations for each of several consecutive seeds. {@code
 * -Dgotourl.seed} sets the first seed, and {@code -Dgotourl.rounds} sets the number of seeds.
 */
final class RandomSequenceTest {
  private static final Duration SHRINKING_TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path directory;

  @Test
  @Tag("slow")
  @Tag("main")
  void embeddedStoreAgreesWithTheModel() throws IOException {
    runSeeds(Engine.EMBEDDED, Seed.rounds(6, 2_000));
  }

  @Test
  @Tag("cluster")
  @Tag("long")
  void cassandraAgreesWithTheModel() throws IOException {
    try {
      runSeeds(Engine.CASSANDRA, Seed.rounds(1, 100));
    } finally {
      CassandraKeyspaces.release();
    }
  }

  private void runSeeds(Engine engine, int count) throws IOException {
    Runner runner = new Runner(engine, directory);
    long first = Seed.next("RandomSequenceTest");
    for (int i = 0; i < count; i++) {
      long seed = first + i;
      Optional<Runner.Failure> failure = runner.run(Generator.sequence(seed, engine));
      if (failure.isPresent()) {
        Runner.Failure shortest = Shrinker.shrink(failure.get(), runner::run, SHRINKING_TIMEOUT);
        throw new AssertionError(
            "Repeat with -Dgotourl.seed=%d -Dgotourl.rounds=1%n%s".formatted(seed, shortest),
            shortest.cause());
      }
    }
  }
}
