package gotourl.webhook;

import static gotourl.webhook.WebhookFormat.DISCORD;
import static gotourl.webhook.WebhookFormat.SLACK;
import static gotourl.webhook.WebhookFormat.TEAMS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the text of chat messages, and their payload for each service. */
class ChatMessageTest {
  private static WebhookEvent event(WebhookEventType type, long subject, Map<String, ?> data) {
    return WebhookEvent.of(type, "" + subject, Instant.EPOCH, subject, List.of(), data);
  }

  private static Map<String, String> link(String code, String title) {
    return Map.of(
        "shortUrl", "https://go.example/" + code, "longUrl", "https://a.example/", "title", title);
  }

  private static WebhookEvent update(int number) {
    return event(
        WebhookEventType.LINK_UPDATED,
        number,
        Map.of("link", link("k" + number, ""), "previous", Map.of("longUrl", "")));
  }

  private static String sent(WebhookFormat format, String text) {
    return ChatServices.text(format, ChatPayloads.body(format, text)).orElseThrow();
  }

  @Test
  void eachTypeHasAMessage() {
    Map<String, String> link = link("a", "First\nline\u202E");
    Map<String, ?> clicks =
        Map.of("clicks", List.of(Map.of("shortUrl", "https://go.example/a", "count", 600)));
    ChatSummary summary =
        new ChatSummary(event(WebhookEventType.LINK_CREATED, 1, Map.of("link", link)));
    summary.add(
        event(WebhookEventType.LINK_DELETED, 2, Map.of("link", link("b", ""), "permanent", false)));
    summary.add(
        event(
            WebhookEventType.LINK_BROKEN,
            3,
            Map.of("link", link("c", ""), "broken", Map.of("status", 404))));
    summary.add(event(WebhookEventType.LINK_CLICKED, -1, clicks));
    summary.add(event(WebhookEventType.LINK_CLICKED, -1, clicks));
    summary.add(
        event(
            WebhookEventType.IMPORT_FINISHED,
            -1,
            Map.of(
                "import",
                Map.of(
                    "job",
                    7,
                    "kind",
                    "import",
                    "state",
                    "done",
                    "rows",
                    Map.of("taken", 1_500, "new", 0)))));
    summary.add(event(WebhookEventType.TEST, -1, Map.of("webhook", "0123")));
    assertThat(summary.toMessage().text())
        .isEqualTo(
            """
            A link was created
            • https://go.example/a → https://a.example/ · First line\s
            A link was deleted
            • https://go.example/b → https://a.example/ · in the trash
            A link is broken
            • https://go.example/c → https://a.example/ · status 404
            1,200 new clicks
            • https://go.example/a · 1,200 clicks
            A job has ended
            • import 7: done · 1,500 skipped
            This is a test message from Goto
            • Webhook 0123 works.\
            """);
  }

  @Test
  void aGroupHasItsCountAndTheFirstLinks() {
    ChatSummary summary = new ChatSummary(update(0));
    for (int i = 0; i < 2_000; i++) {
      summary.add(update(i));
    }
    assertThat(summary.toMessage().text().lines())
        .hasSize(7)
        .startsWith(
            "2,000 links were updated",
            "• https://go.example/k0 → https://a.example/ · changed: destination")
        .endsWith("… and 1,995 more");
  }

  @Test
  void slackGetsNoMentionsMarkupOrPreviews() {
    assertThat(ChatPayloads.body(SLACK, "<!here> @channel <https://a.example|b> &lt;"))
        .isEqualTo(
            "{\"mrkdwn\":false,\"text\":\"&lt;!here&gt; @\u200Bchannel &lt;https://a.example|b&gt; &amp;lt;\","
                + "\"unfurl_links\":false,\"unfurl_media\":false}");
  }

  @Test
  void discordGetsNoMentionsMarkupOrPreviews() {
    assertThat(ChatPayloads.body(DISCORD, "a"))
        .isEqualTo("{\"allowed_mentions\":{\"parse\":[]},\"content\":\"a\",\"flags\":4}");
    assertThat(
            sent(
                DISCORD,
                "@everyone <@1> **a** \\[b](https://a.example) https://a.example/_c_ https://a.example/>*"))
        .isEqualTo(
            "\\@everyone \\<\\@1\\> \\*\\*a\\*\\* \\\\\\[b\\](https\\://a.example) <https://a.example/_c_> https\\://a.example/\\>\\*");
  }

  @Test
  void teamsGetsNoMentionsOrDateFunctions() {
    assertThat(sent(TEAMS, "<at>All</at> {{DATE(2026-01-31T12:00:00Z)}}"))
        .doesNotContain("<at>", "{{")
        .contains("All", "DATE");
  }

  @ParameterizedTest
  @EnumSource(names = {"SLACK", "DISCORD", "TEAMS"})
  void longLinesAreShortenedBetweenEscapesAndCharacters(WebhookFormat format) {
    for (String unit : List.of("&", "*", "\\", "😀", "<😀", "\"")) {
      assertThat(sent(format, ("a" + unit.repeat(3_000) + "\n").repeat(12)).lines())
          .hasSize(12)
          .allMatch(line -> line.endsWith("…"))
          .noneMatch(line -> format == SLACK && line.matches(".*&[a-z]*…"))
          .noneMatch(line -> format == DISCORD && line.replace("\\\\", "").endsWith("\\…"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SLACK", "DISCORD", "TEAMS"})
  void theServicesRejectGotosOwnFormat(WebhookFormat format) {
    assertThat(ChatServices.text(format, update(1).body())).isEmpty();
  }
}
