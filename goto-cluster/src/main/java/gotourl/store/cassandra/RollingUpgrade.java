package gotourl.store.cassandra;

import gotourl.link.LinkContent;
import gotourl.link.rule.Condition;
import gotourl.store.cassandra.session.CassandraSession;

/** Holds back the links that the latest release cannot read, while one of its servers may run. */
final class RollingUpgrade {

  private final CassandraSession session;

  /** This never changes back, because earlier servers refuse to start on the new tables. */
  private volatile boolean isComplete;

  RollingUpgrade(CassandraSession session) {
    this.session = session;
  }

  /** Returns whether this content cannot be saved yet. May block. */
  boolean holdsBack(LinkContent content) {
    if (isComplete
        || content.settings().rules().rules().stream()
            .flatMap(rule -> rule.conditions().stream())
            .noneMatch(Condition.InFirstLanguage.class::isInstance)) {
      return false;
    }
    isComplete = CounterTables.earlierServers(session) == 0;
    return !isComplete;
  }
}
