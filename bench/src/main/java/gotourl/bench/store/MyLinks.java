package gotourl.bench.store;

import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.owner.Owner;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Measures "My links" for a user with 50 groups, in a store where every link has an owner.
 *
 * <p>The arguments {@code DIRECTORY load LINKS} fill the store and print {@code RESULT seconds
 * cpu-seconds}. The arguments {@code DIRECTORY PERSON REQUEST} open it and send one request
 * repeatedly. They print {@code RESULT links first-ms first-cpu-ms median-ms median-cpu-ms}, where
 * the CPU time is measured on the search thread.
 */
public final class MyLinks {

  private static final int USERS = 50_000;
  private static final int GROUPS = 200;
  private static final int GROUPS_PER_PERSON = 50;
  private static final int FEW_LINKS = 20;
  private static final int OLD_LINKS = 500;
  private static final int PAGE = 100;
  private static final int REPEATS = 15;
  private static final int MAX_RETRIES = 10;
  private static final int IN_FLIGHT = 1 << 13;

  /** The first three people are in groups without links, so that no page is filled early. */
  private enum Person {
    NONE(USERS),
    FEW(USERS + 1),
    OLD(USERS + 2),
    MANY(0);

    private final int number;

    Person(int number) {
      this.number = number;
    }

    Owner user() {
      return MyLinks.user(number);
    }

    Set<Owner> owners() {
      int firstGroup = this == MANY ? 0 : GROUPS;
      Set<Owner> owners = new HashSet<>(Set.of(user()));
      IntStream.range(0, GROUPS_PER_PERSON).forEach(i -> owners.add(group(firstGroup + i)));
      return owners;
    }
  }

  private MyLinks() {}

  public static void main(String[] args) throws Exception {
    try (GotoEngine engine = new GotoEngine(Path.of(args[0]))) {
      if (args[1].equals("load")) {
        load(engine, Long.parseLong(args[2]));
      } else {
        measure(engine, request(Person.valueOf(args[1].toUpperCase(Locale.ROOT)), args[2]));
      }
    }
  }

  private static Owner user(int index) {
    return Owner.newUser(new SplittableRandom(index));
  }

  private static Owner group(int index) {
    return Owner.ofGroup("Team " + index);
  }

  private static void load(GotoEngine engine, long count) {
    List<Owner> users = IntStream.range(0, USERS).mapToObj(MyLinks::user).toList();
    List<Owner> groups = IntStream.range(0, GROUPS).mapToObj(MyLinks::group).toList();
    SplittableRandom random = new SplittableRandom(1);
    Links links = Links.ofSeed();
    Answers answers = new Answers(IN_FLIGHT);
    Meter meter = new Meter();
    for (long number = 0; number < count; number++) {
      Owner owner;
      if (number % Math.ceilDiv(count, FEW_LINKS) == 0) {
        owner = Person.FEW.user();
      } else if (number <= OLD_LINKS) {
        owner = Person.OLD.user();
      } else {
        List<Owner> kind = random.nextInt(5) == 0 ? groups : users;
        owner = kind.get(random.nextInt(kind.size()));
      }
      LinkContent content =
          LinkContent.to(links.target(number)).withMetadata(LinkMetadata.EMPTY.withOwner(owner));
      answers.awaitRoom();
      answers.await(engine.store().add(engine.key(links.code(number)), content));
    }
    answers.awaitAll();
    System.out.printf(Locale.ROOT, "RESULT %.1f %.1f%n", meter.seconds(), meter.cpuSeconds());
  }

  private static ListRequest request(Person person, String name) {
    LinkFilter filter =
        LinkFilter.of(new LinkFilter.NotInTrash(), new LinkFilter.OwnedBy(person.owners()));
    return name.equals("count")
        ? ListRequest.count(filter)
        : ListRequest.first(Order.valueOf(name.toUpperCase(Locale.ROOT)), PAGE).withFilter(filter);
  }

  private static void measure(GotoEngine engine, ListRequest request) {
    var threads = ManagementFactory.getThreadMXBean();
    long scanner =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().equals("goto-scan"))
            .findAny()
            .orElseThrow()
            .threadId();
    long[] elapsed = new long[1 + REPEATS];
    long[] cpu = new long[1 + REPEATS];
    String found = "";
    for (int i = 0; i <= REPEATS; i++) {
      long cpuBefore = threads.getThreadCpuTime(scanner);
      long before = System.nanoTime();
      found = request.isCount() ? count(engine, request) : firstPage(engine, request);
      elapsed[i] = System.nanoTime() - before;
      cpu[i] = threads.getThreadCpuTime(scanner) - cpuBefore;
    }
    System.out.printf(
        Locale.ROOT,
        "RESULT %s %.0f %.0f %.0f %.0f%n",
        found,
        elapsed[0] / 1e6,
        cpu[0] / 1e6,
        medianOfRepeats(elapsed) / 1e6,
        medianOfRepeats(cpu) / 1e6);
  }

  private static long medianOfRepeats(long[] nanos) {
    return Arrays.stream(nanos).skip(1).sorted().toArray()[REPEATS / 2];
  }

  /** Returns the count, with a plus sign if it reached its time limit. */
  private static String count(GotoEngine engine, ListRequest request) {
    var total = page(engine, request).total().orElseThrow();
    return total.links() + (total.isExact() ? "" : "+");
  }

  /** Returns the size of the first page. It follows the cursor if a search ends a page early. */
  private static String firstPage(GotoEngine engine, ListRequest request) {
    Page page = page(engine, request);
    int links = page.links().size();
    while (links < PAGE && page.next().isPresent()) {
      page = page(engine, request.from(page.next().get()));
      links += page.links().size();
    }
    return Integer.toString(links);
  }

  /** Repeats a request that timed out on an overloaded machine. All attempts are measured. */
  private static Page page(GotoEngine engine, ListRequest request) {
    Listed listed = engine.store().list(request).join();
    for (int i = 0; i < MAX_RETRIES && listed instanceof Unlisted; i++) {
      listed = engine.store().list(request).join();
    }
    if (listed instanceof Page page) {
      return page;
    }
    throw new IllegalStateException("the request failed: " + listed);
  }
}
