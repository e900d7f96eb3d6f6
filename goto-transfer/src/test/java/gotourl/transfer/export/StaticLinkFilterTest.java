package gotourl.transfer.export;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.model.ListedLinks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StaticLinkFilterTest {

  private static final Instant NOW = Instant.parse("2024-06-01T00:00:00Z");
  private static final Instant LATER = Instant.parse("2030-01-01T00:00:00Z");
  private static final String TARGET = "https://example.com/";

  private static final NamedDomain MAIN = NamedDomain.ofDefault(DomainKey.ofDefault(false));
  private static final NamedDomain OTHER =
      new NamedDomain(new DomainKey(3, false), "go.example", Fallbacks.NONE);

  private final ListedLinks listed = new ListedLinks(new DomainList(MAIN, List.of(OTHER)));
  private final List<String> reported = new ArrayList<>();

  private final StaticLinkFilter staticLinks =
      new StaticLinkFilter(
          new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())),
          NOW,
          307,
          reported::add);

  private List<StaticLink> judged() throws IOException {
    List<StaticLink> judged = new ArrayList<>();
    listed.forEach((link, domain) -> staticLinks.filter(link, domain).ifPresent(judged::add));
    return judged;
  }

  @Test
  void aPlainLinkRedirectsAsTheServerDoes() throws IOException {
    listed.add("a", TARGET);

    assertThat(judged())
        .containsExactly(
            new StaticLink(
                MAIN, "a", TARGET, 307, false, ExtraPath.NONE, Optional.empty(), List.of()));
    assertThat(reported).isEmpty();
  }

  @Test
  void anExpiredLinkRedirectsToItsExpiredUrlUnlessItIsPrivate() throws IOException {
    String over = "https://example.com/over";
    LinkSettings ended =
        LinkSettings.NONE.withValidUntil(Optional.of(NOW)).withExpiredUrl(Optional.of(over));
    listed.add("a", TARGET, ended.withRedirectStatus(301));
    listed.add("b", TARGET, ended.withPrivate(true));

    assertThat(judged())
        .containsExactly(
            new StaticLink(
                MAIN, "a", over, 302, false, ExtraPath.NONE, Optional.empty(), List.of()));
  }

  @Test
  void linksThatNeedAServerAreOmittedAndReported() throws IOException {
    listed.add("p", TARGET, LinkSettings.NONE.withPassword(Optional.of(password())));
    listed.add("m", TARGET, LinkSettings.NONE.withMaxVisits(3));
    listed.add("d", TARGET, LinkSettings.NONE.withEnabled(false));
    listed.add("b", TARGET, LinkSettings.NONE.withTrashed(true));
    listed.add("e", TARGET, LinkSettings.NONE.withValidUntil(Optional.of(NOW)));
    listed.add("s", TARGET, LinkSettings.NONE.withValidSince(Optional.of(LATER)));
    listed.add(OTHER, "t", "javascript:alert(1)", LinkSettings.NONE);

    assertThat(judged()).isEmpty();
    assertThat(reported)
        .containsExactly(
            "code \"p\" is omitted: it has a password",
            "code \"m\" is omitted: it has a visit limit, which requires a server",
            "code \"d\" is omitted: it is disabled",
            "code \"b\" is omitted: it is in the trash",
            "code \"e\" is omitted: it has expired",
            "code \"s\" is omitted: it is not active yet",
            "code \"t\" on go.example is omitted: its destination is not allowed");
  }

  @Test
  void unsupportedSettingsOfALinkAreReportedInOneLine() throws IOException {
    listed.add(
        "a",
        TARGET,
        LinkSettings.NONE
            .withRedirectStatus(301)
            .withForwardsQuery(true)
            .withValidSince(Optional.of(NOW))
            .withValidUntil(Optional.of(LATER))
            .withPreview(SocialPreview.NONE.withTitle("Sale"))
            .withCacheSeconds(60)
            .withRules(rules()));
    List<StaticLink> judged = judged();
    assertThat(judged).hasSize(1);
    assertThat(judged.getFirst().status()).isEqualTo(301);
    assertThat(judged.getFirst().forwardsQuery()).isTrue();
    assertThat(reported).isEmpty();

    staticLinks.take(judged.getFirst(), List.of("and more"));

    assertThat(reported)
        .containsExactly(
            "code \"a\": its redirect rules are omitted, so it always uses its default destination;"
                + " it will not expire at 2030-01-01T00:00:00Z;"
                + " its cache duration is omitted; its social preview is omitted; and more");
    assertThat(staticLinks.count()).isEqualTo(1);
  }

  @Test
  void omittedDomainFallbacksAreReported() {
    Fallbacks fallbacks =
        new Fallbacks(
            Optional.of("https://example.com/"), Optional.empty(), Optional.empty(), false);

    staticLinks.reportFallbacks(
        new DomainList(MAIN, List.of(OTHER, OTHER.withFallbacks(fallbacks))));

    assertThat(reported)
        .containsExactly("domain go.example: its fallback destinations are omitted");
  }

  private static PasswordHash password() {
    return new PasswordHash("pbkdf2-sha256$1$" + "a".repeat(22) + '$' + "b".repeat(43));
  }

  private static Rules rules() {
    RuleText rule =
        new RuleText("https://example.org/", List.of(new ConditionText("device", null, "android")));
    return ((Rules.Valid) RulesReader.read(List.of(rule))).rules();
  }
}
