package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.CpuTime;
import gotourl.support.Seed;
import java.time.Duration;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReferrerTest {

  private static final Pattern HOST = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");

  @Test
  void anOriginOnlyReferrerHasNoPage() {
    assertReferrer("https://news.example/", "news.example", "");
    assertReferrer("https://news.example", "news.example", "");
    assertReferrer("http://localhost:8080/", "localhost", "");
    assertReferrer("http://192.0.2.7/", "192.0.2.7", "");
  }

  @Test
  void aPageHasHostAndPathButNeitherQueryNorFragment() {
    assertReferrer("https://news.example/a/b?token=x", "news.example", "news.example/a/b");
    assertReferrer("https://news.example/a/b#c?d/e", "news.example", "news.example/a/b");
    assertReferrer("https://news.example/a%20b/", "news.example", "news.example/a%20b/");
    assertReferrer("https://news.example?a/b", "news.example", "");
    assertReferrer("https://news.example/?a/b", "news.example", "");
    assertReferrer("https://news.example#@other.example/x", "news.example", "");
  }

  @Test
  void hostsAreNormalized() {
    for (String url :
        new String[] {
          "HTTPS://News.EXAMPLE/x",
          "https://www.news.example/x",
          "http://news.example./x",
          "https://news.example:8443/x",
          "https://user:secret@news.example/x",
          "https://a@b@www.news.example:1/x"
        }) {
      assertReferrer(url, "news.example", "news.example/x");
    }
    assertReferrer("https://www.example/", "www.example", "");
    assertReferrer("https://m.news.example/", "m.news.example", "");
    assertReferrer("https://xn--bcher-kva.example/", "xn--bcher-kva.example", "");
  }

  @Test
  void removesSessionIdsFromThePath() {
    String host = "shop.example";
    assertReferrer("https://shop.example/cart;jsessionid=A1?x", host, "shop.example/cart");
    assertReferrer("https://shop.example/a;sid=1;v=2/b;c=", host, "shop.example/a/b");
    assertReferrer("https://shop.example/Steins;Gate", host, "shop.example/Steins;Gate");
    assertReferrer("https://shop.example/;jsessionid=A1", host, "");
    assertReferrer("https://shop.example/a;s=" + "1".repeat(600), host, "shop.example/a");
    assertReferrer("https://shop.example/(X(1)S(ab12))/a.aspx", host, "shop.example/a.aspx");
    assertReferrer("https://shop.example/(S(ab12));v=1/a.aspx", host, "shop.example/a.aspx");
    assertReferrer("https://shop.example/Go_(game)/(a)/", host, "shop.example/Go_(game)/(a)/");
  }

  @Test
  void normalizesAHostTheWayClicksStoreIt() {
    for (String host : new String[] {"t.co", "www.t.co", "WWW.T.co.", "www.www.t.co:443"}) {
      assertThat(Referrer.normalizeHost(host)).as(host).isEqualTo("t.co");
    }
    assertThat(Referrer.normalizeHost("not a host")).isEmpty();
  }

  @Test
  void anAppIsIdentifiedByItsPackageName() {
    assertReferrer("android-app://com.example.News/", "com.example.news", "");
    assertReferrer("android-app://com.slack", "com.slack", "");
  }

  @Test
  void aValueThatIsNotAPageGivesNoReferrer() {
    for (String url :
        new String[] {
          "",
          "/",
          "news.example",
          "//news.example/",
          "about:blank",
          "data:text/html,x",
          "file:///etc/passwd",
          "javascript://news.example/",
          "https:/news.example/",
          "https://",
          "https:///x",
          "https://:80/",
          "https://./",
          "https://a..example/",
          "https://.example/",
          "https://a b.example/",
          "https://bücher.example/",
          "https://a\u0000.example/",
          "https://<b>.example/",
          "https://[2001:db8::1]/",
          "https://" + "a".repeat(254) + "/",
          " https://news.example/"
        }) {
      assertThat(Referrer.of(url)).as(url).isEqualTo(Referrer.NONE);
    }
  }

  @Test
  void aMalformedOrOverlongPageIsOmitted() {
    assertReferrer("https://news.example/ü", "news.example", "");
    assertReferrer("https://news.example/a b", "news.example", "");
    assertReferrer("https://news.example/a\n", "news.example", "");
    int left = Referrer.MAX_PAGE_CHARS - "news.example/".length();
    String most = "news.example/" + "x".repeat(left);
    assertReferrer("https://" + most, "news.example", most);
    assertReferrer("https://" + most + "x", "news.example", "");
    assertReferrer("https://" + most + "?x", "news.example", most);
  }

  @Test
  void hostAndPageAreAlwaysLimitedAndSanitized() {
    Random random = new Random(Seed.next("ReferrerTest"));
    String[] parts = {
      "https://",
      "http://",
      "android-app://",
      "www.",
      "a",
      "B.c",
      ".",
      ":",
      "@",
      "/",
      "?",
      "#",
      "[",
      "]",
      "\\",
      "%",
      ";",
      "ü",
      "\u212a",
      "\u0000",
      "\uD800",
      " ",
      "x".repeat(250)
    };
    int hosts = 0;
    int rounds = Seed.rounds(100_000, 200_000);
    for (int i = 0; i < rounds; i++) {
      StringBuilder url = new StringBuilder(random.nextInt(10) == 0 ? "" : "https://");
      int count = random.nextInt(8);
      for (int part = 0; part < count; part++) {
        url.append(parts[random.nextInt(parts.length)]);
      }
      Referrer referrer = Referrer.of(url.toString());
      if (referrer.host().isEmpty()) {
        assertThat(referrer).isEqualTo(Referrer.NONE);
        continue;
      }
      hosts++;
      assertThat(referrer.host()).matches(HOST).hasSizeLessThanOrEqualTo(Referrer.MAX_HOST_CHARS);
      assertThat(referrer.page()).hasSizeLessThanOrEqualTo(Referrer.MAX_PAGE_CHARS);
      if (!referrer.page().isEmpty()) {
        assertThat(referrer.page())
            .startsWith(referrer.host() + "/")
            .doesNotContain("?", "#")
            .doesNotContainPattern(";[^/]*=");
        assertThat(referrer.page().chars()).allMatch(c -> c > ' ' && c < 0x7f);
      }
    }
    assertThat(hosts).isGreaterThan(rounds / 20);
  }

  @Test
  void takesLinearTime() {
    CpuTime time = CpuTime.start();
    assertReferrer("https://t.co/" + ";".repeat(16_000), "t.co", "");
    assertReferrer("https://" + "www.".repeat(100_000) + "t.co", "t.co", "");
    assertThat(time.elapsed()).isLessThan(Duration.ofMillis(500));
  }

  private static void assertReferrer(String url, String host, String page) {
    assertThat(Referrer.of(url)).as(url).isEqualTo(new Referrer(host, page));
  }
}
