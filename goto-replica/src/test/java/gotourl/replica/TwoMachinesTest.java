package gotourl.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.TrustedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random lives of two machines with one replica. Only an accident may destroy the last copy of
 * a link, and an operator who follows the first advice in each message gets all others served. The
 * test finds the links that exist by searching the stored bytes for their targets.
 */
class TwoMachinesTest {

  private static final Pattern TARGET = Pattern.compile("example\\.org/(\\d+)/x{400}");
  private static final int FIRST_TO_PURGE = 1_000_000;
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private final Path directory;
  private final List<Host> hosts;
  private final List<String> steps = new ArrayList<>();
  private FaultyStorage storage = new FaultyStorage();
  private Replica replica = new Replica(new ReplicaLocation.Bucket("links", ""), storage, null);
  private int next;

  TwoMachinesTest(@TempDir Path directory) {
    this.directory = directory;
    hosts = List.of(new Host("a"), new Host("b"));
  }

  static LongStream seeds() {
    long first = Long.getLong("gotourl.seed", 1);
    return LongStream.range(first, first + (Boolean.getBoolean("gotourl.long") ? 60 : 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noLinkThatStillExistsBecomesUnreachable(long seed) throws Exception {
    Random random = new Random(seed);
    try {
      for (int i = 0; i < 60; i++) {
        Host host = hosts.get(random.nextInt(2));
        if (random.nextInt(6) == 0) {
          accident(host, random);
        } else {
          Set<Integer> before = existing();
          act(host, random);
          before.removeAll(existing());
          assertThat(before).as("lost links").isEmpty();
          assertThat(storage.writes).doesNotContain("DELETE states");
        }
      }
    } catch (AssertionError | Exception e) {
      throw new AssertionError(e + " after " + steps, e);
    } finally {
      for (Host host : hosts) {
        host.kill();
      }
    }
  }

  private void act(Host host, Random random) throws Exception {
    Machine server = host.server;
    String step =
        server == null
            ? pick(random, "start", "start", "start", "fail a start", "run without replica")
            : pick(random, "save", "save", "upload", "upload", "purge", "snapshot", "stop", "kill");
    steps.add(host + ": " + step);
    switch (step) {
      case "start" -> host.startAndFollowAdvice();
      case "fail a start" -> {
        String version = replica.headVersion();
        var _ = Machine.failToStart(host.data, replica);
        assertThat(replica.headVersion()).as("the state after a failed start").isEqualTo(version);
      }
      case "run without replica" -> Machine.addOffline(host.data, next, advance(random.nextInt(2)));
      case "save" -> host.running().add(next, advance(random.nextBoolean() ? 1 : 100));
      case "purge" -> {
        int number = FIRST_TO_PURGE + advance(1);
        host.running().add(number, number + 1);
        if (host.running().store.status().damagesAtStart() == 0) { // Damage prevents compaction.
          host.running().purge(number);
        }
      }
      case "upload" -> host.upload();
      case "snapshot" -> Machine.copy(host.data, host.snapshot);
      case "stop" -> host.stop();
      default -> host.kill();
    }
  }

  private void accident(Host host, Random random) throws Exception {
    String step = pick(random, "lose the disk", "put back", "put back", "clock", "lose an object");
    steps.add(host + ": " + step);
    List<String> objects = replica.head().stream().flatMap(head -> head.state().objects()).toList();
    if (step.equals("clock")) {
      host.clockError = Duration.ofDays(pick(random, 400, -400));
    } else if (step.equals("lose the disk")) {
      host.kill();
      Machine.delete(host.data);
    } else if (step.equals("put back") && Files.exists(host.snapshot)) {
      host.kill();
      Machine.copy(host.snapshot, host.data);
    } else if (step.equals("lose an object") && !objects.isEmpty()) {
      replica.delete(objects.get(random.nextInt(objects.size())));
    }
  }

  private final class Host {
    final Path data;
    final Path snapshot;
    @Nullable Machine server;
    Duration clockError = Duration.ZERO;

    /** The links of the directories that the operator has moved aside and not yet deleted. */
    final Set<Integer> aside = new TreeSet<>();

    Host(String name) {
      data = directory.resolve(name);
      snapshot = directory.resolve(name + "-snapshot");
    }

    Host other() {
      return hosts.get(1 - hosts.indexOf(this));
    }

    Machine running() {
      return Objects.requireNonNull(server);
    }

    void startAndFollowAdvice() throws Exception {
      clockError = Duration.ZERO;
      Set<Integer> missing = linksIn(data);
      missing.addAll(linksInReplica());
      start(3);
      missing.removeAll(running().links());
      assertThat(missing).as("links that are not served").isEmpty();
      aside.clear();
    }

    private void start(int attempts) throws Exception {
      assertThat(attempts).as("attempts left").isPositive();
      String advice;
      try {
        server =
            new Machine(
                data,
                replica,
                () -> NOW.plus(clockError),
                new TrustedClock(data, () -> NOW.plus(clockError), () -> 0, false));
        advice = running().refusal();
      } catch (IOException e) {
        advice = Machine.advice(e, replica);
      }
      if (advice.isEmpty()) {
        running().upload();
        return;
      }
      kill();
      other().kill(); // The operator wants this machine to serve.
      String first =
          Pattern.compile("goto export|goto backup|aside|new URL")
              .matcher(advice)
              .results()
              .map(found -> found.group())
              .findFirst()
              .orElse(advice);
      steps.add("advice: " + first);
      Set<Integer> exported = Set.of();
      switch (first) {
        case "goto export" -> exported = moveAside();
        case "aside" -> moveAside();
        case "new URL" -> useNewUrl();
        case "goto backup" -> {
          exported = moveAside();
          assertThat(ReplicaDownload.to(data, replica, Optional.empty(), false)).isNotEmpty();
          useNewUrl();
        }
        default -> throw new AssertionError("no usable advice: " + advice);
      }
      start(attempts - 1);
      Set<Integer> toImport = new TreeSet<>(exported);
      toImport.removeAll(running().links());
      toImport.forEach(number -> running().add(number, number + 1));
    }

    private Set<Integer> moveAside() throws IOException {
      aside.addAll(linksIn(data));
      Machine.delete(data);
      return aside;
    }

    /** A server that finds itself superseded is shut down. */
    void upload() throws IOException {
      try {
        running().cleanUp();
        running().upload();
      } catch (ReplicaException e) {
        assertThat(e.isSuperseded()).isTrue();
        kill();
      }
    }

    void stop() throws IOException {
      upload();
      if (server != null) {
        server.stop();
        server = null;
      }
    }

    void kill() throws IOException {
      if (server != null) {
        server.kill();
        server = null;
      }
    }

    @Override
    public String toString() {
      return data.getFileName().toString();
    }
  }

  private void useNewUrl() {
    storage = new FaultyStorage();
    replica = new Replica(new ReplicaLocation.Bucket("links", steps.size() + "/"), storage, null);
  }

  private Set<Integer> existing() throws IOException {
    Set<Integer> links = linksInReplica();
    for (Host host : hosts) {
      links.addAll(linksIn(host.data));
    }
    return links;
  }

  private Set<Integer> linksInReplica() throws IOException {
    Set<Integer> links = new TreeSet<>();
    for (ReplicaFile file : replica.head().map(head -> head.state().files()).orElse(List.of())) {
      find(file.tailBytes(), links);
      file.objects()
          .forEach(
              name -> find(storage.objects.getOrDefault(Replica.DATA + name, new byte[0]), links));
    }
    return links;
  }

  private static Set<Integer> linksIn(Path data) throws IOException {
    Set<Integer> links = new TreeSet<>();
    try (Stream<Path> files = Files.exists(data) ? Files.list(data) : Stream.of()) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        find(Files.readAllBytes(file), links);
      }
    }
    return links;
  }

  private static void find(byte[] bytes, Set<Integer> links) {
    TARGET
        .matcher(new String(bytes, ISO_8859_1))
        .results()
        .map(found -> Integer.valueOf(found.group(1)))
        .filter(number -> number < FIRST_TO_PURGE)
        .forEach(links::add);
  }

  private int advance(int links) {
    next += links;
    return next;
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
