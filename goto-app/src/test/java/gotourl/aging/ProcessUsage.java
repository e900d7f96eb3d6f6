package gotourl.aging;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/** Measures the resources of the current process, under the names of {@link ResourceSeries}. */
final class ProcessUsage {
  private static final Path PROCESS = Path.of("/proc/self");

  private ProcessUsage() {}

  static Map<String, Long> measure() throws IOException, JMException {
    Map<String, Long> usage = new HashMap<>();
    usage.put("STALE_MAPS", countMappings(".*\\.(parquet|seg) \\(deleted\\)"));
    // This comes first, because a collection closes leaked files.
    try (Stream<Path> files = Files.list(PROCESS.resolve("fd"))) {
      usage.put("OPEN_FILES", files.count());
    }
    usage.put("THREADS", (long) ManagementFactory.getThreadMXBean().getThreadCount());
    System.gc(); // Starts the cleaners. The histogram runs another collection.
    usage.put("HEAP_KB", diagnose("gcClassHistogram", "Total +\\d+ +(\\d+)") >> 10);
    // This category has the direct buffers, and also the arenas that no buffer pool counts.
    usage.put("DIRECT_KB", diagnose("vmNativeMemory", "Other \\(reserved=(\\d+)KB"));
    // Each month's clicks are kept and stay mapped.
    usage.put("MAPS", countMappings(".*") - countMappings(".*/\\d{4}-\\d\\d\\.parquet"));
    return usage;
  }

  private static long countMappings(String regex) throws IOException {
    return Files.readAllLines(PROCESS.resolve("maps")).stream()
        .filter(Pattern.compile(regex).asMatchPredicate())
        .count();
  }

  /** Runs a command of {@code jcmd}, and returns a number from its output. */
  private static long diagnose(String command, String regex) throws JMException {
    Object output =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                command,
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    return Long.parseLong(
        Pattern.compile(regex)
            .matcher(output.toString())
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
