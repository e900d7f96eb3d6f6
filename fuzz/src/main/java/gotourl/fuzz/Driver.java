package gotourl.fuzz;

import static java.util.Objects.requireNonNull;

import com.code_intelligence.jazzer.Jazzer;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The class that Jazzer calls. It runs one target, and limits the cost of inputs and runs. */
public final class Driver {
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final OperatingSystemMXBean PROCESS =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  private static final Path DIRECTORY = Path.of(System.getProperty("fuzz.directory"));
  private static final Duration RUN_LIMIT = Duration.ofSeconds(Long.getLong("fuzz.seconds"));

  private static @Nullable FuzzTarget target;
  private static long startCpuNanos;
  private static long knownInputs;
  private static long inputs;

  private Driver() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    // Jazzer would otherwise read every class of every library when it starts.
    System.setProperty("java.class.path", DIRECTORY.resolve("findings").toString());
    Jazzer.main(arguments);
  }

  /** Creates the target, and adds its seeds to the corpus. */
  public static void fuzzerInitialize() throws Exception {
    LogManager.getLogManager().reset(); // The stores log a warning for each damaged file.
    Constructor<? extends FuzzTarget> constructor =
        Class.forName(System.getProperty("fuzz.target"))
            .asSubclass(FuzzTarget.class)
            .getDeclaredConstructor();
    constructor.setAccessible(true);
    target = constructor.newInstance();
    List<byte[]> seeds = target.seeds();
    for (int i = 0; i < seeds.size(); i++) {
      Files.write(DIRECTORY.resolve("corpus/seed-" + i), seeds.get(i));
    }
    try (Stream<Path> corpus = Files.list(DIRECTORY.resolve("corpus"))) {
      knownInputs = corpus.count();
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    // The first attempt may have loaded and instrumented classes, so a costly input gets another.
    if (check(input).isExcessive()) {
      Cost cost = check(input);
      if (cost.isExcessive()) {
        throw new AssertionError("an input of " + input.length + " bytes has " + cost);
      }
    }
    // A run first repeats its corpus, which would otherwise grow until it uses up all the time.
    if (inputs++ <= knownInputs) {
      startCpuNanos = PROCESS.getProcessCpuTime();
    } else if (inputs % 16 == 0) {
      stopIfDone();
    }
  }

  /** An input has at most 16 KB. It must not cost seconds, or allocate a default heap. */
  private record Cost(Duration cpuTime, long allocatedBytes) {
    boolean isExcessive() {
      return cpuTime.toSeconds() >= 2 || allocatedBytes >= 128 << 20;
    }
  }

  private static Cost check(byte[] input) throws Exception {
    long nanos = THREADS.getCurrentThreadCpuTime();
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    requireNonNull(target).check(input.clone());
    return new Cost(
        Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - nanos),
        THREADS.getCurrentThreadAllocatedBytes() - bytes);
  }

  /** The fuzzer's own limit is in wall time, so a busy machine would shorten the run. */
  private static void stopIfDone() throws IOException {
    if (PROCESS.getProcessCpuTime() - startCpuNanos > RUN_LIMIT.toNanos()) {
      Files.writeString(DIRECTORY.resolve("stop"), "done\n");
    }
  }
}
