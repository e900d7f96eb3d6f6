package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeShlink;
import gotourl.support.Listings;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.Report;
import gotourl.transfer.remote.RemoteInstance;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import gotourl.transfer.remote.ShlinkFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that exporting a remote server's links to a file and then importing that file gives the
 * same result as importing directly from the server.
 */
class RemoteToExportTest {

  private static final BaseUrl BASE = BaseUrl.parse("goto.example");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));

  private final ShlinkFixture reading = new ShlinkFixture("RelayTest");
  private final List<String> left = new ArrayList<>();

  @AfterEach
  void stop() {
    reading.close();
  }

  private RemoteInstance instance() {
    return new RemoteInstance(
        RemoteProduct.SHLINK, reading.shlink.base(), ShlinkFixture.KEY, Optional.empty());
  }

  private ImportTask importing(MemoryStore store) {
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE, reading.pauses::add)
        .importing("a server", ImportOptions.DEFAULT, row -> {});
  }

  @Test
  void importingTheExportEqualsADirectImport() throws IOException {
    for (int i = 0; i < 300; i++) {
      FakeShlink.Link link =
          FakeShlink.Link.of("c" + i, "https://example.org/" + i, ShlinkFixture.later(i))
              .with("tags", "[\"a\",\"b" + i % 7 + "\"]")
              .with("title", i % 3 == 0 ? "\"say \\\"hi\\\" \\u00e9\"" : "null")
              .with("visitsSummary", "{\"total\":" + i + "}")
              .with(
                  "meta",
                  "{\"validSince\":null,\"validUntil\":\"2030-01-01T00:00:00+02:00\",\"maxVisits\":"
                      + (i % 5 == 0 ? "1000" : "null")
                      + "}");
      reading.shlink.add(i % 2 == 0 ? link : link.at("other.example"));
    }
    MemoryStore atOnce = new MemoryStore(false, CLOCK);
    importing(atOnce).run(instance());
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    RemoteToExport relay = new RemoteToExport(instance(), true, reading.pauses::add);

    relay.run(rows, row -> left.add(row.toString()));

    assertThat(relay.links()).isEqualTo(300);
    assertThat(left).isEmpty();
    MemoryStore handedOn = new MemoryStore(false, CLOCK);
    importing(handedOn).run(new ByteArrayInputStream(rows.toByteArray()));
    assertThat(Listings.newest(handedOn)).isEqualTo(Listings.newest(atOnce)).hasSize(300);
    assertThat(handedOn.domains().current().named("other.example")).isPresent();
    for (long number = 0; number < 300; number++) {
      assertThat(handedOn.visits(number)).isEqualTo(atOnce.visits(number));
    }
  }

  @Test
  void aRelayedLinkChangesOnlyTheFieldsThatItsProductHas(@TempDir Path jobs) throws Exception {
    reading.shlink.add(FakeShlink.Link.of("a", "https://example.org/", ShlinkFixture.later(1)));
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    new RemoteToExport(instance(), true, reading.pauses::add).run(rows, _ -> {});
    RoundTrips server = new RoundTrips(new MemoryStore(), jobs);
    server.load(OnConflict.KEEP, "code,url,title,note,enabled\na,https://example.org/,T,N,false\n");

    assertThat(server.load(OnConflict.REPLACE, rows.toString(UTF_8)))
        .containsExactly("replaced [title, T, , forwardQuery, false, true]");
  }

  @Test
  void unsupportedDataIsReportedWithItsCode() throws IOException {
    reading.shlink.add(
        FakeShlink.Link.of("rules", "https://example.org", ShlinkFixture.later(4))
            .with("hasRedirectRules", "true"));
    reading.shlink.rules(
        "rules",
        "[{\"longUrl\":\"https://one.example\",\"priority\":1,\"conditions\":["
            + "{\"type\":\"nearest-station\",\"matchKey\":null,\"matchValue\":\"Ulm\"}]}]");
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    new RemoteToExport(instance(), true, reading.pauses::add)
        .run(rows, row -> left.add(row.toString()));
    List<String> reported = new ArrayList<>();
    Report report =
        new Transfer(new MemoryStore(), new MemoryCredentials(), POLICY, BASE)
            .importing("a server", ImportOptions.DEFAULT, row -> reported.add(row.toString()))
            .run(new ByteArrayInputStream(rows.toByteArray()));
    assertThat(report).isEqualTo(importing(new MemoryStore()).run(instance()));
    assertThat(report.refused()).isOne();
    assertThat(reported).singleElement().asString().contains("\"rules\"", "nearest-station");
    assertThat(left).isEmpty();
    assertThat(rows.toString(StandardCharsets.UTF_8)).doesNotContain("one.example");
  }

  @Test
  void aDroppedConnectionIsAnErrorThatOmitsTheApiKey() {
    reading.shlink.add(FakeShlink.Link.of("a", "https://example.org", ShlinkFixture.later(1)));
    reading.shlink.fail(_ -> Fault.CUT);
    assertThatThrownBy(() ->
            new RemoteToExport(instance(), true, reading.pauses::add)
                .run(new ByteArrayOutputStream(), row -> {}))
        .isInstanceOf(IOException.class)
        .message()
        .doesNotContain(ShlinkFixture.KEY);
    assertThat(instance().toString()).doesNotContain(ShlinkFixture.KEY);
  }
}
