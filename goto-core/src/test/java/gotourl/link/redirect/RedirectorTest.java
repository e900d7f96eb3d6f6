package gotourl.link.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.code.LinkKey.Valid;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.Redirector.Charge;
import gotourl.link.redirect.Redirector.Decision;
import gotourl.link.redirect.Redirector.Follow;
import gotourl.link.redirect.Redirector.FollowWithSettings;
import gotourl.link.redirect.Redirector.Locked;
import gotourl.link.redirect.Redirector.RedirectContext;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.visitor.Visitor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RedirectorTest {

  private static final String TARGET = "https://example.com/a?b#c";
  private static final Instant NOW = Instant.parse("2026-11-26T12:00:00Z");

  private final Redirector redirector =
      new Redirector(
          new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of())),
          InstantSource.fixed(NOW),
          _ -> 6);

  @Test
  void aPlainLinkRedirectsToItsTarget() {
    assertThat(decide(TARGET, LinkSettings.NONE)).isEqualTo(new Follow(TARGET));
  }

  @Test
  void aTargetThatThePolicyNowForbidsDoesNotRedirect() {
    for (String target :
        new String[] {
          "mailto:a@example.com", "javascript:alert(1)", "http://example.com/\r\nX: y"
        }) {
      assertThat(decide(target, LinkSettings.NONE)).isEqualTo(InactiveReason.REFUSED);
      assertThat(decide(target, settings(null, null, 301, 60))).isEqualTo(InactiveReason.REFUSED);
    }
  }

  @Test
  void aDisabledLinkDoesNotRedirect() {
    assertThat(decide(TARGET, flags(false, false))).isEqualTo(InactiveReason.DISABLED);
  }

  @Test
  void aTrashedLinkDoesNotRedirect() {
    assertThat(decide(TARGET, flags(true, true))).isEqualTo(InactiveReason.BINNED);
  }

  @Test
  void aLinkDoesNotRedirectUntilItIsValid() {
    assertThat(decide(TARGET, settings(NOW.plusMillis(1), null, 0, 0)))
        .isEqualTo(InactiveReason.NOT_YET_VALID);
    assertThat(decide(TARGET, settings(NOW, null, 0, 0)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 0, 0, false));
  }

  @Test
  void aLinkStopsRedirectingTheMomentItExpires() {
    assertThat(decide(TARGET, settings(null, NOW, 0, 0))).isEqualTo(InactiveReason.EXPIRED);
    assertThat(decide(TARGET, settings(null, NOW.plusMillis(1), 0, 0)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 0, 0, false));
  }

  @Test
  void aLinkCanHaveItsOwnStatusAndCacheDuration() {
    assertThat(decide(TARGET, settings(null, null, 308, 60)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 308, 60, false));
  }

  @Test
  void aRedirectIsNotCachedBeyondTheExpiryOfTheLink() {
    assertThat(decide(TARGET, settings(null, NOW.plusMillis(9_999), 301, 60)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 301, 9, false));
    assertThat(decide(TARGET, settings(null, LinkSettings.MAX_TIME, 301, 60)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 301, 60, false));
  }

  @Test
  void aLinkWithAVisitLimitUsesAVisitAndIsNeverCached() {
    assertThat(decide(TARGET, settings(null, null, 301, 60).withMaxVisits(7)))
        .isEqualTo(new Charge(new FollowWithSettings(TARGET, 0, 301, 0, false)));
    assertThat(decide(TARGET, LinkSettings.NONE.withMaxVisits(6)))
        .isEqualTo(InactiveReason.USED_UP);
    assertThat(decide(TARGET, settings(null, NOW, 0, 0).withMaxVisits(7)))
        .isEqualTo(InactiveReason.EXPIRED);
    assertThat(decide("javascript:alert(1)", LinkSettings.NONE.withMaxVisits(7)))
        .isEqualTo(InactiveReason.REFUSED);
  }

  /** The click of a preview bot is recorded with this number. */
  @Test
  void aPasswordOrAVisitLimitKeepsTheNumberOfTheMatchingRule() {
    FollowWithSettings follow = new FollowWithSettings(TARGET, 2, 0, 0, true);
    PasswordHash password = new PasswordHash("pbkdf2-sha256$1$x");

    assertThat(List.of(new Locked(0, password, follow, false).rule(), new Charge(follow).rule()))
        .containsExactly(2, 2);
  }

  @Test
  void onlyAPlainLinkTakesTheFastPath() {
    assertThat(redirector.isPlainRedirect(link(TARGET, LinkSettings.NONE))).isTrue();
    assertThat(redirector.isPlainRedirect(link("javascript:alert(1)", LinkSettings.NONE)))
        .isFalse();
    assertThat(redirector.isPlainRedirect(link(TARGET, settings(null, null, 301, 0)))).isFalse();
  }

  @Test
  void theQueryIsForwardedOnlyIfTheLinkEnablesIt() {
    LinkSettings forwards = LinkSettings.NONE.withForwardsQuery(true);
    assertThat(redirector.decide(link(TARGET, forwards), asking("c=d")))
        .isEqualTo(new FollowWithSettings("https://example.com/a?b&c=d#c", 0, 0, 0, false));
    assertThat(redirector.decide(link(TARGET, forwards), asking("")))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 0, 0, false));
    assertThat(redirector.decide(link(TARGET, LinkSettings.NONE), asking("c=d")))
        .isEqualTo(new Follow(TARGET));
  }

  @Test
  void aQueryThatIsTooLongIsNotForwarded() {
    String query = "c=" + "d".repeat(UrlPolicy.MAX_TARGET_LENGTH);
    assertThat(
            redirector.decide(
                link(TARGET, LinkSettings.NONE.withForwardsQuery(true)), asking(query)))
        .isEqualTo(new FollowWithSettings(TARGET, 0, 0, 0, false));
  }

  @Test
  void aFallbackTemplateOnTheServersOwnHostIsIgnored() {
    UrlTemplate loop = UrlTemplate.of("http://localhost:3000/old/{path}");
    NamedDomain domain =
        NamedDomain.BLANK.withOptions(DomainOptions.NONE.withUnknownTemplate(Optional.of(loop)));

    assertThat(redirector.fallback(domain, null)).isEqualTo(Redirector.NoFallback.UNKNOWN);
  }

  private Decision decide(String target, LinkSettings settings) {
    return redirector.decide(link(target, settings), asking(""));
  }

  /**
   * Returns a request context with this query. It fails the test if the visitor is requested,
   * because only links with redirect rules may inspect the visitor.
   */
  private static RedirectContext asking(String query) {
    return new RedirectContext() {
      @Override
      public String query() {
        return query;
      }

      @Override
      public Visitor visitor() {
        throw new AssertionError("the visitor should not have been read");
      }
    };
  }

  private static Link link(String target, LinkSettings settings) {
    return switch (LinkKey.parse(DomainKey.ofDefault(false), "abc")) {
      case Valid(LinkKey key) ->
          new Link(
              0,
              1,
              key,
              new LinkContent(target, settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR),
              Instant.EPOCH,
              Instant.EPOCH);
      case LinkKey.Invalid invalid -> throw new AssertionError(invalid.fault());
    };
  }

  private static LinkSettings flags(boolean enabled, boolean binned) {
    return LinkSettings.NONE.withEnabled(enabled).withTrashed(binned);
  }

  private static LinkSettings settings(
      @Nullable Instant since, @Nullable Instant until, int status, int cacheSeconds) {
    return LinkSettings.NONE
        .withValidSince(Optional.ofNullable(since))
        .withValidUntil(Optional.ofNullable(until))
        .withRedirectStatus(status)
        .withCacheSeconds(cacheSeconds);
  }
}
