package gotourl.http;

import static gotourl.http.fixture.TestYourls.SIGNATURE;
import static gotourl.http.fixture.TestYourls.codes;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestYourls;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.support.ClusterLikeStore;
import gotourl.support.ForwardingStore;
import gotourl.support.JsonTree;
import gotourl.support.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the statistics of the YOURLS API with more links than fit on one page of the store. */
class YourlsLargeListTest {
  private final TestYourls yourls = new TestYourls();

  YourlsLargeListTest() throws IOException {}

  @AfterEach
  void close() {
    yourls.close();
  }

  /**
   * Imports links, each of which is newer and has more visits than the one before it. Returns their
   * codes, newest first.
   */
  private List<String> importLinks(int count) {
    for (int i = 0; i < count; i++) {
      yourls.imported("n" + i, i, Instant.EPOCH.plusSeconds(i).toString());
    }
    return IntStream.range(0, count).mapToObj(i -> "n" + i).toList().reversed();
  }

  @Test
  void streamsAnyNumberOfLinks() throws IOException {
    List<String> codes = importLinks(1_200);
    assertThat(yourls.listed("limit=99999999999&filter=top")).isEqualTo(codes);
    assertThat(yourls.listed("limit=1100&start=50&filter=last"))
        .isEqualTo(codes.subList(50, 1_150));
    assertThat(yourls.listed("limit=1200&filter=rand"))
        .isNotEqualTo(codes)
        .containsExactlyInAnyOrderElementsOf(codes);
  }

  @Test
  void pagingThroughAllLinksTakesLinearTime() throws IOException {
    AtomicLong read = new AtomicLong();
    yourls.accounts.restart(
        TestYourls.SETUP.around(store ->
            new ForwardingStore(store) {
              @Override
              public PendingPage list(ListRequest request) {
                PendingPage pending = super.list(request);
                if (request.from().order() == ListRequest.Order.CREATED) {
                  read.addAndGet(((LinkStore.Page) pending.join()).links().size());
                }
                return pending;
              }
            }));
    List<String> codes = importLinks(6_000);

    assertThat(yourls.listed("filter=last&limit=2&start=5555"))
        .isEqualTo(codes.subList(5_555, 5_557));
    assertThat(yourls.listed("filter=last&limit=2&start=6000")).isEmpty();

    List<String> walked = new ArrayList<>();
    for (int start = 0; start <= codes.size(); start += 200) {
      walked.addAll(yourls.listed("filter=last&limit=200&start=" + start));
    }
    assertThat(walked).isEqualTo(codes);
    assertThat(read.get()).isLessThan(3L * codes.size());
  }

  @Test
  void refusesAFormWhoseResponseWouldBeTooLarge() throws IOException {
    for (int i = 0; i < 300; i++) {
      yourls.server().link("n" + i, "https://example.org/" + "x".repeat(8_000));
    }
    String form = "signature=" + SIGNATURE + "&action=stats&format=json&limit=999999";
    assertThat(codes(JsonTree.object(yourls.post(form + "&start=200").body()))).hasSize(100);
    Response tooLarge = yourls.post(form);
    assertThat(tooLarge.status()).isEqualTo(400);
    assertThat(tooLarge.body()).contains("Lower the limit");
    assertThat(yourls.listed("limit=999999")).hasSize(300);
  }

  @Test
  void usesTheAggregatesOfALargeCluster() throws IOException {
    TestServer.storeIn(() ->
        new ClusterLikeStore() {
          @Override
          public PendingPage list(ListRequest request) {
            return request.from().order() == ListRequest.Order.CREATED
                ? PendingPage.of(
                    new LinkStore.Unlisted(LinkStore.Unlisted.Reason.TIMEOUT, Duration.ZERO))
                : super.list(request);
          }
        });
    try {
      yourls.accounts.restart();
    } finally {
      TestServer.storeIn(MemoryStore::new);
    }
    yourls.imported("oldest", 5_000_000, "2020-01-01T00:00:00Z");
    yourls.click("oldest", 1, 1);
    importLinks(2_100);

    assertThat(yourls.totals("")).containsExactly(2_101L, 5_000_002L + 2_099 * 2_100 / 2, true);
    assertThat(yourls.listed("limit=2")).containsExactly("oldest", "n2099");
    assertThat(yourls.listed("limit=1&start=2")).containsExactly("n2098");
    assertThat(yourls.listed("filter=last&limit=2&start=1")).containsExactly("n2098", "n2097");
  }
}
