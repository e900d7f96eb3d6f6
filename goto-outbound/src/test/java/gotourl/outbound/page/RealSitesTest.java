package gotourl.outbound.page;

import static gotourl.support.LoopbackSite.status;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.support.LoopbackSite;
import gotourl.support.MemoryStore;
import gotourl.support.SiteHabits;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests fetching titles and icons from a local site that imitates the quirks of real ones. */
class RealSitesTest {

  private final LoopbackSite site = SiteHabits.newSite();
  private final OutboundClient client = LoopbackSite.client();
  private final SiteClient sites =
      new SiteClient(client, site.policy(), new MemoryStore().domains(), InstantSource.system());

  @AfterEach
  void close() {
    client.close();
    site.close();
  }

  @Test
  void ordinaryMovesCookiesAndOddPagesKeepTheirTitles() {
    assertThat(site.paths("/open/"))
        .isNotEmpty()
        .allSatisfy(path -> assertThat(title(path)).isEqualTo(SiteHabits.TITLE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "path",
        "consent",
        "twice",
        "base64",
        "oauth",
        "saml",
        "saml-post",
        "middle",
        "login",
        "form",
        "in-place",
        "refresh",
        "challenge-200",
        "interstitial"
      })
  void signInConsentChallengeAndForwardingPagesGiveNoTitle(String habit) throws IOException {
    assertThat(title("/closed/" + habit)).isEmpty();
  }

  @Test
  void aHomePageKeepsItsTitleUnlessItRequiresASignIn() throws IOException {
    assertThat(title("/")).isEqualTo(SiteHabits.TITLE);
    site.on("/", status(302, "Location", "/gate?next=%2F"));
    assertThat(title("/")).isEmpty();
  }

  @Test
  void anIconMayNeedACookieButIsNeverTheIdentityProviders() throws IOException {
    IconFinder icons = new IconFinder(sites);
    assertThat(icons.find(List.of(url("/")))).isPresent();
    site.on("/", status(302, "Location", "/closed/oauth"));
    assertThat(icons.find(List.of(url("/")))).isEmpty();
  }

  private String title(String path) throws IOException {
    return PageHead.fetch(sites, url(path)).title();
  }

  private RequestUrl url(String path) {
    return RequestUrl.parse(site.url(path)).orElseThrow();
  }
}
