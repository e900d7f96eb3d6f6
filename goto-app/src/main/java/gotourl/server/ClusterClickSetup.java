package gotourl.server;

import gotourl.click.ClickStore;
import gotourl.click.ReadLimits;
import gotourl.config.Configuration;
import gotourl.link.code.SipHash;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.ranking.LinkGroups;
import gotourl.store.clicks.details.ClickDetails;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.VisitorFactory;
import java.time.InstantSource;

final class ClusterClickSetup {

  /** The system property with which tests lower the {@link ReadLimits}. */
  static final String REPORT_LINKS = "gotourl.reportLinks";

  private ClusterClickSetup() {}

  /**
   * Starts recording clicks in the data directory, uploading them to the cluster, and finishing
   * pending purges. The same background task also runs {@code recordUse}.
   */
  static ClusterClicks start(
      Configuration configuration,
      VisitorFactory visitors,
      CassandraClicks shared,
      CassandraStore links,
      Runnable recordUse) {
    InstantSource clock = InstantSource.system();
    DailyVisitors daily =
        new DailyVisitors(
            shared.salts(),
            clock,
            key -> {
              SipHash hash = new SipHash(key);
              return hash::hash;
            });
    ClickDetails details = new ClickDetails(visitors.countries(), daily);
    ClusterClicks clicks =
        ClusterClicks.open(
            configuration.store().directory(),
            shared.blocks(),
            shared.sums(),
            new ClusterClicks.Options(
                configuration.clicks().fullDays(),
                details::of,
                new LinkGroups(links, links::groupsOf, links::regroupings, System::nanoTime)::of,
                links::groups,
                () -> links.upgrade().completedAt(),
                new ReadLimits(Integer.getInteger(REPORT_LINKS, ClickStore.MAX_CLUSTER_LINKS)),
                clock,
                Thread::sleep));
    links.purgeClicksIn(clicks, ClusterClicks.pendingPurges(configuration.store().directory()));
    clicks.start(() -> {
      if (links.hasJoined()) {
        shared.salts().refresh();
        daily.endDay();
        recordUse.run();
        links.resumePurges();
      }
    });
    return clicks;
  }
}
