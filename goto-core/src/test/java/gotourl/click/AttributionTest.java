package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click.Campaign;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttributionTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          t.co,                          X,             social
          mobile.twitter.com,            X,             social
          com.twitter.android,           X,             social
          lm.facebook.com,               Facebook,      social
          de.pinterest.com,              Pinterest,     social
          news.ycombinator.com,          Hacker News,   social
          google.com,                    Google,        search
          google.de,                     Google,        search
          google.co.uk,                  Google,        search
          google.com.br,                 Google,        search
          uk.search.yahoo.com,           Yahoo,         search
          search.yahoo.co.jp,            Yahoo,         search
          mail.yahoo.co.jp,              Yahoo Mail,    email
          mail.google.com,               Gmail,         email
          com.google.android.gm,         Gmail,         email
          us1.campaign-archive.com,      Mailchimp,     email
          gemini.google.com,             Gemini,        ai
          chatgpt.com,                   ChatGPT,       ai
          docs.google.com,               Google Docs,   other
          """)
  void namesAWellKnownReferrer(String host, String source, String channel) {
    assertAttribution(click().referrer(host), source, channel);
  }

  @ParameterizedTest
  @CsvSource({
    "blog.example",
    "192.0.2.7",
    "localhost",
    "notfacebook.com",
    "facebook.com.example",
    "google.example.com",
    "google.example.de",
    "google.example",
    "developers.google.com",
    "blog.google",
    "example.email",
    "com.google.android.unknown"
  })
  void anyOtherReferrerIsItsOwnSource(String host) {
    assertAttribution(click().referrer(host), host, "other");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          fb,                  Facebook,        social
          IG,                  Instagram,       social
          Twitter,             X,               social
          www.LinkedIn.com,    LinkedIn,        social
          hacker_news,         Hacker News,     social
          HackerNews,          Hacker News,     social
          ' google ',          Google,          search
          chatgpt.com,         ChatGPT,         ai
          newsletter,          Newsletter,      email
          NEWSLETTER,          Newsletter,      email
          qr-code,             QR code,         qr
          Partner,             partner,         other
          PARTNER,             partner,         other
          www.Blog.example,    blog.example,    other
          .,                   .,               other
          .de,                 .de,             other
          """)
  void namesAUtmSourceInAnySpelling(String value, String source, String channel) {
    assertAttribution(tagged(value, ""), source, channel);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          partner,   E-Mail,       email
          partner,   newsletter,   email
          partner,   paid_social,  social
          partner,   Social Media, social
          partner,   paid-search,  search
          partner,   QR,           qr
          facebook,  email,        email
          partner,   organic,      search
          instagram, organic,      social
          google,    cpc,          search
          facebook,  cpc,          social
          partner,   cpc,          other
          '',        banner,       other
          """)
  void theMediumDecidesTheChannelIfItNamesOne(String source, String medium, String channel) {
    assertThat(Dimension.CHANNEL.of(tagged(source, medium).build())).isEqualTo(channel);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          google,    CPC,          paid-search
          bing,      ppc_brand,    paid-search
          partner,   PaidSearch,   paid-search
          facebook,  cpc,          paid-social
          partner,   paid_social,  paid-social
          partner,   social-paid,  paid-social
          instagram, story ad,     paid-social
          instagram, unpaid,       social
          instagram, non-paid,     social
          google,    downloads,    search
          google,    '',           search
          partner,   cpc,          other
          google,    display,      paid-search
          facebook,  Banner,       paid-social
          youtube,   bio_banner,   social
          youtube,   video,        social
          adwords,   '',           paid-search
          GoogleAds, '',           paid-search
          bingads,   '',           paid-search
          meta_ads,  '',           paid-social
          fb-paid,   social,       paid-social
          non-paid,  social,       social
          paid_fans, social,       social
          ad-astra,  social,       social
          instagram, shop_display, social
          threads,   '',           social
          leads,     social,       social
          sea-life,  social,       social
          ad.nl,     social,       social
          """)
  void theChannelGroupSeparatesAds(String source, String medium, String group) {
    assertThat(Dimension.CHANNEL_GROUP.of(tagged(source, medium).build())).isEqualTo(group);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '',      googleadservices.com,        paid-search
          google,  syndicatedsearch.goog,       paid-search
          youtube, googleads.g.doubleclick.net, paid-social
          fb_ads,  l.facebook.com,              paid-social
          '',      ads.tiktok.com,              social
          google,  notdoubleclick.net,          search
          """)
  void aReferrerIsPaidIfItServesAds(String source, String referrer, String group) {
    Click click = tagged(source, "").referrer(referrer).build();
    assertThat(Dimension.CHANNEL_GROUP.of(click)).isEqualTo(group);
  }

  @Test
  void theUtmSourceTakesPrecedenceOverTheReferrer() {
    assertAttribution(tagged("newsletter", "").referrer("t.co"), "Newsletter", "email");
    assertAttribution(tagged("partner", "").referrer("t.co"), "partner", "social");
  }

  @Test
  void aScanIsInTheQrChannelWhateverItsSource() {
    assertAttribution(click().isQr(true), "QR code", "qr");
    assertAttribution(tagged("poster", "email").isQr(true), "poster", "qr");
  }

  @ParameterizedTest
  @CsvSource({
    "instagram, Instagram, social",
    "x, X, social",
    "wechat, WeChat, social",
    "messenger, Messenger, social",
    "kakaotalk, KakaoTalk, social",
    "brave, '', direct",
    "duckduckgo, '', direct",
    "google, '', direct",
    "webview, '', direct"
  })
  void aSocialAppIsTheSourceButABrowserIsNot(String browser, String source, String channel) {
    assertAttribution(click().browser(browser), source, channel);
  }

  @Test
  void anAppIsTheSourceOnlyIfNothingElseNamesOne() {
    assertAttribution(tagged("partner", "").browser("line"), "partner", "other");
    assertAttribution(click().referrer("a.example").browser("line"), "a.example", "other");
    assertAttribution(click().isQr(true).browser("line"), "QR code", "qr");
    assertAttribution(tagged("", "email").browser("line"), "LINE", "email");
    assertAttribution(tagged("", "cpc").browser("line"), "LINE", "social");
  }

  @Test
  void aClickIsDirectOnlyIfItsDetailsWereRecorded() {
    assertAttribution(click(), "", "direct");
    assertAttribution(Click.at(1, Instant.EPOCH), "", "");
  }

  private static ClickBuilder click() {
    return Click.at(1, Instant.EPOCH).browser("firefox");
  }

  private static ClickBuilder tagged(String source, String medium) {
    return click().campaign(new Campaign(source, medium, ""));
  }

  private static void assertAttribution(ClickBuilder click, String source, String channel) {
    assertThat(Dimension.SOURCE.of(click.build())).isEqualTo(source);
    assertThat(Dimension.CHANNEL.of(click.build())).isEqualTo(channel);
    assertThat(Attribution.normalizeSource(source)).as("as a filter").isEqualTo(source);
  }
}
