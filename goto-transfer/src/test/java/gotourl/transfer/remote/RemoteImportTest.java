package gotourl.transfer.remote;

import static gotourl.transfer.remote.ShlinkFixture.later;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeKutt;
import gotourl.support.FakeShlink;
import gotourl.support.Listings;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests importing links from a running Shlink or Kutt server into a store. */
@Tag("slow")
class RemoteImportTest {

  private static final BaseUrl BASE = BaseUrl.parse("goto.example");

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(new BaseUrl("http", "localhost:3000"), Set.of()));

  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));

  private final ShlinkFixture reading = new ShlinkFixture("RemoteImportTest");
  private final List<String> refusals = new ArrayList<>();
  private final List<Duration> pauses = new ArrayList<>();

  @AfterEach
  void stop() {
    reading.close();
  }

  @Test
  void anInterruptedImportIsResumedByImportingAgain() throws IOException {
    fill(reading.shlink);
    MemoryStore undisturbed = new MemoryStore(false, CLOCK);
    Report all = runImport(undisturbed);
    MemoryStore store = new MemoryStore(false, CLOCK);
    int asked = reading.shlink.asked().size();
    reading.shlink.fail(request -> request >= asked + 3 ? Fault.CUT : Fault.NONE);

    assertThatThrownBy(() -> runImport(store))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(
            "import again when the server has recovered (links already imported are kept)");
    int some = Listings.newest(store).size();
    reading.shlink.fail(_ -> Fault.NONE);
    Report rest = runImport(store);

    assertThat(all.added()).isEqualTo(700);
    assertThat(some).isBetween(1, 699);
    assertThat(rest.same()).isEqualTo(some);
    assertThat(rest.added()).isEqualTo(700 - some);
    assertThat(Listings.newest(store)).isEqualTo(Listings.newest(undisturbed));
    assertThat(store.domains().current().named("other.example")).isPresent();
    assertThat(refusals).isEmpty();
  }

  @Test
  void linkNumbersFollowTheCreationOrderInTheSource() throws IOException {
    fill(reading.shlink);
    MemoryStore store = new MemoryStore(false, CLOCK);

    runImport(store);

    List<Link> oldestFirst = Listings.newest(store).reversed();
    assertThat(oldestFirst).extracting(Link::created).isSorted();
    assertThat(oldestFirst.getFirst().created()).isEqualTo(later(0).toInstant());
  }

  @Test
  void unsupportedLinksAreRefusedAndReportedByCode() throws IOException {
    FakeShlink shlink = reading.shlink;
    shlink.add(FakeShlink.Link.of("ok", "https://example.org", later(1)));
    shlink.add(FakeShlink.Link.of("-/x", "https://example.org", later(2)));
    shlink.add(FakeShlink.Link.of("app", "myapp://open", later(3)));
    shlink.add(
        FakeShlink.Link.of("rules", "https://example.org", later(4))
            .with("hasRedirectRules", "true"));
    shlink.rules(
        "rules",
        "[{\"longUrl\":\"https://one.example\",\"priority\":1,\"conditions\":["
            + "{\"type\":\"device\",\"matchKey\":null,\"matchValue\":\"toaster\"}]}]");

    Report report = runImport(new MemoryStore(false, CLOCK));

    assertThat(report.added()).isEqualTo(1);
    assertThat(refusals)
        .hasSize(3)
        .satisfies(lines -> assertThat(lines.get(0)).startsWith("link 2: code \"-/x\": "))
        .satisfies(lines ->
            assertThat(lines.get(1))
                .startsWith("link 3: code \"app\" with target \"myapp://open\": "))
        .satisfies(lines -> assertThat(lines.get(2)).contains("code \"rules\": ", "toaster"));
  }

  @Test
  void importsKuttWithAllItsDomains() throws IOException {
    MemoryStore store = new MemoryStore(false, CLOCK);
    try (FakeKutt kutt = FakeKutt.start(FakeKutt.Kind.ADMINISTRATOR, "key")) {
      kutt.domain("s.example", "\"https://s.example/home\"");
      for (int i = 0; i < 130; i++) {
        kutt.add(
            FakeKutt.Link.of("c" + i, "https://example.org/" + i)
                .with("domain", i % 2 == 0 ? "\"s.example\"" : "null")
                .with("domain_id", i % 2 == 0 ? "7" : "null"));
      }
      try (RemoteSource source =
          RemoteSource.kutt(kutt.base(), "key", Optional.empty(), pauses::add)) {
        assertThat(runImport(store, source).added()).isEqualTo(130);
      }
    }

    assertThat(store.domains().current().named("s.example"))
        .hasValueSatisfying(
            domain -> assertThat(domain.fallbacks().unknown()).hasValue("https://s.example/home"));
    assertThat(Listings.newest(store).reversed())
        .extracting(link -> link.key().code())
        .startsWith("c0", "c1", "c2")
        .endsWith("c129");
  }

  private static void fill(FakeShlink shlink) {
    for (int i = 0; i < 700; i++) {
      FakeShlink.Link link =
          FakeShlink.Link.of("c" + i / 2, "https://example.org/" + i, later(i))
              .with("tags", "[\"a\",\"b" + i % 7 + "\"]")
              .with("visitsSummary", "{\"total\":" + i + "}");
      shlink.add(i % 2 == 0 ? link : link.at("other.example"));
    }
  }

  private Report runImport(MemoryStore store) throws IOException {
    try (RemoteSource source =
        RemoteSource.shlink(
            reading.shlink.base(), ShlinkFixture.KEY, Optional.empty(), true, pauses::add)) {
      return runImport(store, source);
    }
  }

  private Report runImport(MemoryStore store, RemoteSource source) throws IOException {
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE, pauses::add)
        .importing(
            "a server",
            ImportOptions.DEFAULT,
            row -> {
              if (row.outcome().needsAttention()) {
                refusals.add(row.toString());
              }
            })
        .run(source, new DomainChoice.Own());
  }
}
