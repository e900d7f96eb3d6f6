package gotourl.transfer.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.ImportOrigin;
import gotourl.support.FakeApi;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeKutt;
import gotourl.support.FakeKutt.Kind;
import gotourl.support.FakeKutt.Link;
import gotourl.support.Seed;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.StatedFields;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KuttSourceTest {

  private static final String KEY = "kutt-key-of-forty-characters-0123456789";

  private final Random random = new Random(Seed.next("KuttSourceTest"));
  private final FakeKutt kutt = FakeKutt.start(Kind.ADMINISTRATOR, KEY);
  private final List<Duration> pauses = new ArrayList<>();

  @AfterEach
  void stop() {
    kutt.close();
  }

  @Test
  void anyNumberOfLinksIsReadOldestFirst() throws IOException {
    for (int count : new int[] {0, 1, 45, 46, 49, 50, 51, 95, 96, 100, 321}) {
      try (FakeKutt server = FakeKutt.start(Kind.ADMINISTRATOR, KEY)) {
        server.addAll(links(count));

        List<Row> rows = rows(server);

        assertThat(Rows.codes(rows)).containsExactlyElementsOf(codes(count));
        assertThat(Rows.unreadable(rows)).isEmpty();
      }
    }
  }

  @Test
  void aBarePercentSignIsEscapedAsKuttSendsIt() throws IOException {
    kutt.addAll(List.of(FakeKutt.Link.of("a", "https://t.example/5%-off%20now")));

    assertThat(Rows.links(rows(kutt)).getFirst().target())
        .isEqualTo("https://t.example/5%25-off%20now");
  }

  @Test
  void aNonAdminGetsTheirOwnLinksAndDomains() throws IOException {
    try (FakeKutt server = FakeKutt.start(Kind.USER, KEY)) {
      server.addAll(links(120));
      server.domain("s.example", "\"https://s.example/home\"");
      server.domain("t.example", "\"kutt.test\"");

      List<Row> rows = rows(server);

      assertThat(Rows.codes(rows)).containsExactlyElementsOf(codes(120));
      assertThat(Rows.domains(rows))
          .containsExactly(
              new SourceDomain(
                  "s.example",
                  false,
                  "https://s.example/home",
                  "https://s.example/home",
                  "",
                  false),
              new SourceDomain("t.example", false, "", "", "", false));
    }
  }

  @Test
  void aLinkIsImportedWithItsKuttFields() throws IOException {
    kutt.add(
        Link.of("abc", "https://example.org/?a=\"b\"")
            .with("description", "\"for the fair\"")
            .with("expire_in", "\"2031-05-06T07:08:09.123Z\"")
            .with("visit_count", "\"12,345\"")
            .with("banned", "1")
            .with("domain", "\"kutt.test\"")
            .with("domain_id", "null"));

    assertThat(Rows.links(rows()))
        .map(link -> link.withStated(StatedFields.NONE))
        .containsExactly(
            SourceLink.of("abc", "https://example.org/?a=\"b\"")
                .withNote("for the fair")
                .withSettings(settings ->
                    settings
                        .withEnabled(false)
                        .withValidUntil(Optional.of(Instant.parse("2031-05-06T07:08:09.123Z"))))
                .withVisits(12_345)
                .withOrigin(_ -> ImportOrigin.at(Instant.parse("2024-11-20T10:12:13.456Z"))));
  }

  @Test
  void timesWithoutAZoneAreUtc() throws IOException {
    kutt.add(Link.of("abc", "https://example.org").with("expire_in", "\"2031-05-06 07:08:09\""));

    assertThat(Rows.links(rows()).getFirst().settings().validUntil())
        .hasValue(Instant.parse("2031-05-06T07:08:09Z"));
  }

  @Test
  void aPasswordProtectedLinkIsNotImportedUnprotected() throws IOException {
    kutt.add(Link.of("flag", "https://example.org").with("password", "true"));
    kutt.add(Link.of("hash", "https://example.org").with("password", "\"$2b$12$abc\""));
    kutt.add(Link.of("none", "https://example.org").with("password", "null"));

    List<Row> rows = rows();

    assertThat(Rows.codes(rows)).containsExactly("none");
    assertThat(Rows.unreadable(rows))
        .containsExactly(
            "link 1: code \"flag\": the link has a password, which cannot be imported from Kutt; recreate the link manually",
            "link 2: code \"hash\": the link has a password, which cannot be imported from Kutt; recreate the link manually");
  }

  @Test
  void aDomainComesBeforeTheFirstOfItsLinks() throws IOException {
    kutt.domain("s.example", "null");
    kutt.add(Link.of("same", "https://one.example"));
    kutt.add(onDomain("same", "https://two.example", "s.example"));
    kutt.add(onDomain("same", "https://three.example", "other.example"));
    kutt.add(onDomain("more", "https://four.example", "other.example"));

    assertThat(rows())
        .extracting(row ->
            row instanceof Row.Read read
                ? read.link().domain() + "/" + read.link().code()
                : row.toString().replaceAll(".*name=([^,]*),.*", "$1"))
        .containsExactly(
            "s.example",
            "/same",
            "s.example/same",
            "other.example",
            "other.example/same",
            "other.example/more");
  }

  @Test
  void readsManyDomains() throws IOException {
    for (int i = 0; i < 130; i++) {
      kutt.domain("d" + i + ".example", "null");
    }

    assertThat(Rows.domains(rows())).hasSize(130).doesNotHaveDuplicates();
  }

  @Test
  void unusualLinksAreReadUnchangedAndInvalidValuesAreReported() throws IOException {
    List<String> codes = List.of("a/b", "🦊", "api", "\"", "\ud83e", "", "ü".repeat(128));
    for (String code : codes) {
      kutt.add(Link.of(code, "ftp://" + code));
    }
    kutt.add(Link.of("date", "https://example.org").with("expire_in", "\"soon\""));
    kutt.add(Link.of("number", "https://example.org").with("visit_count", "-1"));

    List<Row> rows = rows();

    // A link with an invalid expiry date is refused, because the date restricts access to the link.
    // A link with an invalid visit count is still read, and the count is reported.
    assertThat(Rows.codes(rows))
        .startsWith(codes.toArray(String[]::new))
        .endsWith("number")
        .hasSize(codes.size() + 1);
    assertThat(Rows.unreadable(rows))
        .containsExactly(
            "link 8: code \"date\": \"soon\" is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z)");
    assertThat(rows.toString()).contains("visit_count is not a valid count");
  }

  @Test
  void transientFailuresDoNotChangeTheResult() throws IOException {
    kutt.addAll(links(700));
    kutt.domain("s.example", "null");
    List<Row> undisturbed = rows();
    kutt.fail(request ->
        request % 4 == 0 ? Fault.NONE : FakeApi.BRIEF.get(random.nextInt(FakeApi.BRIEF.size())));

    List<Row> disturbed = rows();

    assertThat(disturbed).isEqualTo(undisturbed);
    assertThat(pauses).isNotEmpty();
  }

  @Test
  void concurrentAddsAndDeletesDoNotSkipOtherLinks() throws IOException {
    List<Link> leaving = new ArrayList<>();
    for (Link link : links(800)) {
      if (random.nextInt(4) == 0) {
        Link other = Link.of("leaving" + leaving.size(), "https://example.org");
        leaving.add(other);
        kutt.add(other);
      }
      kutt.add(link);
    }
    kutt.before(request -> {
      for (int i = random.nextInt(9); i > 0 && !leaving.isEmpty(); i--) {
        kutt.remove(leaving.remove(random.nextInt(leaving.size())));
      }
      if (request < 40) {
        for (int i = random.nextInt(60); i > 0; i--) {
          kutt.add(Link.of("new" + random.nextLong(), "https://example.org"));
        }
      }
    });

    List<String> codes = Rows.codes(rows());

    assertThat(codes).doesNotHaveDuplicates();
    assertThat(codes.stream().filter(code -> code.startsWith("c")))
        .containsExactlyElementsOf(codes(800));
  }

  @Test
  void failsIfLinksAreDeletedFasterThanTheyAreRead() {
    kutt.addAll(links(300));
    kutt.before(request -> {
      if (request == 4) {
        kutt.links().subList(0, 100).forEach(kutt::remove);
      }
    });

    assertThatThrownBy(this::rows)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(
            "links are being created and deleted faster than they can be read; run the import again");
  }

  @Test
  void anUnknownApiKeyFailsImmediately() throws IOException {
    try (RemoteSource source =
        RemoteSource.kutt(kutt.base(), "another", Optional.empty(), pauses::add)) {
      assertThatThrownBy(source::next)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("rejected the API key (401)");
    }
    assertThat(pauses).isEmpty();
  }

  private List<Row> rows() throws IOException {
    return rows(kutt);
  }

  private List<Row> rows(FakeKutt server) throws IOException {
    try (RemoteSource source =
        RemoteSource.kutt(server.base(), KEY, Optional.empty(), pauses::add)) {
      return Rows.of(source);
    }
  }

  private static Link onDomain(String code, String target, String domain) {
    return Link.of(code, target).with("domain", "\"" + domain + "\"").with("domain_id", "7");
  }

  private static List<Link> links(int count) {
    return codes(count).stream().map(code -> Link.of(code, "https://example.org/" + code)).toList();
  }

  private static List<String> codes(int count) {
    return IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
  }
}
