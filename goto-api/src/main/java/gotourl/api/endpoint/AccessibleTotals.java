package gotourl.api.endpoint;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkNumbers;
import java.util.function.Supplier;

/**
 * Counts clicks for a live stream whose caller can lose links while it runs. The links are checked
 * again whenever there is something new to report. Not thread-safe.
 */
final class AccessibleTotals implements Supplier<Count> {

  private final ClickStore clicks;
  private final CallerAccess access;
  private final LinkNumbers selected;
  private Count ofSelected = Count.NONE;
  private Count ofAccessible = Count.NONE;

  AccessibleTotals(ClickStore clicks, CallerAccess access, LinkNumbers selected) {
    this.clicks = clicks;
    this.access = access;
    this.selected = selected;
  }

  @Override
  public Count get() {
    Count now = clicks.count(selected);
    if (!now.equals(ofSelected)) {
      ofSelected = now;
      ofAccessible = clicks.count(stillAccessible(clicks.clicked(selected)));
    }
    return ofAccessible;
  }

  private LinkNumbers stillAccessible(LinkNumbers numbers) {
    LinkNumbers.Builder kept = new LinkNumbers.Builder();
    access
        .links()
        .findAll(numbers.stream().boxed())
        .filter(found -> found.link().isPresent())
        .forEach(found -> kept.add(found.number()));
    return kept.build();
  }
}
