package gotourl.audit;

import gotourl.owner.Owner;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records and lists audit events. Thread-safe. Calls block on the store, so they must not run on an
 * event loop.
 *
 * <p>Recording never throws, because admins must be able to sign in and revoke keys while the disk
 * is full. An event that cannot be stored goes to the server's log instead. {@link #failure}
 * reports the gap until the next write succeeds, which also records the gap as an event.
 *
 * <p>Expired events are hidden at once, and are erased when their whole day has expired.
 */
public final class AuditLog implements AutoCloseable {

  /** The events that one page examines, which bounds the time of a filter with few matches. */
  static final int MAX_EXAMINED = 20_000;

  /** The events that a search for creators examines, which bounds its time. */
  private static final int MAX_SEARCHED = 100_000;

  private final AuditStore store;
  private final Duration retention;
  private final InstantSource clock;
  private final FailedSignIns failedSignIns = new FailedSignIns();
  private final AtomicLong counter = new AtomicLong(ThreadLocalRandom.current().nextLong(1L << 47));
  private final Lock appending = new ReentrantLock();
  private final AtomicLong lost = new AtomicLong();
  private volatile String lastError = "";

  /** Creates the log without accessing the store. A retention of zero keeps events forever. */
  public AuditLog(AuditStore store, Duration retention, InstantSource clock) {
    this.store = store;
    this.retention = retention;
    this.clock = clock;
  }

  /** Returns a recorder for one actor. {@code ip} is empty if the actor has no IP address. */
  public AuditTrail by(AuditParty actor, String ip) {
    return new AuditTrail(this, actor, ip);
  }

  public void signedIn(AuditParty actor, SignInMethod method, String ip) {
    by(actor, ip).record(AuditAction.SESSION_STARTED, null, Map.of("method", method.label()));
  }

  /**
   * Records or counts a failed sign-in.
   *
   * @param account the existing user whom the client claimed to be, or null. Text that the client
   *     has typed must never be passed, because it may be a password.
   */
  public void signInFailed(@Nullable AuditParty account, SignInMethod method, String ip) {
    summarizeIfDue();
    if (failedSignIns.tryAdmit(ip, clock.instant())) {
      by(AuditParty.ANONYMOUS, ip)
          .record(AuditAction.SESSION_FAILED, account, Map.of("method", method.label()));
    }
  }

  private void summarizeIfDue() {
    failedSignIns.endPeriodIfDue(clock.instant()).ifPresent(this::summarize);
  }

  private void summarize(FailedSignIns.Summary summary) {
    by(AuditParty.ANONYMOUS, "")
        .record(
            AuditAction.SESSION_FAILED,
            null,
            Map.of("count", summary.count(), "since", summary.since()));
  }

  String nextId() {
    return AuditIds.of(clock.instant(), counter.incrementAndGet());
  }

  /**
   * Creates and stores events in one step, so that they reach the store in the order of their IDs.
   */
  boolean tryAppend(Supplier<List<AuditEvent>> events) {
    appending.lock();
    try {
      return append(events.get());
    } finally {
      appending.unlock();
    }
  }

  private boolean append(List<AuditEvent> events) {
    long gap = lost.get();
    List<AuditEvent> all = new ArrayList<>(events);
    if (gap > 0) {
      all.addAll(
          by(AuditParty.server(""), "")
              .events(AuditAction.AUDIT_INTERRUPTED, null, List.of(), Map.of("count", gap)));
    }
    try {
      store.append(all);
      lost.set(0);
      return true;
    } catch (IOException | RuntimeException e) {
      lastError = Objects.requireNonNullElse(e.getMessage(), e.toString());
      lost.addAndGet(events.size());
      Logger log = System.getLogger(AuditLog.class.getName());
      for (AuditEvent event : events) {
        log.log(Level.WARNING, "cannot write to the audit log (" + e + "): " + event.text());
      }
      return false;
    }
  }

  /** Describes the current failure to write events, if there is one. */
  public Optional<String> failure() {
    long count = lost.get();
    return count == 0
        ? Optional.empty()
        : Optional.of(
            "the audit log cannot be written (%s); events that are only in the server's log: %d"
                .formatted(lastError, count));
  }

  public AuditQuery.Page list(AuditQuery query) throws IOException {
    summarizeIfDue();
    PageBuilder page = new PageBuilder(query);
    store.scan(AuditIds.max(query.first(), firstRetained()), query.end(), page);
    return new AuditQuery.Page(page.events, page.next);
  }

  /** Finds the name of a deleted user in the recent events. Like recording, it never throws. */
  public Optional<String> nameOfDeleted(Owner user) {
    String action = AuditAction.USER_DELETED.label();
    var query = new AuditQuery(AuditIds.MIN, AuditIds.endOfDay(nextId()), action, "", "", 1_000);
    try {
      return list(query).events().stream()
          .filter(event -> event.changes().contains(new AuditChange("id", user.text(), null)))
          .findFirst()
          .map(AuditEvent::target)
          .map(AuditParty::name);
    } catch (IOException | RuntimeException e) {
      warnOfUnreadable(e);
      return Optional.empty();
    }
  }

  /**
   * Finds who has created these API keys and webhooks. One is missing from the result if its event
   * has expired, was imported, is too far back or cannot be read.
   */
  public Map<AuditParty, AuditParty> creatorsOf(Set<AuditParty> targets) {
    Set<String> actions =
        Set.of(AuditAction.KEY_CREATED.label(), AuditAction.WEBHOOK_CREATED.label());
    Map<AuditParty, AuditParty> creators = new HashMap<>();
    AtomicLong examined = new AtomicLong();
    AuditStore.Visitor search =
        event -> {
          AuditParty target = event.target();
          boolean isCreation = actions.contains(event.action()) && !event.isImported();
          if (isCreation && target != null && targets.contains(target)) {
            creators.put(target, event.actor());
          }
          return creators.size() < targets.size() && examined.incrementAndGet() < MAX_SEARCHED;
        };
    try {
      if (!targets.isEmpty()) {
        scan(AuditIds.endOfDay(nextId()), search);
      }
    } catch (IOException | RuntimeException e) {
      warnOfUnreadable(e);
    }
    return creators;
  }

  private static void warnOfUnreadable(Exception e) {
    System.getLogger(AuditLog.class.getName())
        .log(Level.WARNING, "cannot read the audit log: " + e);
  }

  private static final class PageBuilder implements AuditStore.Visitor {

    private final AuditQuery query;
    private final List<AuditEvent> events = new ArrayList<>();
    private Optional<String> next = Optional.empty();
    private String lastId = "";
    private int examined;

    PageBuilder(AuditQuery query) {
      this.query = query;
    }

    @Override
    public boolean visit(AuditEvent event) {
      boolean matches = query.matches(event);
      if (examined++ == MAX_EXAMINED || (matches && events.size() == query.limit())) {
        next = Optional.of(lastId);
        return false;
      }
      if (matches) {
        events.add(event);
      }
      lastId = event.id();
      return true;
    }
  }

  /** Visits the retained events with IDs below {@code end}, newest first. */
  void scan(String end, AuditStore.Visitor visitor) throws IOException {
    store.scan(firstRetained(), end, visitor);
  }

  /** Starts adding events that were recorded elsewhere. */
  public AuditImport beginImport() {
    return new AuditImport(store, firstRetained());
  }

  private String firstRetained() {
    return firstRetained(clock.instant());
  }

  private String firstRetained(Instant now) {
    return retention.isZero() ? AuditIds.MIN : AuditIds.at(now.minus(retention));
  }

  /** Deletes the events that have expired by a trusted time. Call it regularly. */
  public void cleanUp(Instant trusted) throws IOException {
    summarizeIfDue();
    store.trim(firstRetained(trusted));
  }

  /** Records the failed sign-ins that have only been counted so far. */
  @Override
  public void close() {
    failedSignIns.endPeriod().ifPresent(this::summarize);
  }

  /**
   * A request for a page of events. An empty filter matches all events.
   *
   * @param first the lowest ID
   * @param end the bound above the highest ID, which is also the cursor
   * @param action an action or a category
   */
  public record AuditQuery(
      String first, String end, String action, String actor, String target, int limit) {

    /**
     * A page of events, newest first.
     *
     * @param next the {@code end} of the next page, which may exist even if this page is not full
     */
    public record Page(List<AuditEvent> events, Optional<String> next) {}

    boolean matches(AuditEvent event) {
      AuditParty affected = event.target();
      return (action.isEmpty()
              || event.action().equals(action)
              || event.action().startsWith(action + "."))
          && (actor.isEmpty() || event.actor().matches(actor))
          && (target.isEmpty() || (affected != null && affected.matches(target)));
    }
  }

  /** How a person has tried to sign in. */
  public enum SignInMethod {
    PASSWORD,
    KEY,
    LINK,
    INVITATION,
    PASSKEY,
    OIDC,
    PROXY;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
