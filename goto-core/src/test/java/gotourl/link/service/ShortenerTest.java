package gotourl.link.service;

import static gotourl.support.Shortening.shortenUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.BlockingStore;
import gotourl.link.Edited.TargetRefused;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Shortened;
import gotourl.link.Shortened.CodeRefused;
import gotourl.link.Shortened.NoFreeCode;
import gotourl.link.code.CodeAlphabet;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.LinkKey;
import gotourl.link.code.LinkKey.Fault;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Eventually;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class ShortenerTest {

  private static final String URL = "http://example.com/";
  private static final Shortener.Options SEQUENTIAL = new Shortener.Options(7, true);
  private static final Unsaved DISK = new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9));

  private static final Unsaved FULL = new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ofSeconds(1));

  private final MemoryStore store = new MemoryStore();
  private final BlockingStore held = new BlockingStore();

  @Test
  void aUrlBecomesALinkWithACodeOfTheChosenLength() {
    for (int length = 1; length <= CodeGenerator.MAX_LENGTH; length++) {
      Link link = made(shortenUrl(shortener(store, length), "HTTP://Example.com"));
      assertThat(link.target()).isEqualTo(URL);
      assertThat(link.key().code()).hasSize(length);
      assertThat(store.peek(link.key())).isEqualTo(new LinkStore.Peek.Found(link));
    }
  }

  @Test
  void anInvalidLengthIsRefused() {
    for (int length : new int[] {-1, 0, 11}) {
      assertThatThrownBy(() -> new Shortener.Options(length, false))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("1 to 10");
    }
  }

  /**
   * This is a regression test for the Go program that Goto replaces, which accepted any string as a
   * URL.
   */
  @Test
  void invalidUrlsAreRefused() {
    Shortener shortener = shortener(store, 7);
    for (String text : new String[] {"", "x", "not a url", "javascript:alert(1)"}) {
      assertThat(now(shortenUrl(shortener, text))).isInstanceOf(TargetRefused.class);
      assertThat(now(shortenUrl(shortener, text, "code"))).isInstanceOf(TargetRefused.class);
    }
    assertThat(store.size()).isZero();
  }

  @Test
  void aCustomCodeIsUsedUnlessItIsTakenOrInvalid() {
    Shortener shortener = shortener(store, 7);
    Link link = made(shortenUrl(shortener, URL, "mine/too"));
    assertThat(link.key().code()).isEqualTo("mine/too");
    assertThat(now(shortenUrl(shortener, "http://other.example/", "mine/too")))
        .isEqualTo(new Taken(link));
    assertThat(now(shortenUrl(shortener, URL, "add"))).isEqualTo(new CodeRefused(Fault.RESERVED));
    assertThat(now(shortenUrl(shortener, URL, ""))).isEqualTo(new CodeRefused(Fault.EMPTY));
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void sequentialCodesMatchTheOriginalProgram() {
    Shortener shortener = new Shortener(store, policy(), SEQUENTIAL);
    List<String> codes = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      codes.add(code(shortenUrl(shortener, URL)));
    }
    assertThat(codes).startsWith("0", "1", "2").endsWith("Z", "10", "11");
  }

  /**
   * This is a regression test for the Go program that Goto replaces, which looped forever when its
   * counter reached a code that was already taken.
   */
  @Test
  void aGapInSequentialCodesCausesNoEndlessLoop() {
    take(store, "1");
    Shortener shortener = new Shortener(store, policy(), SEQUENTIAL);
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("2");
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("3");
  }

  /**
   * The Go program that Goto replaces generated {@code add} as its 39,260th code. That link was
   * unreachable, because {@code /add} was the path of the program's form. Goto must skip to the
   * next code, {@code ade}.
   */
  @Test
  void aGeneratedCodeIsNeverReserved() {
    now(store.claim(0, 0, 39_259));
    Shortener shortener = new Shortener(store, policy(), SEQUENTIAL);
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("ade");
  }

  @Test
  void aCustomCodeMayBeAFileThatBrowsersRequest() {
    Shortener shortener = shortener(store, 7);
    assertThat(code(shortenUrl(shortener, URL, "index.html"))).isEqualTo("index.html");
    assertThat(code(shortenUrl(shortener, URL, "sitemap.xml"))).isEqualTo("sitemap.xml");
    assertThat(now(shortenUrl(shortener, URL, "robots.txt")))
        .isEqualTo(new CodeRefused(Fault.RESERVED));
  }

  @Test
  void aGeneratedCodeIsNeverAFileThatBrowsersRequest() {
    Shortener shortener = shortener(store, 7);
    Set<String> codes = new HashSet<>();
    for (int i = 0; i < 62 * 62 - 1; i++) {
      codes.add(code(shortenUrl(shortener, URL, shape(2, "sw."))));
    }
    assertThat(codes).hasSize(62 * 62 - 1).allMatch(code -> code.length() == 5);
    assertThat(codes).doesNotContain("sw.js");
  }

  @Test
  void eachCodeOfALengthIsUsedOnceBeforeLongerCodes() {
    Shortener shortener = shortener(store, 1);
    Set<String> codes = new HashSet<>();
    for (int i = 0; i < 62; i++) {
      codes.add(code(shortenUrl(shortener, URL)));
    }
    assertThat(codes).hasSize(62).allMatch(code -> code.length() == 1);
    for (int i = 0; i < 62 * 62; i++) {
      codes.add(code(shortenUrl(shortener, URL)));
    }
    assertThat(codes).hasSize(62 + 62 * 62).allMatch(code -> code.length() <= 2);
    assertThat(code(shortenUrl(shortener, URL))).hasSize(3);
    assertThat(code(shortenUrl(shortener(store, 1), URL))).hasSize(3);
  }

  @Test
  void aCodeCanHaveACustomLengthAndAPrefix() {
    Shortener shortener = shortener(store, 7);
    assertThat(code(shortenUrl(shortener, URL, shape(4, "")))).hasSize(4);
    assertThat(code(shortenUrl(shortener, URL, shape(3, "team/")))).startsWith("team/").hasSize(8);
    CodeFormat prefixed = new CodeFormat(OptionalInt.empty(), "x-");
    assertThat(code(shortenUrl(shortener, URL, prefixed))).startsWith("x-").hasSize(9);
    assertThat(code(shortenUrl(new Shortener(store, policy(), SEQUENTIAL), URL, prefixed)))
        .startsWith("x-");
    assertThat(code(shortenUrl(new Shortener(store, policy(), SEQUENTIAL), URL, shape(5, ""))))
        .hasSize(5);
  }

  @Test
  void exhaustingOneLengthDoesNotExhaustOtherLengths() {
    for (boolean sequential : new boolean[] {true, false}) {
      Shortener shortener =
          new Shortener(new MemoryStore(), policy(), new Shortener.Options(3, sequential));
      for (int i = 0; i < 62; i++) {
        assertThat(code(shortenUrl(shortener, URL, shape(1, "")))).hasSize(1);
      }
      assertThat(code(shortenUrl(shortener, URL, shape(1, "")))).hasSize(2);
      // This request specifies no length. A sequential code is as short as possible, which now
      // means two characters. A random code has the configured length of three.
      assertThat(code(shortenUrl(shortener, URL))).hasSize(sequential ? 2 : 3);
      assertThat(code(shortenUrl(shortener, URL, shape(2, "x")))).hasSize(3);
    }
  }

  @Test
  void anInvalidPrefixIsRefused() {
    Shortener shortener = shortener(store, 7);
    assertThat(now(shortenUrl(shortener, URL, shape(3, "a b"))))
        .isEqualTo(new CodeRefused(Fault.CHARACTER));
    assertThat(now(shortenUrl(shortener, URL, shape(3, "-/"))))
        .isEqualTo(new CodeRefused(Fault.RESERVED));
    assertThat(now(shortenUrl(shortener, URL, shape(3, "x".repeat(253)))))
        .isEqualTo(new CodeRefused(Fault.TOO_LONG));
    assertThat(code(shortenUrl(shortener, URL, shape(3, "x".repeat(252))))).hasSize(255);
    assertThat(store.size()).isEqualTo(1);
  }

  private static CodeFormat shape(int length, String prefix) {
    return new CodeFormat(OptionalInt.of(length), prefix);
  }

  @Test
  void whenTheLongestLengthIsUsedUpThereIsNoFreeCode() {
    CodeGenerator generator = new CodeGenerator(store.secret(), false);
    long capacity = generator.capacity(10);
    now(store.claim(10, capacity - 2, 1));
    Shortener shortener = shortener(store, 10);
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo(generator.code(10, capacity - 1));
    assertThat(now(shortenUrl(shortener, URL))).isEqualTo(new NoFreeCode());
    assertThat(now(shortenUrl(shortener, URL))).isEqualTo(new NoFreeCode());
  }

  @Test
  void aCaseInsensitiveStoreGetsLowercaseCodes() {
    MemoryStore folding = new MemoryStore(true, InstantSource.system());
    Shortener shortener = shortener(folding, 1);
    Set<String> codes = new HashSet<>();
    for (int i = 0; i < 36; i++) {
      codes.add(code(shortenUrl(shortener, URL)));
    }
    assertThat(codes).hasSize(36).allMatch(code -> code.matches("[0-9a-z]"));
    assertThat(code(shortenUrl(shortener, URL))).matches("[0-9a-z]{2}");
    assertThat(code(shortenUrl(shortener, URL, "MiXed"))).isEqualTo("mixed");
  }

  @Test
  void sixtyFourTakenCodesInARowAreSkipped() {
    takeSequential(64);
    Shortener shortener = new Shortener(store, policy(), SEQUENTIAL);
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("24");
  }

  @Test
  void sixtyFiveTakenCodesInARowAreTooMany() {
    takeSequential(65);
    Shortener shortener = new Shortener(store, policy(), SEQUENTIAL);
    assertThat(now(shortenUrl(shortener, URL))).isEqualTo(new NoFreeCode());
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("26");
  }

  @Test
  void aCodeThatOnlyTheStoreKnowsToBeTakenIsSkippedToo() {
    held.hideIndex();
    take(held, "1");
    Shortener shortener = new Shortener(held, policy(), SEQUENTIAL);
    assertThat(code(shortenUrl(shortener, URL))).isEqualTo("2");
  }

  @Test
  void storeFailuresAreReturnedAndLaterAddsSucceed() {
    Shortener shortener = shortener(store, 7);
    store.refuseWith(DISK);
    assertThat(now(shortenUrl(shortener, URL))).as("no claim").isEqualTo(DISK);
    assertThat(now(shortenUrl(shortener, URL, "mine"))).isEqualTo(DISK);
    store.refuseWith(null);
    made(shortenUrl(shortener, URL));
    store.refuseWith(DISK);
    assertThat(now(shortenUrl(shortener, URL))).as("no add").isEqualTo(DISK);
    store.refuseWith(null);
    made(shortenUrl(shortener, URL));
    assertThat(store.size()).isEqualTo(2);
  }

  @Test
  void addsWaitForTheFirstClaimWithoutBlockingAThread() {
    held.hold();
    Shortener shortener = shortener(held, 7);
    List<CompletionStage<Shortened>> stages = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      stages.add(shortenUrl(shortener, URL));
    }
    assertThat(held.heldClaims()).isEqualTo(1);
    assertThat(stages).noneMatch(stage -> stage.toCompletableFuture().isDone());
    held.resumeClaims();
    assertThat(stages.stream().map(ShortenerTest::code).distinct()).hasSize(1_000);
  }

  @Test
  void theNumberOfWaitingAddsIsLimited() {
    held.hold();
    Shortener shortener = shortener(held, 7);
    List<CompletionStage<Shortened>> stages = new ArrayList<>();
    for (int i = 0; i < Shortener.Options.MAX_WAITING; i++) {
      stages.add(shortenUrl(shortener, URL));
    }
    assertThat(now(shortenUrl(shortener, URL)))
        .isInstanceOfSatisfying(
            Unsaved.class, it -> assertThat(it.cause()).isEqualTo(Unsaved.Cause.QUEUE_FULL));
    held.resumeClaims();
    assertThat(stages.stream().map(ShortenerTest::code).distinct())
        .hasSize(Shortener.Options.MAX_WAITING);
  }

  @Test
  void theLimitOnWaitingAddsCanBeLowered() {
    held.hold();
    Shortener shortener =
        new Shortener(held, policy(), new Shortener.Options(7, false, CodeAlphabet.FULL, 2));
    CompletionStage<Shortened> one = shortenUrl(shortener, URL);
    CompletionStage<Shortened> other = shortenUrl(shortener, URL);
    assertThat(now(shortenUrl(shortener, URL))).isInstanceOf(Unsaved.class);
    held.resumeClaims();
    made(one);
    made(other);
  }

  @Test
  void addsThatWaitForARefusedClaimAreNotSaved() {
    held.hold();
    Shortener shortener = shortener(held, 7);
    CompletionStage<Shortened> one = shortenUrl(shortener, URL);
    CompletionStage<Shortened> other = shortenUrl(shortener, URL);
    held.memory().refuseWith(DISK);
    held.resumeClaims();
    assertThat(now(one)).isEqualTo(DISK);
    assertThat(now(other)).isEqualTo(DISK);
  }

  @Test
  void aFullQueueWastesNoNumbers() {
    Shortener shortener = new Shortener(held, policy(), SEQUENTIAL);
    made(shortenUrl(shortener, URL));
    held.memory().refuseWith(FULL);
    for (int i = 0; i < 1_000; i++) {
      assertThat(now(shortenUrl(shortener, URL))).isEqualTo(FULL);
    }
    held.memory().refuseWith(null);
    Link next = made(shortenUrl(shortener, URL));
    assertThat(next.key().code()).isEqualTo(new CodeGenerator(held.secret(), false).sequential(1));
    assertThat(held.claims).hasSize(1);
  }

  @Test
  void waitingAddsFailOnAFullQueueWithoutWaitingForTheClaim() {
    Shortener shortener = new Shortener(held, policy(), SEQUENTIAL);
    for (int i = 1; i < NumberAllocator.COUNT_FIRST / 2; i++) {
      made(shortenUrl(shortener, URL));
    }
    held.hold();
    for (int i = NumberAllocator.COUNT_FIRST / 2; i < NumberAllocator.COUNT_FIRST; i++) {
      made(shortenUrl(shortener, URL));
    }
    held.holdAdds();
    CompletionStage<Shortened> last = shortenUrl(shortener, URL);
    List<CompletionStage<Shortened>> waiting = new ArrayList<>();
    for (int i = 0; i < Shortener.Options.MAX_WAITING; i++) {
      waiting.add(shortenUrl(shortener, URL));
    }
    assertThat(last.toCompletableFuture()).isNotDone();
    held.memory().refuseWith(FULL);
    held.resumeAdds();
    assertThat(now(last)).isEqualTo(FULL);
    assertThat(waiting).allMatch(stage -> now(stage).equals(FULL));
    assertThat(held.heldClaims()).isEqualTo(1);
  }

  @Test
  void aStoreExceptionFailsEachAddWithoutBlockingTheNext() {
    held.breakClaims();
    Shortener shortener = shortener(held, 7);
    for (int i = 0; i < 3; i++) {
      CompletableFuture<Shortened> stage = shortenUrl(shortener, URL).toCompletableFuture();
      assertThat(stage).isCompletedExceptionally();
      assertThat(stage.exceptionNow()).hasMessageContaining("on purpose");
    }
  }

  @Test
  void theNextNumbersAreClaimedBeforeTheyAreNeeded() {
    Shortener shortener = shortener(held, 7);
    for (int i = 0; i < NumberAllocator.COUNT_FIRST / 2; i++) {
      made(shortenUrl(shortener, URL));
    }
    held.hold();
    for (int i = 0; i < NumberAllocator.COUNT_FIRST / 2 + 2 * NumberAllocator.COUNT_FIRST; i++) {
      assertThat(now(shortenUrl(shortener, URL))).isInstanceOf(Saved.class);
    }
  }

  @Test
  @Tag("slow")
  void claimsGrowSoThatFewAreNeededAndACrashLosesLittle() {
    Shortener shortener = shortener(held, 7);
    int adds = Seed.rounds(40_000, 100_000);
    long maxLost = 0;
    for (int i = 0; i < adds; i++) {
      made(shortenUrl(shortener, URL));
      maxLost = Math.max(maxLost, held.claims.getLast().end() - i - 1);
    }
    assertThat(held.claims).hasSizeLessThan(adds / NumberAllocator.MAX_COUNT + 10);
    assertThat(held.claims.getFirst()).isEqualTo(new Range(0, NumberAllocator.COUNT_FIRST));
    // Codes are generated from numbers that the shortener reserves in ranges, and a crash loses the
    // reserved numbers that are still unused. At worst, these are half of the current range plus
    // the whole next range, which is reserved in advance.
    assertThat(maxLost)
        .isLessThanOrEqualTo(NumberAllocator.MAX_COUNT / 2 + NumberAllocator.MAX_COUNT);
  }

  @Test
  void closingReleasesUnusedNumbers() {
    try (Shortener shortener = shortener(store, 7)) {
      for (int i = 0; i < 1_000; i++) {
        made(shortenUrl(shortener, URL));
      }
    }
    assertThat(now(store.claim(7, 0, 1))).isEqualTo(new Range(1_000, 1_001));
  }

  @Test
  void closingReleasesNumbersClaimedInAdvance() {
    held.hold();
    Shortener shortener = shortener(held, 7);
    CompletionStage<Shortened> waiting = shortenUrl(shortener, URL);
    Thread closing = Thread.ofVirtual().start(shortener::close);
    Unsaved outcome = (Unsaved) waiting.toCompletableFuture().join();
    assertThat(outcome.cause()).isEqualTo(Unsaved.Cause.CLOSED);
    held.resumeClaims();
    join(closing);
    assertThat(held.releases).containsExactly(new Range(0, NumberAllocator.COUNT_FIRST));
  }

  @Test
  void aClosedShortenerGeneratesNothing() {
    Shortener shortener = shortener(store, 7);
    made(shortenUrl(shortener, URL));
    shortener.close();
    shortener.close();
    assertThat(now(shortenUrl(shortener, URL))).isEqualTo(NumberAllocator.CLOSED);
  }

  @Test
  void closingWhenNothingWasClaimedTouchesNothing() {
    Shortener shortener = shortener(held, 7);
    shortener.close();
    assertThat(now(shortenUrl(shortener, URL))).isEqualTo(NumberAllocator.CLOSED);
    assertThat(held.claims).isEmpty();
    assertThat(held.releases).isEmpty();
  }

  @Test
  void noCodeIsReusedAcrossRestartsAndCrashes() {
    for (Shortener.Options options : List.of(SEQUENTIAL, new Shortener.Options(2, false))) {
      MemoryStore links = new MemoryStore();
      Set<String> codes = new HashSet<>();
      int made = 0;
      for (int life = 0; life < 30; life++) {
        Shortener shortener = new Shortener(links, policy(), options);
        for (int i = 0; i < 10 * life; i++) {
          Link link = made(shortenUrl(shortener, URL));
          codes.add(link.key().code());
          now(links.remove(link.key(), LinkStore.ANY_VERSION));
          made++;
        }
        if (life % 2 == 0) {
          shortener.close();
        }
      }
      assertThat(codes).hasSize(made);
    }
  }

  @Test
  void anOrderlyStopLeavesNoGapInTheSequence() {
    List<String> codes = new ArrayList<>();
    for (int life = 0; life < 3; life++) {
      try (Shortener shortener = new Shortener(store, policy(), SEQUENTIAL)) {
        codes.add(code(shortenUrl(shortener, URL)));
        codes.add(code(shortenUrl(shortener, URL)));
      }
    }
    assertThat(codes).containsExactly("0", "1", "2", "3", "4", "5");
  }

  @Test
  void concurrentAddsGetDistinctCodes() {
    for (Shortener.Options options : List.of(SEQUENTIAL, new Shortener.Options(1, false))) {
      MemoryStore links = new MemoryStore();
      Shortener shortener = new Shortener(links, policy(), options);
      Set<String> codes = ConcurrentHashMap.newKeySet();
      List<Thread> threads =
          IntStream.range(0, 8)
              .mapToObj(_ ->
                  Thread.ofPlatform()
                      .start(() -> {
                        for (int i = 0; i < 5_000; i++) {
                          codes.add(code(shortenUrl(shortener, URL)));
                        }
                      }))
              .toList();
      threads.forEach(ShortenerTest::join);
      assertThat(codes).hasSize(40_000);
      assertThat(links.size()).isEqualTo(40_000);
    }
  }

  @Test
  void closingDuringConcurrentAddsNeverReusesANumber() {
    MemoryStore links = new MemoryStore();
    Set<String> codes = ConcurrentHashMap.newKeySet();
    for (int round = 0; round < 50; round++) {
      int wanted = codes.size() + 200;
      Shortener shortener = shortener(links, 7);
      List<Thread> threads =
          IntStream.range(0, 4)
              .mapToObj(_ -> Thread.ofPlatform().start(() -> addUntilClosed(shortener, codes)))
              .toList();
      Eventually.until("the threads have added links", () -> codes.size() >= wanted);
      shortener.close();
      threads.forEach(ShortenerTest::join);
    }
    long used = links.nextNumber();
    assertThat(codes).hasSize((int) used);
    assertThat(now(links.claim(7, 0, 1))).isEqualTo(new Range(used, used + 1));
  }

  private static void addUntilClosed(Shortener shortener, Set<String> codes) {
    while (shortenUrl(shortener, URL).toCompletableFuture().join() instanceof Saved(Link link)) {
      assertThat(codes.add(link.key().code())).isTrue();
    }
  }

  /**
   * Many requests wait for the store and then all complete at once. If the shortener handled them
   * by recursion instead of in a loop, it would overflow the small stack of the test's thread.
   */
  @Test
  void completingManyWaitingAddsDoesNotOverflowASmallStack() throws InterruptedException {
    held.hold();
    Shortener shortener = shortener(held, 7);
    List<CompletionStage<Shortened>> stages = new ArrayList<>();
    for (int i = 0; i < Shortener.Options.MAX_WAITING; i++) {
      stages.add(shortenUrl(shortener, URL));
    }
    CompletableFuture<Boolean> went = new CompletableFuture<>();
    Thread small =
        new Thread(
            null,
            () -> {
              try {
                held.resumeClaims();
                went.complete(true);
              } catch (StackOverflowError deep) {
                went.completeExceptionally(deep);
              }
            },
            "small stack",
            160 * 1_024);
    small.start();
    small.join();
    assertThat(went.join()).isTrue();
    stages.forEach(ShortenerTest::made);
  }

  private void takeSequential(int count) {
    CodeGenerator generator = new CodeGenerator(store.secret(), false);
    for (int i = 0; i < count; i++) {
      take(store, generator.sequential(count + i));
    }
  }

  private static void take(LinkStore store, String code) {
    switch (LinkKey.parse(store.domain(), code)) {
      case LinkKey.Valid(LinkKey key) ->
          assertThat(now(store.add(key, URL))).isInstanceOf(LinkStore.Saved.class);
      case LinkKey.Invalid(Fault fault) -> throw new AssertionError(fault);
    }
  }

  private static UrlPolicy policy() {
    return new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of()));
  }

  private static Shortener shortener(LinkStore store, int length) {
    return new Shortener(store, policy(), new Shortener.Options(length, false));
  }

  private static <T> T now(CompletionStage<T> stage) {
    assertThat(stage.toCompletableFuture()).isDone();
    return stage.toCompletableFuture().join();
  }

  private static Link made(CompletionStage<Shortened> stage) {
    Shortened outcome = stage.toCompletableFuture().join();
    assertThat(outcome).isInstanceOf(Saved.class);
    return ((Saved) outcome).link();
  }

  private static String code(CompletionStage<Shortened> stage) {
    return made(stage).key().code();
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }
}
