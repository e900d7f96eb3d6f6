package gotourl.store.embedded.repair;

import static gotourl.support.Keys.key;
import static gotourl.support.SampleDomains.changeFallbacks;

import gotourl.access.ApiKey;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.journal.Journal;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.link.AddOptions;
import gotourl.link.Domains;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.StoreTables;
import gotourl.support.SimDisk;
import gotourl.support.TagCounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the golden journals in {@code goto-storage/src/test/resources/golden}, once for each
 * format. Most of them contain a clean shutdown, followed by a run that ends in a crash.
 *
 * <ul>
 *   <li>{@code format-N}: uncompacted segments with the store's identity record, claims of code
 *       sequence numbers, and added, edited and deleted links.
 *   <li>{@code format-N-compacted}: compacted segments, their manifest, an unfinished purge, and
 *       links with a field that this version does not know.
 *   <li>{@code format-N-credentials}: used and revoked API keys, with and without limits and an
 *       expiry.
 *   <li>{@code format-N-terms}: added and edited links with settings and metadata.
 *   <li>{@code format-N-tags}: links with tags, some of which were renamed or deleted.
 *   <li>{@code format-N-domains}: created, changed and deleted domains, and one code in three
 *       domains.
 *   <li>{@code format-N-visits}: counted visits, and a data loss that the operator accepted.
 *   <li>{@code format-N-moved}: imported links, and a code generator secret taken over from another
 *       store.
 * </ul>
 *
 * <p>The credentials, terms, tags, domains and visits journals have records from before and after a
 * compaction. No journal has a checkpoint, because a checkpoint is only a cache for the version of
 * Goto that wrote it.
 */
public final class GoldenJournal {

  private static final int LINKS = 60;
  private static final int SEGMENT_BYTES = 1_500;
  private static final int CREDENTIALS = 6;

  /** A link field that this version of Goto does not know, with tag 9 and a three-byte value. */
  private static final byte[] FIELD = {9, 3, 'a', 'b', 'c'};

  private GoldenJournal() {}

  /**
   * Writes the eight journals to the directories in the arguments. Existing directories are
   * skipped, because they record what an earlier version wrote.
   */
  public static void main(String[] args) throws Exception {
    write(plain(), Path.of(args[0]));
    write(compacted(), Path.of(args[1]));
    write(credentials(), Path.of(args[2]));
    write(settings(), Path.of(args[3]));
    write(domains(), Path.of(args[4]));
    write(tags(), Path.of(args[5]));
    write(visits(), Path.of(args[6]));
    write(moved(), Path.of(args[7]));
  }

  private static void write(SimDisk disk, Path directory) throws IOException {
    if (Files.exists(directory)) {
      return;
    }
    Files.createDirectories(directory);
    for (String name : disk.list()) {
      if (!name.equals(CheckpointFile.NAME)) {
        Files.write(directory.resolve(name), disk.bytes(name));
      }
    }
  }

  private static SimDisk plain() throws Exception {
    SimDisk disk = new SimDisk(1);
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore first = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, clock, true);
    writeLinks(first, clock, 0);
    first.close();
    writeLinks(SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, clock, false), clock, LINKS);
    return disk;
  }

  private static void writeLinks(EmbeddedStore store, SimStore.TestClock clock, int from) {
    store.claim(7, 0, 64);
    for (int i = from; i < from + LINKS; i++) {
      clock.now = clock.now.plusMillis(17);
      store.add(key(store.domain(), "Link/" + i + "é"), "https://example.org/" + i);
      if (i % 3 == 0) {
        store.replace(key(store.domain(), "Link/" + i + "é"), 1, "https://example.org/new/" + i);
      }
      if (i % 10 == 9) {
        store.remove(key(store.domain(), "Link/" + i + "é"), 1);
      }
      store.saveOnce();
    }
  }

  private static SimDisk compacted() throws Exception {
    SimDisk disk = new SimDisk(2);
    SimStore.TestClock clock = new SimStore.TestClock();
    writeAsALaterVersion(disk, clock.now);
    EmbeddedStore first = open(disk, clock);
    first.claim(7, 0, 64);
    first.release(7, 10, 64);
    first.replace(key(first.domain(), "Later/1é"), 1, "https://example.org/later/new/1");
    add(first, clock, "Wicked", "https://example.org/wicked");
    for (int i = 0; i < LINKS; i++) {
      add(first, clock, "Link/" + i, "https://example.org/" + i);
      for (int version = 1; version <= i % 5; version++) {
        clock.now = clock.now.plusMillis(17);
        first.replace(
            key(first.domain(), "Link/" + i), version, "https://example.org/" + version + "/" + i);
        first.saveOnce();
      }
    }
    for (int i = 9; i < LINKS; i += 10) {
      first.remove(key(first.domain(), "Link/" + i), 0);
      first.saveOnce();
    }
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    EmbeddedStore second = open(disk, clock);
    add(second, clock, "Last", "https://example.org/last");
    second.purge(key(second.domain(), "Wicked"));
    second.saveOnce();
    return disk;
  }

  /**
   * Returns the API keys that belong to the credentials, in order. The first key belongs to
   * credential number 1.
   */
  public static List<ApiKey> secrets() {
    Random random = new Random(3);
    return Stream.generate(() -> ApiKey.random(random)).limit(CREDENTIALS).toList();
  }

  private static SimDisk credentials() throws Exception {
    SimDisk disk = new SimDisk(3);
    SimStore.TestClock clock = new SimStore.TestClock();
    List<ApiKey> secrets = secrets();
    EmbeddedStore first = open(disk, clock);
    CredentialStore store = first.credentials();
    store.replaceAdminSecret(
        grant("admin", Scope.ADMIN, CredentialLimits.NONE, null), secrets.get(0).hash());
    first.saveOnce();
    clock.now = clock.now.plusMillis(1_500);
    CredentialLimits limits =
        new CredentialLimits(Set.of("go.example", "münchen.example"), Set.of("shop"), 60);
    store.add(grant("Kiosk é", Scope.CREATE, limits, null), secrets.get(1).hash());
    store.add(grant("revoked", Scope.WRITE, CredentialLimits.NONE, null), secrets.get(2).hash());
    Instant expires = Instant.parse("2030-01-01T00:00:00Z");
    store.add(grant("passing", Scope.READ, CredentialLimits.NONE, expires), secrets.get(3).hash());
    first.saveOnce();
    store.revoke(3);
    for (int minute = 0; minute < 20; minute++) {
      clock.now = clock.now.plusSeconds(60);
      store.recordUses(Map.of(2, clock.now));
      add(first, clock, "Link/" + minute, "https://example.org/" + minute);
      for (int version = 1; version < 5; version++) {
        first.replace(key(first.domain(), "Link/" + minute), version, "https://example.org/again");
        first.saveOnce();
      }
    }
    store.replaceAdminSecret(
        grant("admin", Scope.ADMIN, CredentialLimits.NONE, null), secrets.get(4).hash());
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    EmbeddedStore second = open(disk, clock);
    second
        .credentials()
        .add(grant("late", Scope.READ, CredentialLimits.NONE, null), secrets.get(5).hash());
    second.saveOnce();
    second.credentials().revoke(6);
    second.saveOnce();
    return disk;
  }

  /**
   * Returns the initial contents of the links {@code Terms/0}, {@code Terms/1} and so on. Each link
   * except the last is then edited to have the next one's content.
   */
  public static List<LinkContent> drafts() {
    LinkSettings all =
        LinkSettings.NONE
            .withEnabled(false)
            .withValidSince(Optional.of(Instant.parse("2026-01-01T00:00:00.001Z")))
            .withValidUntil(Optional.of(LinkSettings.MAX_TIME))
            .withForwardsQuery(true)
            .withRedirectStatus(308)
            .withCacheSeconds(LinkSettings.MAX_CACHE_SECONDS)
            .withCrawlable(true);
    return List.of(
        new LinkContent(
            "https://example.org/0",
            LinkSettings.NONE,
            new LinkMetadata("Titel é", "eine\nNotiz \ud83d\ude00"),
            7),
        new LinkContent("https://example.org/1", all, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR),
        new LinkContent(
            "https://example.org/2", LinkSettings.NONE.withTrashed(true), LinkMetadata.EMPTY, 1),
        new LinkContent(
            "https://example.org/3", all, new LinkMetadata("a", "b"), Integer.MAX_VALUE),
        LinkContent.to("https://example.org/4"));
  }

  private static SimDisk settings() throws Exception {
    SimDisk disk = new SimDisk(4);
    SimStore.TestClock clock = new SimStore.TestClock();
    List<LinkContent> drafts = drafts();
    EmbeddedStore first = open(disk, clock);
    addAndReplace(first, clock, drafts, "Terms/");
    for (int i = 0; i < LINKS; i++) {
      add(first, clock, "Link/" + i, "https://example.org/" + i);
      first.remove(key(first.domain(), "Link/" + i), 0);
      first.saveOnce();
    }
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    addAndReplace(open(disk, clock), clock, drafts, "Later/");
    return disk;
  }

  private static SimDisk tags() throws Exception {
    SimDisk disk = new SimDisk(5);
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore first = open(disk, clock);
    for (int i = 0; i < LINKS; i++) {
      clock.now = clock.now.plusMillis(17);
      LinkKey key = key(first.domain(), "Link/" + i);
      first.add(key, TagCounts.tagged("https://example.org/" + i, "Größe", "t" + i % 7));
      first.replace(key, 1, TagCounts.tagged("https://example.org/new/" + i, "t" + i % 5, "all"));
      first.tags().rename(TagCounts.name("t" + i % 7), TagCounts.name("s" + i));
      first.tags().delete(TagCounts.name("s" + (i - 20)));
      first.saveOnce();
    }
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    EmbeddedStore second = open(disk, clock);
    second.add(
        key(second.domain(), "Last"), TagCounts.tagged("https://example.org/last", "ALL", "late"));
    second.tags().rename(TagCounts.name("late"), TagCounts.name("Später"));
    second.saveOnce();
    return disk;
  }

  private static void addAndReplace(
      EmbeddedStore store, SimStore.TestClock clock, List<LinkContent> drafts, String prefix) {
    for (int i = 0; i < drafts.size(); i++) {
      clock.now = clock.now.plusMillis(17);
      store.add(key(store.domain(), prefix + i), drafts.get(i));
      store.saveOnce();
    }
    for (int i = 0; i < drafts.size() - 1; i++) {
      clock.now = clock.now.plusMillis(17);
      store.replace(key(store.domain(), prefix + i), 1, drafts.get(i + 1));
      store.saveOnce();
    }
  }

  /** The fallback URLs that the second domain in {@code format-N-domains} has after all changes. */
  public static final Fallbacks FALLBACKS =
      new Fallbacks(
          Optional.of("https://example.org/base"),
          Optional.empty(),
          Optional.of("https://example.org/expired"),
          true);

  private static SimDisk domains() throws Exception {
    SimDisk disk = new SimDisk(5);
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore first = open(disk, clock);
    Domains domains = first.domains();
    domains.create("one.example", false, Fallbacks.NONE);
    domains.create("xn--mnchen-3ya.example", true, Fallbacks.NONE.withExpiredIsGone(true));
    domains.create("gone.example", false, Fallbacks.NONE);
    Optional<String> unknown = Optional.of("https://example.org/unknown");
    changeFallbacks(domains, DomainKey.DEFAULT_NUMBER, old -> old.withUnknown(unknown));
    first.saveOnce();
    addInEach(first, clock, "Same");
    for (int i = 0; i < LINKS; i++) {
      clock.now = clock.now.plusMillis(17);
      changeFallbacks(
          domains, 2, old -> old.withUnknown(Optional.of("https://example.org/" + clock.now)));
      add(first, clock, "Link/" + i, "https://example.org/" + i);
      first.remove(key(first.domain(), "Link/" + i), 0);
      first.saveOnce();
    }
    changeFallbacks(domains, 2, _ -> FALLBACKS);
    var removal = domains.remove(3).toCompletableFuture();
    while (!removal.isDone()) {
      first.saveOnce();
      first.searches().loop().scanOnce();
    }
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    EmbeddedStore second = open(disk, clock);
    second.domains().create("late.example", false, Fallbacks.NONE);
    second.saveOnce();
    addInEach(second, clock, "Late");
    return disk;
  }

  /** Adds and edits one link in each domain, and adds and deletes another. */
  private static void addInEach(EmbeddedStore store, SimStore.TestClock clock, String code) {
    for (NamedDomain domain : store.domains().current().all()) {
      clock.now = clock.now.plusMillis(17);
      store.add(key(domain.domain(), code), "https://example.org/first");
      store.add(key(domain.domain(), code + "/out"), "https://example.org/out");
      store.saveOnce();
      store.replace(key(domain.domain(), code), 1, "https://example.org/of/" + domain.number());
      store.remove(key(domain.domain(), code + "/out"), 1);
      store.saveOnce();
    }
    for (NamedDomain domain : store.domains().current().all()) {
      if (domain.name().equals("gone.example")) {
        store.purge(key(domain.domain(), code));
        store.saveOnce();
      }
    }
  }

  public static final byte[] ADOPTED = "an adopted secre".getBytes(StandardCharsets.US_ASCII);

  /**
   * Returns the import origin of the link {@code Moved/i}. Its link number is {@code 3 * i}, and
   * its version is between 1 and 4.
   */
  public static ImportOrigin origin(int i) {
    Instant then = Instant.parse("2012-03-04T05:06:07.089Z").plusSeconds(i);
    return new ImportOrigin(
        3L * i,
        1 + i % 4,
        Optional.of(then),
        i % 4 == 0 ? Optional.empty() : Optional.of(then.plusMillis(1)),
        i % 5);
  }

  private static SimDisk moved() throws Exception {
    SimDisk disk = new SimDisk(6);
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore first = open(disk, clock);
    List<Long> next = new ArrayList<>(Collections.nCopies(LinkStore.NUMBERS, 0L));
    next.set(7, 4_000L);
    first.adopt(new Generator(ADOPTED, next));
    first.saveOnce();
    for (int i = 0; i < LINKS; i++) {
      clock.now = clock.now.plusMillis(17);
      LinkContent draft =
          new LinkContent(
              "https://example.org/" + i,
              LinkSettings.NONE.withMaxVisits(10),
              LinkMetadata.EMPTY.withImportedVisits(1_000L * i),
              LinkContent.NO_AUTHOR);
      first.add(key("Moved/" + i), draft, AddOptions.from(origin(i)));
      first.saveOnce();
    }
    first.claim(LinkStore.NUMBERS, 999, 1);
    first.saveOnce();
    first.close();
    return disk;
  }

  /**
   * Writes the links {@code Visits/0} to {@code Visits/10}. Link N has used N of its ten visits.
   */
  private static SimDisk visits() throws Exception {
    SimDisk disk = new SimDisk(5);
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore first = open(disk, clock);
    visit(first, clock, "Visits/", VISITS);
    for (int i = 0; i < LINKS; i++) {
      add(first, clock, "Link/" + i, "https://example.org/" + i);
      first.remove(key(first.domain(), "Link/" + i), 0);
      first.saveOnce();
    }
    for (int turn = 0; turn < 200; turn++) {
      first.maintenance().maintainOnce();
      first.saveOnce();
    }
    first.close();
    open(disk, clock).close();
    EmbeddedStore lost = open(disk, clock);
    add(lost, clock, "Lost", "https://example.org/lost");
    lost.close();
    String file =
        disk.list().stream().filter(Journal::isSegment).sorted().toList().reversed().get(1);
    EmbeddedStore second = open(disk, clock);
    visit(second, clock, "Known/", VISITS);
    second.close();
    disk.remove(file);
    disk.remove(CheckpointFile.NAME);
    EmbeddedStore third = SimStore.openAccepting(disk, clock);
    visit(third, clock, "Later/", 1);
    return disk;
  }

  private static final int VISITS = 10;

  private static void visit(
      EmbeddedStore store, SimStore.TestClock clock, String prefix, int visits) {
    for (int i = 0; i <= visits; i++) {
      clock.now = clock.now.plusMillis(17);
      LinkContent draft =
          new LinkContent(
              "https://example.org/" + i,
              LinkSettings.NONE.withMaxVisits(VISITS),
              LinkMetadata.EMPTY,
              LinkContent.NO_AUTHOR);
      store.add(key(store.domain(), prefix + i), draft);
      store.saveOnce();
      for (int visit = 0; visit < i; visit++) {
        store.countVisit(key(store.domain(), prefix + i), store.nextNumber() - 1);
        store.saveOnce();
      }
    }
  }

  private static NewCredential grant(
      String name, Scope scope, CredentialLimits limits, @Nullable Instant expires) {
    return new NewCredential(name, Set.of(scope), limits, expires);
  }

  private static EmbeddedStore open(SimDisk disk, SimStore.TestClock clock) throws Exception {
    return SimStore.open(disk, SEGMENT_BYTES, clock, new Retention(Duration.ZERO, 0));
  }

  private static void add(
      EmbeddedStore store, SimStore.TestClock clock, String code, String target) {
    clock.now = clock.now.plusMillis(17);
    store.add(key(store.domain(), code), target);
    store.saveOnce();
  }

  /**
   * Writes two links with an unknown field, as a newer version of Goto might. This method uses the
   * journal writer of the repair command, because that writer copies frames unchanged.
   */
  private static void writeAsALaterVersion(SimDisk disk, Instant now) throws IOException {
    SegmentHeader segment =
        new SegmentHeader(RecordCodec.CONTENT, new UUID(0, 0), 1, 0, now.toEpochMilli(), 0, 0, 0);
    JournalRecord.StoreIdentity birth =
        new JournalRecord.StoreIdentity(true, new byte[CodeGenerator.SECRET_BYTES]);
    DomainKey domain = DomainKey.ofDefault(true);
    ByteBuffer payload = ByteBuffer.allocate(200);
    try (Segments none = new Segments();
        RepairWriter writing =
            new RepairWriter(disk, birth, Set.of(), number -> false, 3, new Random(6))) {
      writing.segment(segment);
      int born = RecordCodec.encodeBirth(payload, segment, birth, now);
      writing.frame(segment, 0, born, payload.flip());
      for (int number : List.of(0, 1)) {
        Link link =
            new Link(
                number,
                1,
                key(domain, "Later/" + number + "é"),
                "https://example.org/later/" + number,
                now,
                now);
        int kind =
            RecordCodec.encodePut(
                payload.clear(), segment, new JournalRecord.Put(link, LinkFrame.NO_SEGMENT, FIELD));
        writing.frame(segment, 0, kind, payload.flip());
      }
      writing.finish(new StoreTables(none, LinkKeyHash.random(new Random(6))));
    }
  }
}
