package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.ForwardingStore;
import gotourl.support.Listings;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.transfer.file.Golden;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TransferTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private final MemoryStore store = new MemoryStore();
  private final List<String> refusals = new ArrayList<>();
  private final List<Duration> pauses = new ArrayList<>();
  private final MemoryCredentials credentials = new MemoryCredentials();
  private final Transfer transfer = new Transfer(store, credentials, POLICY, BASE, pauses::add);

  @TempDir Path directory;

  @Test
  void everyLinkOfAGobFileIsAddedInOrder() {
    assertThat(runImport(Golden.file("three-lives.gob"))).isEqualTo(report(30, 0, 0, 0));

    assertThat(refusals).isEmpty();
    List<Link> links = Listings.newest(store).reversed();
    assertThat(links)
        .extracting(link -> link.key().code() + " " + link.target())
        .isEqualTo(Golden.links(0, 30));
  }

  @Test
  void everyLinkOfJsonLinesIsAdded() throws IOException {
    Path file =
        json("{\"Key\":\"a\",\"URL\":\"http://x/\"}", "{\"Key\":\"b\",\"URL\":\"http://y/\"}");

    assertThat(runImport(file)).isEqualTo(report(2, 0, 0, 0));

    assertThat(target("a")).isEqualTo("http://x/");
    assertThat(target("b")).isEqualTo("http://y/");
  }

  @Test
  void theSameFileTwiceChangesNothing() {
    Path file = Golden.file("thousand.gob");
    runImport(file);
    List<Link> before = Listings.newest(store);

    assertThat(runImport(file)).isEqualTo(report(0, 1_000, 0, 0));

    assertThat(Listings.newest(store)).isEqualTo(before);
    assertThat(refusals).isEmpty();
  }

  @Test
  void aDuplicateCodeKeepsItsFirstTarget() {
    assertThat(runImport(Golden.file("twice.gob"))).isEqualTo(report(3, 1, 1, 0));

    assertThat(target("k1")).isEqualTo("https://example.com/1");
    assertThat(refusals)
        .singleElement()
        .asString()
        .startsWith("byte 130: code \"k1\" appears earlier in the source (byte ");
  }

  @Test
  void anExistingLinkWithAnotherTargetIsKept() throws IOException {
    store.add(key("a"), "http://mine/");

    assertThat(runImport(json("{\"Key\":\"a\",\"URL\":\"http://x/\"}")))
        .isEqualTo(report(0, 0, 1, 0));

    assertThat(target("a")).isEqualTo("http://mine/");
    assertThat(refusals)
        .containsExactly(
            "line 1: code \"a\" already redirects to \"http://mine/\" instead of \"http://x/\"");
  }

  @Test
  void targetsAreComparedAsTheyAreStored() throws IOException {
    Path file =
        json(
            "{\"Key\":\"a\",\"URL\":\"HTTP://Example.COM\"}",
            "{\"Key\":\"a\",\"URL\":\"http://example.com/\"}");

    assertThat(runImport(file)).isEqualTo(report(1, 1, 0, 0));

    assertThat(target("a")).isEqualTo("http://example.com/");
  }

  @Test
  void rowsWithoutCodeOrTargetAreReported() {
    assertThat(runImport(Golden.file("empty-fields.gob"))).isEqualTo(report(2, 0, 0, 3));

    assertThat(refusals)
        .containsExactly(
            "byte 68: code \"k1\": the destination is missing",
            "byte 76: the code is missing for \"https://example.com/2\"; add one, or for a table"
                + " pass -missing-codes generate",
            "byte 103: the code and the destination are missing");
  }

  @Test
  void reservedOrInvalidCodesAreReported() throws IOException {
    Path file =
        json(
            // The Go program that Goto replaces did generate "add", as its 39,260th code. Goto
            // reserves that code.
            "{\"Key\":\"add\",\"URL\":\"http://x/39260\"}",
            "{\"Key\":\"a//b\",\"URL\":\"http://x/\"}",
            "{\"Key\":\"fine\",\"URL\":\"http://x/\"}");

    assertThat(runImport(file)).isEqualTo(report(1, 0, 0, 2));

    assertThat(refusals.get(0)).startsWith("line 1: code \"add\": ");
    assertThat(refusals.get(1)).startsWith("line 2: code \"a//b\": ");
  }

  /**
   * New links may not use the code "sitemap.xml". An imported link with that code is already in use
   * elsewhere, so it must be accepted anyway.
   */
  @Test
  void aCodeThatIsReservedOnlyForNewLinksIsImported() throws IOException {
    Path file = json("{\"Key\":\"sitemap.xml\",\"URL\":\"http://x/\"}");

    assertThat(runImport(file)).isEqualTo(report(1, 0, 0, 0));

    assertThat(target("sitemap.xml")).isEqualTo("http://x/");
  }

  @Test
  void targetsThatThePolicyRefusesAreReported() throws IOException {
    Path file =
        json(
            "{\"Key\":\"a\",\"URL\":\"javascript:alert(1)\"}",
            "{\"Key\":\"b\",\"URL\":\"http://LOCALHOST:3000/a\"}",
            "{\"Key\":\"c\",\"URL\":\"just text\"}",
            "{\"Key\":\"d\",\"URL\":\"http://x/\"}");

    assertThat(runImport(file)).isEqualTo(report(1, 0, 0, 3));

    assertThat(refusals.get(0))
        .startsWith("line 1: code \"a\" with target \"javascript:alert(1)\": ");
    assertThat(refusals.get(1)).startsWith("line 3: code \"c\" with target \"just text\": ");
    assertThat(refusals.get(2))
        .as("a later row could have had the link that it points to")
        .startsWith("line 2: code \"b\" with target \"http://LOCALHOST:3000/a\": ");
  }

  @Test
  void textFromTheFileIsReportedOnOneShortLine() throws IOException {
    Path file =
        json(
            "{\"Key\":\"a//\\n\\u001b[31m\",\"URL\":\"http://x/\"}",
            "{\"Key\":\"b\",\"URL\":\"javascript:" + "x".repeat(9_000) + "\"}");

    runImport(file);

    assertThat(refusals).hasSize(2);
    assertThat(refusals.get(0)).contains("\"a//\\u000a\\u001b[31m\"");
    assertThat(refusals.get(1)).contains("…\" (9011 characters)").hasSizeLessThan(1_000);
  }

  @Test
  void refusalsComeInTheOrderOfTheFile() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 3 * ImportPipeline.MAX_ROWS; i++) {
      lines.add(i % 2 == 0 ? "{\"Key\":\"k\",\"URL\":\"http://x/" + i + "\"}" : "torn");
    }

    Report report = runImport(json(lines.toArray(String[]::new)));

    assertThat(report.added()).isEqualTo(1);
    assertThat(report.taken() + report.refused()).isEqualTo(lines.size() - 1);
    for (int i = 0; i < refusals.size(); i++) {
      assertThat(refusals.get(i)).startsWith("line " + (i + 2) + ": ");
    }
  }

  @Test
  void anEmptyFileHoldsNothing() throws IOException {
    assertThat(runImport(json())).isEqualTo(report(0, 0, 0, 0));
  }

  @Test
  @Tag("long")
  void aFileTruncatedAnywhereIsImportedUpToThatPoint() throws IOException {
    byte[] three = Golden.bytes("three-lives.gob");
    long added = 0;
    int step = Math.ceilDiv(three.length, Seed.rounds(300, three.length));
    // Truncate the file at every offset near the start, where the format is detected, and at a
    // sample of the later offsets.
    for (int cut = 0; cut <= three.length; cut++) {
      if (cut > 100 && (three.length - cut) % step != 0) {
        continue;
      }
      Path file = Files.write(directory.resolve("cut.gob"), Arrays.copyOf(three, cut));
      Report report = runImport(file);
      added += report.added();
      assertThat(report.added() + report.same()).as("cut at %d", cut).isEqualTo(added);
      assertThat(report.refused()).as("cut at %d", cut).isLessThanOrEqualTo(1);
    }
    assertThat(added).isEqualTo(30);
  }

  @Test
  @Tag("slow")
  void aDamagedBeginningDoesNotHideTheRest() throws IOException {
    byte[] three = Golden.bytes("three-lives.gob");
    for (int bit = 0; bit < 37 * 8; bit++) {
      byte[] damaged = three.clone();
      damaged[bit / 8] ^= (byte) (1 << bit % 8);
      MemoryStore fresh = new MemoryStore();
      Path file = Files.write(directory.resolve("flipped.gob"), damaged);
      Report report =
          Golden.runImport(new Transfer(fresh, credentials, POLICY, BASE), file, this::note);
      assertThat(report.added()).as("bit %d", bit).isBetween(20L, 30L);
    }
  }

  @Test
  void filesOfOtherProgramsAreRefusedEntirely() throws IOException {
    for (String text : List.of("hello, world\n", "ab", "[1]")) {
      Path file = Files.writeString(directory.resolve("foreign"), text);
      assertThatThrownBy(() -> runImport(file))
          .as(text)
          .isInstanceOf(TransferException.class)
          .hasMessageContaining("is not in a supported import format");
      assertThat(Transfer.recognises(file)).isFalse();
    }
    assertThat(refusals).isEmpty();
  }

  @Test
  void anUnreadableFileGivesAOneSentenceError() {
    assertThatThrownBy(() -> runImport(directory))
        .isInstanceOf(TransferException.class)
        .hasMessageStartingWith("reading " + directory + " failed: ");
  }

  @Test
  void recognizesFilesOfTheOriginalProgram() throws IOException {
    assertThat(Transfer.recognises(Golden.file("one-life.gob"))).isTrue();
    assertThat(Transfer.recognises(Golden.file("grown.gob"))).isTrue();
    assertThat(Transfer.recognises(json("{\"Key\":\"a\",\"URL\":\"http://x/\"}"))).isTrue();
    assertThat(Transfer.recognises(json("{\"a\":"))).isFalse();
    assertThat(Transfer.recognises(json())).isFalse();
    assertThat(Transfer.recognises(directory)).isFalse();
    assertThat(Transfer.recognises(directory.resolve("none"))).isFalse();
  }

  @Test
  void waitsWhenTheQueueIsFull() {
    store.refuseWith(new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ofMillis(5)));
    Transfer patient =
        new Transfer(
            store,
            credentials,
            POLICY,
            BASE,
            time -> {
              pauses.add(time);
              store.refuseWith(pauses.size() < 3 ? new Unsaved(Unsaved.Cause.DISK, time) : null);
            });

    assertThat(Golden.runImport(patient, Golden.file("thousand.gob"), this::note))
        .isEqualTo(report(1_000, 0, 0, 0));

    assertThat(pauses).hasSize(3).allMatch(Duration.ofMillis(5)::equals);
    assertThat(store.size()).isEqualTo(1_000);
  }

  /**
   * The store's write queue is full when the first row is read, but has room when the second row is
   * read. The second row must not be saved before the first.
   */
  @Test
  void theFirstTargetWinsEvenIfItHadToWait() throws IOException {
    List<Row> rows =
        List.of(
            new Row.Read(new RowPosition(RowPosition.Unit.LINE, 1), "a", "http://first/"),
            new Row.Read(new RowPosition(RowPosition.Unit.LINE, 2), "a", "http://second/"));
    Iterator<Row> next = rows.iterator();
    store.refuseWith(new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ofMillis(1)));
    Source source =
        () -> {
          if (!next.hasNext()) {
            return null;
          }
          Row row = next.next();
          if (!next.hasNext()) {
            store.refuseWith(null);
          }
          return row;
        };

    Report report =
        transfer
            .importing("rows", ImportOptions.DEFAULT, this::note)
            .run(source, new DomainChoice.Own());

    assertThat(report).isEqualTo(report(1, 0, 1, 0));
    assertThat(target("a")).isEqualTo("http://first/");
  }

  @Test
  void aStoreThatNeverSavesEndsTheImportAfterATimeout() {
    runImport(Golden.file("one-life.gob"));
    store.refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(30)));
    Transfer remote =
        new Transfer(ForwardingStore.elsewhere(store), credentials, POLICY, BASE, pauses::add);

    TransferException stopped =
        catchThrowableOfType(
            TransferException.class,
            () -> Golden.runImport(remote, Golden.file("two-lives.gob"), this::note));

    assertThat(stopped)
        .hasMessage(
            "the import stopped at byte 37: the server cannot write to its disk;"
                + " so far 0 links added, 0 already there, 0 rejected;"
                + " it is safe to run the import again");
    assertThat(pauses).hasSize(SaveRetry.MAX_TRIES - 1).allMatch(Duration.ofSeconds(1)::equals);

    store.refuseWith(null);
    assertThat(runImport(Golden.file("two-lives.gob"))).isEqualTo(report(10, 10, 0, 0));
  }

  @Test
  void anOutageDuringALookupStopsTheImportWithItsReason() throws IOException {
    Path file =
        Files.writeString(directory.resolve("links.csv"), "code,url,aliases\na,http://x/,b\n");
    LinkStore unreachable =
        new ForwardingStore(ForwardingStore.elsewhere(store)) {
          @Override
          public CompletionStage<Optional<Link>> find(LinkKey key) {
            return CompletableFuture.failedFuture(
                new UnreachableException("no node answers", Duration.ofSeconds(1)));
          }
        };
    Transfer remote = new Transfer(unreachable, credentials, POLICY, BASE, pauses::add);

    assertThatThrownBy(() -> Golden.runImport(remote, file, this::note))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("the database is not responding; so far 0 links added");
  }

  @Test
  void rowsThatALocalStoreAlreadyHasNeedNoWrite() {
    runImport(Golden.file("one-life.gob"));
    store.refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(30)));

    assertThat(runImport(Golden.file("one-life.gob"))).isEqualTo(report(0, 10, 0, 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"TOO_LARGE", "TOO_MANY_TAGS", "DAMAGE"})
  void aRowThatNoRetryCanSaveIsRefused(Unsaved.Cause cause) {
    store.refuseWith(new Unsaved(cause, Duration.ofSeconds(1)));

    assertThat(runImport(Golden.file("one-life.gob"))).isEqualTo(report(0, 0, 0, 10));
    assertThat(refusals).hasSize(10).allMatch(refusal -> refusal.endsWith(cause.message()));
    assertThat(pauses).isEmpty();
  }

  @Test
  void aStoreThatClosesEndsTheImportAtOnce() {
    store.refuseWith(new Unsaved(Unsaved.Cause.CLOSED, Duration.ofSeconds(1)));

    assertThatThrownBy(() -> runImport(Golden.file("one-life.gob")))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("the server is shutting down");

    assertThat(pauses).isEmpty();
  }

  private Report runImport(Path file) {
    return Golden.runImport(transfer, file, this::note);
  }

  private void note(RowReport row) {
    if (row.outcome().needsAttention()) {
      refusals.add(row.toString());
    }
  }

  private static Report report(long added, long same, long taken, long refused) {
    return new Report(added, same, 0, 0, taken, refused);
  }

  private Path json(String... lines) throws IOException {
    return Files.write(directory.resolve("links.json"), List.of(lines));
  }

  private String target(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow().target();
  }

  private LinkKey key(String code) {
    return ((LinkKey.Valid) LinkKey.parse(store.domain(), code)).key();
  }
}
