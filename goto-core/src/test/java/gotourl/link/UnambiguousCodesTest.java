package gotourl.link;

import static gotourl.link.code.CodeAlphabet.FULL;
import static gotourl.link.code.CodeAlphabet.UNAMBIGUOUS;
import static gotourl.support.Shortening.shortenUrl;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore.Saved;
import gotourl.link.code.CodeAlphabet;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnambiguousCodesTest {

  private static final String URL = "https://example.org/";
  private static final String ALLOWED = "[^Il1O0]+";

  private final MemoryStore store = new MemoryStore();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLengthIsUsedUpBeforeTheNextOneStarts(boolean foldsCase) {
    Shortener shortener =
        shortener(new MemoryStore(foldsCase, InstantSource.system()), false, UNAMBIGUOUS);
    int characters = foldsCase ? 33 : 57;
    List<String> codes = codes(shortener, characters + 1);
    assertThat(codes).allMatch(code -> code.matches(ALLOWED));
    assertThat(codes.removeLast()).hasSize(2);
    assertThat(codes).allMatch(code -> code.length() == 1);
  }

  @Test
  void aCaseInsensitiveDomainGetsNoLookAlikeFromFolding() {
    Shortener shortener = shortener(store, false, UNAMBIGUOUS);
    var created = store.domains().create("d.example", true, Fallbacks.NONE);
    DomainKey domain = ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
    CodeFormat format = new CodeFormat(OptionalInt.of(10), "10-");
    for (int i = 0; i < 300; i++) {
      LinkKey key =
          key(
              shortener.shortenAccepted(
                  domain,
                  LinkContent.to(URL),
                  format,
                  AddOptions.DEFAULT,
                  shortener.anonymousGuard()));
      assertThat(key.code()).matches("10-[2-9a-km-z]{10}");
    }
  }

  @Test
  void sequentialCodesCountUpWithoutGaps() {
    CodeGenerator generator = new CodeGenerator(store.secret(), false);
    List<String> expected =
        LongStream.range(0, 10_000)
            .mapToObj(generator::sequential)
            .filter(code -> code.matches(ALLOWED))
            .toList();
    assertThat(codes(shortener(store, true, UNAMBIGUOUS), expected.size())).isEqualTo(expected);
  }

  @Test
  void billionsOfSequentialCodesAreSkippedWithOneClaim() {
    AtomicInteger claims = new AtomicInteger();
    MemoryStore counting =
        new MemoryStore() {
          @Override
          public synchronized CompletionStage<Claimed> claim(int sequence, long floor, int count) {
            assertThat(claims.incrementAndGet()).isLessThanOrEqualTo(3);
            return super.claim(sequence, floor, count);
          }
        };
    var _ =
        counting.claim(0, new CodeGenerator(store.secret(), false).sequentialNumber("1aBcDeF"), 1);
    assertThat(codes(shortener(counting, true, UNAMBIGUOUS), 3))
        .containsExactly("2aBcDeG", "2aBcDeH", "2aBcDeJ");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void serversWithDifferentAlphabetsNeverRepeatADeletedCode(boolean sequential) {
    List<String> published = new ArrayList<>();
    for (int restart = 0; restart < 20; restart++) {
      try (Shortener full = shortener(store, sequential, FULL);
          Shortener unambiguous = shortener(store, sequential, UNAMBIGUOUS)) {
        for (int i = 0; i < 200; i++) {
          LinkKey key = key(shortenUrl((i % 3 == restart % 3 ? full : unambiguous), URL));
          published.add(key.code());
          assertThat(store.purge(key, LinkStore.ANY_VERSION).toCompletableFuture()).isDone();
          assertThat(store.peek(key)).isNotInstanceOf(LinkStore.Peek.Found.class);
        }
      }
    }
    assertThat(published).doesNotHaveDuplicates();
  }

  private static Shortener shortener(LinkStore store, boolean sequential, CodeAlphabet alphabet) {
    return new Shortener(
        store,
        new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of())),
        new Shortener.Options(1, sequential, alphabet, Shortener.Options.MAX_WAITING));
  }

  private static List<String> codes(Shortener shortener, int count) {
    return new ArrayList<>(
        Stream.generate(() -> key(shortenUrl(shortener, URL)).code()).limit(count).toList());
  }

  private static LinkKey key(CompletionStage<Shortened> stage) {
    return ((Saved) stage.toCompletableFuture().join()).link().key();
  }
}
