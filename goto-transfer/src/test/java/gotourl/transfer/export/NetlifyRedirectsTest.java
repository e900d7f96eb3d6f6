package gotourl.transfer.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.transfer.RedirectsFile;
import gotourl.transfer.RedirectsFile.Rule;
import gotourl.transfer.model.ListedLinks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetlifyRedirectsTest {

  private static final UrlPolicy POLICY =
      new UrlPolicy(
          new UrlPolicy.Options(BaseUrl.parse("https://goto.example:8443"), Set.of("mailto")));

  private static final String CODES = "aZ0-_.~!$&'()*,;=+/éß😀";
  private static final String TARGETS = "aZ0-_.~!$&'()*,;=+/é😀:#? \"<>`{}|\\^%@[]";

  private final MemoryStore store = new MemoryStore();
  private final List<String> reported = new ArrayList<>();
  private final ListedLinks listed;
  private final NamedDomain other;

  NetlifyRedirectsTest() {
    var _ =
        store.domains().create("go.example", false, Fallbacks.NONE).toCompletableFuture().join();
    listed = new ListedLinks(store.domains().current());
    other = store.domains().current().named("go.example").orElseThrow();
  }

  private List<Rule> written() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ShortUrls urls = new ShortUrls(BaseUrl.parse("https://goto.example:8443"), store.domains());
    StaticLinkFilter staticLinks = new StaticLinkFilter(POLICY, Instant.EPOCH, 302, reported::add);
    long count = new NetlifyRedirects(out, staticLinks, urls, reported::add).write(listed);
    List<Rule> rules = RedirectsFile.read(out.toString(UTF_8));
    assertThat(rules).hasSize((int) count);
    return rules;
  }

  @Test
  void aLinkIsAPathAUrlAndAStatus() throws IOException {
    listed.add("a/ü", "https://example.com/#x");
    listed.add(other, "b", "https://example.com/b", LinkSettings.NONE.withRedirectStatus(301));

    assertThat(written())
        .containsExactly(
            new Rule("/a/%C3%BC", "https://example.com/#x", 302),
            new Rule("https://go.example:8443/b", "https://example.com/b", 301));
    assertThat(reported)
        .containsExactly(
            "code \"a/ü\": GitLab Pages cannot match its code",
            "code \"b\" on go.example: Cloudflare Pages does not support rules for other domains");
  }

  @Test
  void linksThatTheFormatWouldMisinterpretAreOmittedAndReported() throws IOException {
    listed.add("a*", "https://example.com/");
    listed.add("b", "https://example.com/:splat");
    listed.add("c", "mailto:a@example.com");
    listed.add("d/:x", "https://example.com/");
    listed.add("e f", "https://example.com/");

    assertThat(written()).isEmpty();
    assertThat(reported).hasSize(5).allMatch(line -> line.contains(" is omitted: "));
  }

  /**
   * Netlify and GitLab Pages support only the statuses 301 and 302. The export therefore writes 308
   * as 301, and 303 and 307 as 302, which is equivalent for GET requests.
   */
  @Test
  void otherStatusesAreWrittenAsTheNearestOneThatEveryHostKnows() throws IOException {
    for (int status : new int[] {301, 302, 303, 307, 308}) {
      listed.add(
          "s" + status, "https://example.com/", LinkSettings.NONE.withRedirectStatus(status));
    }

    assertThat(written()).extracting(Rule::status).containsExactly(301, 302, 302, 302, 301);
    assertThat(reported)
        .containsExactly(
            "code \"s303\": it redirects with status 302 instead of 303",
            "code \"s307\": it redirects with status 302 instead of 307",
            "code \"s308\": it redirects with status 301 instead of 308");
  }

  @Test
  void limitationsOfASingleHostAreReported() throws IOException {
    listed.add("b", "https://example.com/" + "b".repeat(1_000));
    listed.add("c", "https://example.com/?c", LinkSettings.NONE.withForwardsQuery(true));

    assertThat(written()).hasSize(2);
    assertThat(reported)
        .containsExactly(
            "code \"b\": its rule is too long for Cloudflare Pages",
            "code \"c\": the query string may not be forwarded");
  }

  @Test
  void aLinkThatGitLabPagesWouldMishandleIsReported() throws IOException {
    listed.add("wiki", "https://example.org/wiki/Special:Random");
    listed.add("port", "https://example.org:8080/a:1");
    listed.add("Promo", "https://example.com/1");
    listed.add("promo", "https://example.com/2");
    listed.add("ü", "https://example.com/");
    listed.add("deep", "https://example.com" + "/a".repeat(26));
    listed.add("odd", "https://example.com/100%");
    listed.add("query", "https://example.com/?a=100%");

    assertThat(written()).hasSize(8);
    assertThat(reported)
        .containsExactly(
            "code \"wiki\": GitLab Pages replaces \":Random\" in its destination",
            "code \"promo\": GitLab Pages confuses its code with an earlier one that differs only in case",
            "code \"ü\": GitLab Pages cannot match its code",
            "code \"deep\": GitLab Pages does not support paths with more than 25 segments",
            "code \"odd\": GitLab Pages cannot parse its destination");
  }

  @Test
  void onlyExceededRuleLimitsOfHostsAreReported() throws IOException {
    for (int i = 0; i < 1_000; i++) {
      listed.add("c" + i, "https://example.com/");
    }
    assertThat(written()).hasSize(1_000);
    assertThat(reported).isEmpty();

    listed.add("c1000", "https://example.com/a:b");
    assertThat(written()).hasSize(1_001);
    assertThat(reported)
        .containsExactly("the file has 1001 rules, but GitLab Pages uses only the first 1000");

    reported.clear();
    for (int i = 1_001; i <= 2_000; i++) {
      listed.add("c" + i, "https://example.com/");
    }
    assertThat(written()).hasSize(2_001);
    assertThat(reported)
        .containsExactly(
            "the file has 2001 rules, but GitLab Pages uses only the first 1000",
            "the file has 2001 rules, but Cloudflare Pages uses only the first 2000");
  }

  @Test
  void aFileTooLargeForGitLabPagesIsReported() throws IOException {
    for (int i = 0; i < 100; i++) {
      listed.add("c" + i, "https://example.com/" + "a".repeat(700));
    }
    assertThat(written()).hasSize(100);
    assertThat(reported)
        .singleElement()
        .asString()
        .matches("GitLab Pages ignores files over 65536 bytes, and this file has 7[0-9]{4}");
  }

  /** Exports random links, and checks that each one is either parsed back correctly or reported. */
  @Test
  void aStrictParserFindsEveryLinkThatIsNotReportedAsOmitted() throws IOException {
    Random random = new Random(Seed.next("NetlifyRedirectsTest"));
    for (int i = 0; i < 20_000; i++) {
      String code = text(random, CODES, 1 + random.nextInt(8));
      String target = "https://example.com/" + text(random, TARGETS, random.nextInt(20));
      if (LinkKey.parse(store.domain(), code) instanceof LinkKey.Valid(LinkKey key)
          && POLICY.check(target) instanceof UrlPolicy.Accepted(String accepted)) {
        listed.add(key.code(), accepted);
      }
    }
    List<Rule> rules = written();
    List<Link> left = new ArrayList<>();
    int at = 0;
    for (Link link : listed.links) {
      Optional<Rule> next = at < rules.size() ? Optional.of(rules.get(at)) : Optional.empty();
      if (next.filter(rule -> code(rule).equals(link.key().code())).isPresent()) {
        assertThat(next.get().to()).isEqualTo(link.target());
        at++;
      } else {
        left.add(link);
      }
    }
    assertThat(at).isEqualTo(rules.size()).isGreaterThan(5_000);
    assertThat(reported.stream().filter(line -> line.contains(" is omitted: ")))
        .hasSameSizeAs(left);
    assertThat(left).allMatch(link -> link.key().code().contains("*"));
  }

  private static String code(Rule rule) {
    return URLDecoder.decode(rule.from().substring(1).replace("+", "%2B"), UTF_8);
  }

  private static String text(Random random, String of, int length) {
    int[] points = of.codePoints().toArray();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.appendCodePoint(points[random.nextInt(points.length)]);
    }
    return text.toString();
  }
}
