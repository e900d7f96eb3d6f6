package gotourl.support;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditImport;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditLog.AuditQuery;
import gotourl.audit.AuditParty;
import gotourl.audit.AuditStore;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The behavior that the audit log needs from every {@link AuditStore}. */
public abstract class AuditStoreContract {

  protected static final AuditParty ADA = AuditParty.user(2, "Ada");

  /** Cassandra expires rows by the real clock, so the tests use times close to the present. */
  protected final Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);

  protected Instant now = today;

  /** Opens the same storage again, like a restart or another server. */
  protected abstract AuditStore open() throws Exception;

  protected AuditLog log(AuditStore store) {
    return new AuditLog(store, Duration.ofDays(365), () -> now);
  }

  protected static void record(AuditLog log, int index) {
    log.by(ADA, "192.0.2.1").record(AuditAction.USER_UPDATED, null, Map.of("index", index));
  }

  public static List<AuditEvent> events(AuditStore store) throws IOException {
    List<AuditEvent> events = new ArrayList<>();
    store.scan(AuditIds.MIN, AuditIds.MAX, events::add);
    return events;
  }

  protected static List<Integer> indexes(List<AuditEvent> events) {
    return events.stream()
        .filter(event -> event.details().containsKey("index"))
        .map(event -> (int) JsonTree.count(event.details(), "index"))
        .toList();
  }

  @Test
  void anEventIsReadBackUnchangedAfterReopening() throws Exception {
    AuditChange change = new AuditChange("name", null, "Zoë \"Z\"\n😀");
    AuditParty domain = AuditParty.domain("go.example");
    assertThat(
            log(open())
                .by(ADA, "2001:db8::1")
                .tryRecord(AuditAction.DOMAIN_UPDATED, domain, List.of(change), Map.of("a", true)))
        .isTrue();

    AuditEvent read = events(open()).getFirst();
    assertThat(read)
        .isEqualTo(
            new AuditEvent(
                read.id(),
                "domain.updated",
                ADA,
                "2001:db8::1",
                domain,
                List.of(change),
                Map.of("a", true),
                false));
    assertThat(read.time()).isEqualTo(now);
  }

  @Test
  void pagesAreNewestFirstAcrossDaysWritersAndClockChanges() throws Exception {
    List<AuditLog> writers = List.of(log(open()), log(open()));
    List<Integer> order = new ArrayList<>(IntStream.range(0, 40).boxed().toList());
    Collections.shuffle(order, new Random(1));
    for (int index : order) {
      now = today.minus(Duration.ofHours(5L * index));
      record(writers.get(index % 2), index);
    }
    now = today;

    List<Integer> listed = new ArrayList<>();
    Optional<String> next = Optional.of(AuditIds.MAX);
    for (int pages = 0; pages < 5; pages++) {
      AuditQuery.Page page =
          writers.getFirst().list(new AuditQuery(AuditIds.MIN, next.orElseThrow(), "", "", "", 8));
      listed.addAll(indexes(page.events()));
      next = page.next();
    }
    assertThat(listed).isEqualTo(order.stream().sorted().toList());
    assertThat(next).isEmpty();
  }

  @Test
  void aTimeRangeIncludesItsStartButNotItsEnd() throws Exception {
    AuditLog log = log(open());
    for (int index = 0; index < 5; index++) {
      now = today.plusMillis(index - 2);
      record(log, index);
    }
    String first = AuditIds.at(today.minusMillis(1));
    String end = AuditIds.at(today.plusMillis(2));
    assertThat(indexes(log.list(new AuditQuery(first, end, "", "", "", 9)).events()))
        .containsExactly(3, 2, 1);
  }

  @Test
  void expiredEventsAreHiddenAtOnceAndDeletedByTheCleanup() throws Exception {
    AuditStore store = open();
    AuditLog log = log(store);
    for (int age = 3; age >= 0; age--) {
      now = today.minus(Duration.ofDays(age));
      record(log, age);
    }
    now = today.plus(Duration.ofDays(364));
    AuditQuery all = new AuditQuery(AuditIds.MIN, AuditIds.MAX, "", "", "", 9);
    assertThat(indexes(log.list(all).events())).containsExactly(0, 1);
    assertThat(events(store)).hasSize(4);

    log.cleanUp(now);
    assertThat(indexes(events(open()))).containsExactly(0, 1);
  }

  @Test
  void anImportAddsEachEventOnceAndLeavesExistingOnesAlone() throws Exception {
    AuditStore store = open();
    AuditLog log = log(store);
    record(log, -1);
    MemoryAuditEvents source = new MemoryAuditEvents();
    AuditLog other = log(source);
    for (int index = 0; index < 1_200; index++) {
      now = today.plusSeconds(index - 700);
      record(other, index);
    }
    source.append(events(store));

    for (long expected : new long[] {1_200, 0}) {
      AuditImport copy = log.beginImport();
      for (AuditEvent event : events(source)) {
        copy.add(event.asImported());
      }
      copy.flush();
      assertThat(copy.added()).isEqualTo(expected);
    }
    assertThat(indexes(events(store))).isEqualTo(indexes(events(source)));
    assertThat(indexes(events(store).stream().filter(event -> !event.isImported()).toList()))
        .containsExactly(-1);
  }
}
