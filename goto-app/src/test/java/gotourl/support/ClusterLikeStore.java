package gotourl.support;

import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.store.cassandra.ranking.ClusterRanking;

/** A store in memory whose test server counts and ranks clicks as a cluster does. */
public class ClusterLikeStore extends MemoryStore {

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public Ranking ranking(LinkClicks totals) {
    return new ClusterRanking(totals, System::nanoTime);
  }
}
