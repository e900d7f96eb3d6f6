package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class VisitorTest {

  private static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.1");

  private final AtomicInteger lookUps = new AtomicInteger();
  private final VisitorFactory visitors =
      new VisitorFactory(
          address -> {
            lookUps.incrementAndGet();
            return ADDRESS.equals(address) ? "DE" : null;
          },
          ShareSalt.random());

  @Test
  void aVisitorHasThePropertiesOfItsRequest() {
    Visitor visitor = visitors.of(UserAgents.SAFARI_IPHONE, "de-CH, fr;q=0.5", ADDRESS, "a=1&b");
    assertThat(visitor.device()).isEqualTo(Device.IOS);
    assertThat(visitor.browser()).isEqualTo(Browser.SAFARI);
    assertThat(UserAgent.of(UserAgents.SAFARI_IPHONE).isBot()).isFalse();
    assertThat(visitor.accepts(LanguageRange.parse("de"))).isTrue();
    assertThat(visitor.accepts(LanguageRange.parse("en"))).isFalse();
    assertThat(visitor.country()).contains("DE");
    assertThat(visitor.isIn(AddressBlock.parse("192.0.2.0/24"))).isTrue();
    assertThat(visitor.isIn(AddressBlock.parse("10.0.0.0/8"))).isFalse();
    assertThat(visitor.hasParameter("a", "1")).isTrue();
    assertThat(visitor.hasParameter("b")).isTrue();
    assertThat(visitor.hasParameter("c")).isFalse();
  }

  @Test
  void aVisitorWithoutHeadersIsABotWithoutProperties() {
    Visitor visitor = visitors.of("", "", null, "");
    assertThat(visitor.device()).isEqualTo(Device.OTHER);
    assertThat(visitor.browser()).isEqualTo(Browser.OTHER);
    assertThat(UserAgent.of("").isBot()).isTrue();
    assertThat(visitor.accepts(LanguageRange.parse("de"))).isFalse();
    assertThat(visitor.country()).isEmpty();
    assertThat(visitor.isIn(AddressBlock.parse("0.0.0.0/0"))).isFalse();
    assertThat(visitor.hasParameter("")).isFalse();
    assertThat(visitor.share(1, 0)).isBetween(0, Visitor.SHARES - 1);
  }

  @Test
  void theCountryIsLookedUpLazilyAndOnce() {
    Visitor visitor = visitors.of("", "", ADDRESS, "");
    assertThat(visitor.device()).isEqualTo(Device.OTHER);
    assertThat(lookUps).hasValue(0);
    assertThat(visitor.country()).contains("DE");
    assertThat(visitor.country()).contains("DE");
    assertThat(lookUps).hasValue(1);
    Visitor stranger = visitors.of("", "", null, "");
    assertThat(stranger.country()).isEmpty();
    assertThat(stranger.country()).isEmpty();
    assertThat(lookUps).hasValue(2);
  }

  @Test
  void onlyTheStartOfALongUserAgentCounts() {
    String filler = "x".repeat(Visitor.MAX_USER_AGENT_CHARS - "Android".length());
    assertThat(visitors.of(filler + "Android", "", null, "").device()).isEqualTo(Device.ANDROID);
    assertThat(visitors.of(filler + "xAndroid", "", null, "").device()).isEqualTo(Device.OTHER);
    String browser =
        (UserAgents.CHROME_WINDOWS + " " + filler)
            .substring(0, Visitor.MAX_USER_AGENT_CHARS - "Bot".length());
    assertThat(UserAgent.of(browser + "Bot").isBot()).isTrue();
    assertThat(UserAgent.of(browser + "xBot").isBot()).isFalse();
  }

  @Test
  void toStringHidesTheIpAddress() {
    Visitor visitor = visitors.of("x", "de", ADDRESS, "a");
    assertThat(visitor).hasToString("a visitor");
  }

  @Test
  void aCountryCodeIsTwoUppercaseIsoLetters() {
    assertThat(CountryLookup.isCode("DE")).isTrue();
    assertThat(CountryLookup.isCode("XK")).isTrue();
    assertThat(CountryLookup.isCode("UK")).isFalse();
    assertThat(CountryLookup.isCode("de")).isFalse();
    assertThat(CountryLookup.isCode("DEU")).isFalse();
    assertThat(CountryLookup.UNKNOWN.of(ADDRESS)).isNull();
  }
}
