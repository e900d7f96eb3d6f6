package gotourl.transfer;

import gotourl.link.LinkStore;
import gotourl.support.MemoryStore;

class MergeTest extends MergeContract {
  @Override
  protected LinkStore store() {
    return new MemoryStore();
  }
}
