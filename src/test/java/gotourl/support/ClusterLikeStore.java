package gotourl.support;

import gotourl.link.click.ClusterRanking;
import gotourl.link.click.LinkClicks;
import gotourl.link.click.Ranking;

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
