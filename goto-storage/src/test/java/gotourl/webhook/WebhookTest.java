package gotourl.webhook;

import static gotourl.webhook.WebhookBench.settings;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.DocumentStore;
import gotourl.link.TagName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a webhook's settings, its stored form and its signatures. */
class WebhookTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final SigningSecret SECRET =
      SigningSecret.parse("whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYX").orElseThrow();
  private static final byte[] BODY = "{\"a\":\"ü\"}".getBytes(UTF_8);

  private static Webhook webhook(WebhookSettings settings) {
    return new Webhook("0123456789ab", settings, SECRET, Optional.empty(), "here", false, NOW);
  }

  @Test
  void theSignatureCoversTheIdTheTimestampAndTheBody() {
    // The expected value was computed with Python's hmac module.
    assertThat(webhook(settings("/")).headers("evt_1", BODY, NOW))
        .containsEntry("webhook-timestamp", "1769860800")
        .containsEntry("webhook-signature", "v1,ZTV/0rIf7KrKuyPL4i62LT/vFZA6AjRA0C6L2KBf5Hw=");
  }

  @Test
  void aReplacedSecretAlsoSignsForADay() {
    Webhook before = webhook(settings("/"));
    Webhook after = before.withNewSecret(SigningSecret.random(new Random(1)), NOW);
    Instant later = NOW.plus(Duration.ofDays(1));
    assertThat(signatures(after, later.minusSeconds(1)))
        .hasSize(2)
        .containsAll(signatures(before, later.minusSeconds(1)));
    assertThat(signatures(after, later))
        .hasSize(1)
        .doesNotContainAnyElementsOf(signatures(before, later));
  }

  private static List<String> signatures(Webhook webhook, Instant time) {
    return List.of(
        String.valueOf(webhook.headers("evt_1", BODY, time).get("webhook-signature"))
            .split(" ", -1));
  }

  @Test
  void theLargestWebhookFitsIntoADocument() {
    IntFunction<String> quotes = length -> "\"".repeat(length);
    WebhookSettings settings =
        new WebhookSettings(
            "http://a.example/" + quotes.apply(WebhookSettings.MAX_URL_LENGTH - 17),
            quotes.apply(WebhookSettings.MAX_DESCRIPTION_LENGTH - 1) + "😀",
            Set.copyOf(WebhookEventType.SUBSCRIBABLE),
            IntStream.range(0, WebhookSettings.MAX_FILTER_VALUES)
                .mapToObj(i -> i + "a".repeat(252))
                .collect(Collectors.toSet()),
            IntStream.range(0, WebhookSettings.MAX_FILTER_VALUES)
                .mapToObj(i -> TagName.ofStored(i + quotes.apply(TagName.MAX_CHARS - 1)))
                .collect(Collectors.toSet()),
            true);
    Webhook webhook =
        webhook(settings).withNewSecret(SigningSecret.random(new Random(1)), NOW).asGone();

    assertThat(DocumentStore.isValid(webhook.documentName(), webhook.body())).isTrue();
    assertThat(Webhook.parse(webhook.documentName(), webhook.body())).hasValue(webhook);

    WebhookSettings withHeader =
        settings.withDelivery(WebhookFormat.DISCORD, new SecretHeader("a", "b"));
    assertThat(withHeader.faults()).isEmpty();
    assertThat(
            DocumentStore.isValid(
                webhook.documentName(),
                webhook.withSettings(withHeader).withInstallation("i".repeat(100)).body()))
        .isTrue();
    assertThat(
            settings
                .withDelivery(WebhookFormat.JSON, new SecretHeader("a", "b".repeat(20)))
                .faults())
        .hasSize(1);
  }

  @Test
  void aFormatAndAHeaderAreStored() {
    for (WebhookSettings settings :
        List.of(
            settings("/").withDelivery(WebhookFormat.TEAMS, SecretHeader.NONE),
            settings("/").withDelivery(WebhookFormat.JSON, new SecretHeader("X-Key", "hush")))) {
      Webhook webhook = webhook(settings);
      assertThat(Webhook.parse(webhook.documentName(), webhook.body())).hasValue(webhook);
    }
  }

  @Test
  void anEchoedHeaderIsRedactedEvenIfTheResponseIsCutOff() {
    SecretHeader header = new SecretHeader("Authorization", "Basic dXNlcjpwYXNz");
    assertThat(header.redact("Basic dXNlcjpwYXNz, dXNlcj"))
        .isEqualTo("Basic [redacted], [redacted]");
    assertThat(header.toString()).doesNotContain("dXNl");
  }

  @Test
  void theFullDescriptionAndTheSenderThatAReleaseHasStoredAreRead() {
    String description = "a" + "😀".repeat(WebhookSettings.MAX_DESCRIPTION_LENGTH - 1);
    String stored =
        """
        {"url":"http://a.example/","description":"%s","fullDescription":"%s",\
        "events":["link.created"],"domains":[],"tags":[],"enabled":true,"format":"teams",\
        "gone":false,"secret":"%s","installation":"","sender":"here",\
        "createdAt":"2026-01-31T12:00:00.000Z"}\
        """
            .formatted("a" + "😀".repeat(99), description, SECRET.reveal());

    Webhook webhook = Webhook.parse("webhook/0123456789ab", stored).orElseThrow();

    assertThat(webhook.settings().description()).isEqualTo(description);
    assertThat(webhook.installation()).isEqualTo("here");
    assertThat(Webhook.parse(webhook.documentName(), webhook.body())).hasValue(webhook);
  }

  @Test
  void onlyWebUrlsWithoutCredentialsAreValid() {
    for (String url :
        List.of(
            "",
            "receiver.example",
            "ftp://a.example/",
            "http:a.example",
            "https://",
            "https://me:secret@a.example/",
            "https://a.example/\nx")) {
      assertThat(
              new WebhookSettings(url, "", WebhookEventType.DEFAULTS, Set.of(), Set.of(), true)
                  .faults())
          .as(url)
          .extracting(WebhookSettings.Fault::field)
          .containsExactly("url");
    }
    assertThat(settings("/a@b?c=@d").faults()).isEmpty();
  }

  @Test
  void invalidDocumentsAndSecretsAreRejected() {
    String body = webhook(settings("/")).body();
    for (String other :
        List.of(
            "",
            "[]",
            "{",
            body.replace("whsec_", ""),
            body.replace("https:", "file:"),
            body.replace("2026", "x"))) {
      assertThat(Webhook.isWellFormed("webhook/0123456789ab", other)).as(other).isFalse();
    }
    assertThat(Webhook.isWellFormed("webhook/../../secret", body)).isFalse();
    assertThat(SigningSecret.parse("whsec_c2hvcnQ=")).isEmpty();
    assertThat(SigningSecret.parse("whsec_" + "!".repeat(40))).isEmpty();
  }

  @Test
  void toStringShowsNeitherTheSecretNorThePath() {
    assertThat(webhook(settings("/token")).toString()).doesNotContain("AAECAw", "token");
  }
}
