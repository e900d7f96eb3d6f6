package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PreviewBotsTest {

  /**
   * Preview bots use no visit of a limited link. Other bots and tools get the redirect and use one.
   */
  @Test
  void previewBotsDifferFromOtherBotsToolsAndBrowsers() {
    for (String userAgent :
        new String[] {
          "facebookexternalhit/1.1 (+http://www.facebook.com/externalhit_uatext.php)",
          "Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)",
          "Twitterbot/1.0",
          "WhatsApp/2.24.1 A",
          "TelegramBot (like TwitterBot)",
          "Mozilla/5.0 (compatible; Discordbot/2.0; +https://discordapp.com)",
          "LinkedInBot/1.0 (compatible; Mozilla/5.0; +http://www.linkedin.com)",
          "Mozilla/5.0 AppleWebKit/537.36 (KHTML, like Gecko; compatible; Bluesky Cardyb/1.1;"
              + " +mailto:support@bsky.app) Chrome/W.X.Y.Z Safari/537.36",
          "Mastodon/4.5.0 (http.rb/5.3.1; +https://mastodon.example/) Bot",
          "Mozilla/5.0 (Windows NT 6.1; WOW64) SkypeUriPreview Preview/0.5"
        }) {
      assertThat(Visitor.isPreviewBot(userAgent)).as(userAgent).isTrue();
    }
    for (String userAgent :
        new String[] {
          "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
          "x".repeat(10_000) + "facebookexternalhit/1.1",
          "curl/8.17.0",
          "Wget/1.25.0",
          "python-requests/2.32.5",
          "Python-urllib/3.13",
          "okhttp/5.3.0",
          "Go-http-client/2.0",
          "Java-http-client/25",
          "HTTPie/3.2.4",
          "Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)",
          "Mozilla/5.0 (compatible; UptimeRobot/2.0; http://www.uptimerobot.com/)"
        }) {
      assertThat(Visitor.isPreviewBot(userAgent)).as(userAgent).isFalse();
    }
  }
}
