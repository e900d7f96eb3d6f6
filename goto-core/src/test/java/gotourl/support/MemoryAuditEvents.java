package gotourl.support;

import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditStore;
import gotourl.json.JsonReader;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** An audit store in memory, whose writes a test can make fail. */
public final class MemoryAuditEvents implements AuditStore {

  private final NavigableMap<String, AuditEvent> events = new ConcurrentSkipListMap<>();
  private volatile boolean isFull;

  public void setFull(boolean isFull) {
    this.isFull = isFull;
  }

  public AuditLog log(InstantSource clock) {
    return new AuditLog(this, Duration.ofDays(365), clock);
  }

  @Override
  public void append(List<AuditEvent> added) throws IOException {
    if (isFull) {
      throw new IOException("No space left on device");
    }
    added.forEach(event -> events.put(event.id(), AuditEvent.parse(JsonReader.read(event.text()))));
  }

  @Override
  public void scan(String first, String end, Visitor visitor) throws IOException {
    for (AuditEvent event : events.headMap(end, false).descendingMap().values()) {
      if (event.id().compareTo(first) < 0 || !visitor.visit(event)) {
        return;
      }
    }
  }

  @Override
  public void trim(String first) {
    events.keySet().removeIf(id -> AuditIds.day(id) < AuditIds.day(first));
  }
}
