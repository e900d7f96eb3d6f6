package gotourl.audit;

import java.io.IOException;
import java.util.List;

/** Stores the events of the audit log. Implementations are thread-safe, and may block. */
public interface AuditStore {

  interface Visitor {
    /** Receives an event, and returns whether to continue. */
    boolean visit(AuditEvent event) throws IOException;
  }

  /** Adds events with new IDs, in ascending order. They are durable when this method returns. */
  void append(List<AuditEvent> events) throws IOException;

  /**
   * Visits the events with IDs from {@code first} up to but excluding {@code end}, newest first.
   */
  void scan(String first, String end, Visitor visitor) throws IOException;

  /** Deletes the days before the day of this ID, and the oldest events beyond the size limit. */
  void trim(String first) throws IOException;
}
