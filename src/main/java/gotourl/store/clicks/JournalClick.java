package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.RecordedClick;

/**
 * A click that was read from a journal.
 *
 * @param position the number of clicks that the journal recorded before this one
 * @param groups see {@link RecordedClick#groups}. They are empty for orphan visits, imported
 *     clicks, clicks that were only counted, and clicks that an earlier version of Goto recorded
 * @param isOfVersion0 whether the click's journal file has format version 0
 */
public record JournalClick(long position, Click click, String groups, boolean isOfVersion0) {

  public boolean hasGroups() {
    return !groups.isEmpty();
  }
}
