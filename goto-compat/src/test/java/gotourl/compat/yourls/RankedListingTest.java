package gotourl.compat.yourls;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.TestCall;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.compat.yourls.RankedListing.Score;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.LinkService;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests rankings that need several scans of the store. One scan ranks at most {@code WINDOW} links,
 * and the store has more links than that.
 */
class RankedListingTest {
  private static final int WINDOW = 4;
  private static final int LINKS = 13;
  private static final BaseUrl BASE = BaseUrl.parse("goto.example");

  private final MemoryStore store = new MemoryStore();
  private final UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
  private final LinkService links = new LinkService(store, policy);
  private final MemoryClicks clicks = new MemoryClicks();
  private final CallerAccess reader =
      new CallerAccess.Factory(
              links,
              new Shortener(store, policy, new Shortener.Options(7, false)),
              new AccessServices(
                      new MemoryCredentials(), InstantSource.system(), new SecureRandom())
                  .owners(),
              clicks)
          .of(new Credential(1, "reader", Set.of(Scope.READ), CredentialLimits.NONE));
  private final CountedLinks source =
      new CountedLinks(
          new Api.Services(
              links,
              new LinkClicks(links, clicks),
              reader.clicks(),
              new ShortUrls(BASE, links.domains()),
              new QueryPool()));

  /** Adds the links in groups of three. The links in a group have the same number of visits. */
  @BeforeEach
  void addLinks() {
    for (int i = 0; i < LINKS; i++) {
      LinkKey key = ((LinkKey.Valid) LinkKey.parse(store.domain(), "n" + i)).key();
      LinkMetadata metadata = LinkMetadata.EMPTY.withImportedVisits(i / 3);
      var _ = store.add(key, LinkContent.to("https://example.org/").withMetadata(metadata));
    }
  }

  private List<String> list(Score score, long start) throws ApiException {
    RankedListing listing =
        new RankedListing(new TestCall("GET", ""), source, score, start, WINDOW);
    List<String> codes = new ArrayList<>();
    for (int i = 0; i <= LINKS; i++) {
      listing.next(Long.MAX_VALUE).forEach(link -> codes.add(link.keyword()));
    }
    return codes;
  }

  @Test
  void listsTheRestFromEveryStart() throws ApiException {
    List<String> top = IntStream.range(0, LINKS).mapToObj(i -> "n" + i).toList().reversed();
    for (int start = 0; start <= LINKS; start++) {
      assertThat(list(Score.TOP, start)).isEqualTo(top.subList(start, LINKS));
    }
    assertThat(list(Score.TOP, Long.MAX_VALUE)).isEmpty();
  }

  @Test
  void aWalkThroughAllPagesScansOncePerWindow() throws ApiException {
    List<RankedListing.Window> scans = new ArrayList<>();
    List<String> codes = new ArrayList<>();
    for (int start = 0; start <= LINKS; start++) {
      new RankedListing(new TestCall("GET", ""), source, Score.TOP, start, WINDOW)
          .continuing(scans.reversed().stream().findFirst(), scans::add)
          .next(1)
          .forEach(link -> codes.add(link.keyword()));
    }
    assertThat(codes).isEqualTo(list(Score.TOP, 0));
    assertThat(scans).hasSize(Math.ceilDiv(LINKS, WINDOW));
  }

  @Test
  void aRandomOrderHasEachLinkOnce() throws ApiException {
    assertThat(list(Score.random(), 0)).hasSize(LINKS).doesNotHaveDuplicates();
  }
}
