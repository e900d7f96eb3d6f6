package gotourl.transfer;

import gotourl.link.LinkStore;
import gotourl.support.MemoryStore;

class CsvRoundTripTest extends CsvRoundTripContract {
  @Override
  protected LinkStore store() {
    return new MemoryStore();
  }
}
