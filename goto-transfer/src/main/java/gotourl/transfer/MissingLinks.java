package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.code.LinkKey;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Names the imported links for which the source of an update has no row. */
final class MissingLinks implements ChangeListener {

  private static final int PAGE_BITS = 4_096;

  /** Limits the length of the warning. */
  private static final int MAX_NAMES = 10;

  /** One bit per link number, or 1.5 MB for ten million. It has pages because numbers have gaps. */
  private final Map<Long, BitSet> withRow = new HashMap<>();

  private final Set<Integer> domains = new HashSet<>();

  void addDomain(int domain) {
    domains.add(domain);
  }

  void addRow(Link link) {
    withRow
        .computeIfAbsent(link.number() / PAGE_BITS, _ -> new BitSet())
        .set((int) (link.number() % PAGE_BITS));
  }

  boolean hasRow(Link link) {
    BitSet page = withRow.get(link.number() / PAGE_BITS);
    return page != null && page.get((int) (link.number() % PAGE_BITS));
  }

  @Override
  public void announce(LinkKey key, String target) {}

  @Override
  public void flush() {}

  @Override
  public void settled(Outcome outcome, @Nullable Link link) {
    if (link != null) {
      addRow(link);
    }
  }

  /** Reads the links of the source's domains. A failure is a warning, as all rows are saved. */
  Optional<AccessWarning> warning(LinkStore store, Runnable throwIfCancelled) {
    List<String> names = new ArrayList<>();
    long count = 0;
    ListRequest first =
        ListRequest.first(ListRequest.Order.OLDEST, ListRequest.MAX_LIMIT)
            .withFilter(LinkFilter.of(new LinkFilter.OfDomain(domains)));
    try {
      for (ListRequest next = domains.isEmpty() ? null : first; next != null; ) {
        ListRequest request = next;
        Page page =
            BlockingReads.page(() -> {
              throwIfCancelled.run();
              return store.list(request);
            });
        for (Link link : page.links()) {
          if (isMissing(link) && count++ < MAX_NAMES) {
            names.add(name(store, link.key()));
          }
        }
        next = page.next().map(first::from).orElse(null);
      }
    } catch (IOException e) {
      String message = "cannot check for links that the source no longer has: " + e.getMessage();
      return Optional.of(new AccessWarning(message, Diagnostic.NONE));
    }
    return count == 0 ? Optional.empty() : Optional.of(AccessWarning.notInSource(count, names));
  }

  private boolean isMissing(Link link) {
    return link.isCurrentCode()
        && !link.settings().trashed()
        && !link.metadata().baseline().isNone()
        && !hasRow(link);
  }

  private static String name(LinkStore store, LinkKey key) {
    return store
        .domains()
        .current()
        .of(key.domain())
        .filter(domain -> domain.number() != store.domain().number())
        .map(domain -> domain.name() + "/" + key.code())
        .orElse(key.code());
  }
}
