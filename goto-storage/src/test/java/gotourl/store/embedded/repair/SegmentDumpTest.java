package gotourl.store.embedded.repair;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.link.AddOptions;
import gotourl.link.IdempotencyKey;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.owner.Owner;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreOpener;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.search.SimStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentDumpTest {

  private static final String SEGMENT = "0000000000000001.seg";

  private static final ApiKey SECRET = ApiKey.random(new Random(1));

  @TempDir Path dir;

  private void writeJournal() throws IOException, OpenException {
    SimStore.TestClock clock = new SimStore.TestClock();
    EmbeddedStore store =
        StoreOpener.open(
            FileDisk.open(dir),
            Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.ALWAYS),
            new EmbeddedStore.Options(dir, SyncPolicy.ALWAYS, 100, false),
            1 << 30,
            clock,
            new Random(5),
            List.of());
    store.claim(7, 0, 64);
    store.saveOnce();
    store.add(key("abc"), "http://a/");
    store.saveOnce();
    clock.now = clock.now.plusMillis(1500);
    store.replace(key("abc"), 1, "http://b/");
    store.saveOnce();
    store.remove(key("abc"), 2);
    store.saveOnce();
    CredentialLimits limits = new CredentialLimits(Set.of("go.example"), Set.of(), 5);
    NewCredential grant =
        new NewCredential("the shop", Set.of(Scope.WRITE, Scope.READ), limits, clock.now);
    store.credentials().add(grant, SECRET.hash());
    store.saveOnce();
    store.credentials().recordUses(Map.of(1, clock.now));
    store.credentials().revoke(1);
    store.saveOnce();
    store.close();
  }

  @Test
  void everyFrameIsALineWithItsPositionKindAndValues() throws Exception {
    writeJournal();
    List<String> lines = dump(dir);
    assertThat(lines).hasSize(12);
    assertThat(lines.get(0))
        .matches(
            SEGMENT
                + " 0 segment number=1 content=1 journal=\\S+ made=2026-11-23T12:00:00.000Z base=0"
                + " previousEnd=0");
    assertThat(lines.get(1))
        .isEqualTo(SEGMENT + " 256 birth foldsCase=false time=2026-11-23T12:00:00.000Z");
    assertThat(lines.get(3)).matches(SEGMENT + " \\d+ claim sequence=7 next=64");
    assertThat(lines.get(4))
        .matches(
            SEGMENT
                + " \\d+ add number=0 version=1 key=abc target=http://a/"
                + " created=2026-11-23T12:00:00.000Z changed=2026-11-23T12:00:00.000Z");
    assertThat(lines.get(5))
        .matches(
            SEGMENT
                + " \\d+ replace number=0 version=2 key=abc target=http://b/"
                + " created=2026-11-23T12:00:00.000Z changed=2026-11-23T12:00:01.500Z previousSegment=1");
    assertThat(lines.get(6))
        .matches(
            SEGMENT
                + " \\d+ remove number=0 version=3 key=abc time=2026-11-23T12:00:01.500Z"
                + " previousSegment=1");
    assertThat(lines.get(7))
        .matches(
            SEGMENT
                + " \\d+ secret number=1 operators=false scopes=\\[READ, WRITE\\]"
                + " domains=\\[go.example\\] tags=\\[\\] creationsPerHour=5"
                + " created=2026-11-23T12:00:01.500Z expires=2026-11-23T12:00:01.500Z"
                + " name=the shop");
    assertThat(lines.get(8)).matches(SEGMENT + " \\d+ use number=1 time=2026-11-23T12:00:01.500Z");
    assertThat(lines.subList(9, 11))
        .allMatch(
            line -> line.matches(SEGMENT + " \\d+ revoke number=1 time=2026-11-23T12:00:01.500Z"));
    assertThat(lines.get(11)).startsWith("0000000000000002.seg 0 segment number=2 ");
  }

  @Test
  void theIdempotencyKeyIsPrintedByNameRatherThanAsUnknown() throws Exception {
    try (EmbeddedStore store =
        EmbeddedStore.open(new EmbeddedStore.Options(dir, SyncPolicy.ALWAYS, 100, false))) {
      AddOptions options = new AddOptions(Optional.of(new IdempotencyKey(0xab, 0xcd, 1)), false);
      store.add(key("abc"), LinkContent.to("http://a/"), options).toCompletableFuture().join();
    }
    assertThat(dump(dir))
        .filteredOn(line -> line.contains(" key=abc "))
        .singleElement()
        .asString()
        .endsWith(" retryKey=00000000000000ab00000000000000cd");
  }

  /**
   * A dump of the journal must not show the hashes of API keys, because anyone who saw it could
   * test guessed keys against them.
   */
  @Test
  void apiKeyHashesAreOmitted() throws Exception {
    writeJournal();
    byte[] hash = SECRET.hash().bytes();
    String text = String.join("\n", dump(dir)).toLowerCase(Locale.ROOT);
    assertThat(text).contains("the shop");
    for (int i = 0; i + 4 <= hash.length; i++) {
      byte[] part = Arrays.copyOfRange(hash, i, i + 4);
      assertThat(text)
          .doesNotContain(HexFormat.of().formatHex(part))
          .doesNotContain(
              Base64.getEncoder().withoutPadding().encodeToString(part).toLowerCase(Locale.ROOT));
    }
  }

  @Test
  void readsASingleSegmentWithAnyFileName() throws Exception {
    writeJournal();
    Path alone = dir.resolve("sent by mail");
    Files.copy(dir.resolve(SEGMENT), alone);
    assertThat(dump(alone)).hasSize(11).allMatch(line -> line.startsWith("sent by mail "));
  }

  @Test
  void damageIsPrintedAsALineAndLaterFramesAreRead() throws Exception {
    writeJournal();
    Path file = dir.resolve(SEGMENT);
    byte[] bytes = Files.readAllBytes(file);
    bytes[300] ^= 1;
    bytes[3] ^= 1;
    Files.write(file, bytes);
    Files.write(file, new byte[7], StandardOpenOption.APPEND);
    Files.write(dir.resolve("0000000000000002.seg"), new byte[5], StandardOpenOption.APPEND);
    List<String> lines = dump(dir);
    assertThat(lines.get(1))
        .isEqualTo(SEGMENT + " 0 damage bytes=128 this copy of the header is damaged");
    assertThat(lines)
        .anyMatch(line -> line.endsWith(" checksum mismatch"))
        .anyMatch(line -> line.matches(".* remove number=0 .*"))
        .anyMatch(line ->
            line.endsWith(" bytes=7 trailing bytes after the end recorded in the next segment"))
        .anyMatch(
            line -> line.startsWith("0000000000000002.seg 256 damage bytes=5 incomplete frame"));
    Files.write(file, new byte[100]);
    assertThat(dump(dir).getFirst())
        .startsWith(SEGMENT + " 0 damage bytes=100 both copies of the header are damaged");
  }

  @Test
  void aSegmentOfAnotherJournalHidesNoFrames(@TempDir Path other) throws Exception {
    writeJournal();
    List<String> frames = dump(dir.resolve(SEGMENT));
    EmbeddedStore.open(new EmbeddedStore.Options(other, SyncPolicy.ALWAYS, 100, false)).close();
    String next = "0000000000000002.seg";
    Files.write(dir.resolve(next), Files.readAllBytes(other.resolve(next)));

    assertThat(dump(dir)).containsSequence(frames);
  }

  private static List<String> dump(Path path) throws IOException {
    List<String> lines = new ArrayList<>();
    SegmentDump.print(path, lines::add);
    return lines;
  }

  @Test
  void aLinkIsShownWithItsOwnerAndAsPrivate() throws Exception {
    LinkContent content =
        LinkContent.to("http://a/")
            .withSettings(LinkSettings.NONE.withPrivate(true))
            .withMetadata(LinkMetadata.EMPTY.withOwner(Owner.ofGroup("Sales")));
    try (EmbeddedStore store =
        EmbeddedStore.open(new EmbeddedStore.Options(dir, SyncPolicy.ALWAYS, 100, false))) {
      store.add(key("abc"), content).toCompletableFuture().join();
    }

    assertThat(dump(dir)).anyMatch(line -> line.endsWith(" owner=\"group:Sales\" private"));
  }
}
