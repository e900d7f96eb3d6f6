package gotourl.audit;

import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Adds events that were recorded elsewhere, except for those that exist or have expired. */
public final class AuditImport {

  /** The events per write. The largest possible ones take 8 MB together. */
  private static final int BATCH = 500;

  private final AuditStore store;
  private final String firstRetained;
  private final NavigableMap<String, AuditEvent> pending = new TreeMap<>();
  private long added;
  private long expired;

  AuditImport(AuditStore store, String firstRetained) {
    this.store = store;
    this.firstRetained = firstRetained;
  }

  public void add(AuditEvent event) throws IOException {
    if (event.id().compareTo(firstRetained) < 0) {
      expired++;
      return;
    }
    pending.putIfAbsent(event.id(), event);
    if (pending.size() == BATCH) {
      flush();
    }
  }

  /** Stores the pending events. If that fails, they are dropped. */
  public void flush() throws IOException {
    if (pending.isEmpty()) {
      return;
    }
    try {
      // The end of a scan is exclusive, and no ID lies between an ID and this bound.
      String end = pending.lastKey() + "0";
      store.scan(
          pending.firstKey(),
          end,
          existing -> {
            pending.remove(existing.id());
            return !pending.isEmpty();
          });
      store.append(List.copyOf(pending.values()));
      added += pending.size();
    } finally {
      pending.clear();
    }
  }

  public long added() {
    return added;
  }

  /** Returns how many events were skipped because they are older than the retention period. */
  public long expired() {
    return expired;
  }
}
