package gotourl.aging;

import static gotourl.json.JsonTree.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Prints the server's use of resources, and checks that it levels off. */
final class ResourceSeries {
  /** A measurement, and how far it may rise above its highest value in the first year. */
  private enum Resource {
    HEAP_KB(768),
    DIRECT_KB(512),
    MAPS(30),
    /** The deleted files that stay mapped until a garbage collection. */
    STALE_MAPS(60),
    OPEN_FILES(10),
    THREADS(8),
    /**
     * The size of the journal, which limits what a start replays. Deletions of users stay in it.
     */
    JOURNAL_KB(100),
    /** The size of the click files per click. */
    CLICK_BYTES(0),
    OTHER_KB(300),
    /** The number of files, apart from the monthly click files. */
    OTHER_FILES(25),
    /** The size of the replica as a percentage of the data directory. */
    REPLICA_PCT(50);

    private final long tolerance;

    Resource(long tolerance) {
      this.tolerance = tolerance;
    }
  }

  /** The first year fills the caches, and the list of jobs. */
  private static final int WARM_UP_DAYS = 365;

  private final Installation installation;
  private final Map<Resource, Long> baseline = new EnumMap<>(Resource.class);
  private final List<String> growth = new ArrayList<>();
  private final List<Long> startMillis = new ArrayList<>();

  ResourceSeries(Installation installation) {
    this.installation = installation;
  }

  void add(int day, Map<?, ?> process, int clicks) {
    if (baseline.isEmpty()) {
      print("DAY", List.of(Resource.values()));
    }
    Map<Resource, Long> sample = new EnumMap<>(Resource.class);
    for (Resource resource : Resource.values()) {
      sample.put(resource, measure(resource, process, clicks));
    }
    print(day, sample.values());
    sample.forEach((resource, value) -> {
      if (day <= WARM_UP_DAYS) {
        baseline.merge(resource, value, Math::max);
      } else if (value > baseline.getOrDefault(resource, 0L) + resource.tolerance) {
        growth.add(
            "%s from %d to %d on day %d".formatted(resource, baseline.get(resource), value, day));
      }
    });
  }

  private long measure(Resource resource, Map<?, ?> process, int clicks) {
    Path data = installation.data();
    String other = ".*(?<!\\.seg|-\\d\\d\\.parquet)";
    return switch (resource) {
      case JOURNAL_KB -> sizes(data, ".*\\.seg").sum() >> 10;
      case CLICK_BYTES -> sizes(data, ".*\\.parquet").sum() / clicks;
      case OTHER_KB -> sizes(data, other).sum() >> 10;
      case OTHER_FILES -> sizes(data, other).count() + sizes(data, ".*\\.seg").count();
      case REPLICA_PCT -> 100 * sizes(installation.replica(), ".*").sum() / sizes(data, ".*").sum();
      default -> Long.parseLong(text(process, resource.name()));
    };
  }

  private static LongStream sizes(Path directory, String regex) {
    return Installation.files(directory).stream()
        .filter(file -> file.toString().matches(regex))
        .mapToLong(file -> file.toFile().length());
  }

  void addStart(Duration cpu) {
    startMillis.add(cpu.toMillis());
  }

  void check() {
    System.out.println("CPU time of each start in ms: " + startMillis);
    assertThat(growth).as("resources that have grown").isEmpty();
    // The second start is the first with data. Taking the cheapest of three late ones removes
    // noise.
    assertThat(Collections.min(startMillis.reversed().stream().limit(3).toList()))
        .as("the CPU time of a start")
        .isLessThan(2 * Collections.max(startMillis.stream().limit(2).toList()));
  }

  private static void print(Object first, Collection<?> cells) {
    System.out.printf("%4s", first);
    cells.forEach(cell -> System.out.printf("%12s", cell));
    System.out.println();
  }
}
