package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static gotourl.support.Shortening.shortenUrl;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Edited.TargetRefused;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Shortened;
import gotourl.link.code.LinkKey;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that Goto does not have the bugs of the Go program that it replaces. */
class OriginalProgramBugsTest {

  private final SimDisk disk = new SimDisk(1);
  private EmbeddedStore store;
  private Shortener shortener;

  OriginalProgramBugsTest() throws Exception {
    store = SimStore.open(disk);
    shortener = shortener(true);
  }

  @Test
  void anExitDoesNotLoseTheLastThousandRecords() throws Exception {
    List<LinkKey> given = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      given.add(made("http://a/" + i));
    }
    disk.crash();
    store = SimStore.open(disk);
    assertThat(given).hasSize(1_000).allMatch(key -> store.peek(key) instanceof Peek.Found);
  }

  @Test
  void noResponseIsSentBeforeTheDataIsDurable() {
    made("http://a/");
    CompletableFuture<Shortened> answer = shorten("http://b/");
    assertThat(answer).isNotDone();
    disk.faultAfter(1, SimDisk.Fault.ERROR); // The write succeeds, and the sync fails.
    store.saveOnce();
    assertThat(answer.join()).isInstanceOf(Unsaved.class);
  }

  @Test
  void aFullQueueRejectsAddsInsteadOfBlocking() {
    made("http://a/");
    List<CompletableFuture<Shortened>> answers = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      answers.add(shortenUrl(shortener, "http://a/" + i, "chosen" + i).toCompletableFuture());
    }
    List<Unsaved.Cause> refused =
        answers.stream()
            .filter(CompletableFuture::isDone)
            .map(answer -> ((Unsaved) answer.join()).cause())
            .toList();
    assertThat(refused).isNotEmpty().containsOnly(Unsaved.Cause.QUEUE_FULL);
    while (store.saveOnce()) {
      // Each call saves one batch. Repeat until all requests that the queue accepted are saved.
    }
    assertThat(answers.stream().filter(answer -> answer.join() instanceof Saved))
        .hasSize(2_000 - refused.size());
  }

  @Test
  void aGapInTheCodesDoesNotCauseAnEndlessLoop() {
    for (String code : new String[] {"0", "1", "3", "4"}) {
      save(store.add(key(code), "http://a/").toCompletableFuture());
    }
    assertThat(made("http://b/").code()).isEqualTo("5");
  }

  @Test
  void theThirdStartHasEveryLinkAndReusesNoCode() throws Exception {
    Set<LinkKey> given = new HashSet<>();
    for (int start = 0; start < 4; start++) {
      for (int i = 0; i < 50; i++) {
        assertThat(given.add(made("http://a/" + start + "/" + i))).isTrue();
      }
      disk.crash();
      store = SimStore.open(disk);
      shortener = shortener(true);
      assertThat(given).allMatch(key -> store.peek(key) instanceof Peek.Found);
    }
  }

  @Test
  void theCodeAddIsNeverGenerated() {
    save(store.claim(0, 39_257, 1).toCompletableFuture());
    shortener = shortener(true);
    assertThat(made("http://a/").code()).isEqualTo("adc");
    assertThat(made("http://a/").code()).isEqualTo("ade");
  }

  @Test
  void aWriteErrorIsReportedToTheClientAndIsNotFatal() {
    made("http://a/");
    disk.faultAfter(0, SimDisk.Fault.ERROR);
    Shortened refused = save(shorten("http://b/"));
    assertThat(((Unsaved) refused).cause()).isEqualTo(Unsaved.Cause.DISK);
    disk.heal();
    made("http://c/");
  }

  @Test
  void anInvalidUrlIsRejected() {
    for (String text : new String[] {"", "hello", "/add", "javascript:alert(1)", "http://"}) {
      assertThat(save(shorten(text))).as(text).isInstanceOf(TargetRefused.class);
    }
  }

  private Shortener shortener(boolean sequential) {
    UrlPolicy.Options policy = new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of());
    return new Shortener(store, new UrlPolicy(policy), new Shortener.Options(7, sequential));
  }

  private CompletableFuture<Shortened> shorten(String url) {
    return shortenUrl(shortener, url).toCompletableFuture();
  }

  private LinkKey made(String url) {
    return ((Saved) save(shorten(url))).link().key();
  }

  private <T> T save(CompletableFuture<T> answer) {
    for (int turn = 0; !answer.isDone() && turn < 10; turn++) {
      store.saveOnce();
    }
    assertThat(answer).isDone();
    return answer.join();
  }
}
