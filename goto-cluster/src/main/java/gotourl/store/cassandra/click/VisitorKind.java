package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.FirstClick;
import gotourl.store.cassandra.click.BlockStore.Block;

/** What a click says about its visitor. The order is part of the {@link DaySummary} format. */
enum VisitorKind {
  IDENTIFIED,
  UNKNOWN,
  FLAGGED,
  EXPIRED,
  EXPIRED_FLAGGED;

  static VisitorKind of(Click click, Block block) {
    boolean isFlagged = click.first() != FirstClick.NO;
    if (block.details().length == 0) {
      return isFlagged ? EXPIRED_FLAGGED : EXPIRED;
    }
    return isFlagged ? FLAGGED : click.visitor() == 0 ? UNKNOWN : IDENTIFIED;
  }

  VisitorKind expired() {
    return isFlagged() ? EXPIRED_FLAGGED : EXPIRED;
  }

  boolean isFlagged() {
    return this == FLAGGED || this == EXPIRED_FLAGGED;
  }

  boolean isExpired() {
    return this == EXPIRED || this == EXPIRED_FLAGGED;
  }
}
