package gotourl.transfer.remote;

import static gotourl.transfer.remote.ShlinkFixture.BEGINNING;
import static gotourl.transfer.remote.ShlinkFixture.later;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.ImportOrigin;
import gotourl.support.FakeShlink.Link;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.StatedFields;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShlinkSourceTest {

  private final ShlinkFixture reading = new ShlinkFixture("ShlinkSourceTest");

  @AfterEach
  void stop() {
    reading.close();
  }

  @Test
  void aLinkIsImportedWithItsShlinkFields() throws IOException {
    reading.shlink.add(
        Link.of(
                "12C18",
                "https://store.steampowered.com",
                OffsetDateTime.parse("2016-08-21T20:34:16+02:00"))
            .with("tags", "[\"games\",\"tech\"]")
            .with(
                "meta",
                "{\"validSince\":\"2017-01-21T00:00:00+02:00\",\"validUntil\":\"2031-12-31T18:29:59-05:30\",\"maxVisits\":500}")
            .with("title", "\"Welcome to \\\"Steam\\\"\"")
            .with("crawlable", "true")
            .with("forwardQuery", "false")
            .with("visitsSummary", "{\"total\":328,\"nonBots\":300,\"bots\":28}")
            .at("example.com"));

    assertThat(Rows.links(reading.rows()))
        .map(link -> link.withStated(StatedFields.NONE))
        .containsExactly(
            SourceLink.of("12C18", "https://store.steampowered.com")
                .withDomain("example.com")
                .withTitle("Welcome to \"Steam\"")
                .withTags(List.of("games", "tech"))
                .withSettings(settings ->
                    settings
                        .withValidSince(Optional.of(Instant.parse("2017-01-20T22:00:00Z")))
                        .withValidUntil(Optional.of(Instant.parse("2031-12-31T23:59:59Z")))
                        .withMaxVisits(500)
                        .withCrawlable(true))
                .withVisits(328)
                .withOrigin(
                    _ -> ImportOrigin.at(Instant.parse("2016-08-21T18:34:16Z")).withVisits(328)));
  }

  @Test
  void queryForwardingIsOnByDefaultAsInShlink() throws IOException {
    reading.shlink.add(Link.of("a", "https://example.org", BEGINNING));

    assertThat(Rows.links(reading.rows()))
        .map(link -> link.withStated(StatedFields.NONE))
        .containsExactly(
            SourceLink.of("a", "https://example.org")
                .withSettings(settings -> settings.withForwardsQuery(true))
                .withOrigin(_ -> ImportOrigin.at(BEGINNING.toInstant())));
  }

  @Test
  void usedVisitsAreCappedAtTheVisitLimit() throws IOException {
    reading.shlink.add(
        Link.of("a", "https://example.org", BEGINNING)
            .with("meta", "{\"maxVisits\":3}")
            .with("visitsSummary", "{\"total\":12}"));

    SourceLink link = Rows.links(reading.rows()).getFirst();

    assertThat(link.visits()).isEqualTo(12);
    assertThat(link.origin().visits()).isEqualTo(3);
  }

  @Test
  void olderVersionsProvideVisitCountsButNoRules() throws IOException {
    reading.shlink.add(
        Link.of("a", "https://example.org", BEGINNING)
            .without("visitsSummary")
            .without("hasRedirectRules")
            .without("forwardQuery")
            .with("visitsCount", "25"));

    SourceLink link = Rows.links(reading.rows()).getFirst();

    assertThat(link.visits()).isEqualTo(25);
    assertThat(link.settings().forwardsQuery()).isTrue();
    assertThat(reading.shlink.asked()).noneMatch(path -> path.contains("redirect-rules"));
  }

  @Test
  void unusualLinksAreReadUnchanged() throws IOException {
    String longCode = "ü".repeat(128);
    List<String> codes =
        List.of("a/b/c", "🦊", "add", "-", "\"quoted\"", "tab\there", "\ud800", "", longCode, "x");
    for (String code : codes) {
      reading.shlink.add(
          Link.of(
              code, "javascript:alert(\"" + code + "\")", later(reading.shlink.links().size())));
    }
    reading.shlink.add(Link.of("x", "", later(20)).at("other.example"));

    List<Row> rows = reading.rows();

    assertThat(Rows.unreadable(rows)).isEmpty();
    assertThat(Rows.codes(rows)).containsExactlyElementsOf(append(codes, "x"));
    assertThat(Rows.links(rows).getLast().target()).isEmpty();
  }

  @Test
  void anUnreadableLinkIsReportedAndTheOthersAreRead() throws IOException {
    reading.shlink.add(
        Link.of("a", "https://example.org", later(1))
            .with("meta", "{\"validUntil\":\"2024-02-30T00:00:00+00:00\"}"));
    reading.shlink.add(
        Link.of("b", "https://example.org", later(2))
            .with("meta", "{\"validSince\":\"02/03/2024\"}"));
    reading.shlink.add(
        Link.of("c", "https://example.org", later(3))
            .with("meta", "{\"validSince\":\"0001-01-01T00:00:00Z\"}"));
    reading.shlink.add(
        Link.of("d", "https://example.org", later(4)).with("meta", "{\"maxVisits\":0}"));
    reading.shlink.add(
        Link.of("e", "https://example.org", later(5)).with("meta", "{\"maxVisits\":3000000000}"));
    reading.shlink.add(Link.of("f", "https://example.org", later(6)).with("longUrl", "7"));
    reading.shlink.add(Link.of("g", "https://example.org", later(7)).with("tags", "[1]"));
    reading.shlink.add(Link.of("h", "https://example.org", later(8)));

    List<Row> rows = reading.rows();

    assertThat(Rows.codes(rows)).containsExactly("g", "h");
    assertThat(Rows.unreadable(rows))
        .containsExactly(
            "link 1: code \"a\": \"2024-02-30T00:00:00+00:00\" is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z)",
            "link 2: code \"b\": \"02/03/2024\" is ambiguous, because the order of day and month is unknown; use the"
                + " format YYYY-MM-DD",
            "link 3: code \"c\": \"0001-01-01T00:00:00Z\" is not between 1970 and 9999",
            "link 4: code \"d\": a visit limit of 0 is not supported",
            "link 5: code \"e\": a visit limit of 3000000000 is not supported",
            "link 6: code \"f\": longUrl is not a string");
  }

  @Test
  void aLinkThatIsRefusedForItsVisitLimitIsStillDescribed() throws IOException {
    reading.shlink.add(
        Link.of("never", "https://example.org", later(1)).with("meta", "{\"maxVisits\":0}"));
    reading.shlink.add(
        Link.of("huge", "https://example.org", later(2))
            .with("meta", "{\"maxVisits\":3000000000}"));

    List<String> described = new ArrayList<>();
    for (Row row : reading.rows()) {
      if (row instanceof Row.Unreadable refused) {
        SourceLink link = refused.link().orElseThrow();
        described.add(
            link.code() + " " + link.settings().enabled() + " " + link.settings().maxVisits());
      }
    }

    assertThat(described).containsExactly("never false 0", "huge true " + Integer.MAX_VALUE);
  }

  @Test
  void supportsAShlinkUnderABasePath() throws IOException {
    try (ShlinkFixture behind = new ShlinkFixture("ShlinkSourceTest", "/short/links")) {
      behind.shlink.add(Link.of("a", "https://example.org", BEGINNING));

      assertThat(Rows.codes(behind.rows())).containsExactly("a");
      assertThat(behind.shlink.asked()).allMatch(path -> path.startsWith("/short/links/rest/v3/"));
    }
  }

  @Test
  void anUnknownApiKeyFailsImmediatelyAndIsNotShown() {
    assertThatThrownBy(() -> reading.rows("another-key"))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "Shlink at "
                + reading.shlink.base()
                + " rejected the API key (401); use a key that can read all links");
    assertThat(reading.pauses).isEmpty();
    assertThat(reading.shlink.asked()).hasSize(1);
  }

  private static List<String> append(List<String> list, String more) {
    List<String> longer = new ArrayList<>(list);
    longer.add(more);
    return longer;
  }
}
