package gotourl.link.service;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Cursor;
import gotourl.link.HostDisabling;
import gotourl.link.HostDisabling.Disabled;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest.Order;
import gotourl.link.url.TargetHost;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DisableHostLinksTest {

  private static final int AUTHOR = 7;

  private final MemoryStore store = new MemoryStore();
  private final AtomicLong nanos = new AtomicLong();
  private final DisableHostLinks disabling = new DisableHostLinks(store, store, nanos::get);

  @Test
  void disablesOnlyLinksToTheHostAndItsSubdomains() {
    add("a", "http://evil.example/");
    add("b", "https://www.evil.example:8080/x");
    add("c", "http://devil.example/");
    add("d", "http://good.example/evil.example");
    assertThat(disable(0)).isEqualTo(new Disabled(2, Optional.empty()));
    assertThat(link("a").settings().enabled()).isFalse();
    assertThat(link("a").author()).isEqualTo(AUTHOR);
    assertThat(link("a").version()).isEqualTo(2);
    assertThat(link("b").settings().enabled()).isFalse();
    assertThat(link("c").settings()).isSameAs(LinkSettings.NONE);
    assertThat(link("d").settings()).isSameAs(LinkSettings.NONE);
  }

  @Test
  void alreadyDisabledLinksAreUnchangedAndNotCounted() {
    add("a", "http://evil.example/");
    disable(0);
    assertThat(disable(0)).isEqualTo(new Disabled(0, Optional.empty()));
    assertThat(link("a").version()).isEqualTo(2);
  }

  @Test
  void aLongRunReturnsACursorAndResumesFromIt() {
    for (int i = 0; i < 600; i++) {
      add("k" + i, "http://evil.example/" + i);
    }
    long count = 0;
    int calls = 0;
    Optional<Cursor> next = Optional.of(Cursor.start(Order.OLDEST));
    while (next.isPresent()) {
      Disabled done =
          (Disabled) disabling.disable(host(), next.get(), AUTHOR, this::exceedTimeLimit);
      count += done.count();
      next = done.next();
      calls++;
    }
    assertThat(count).isEqualTo(600);
    assertThat(calls).isEqualTo(3);
  }

  /**
   * A callback that the code under test calls between two pages of links, to ask whether it should
   * continue. It always returns true, but first advances the fake clock past the time limit of the
   * operation.
   */
  private boolean exceedTimeLimit() {
    nanos.addAndGet(Duration.ofSeconds(60).toNanos());
    return true;
  }

  @Test
  void stopsEarlyWhenTheCallerStopsWaiting() {
    for (int i = 0; i < 600; i++) {
      add("k" + i, "http://evil.example/" + i);
    }
    Disabled done =
        (Disabled) disabling.disable(host(), Cursor.start(Order.OLDEST), AUTHOR, () -> false);
    assertThat(done.count()).isBetween(1L, 599L);
    assertThat(done.next()).isPresent();
  }

  @Test
  void aFailedSaveIsReportedIfNothingWasDisabled() {
    add("a", "http://evil.example/");
    Unsaved unsaved = new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(1));
    store.refuseWith(unsaved);
    assertThat(disable(0)).isEqualTo(unsaved);
    store.refuseWith(null);
    assertThat(disable(0)).isEqualTo(new Disabled(1, Optional.empty()));
  }

  private HostDisabling disable(long from) {
    return disabling.disable(host(), new Cursor(Order.OLDEST, from), AUTHOR, () -> true);
  }

  private static TargetHost host() {
    return ((TargetHost.Valid) TargetHost.parse("Evil.example.")).host();
  }

  private void add(String code, String target) {
    assertThat(store.add(key(code), target).toCompletableFuture().join())
        .isInstanceOf(LinkStore.Saved.class);
  }

  private Link link(String code) {
    return ((Peek.Found) store.peek(key(code))).link();
  }
}
