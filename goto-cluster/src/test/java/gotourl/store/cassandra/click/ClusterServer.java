package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.ReadLimits;
import gotourl.click.RecordedGroups;
import gotourl.concurrent.Retry;
import gotourl.support.SimDisk;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A server that uploads its clicks only when the test says so. Links with an even number are in
 * domain 2, and every third link has the tag "news".
 */
public final class ClusterServer {

  public static final int FULL_DAYS = 400;
  public static final int MAX_TEXT_BYTES = LinkBlock.MAX_TEXT_BYTES;
  public static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");

  /**
   * The number of clicks that are written to the journal at a time. They must all fit into the ring
   * buffer in which clicks wait to be written.
   */
  private static final int WRITTEN_AT_ONCE = 1_000;

  private static final int NEWS = 7;

  private final SimClickJournals journals;
  private final BlockStore blocks;
  private final SumStore sums;
  private final InstantSource clock;
  private final List<Click> recorded = new ArrayList<>();
  private final List<Long> lookedUp = new ArrayList<>();
  private final Set<Long> privateLinks = new HashSet<>();

  /** Replaces the sleep at the end of a reset. */
  Retry.Pause pause = _ -> {};

  @SuppressWarnings("NullAway.Init") // Set by start().
  private ClusterClicks clicks;

  @SuppressWarnings("NullAway.Init") // Set by start().
  private ClickRing ring;

  public ClusterServer(long seed, BlockStore blocks, SumStore sums, InstantSource clock) {
    this.journals = new SimClickJournals(seed);
    this.blocks = blocks;
    this.sums = sums;
    this.clock = clock;
    start();
  }

  private void start() {
    clicks =
        ClusterClicks.open(
            journals,
            blocks,
            sums,
            new ClusterClicks.Options(
                FULL_DAYS,
                entry -> recorded.get((int) entry.millis()),
                this::groups,
                ClusterServer::recordedGroups,
                () -> Instant.MIN,
                ReadLimits.DEFAULT,
                clock,
                time -> pause.of(time)));
    ring = clicks.rings().newRing();
  }

  private static List<LinkGroup> recordedGroups(RecordedGroups click) {
    LinkGroup domain = LinkGroup.ofDomain(click.domain());
    return click.tags().contains(NEWS) ? List.of(domain, LinkGroup.ofTag("news")) : List.of(domain);
  }

  private Map<Long, List<LinkGroup>> groups(LinkNumbers links) {
    Map<Long, List<LinkGroup>> groups = new HashMap<>();
    links.stream()
        .forEach(link -> {
          lookedUp.add(link);
          List<LinkGroup> own = new ArrayList<>();
          own.add(LinkGroup.ofDomain(link % 2 == 0 ? 2 : 0));
          if (link % 3 == 0) {
            own.add(LinkGroup.ofTag("news"));
          }
          if (privateLinks.contains(link)) {
            own.replaceAll(LinkGroup::privatePart);
          }
          groups.put(link, own);
        });
    return groups;
  }

  /** Changes the groups that are looked up for a link. */
  void setPrivate(long link, boolean isPrivate) {
    if (isPrivate) {
      privateLinks.add(link);
    } else {
      privateLinks.remove(link);
    }
  }

  public ClusterClicks clicks() {
    return clicks;
  }

  /** Returns the links whose groups (domain and tags) had to be looked up during an upload. */
  List<Long> lookedUp() {
    return lookedUp;
  }

  public SimClickJournals journals() {
    return journals;
  }

  /** Simulates a power failure and restarts the server. */
  void crash() {
    journals.crash();
    start();
  }

  /** Kills the process and starts it again. The disk keeps what was written. */
  void restart() {
    journals.disks().forEach(SimDisk::restart);
    start();
  }

  /**
   * Records clicks without their groups. They are written to the journal but not synced to disk.
   */
  public void record(Click... clicksOfNow) {
    record(false, clicksOfNow);
  }

  /**
   * Records clicks together with their link's groups (domain and tags), as a redirect does. Each
   * click also carries tag number 1, which stands for a tag that has since been deleted.
   */
  void redirect(Click... clicksOfNow) {
    record(true, clicksOfNow);
  }

  private void record(boolean hasGroups, Click... clicksOfNow) {
    for (Click click : clicksOfNow) {
      recorded.add(click);
      if (ring.begin(click.link(), click.target(), recorded.size() - 1L)) {
        ring.field("");
        ring.field("");
        ring.field("");
        if (hasGroups) {
          ring.groups(click.link() % 2 == 0 ? 2 : 0, click.link() % 3 == 0 ? "1 " + NEWS : "1");
        }
        ring.end(new byte[0]);
      }
      if (recorded.size() % WRITTEN_AT_ONCE == 0) {
        clicks.uploads().intake().recordOnce();
      }
    }
    clicks.uploads().intake().recordOnce();
  }
}
