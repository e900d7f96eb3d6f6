package gotourl.http;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiDescription.PATH;
import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.CredentialStore;
import gotourl.access.PasswordPolicy;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.access.UserStore;
import gotourl.api.job.BackupResource;
import gotourl.click.Click;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.ApiDescription;
import gotourl.http.fixture.MockProvider;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestPasskeys;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.fixture.TestTwoFactor;
import gotourl.link.DocumentStore;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.qr.QrLogo;
import gotourl.qr.TestLogos;
import gotourl.support.ClusterLikeStore;
import gotourl.support.ForwardingStore;
import gotourl.support.JsonSchema;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryStore;
import gotourl.support.SoftwarePasskey;
import gotourl.webhook.WebhookAdministration;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the OpenAPI document describes exactly what the server does. */
class OpenApiTest {

  private static final String BODY = "{\"longUrl\":\"https://example.org/\"}";

  private static final String TERMS =
      """
      "tags": ["x"], "title": "A", "note": "B\\nC", "enabled": true, "validSince": "2020-01-01T00:00:00Z",
      "validUntil": null, "forwardQuery": true, "redirectStatus": 301, "cacheSeconds": 60, "maxVisits": 7,
      "crawlable": true, "ogTitle": "D", "ogDescription": "E", "ogImage": "https://example.org/f.png",
      "password": "x", "aliases": [], "extraPath": "append", "template": "https://example.org/{1}",
      "owner": "group:Marketing", "private": false, "archived": true,
      "confirmVisit": true, "expiredUrl": "https://example.org/over", "externalId": "cust_42",
      "rules": [{"longUrl": "https://example.org/", "conditions": [{"type": "query", "name": "a", "value": "b"}]}]}
      """;

  private boolean busy;
  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server =
      new TestServer(
          Setup.USUAL.around(store ->
              new ForwardingStore(store) {
                @Override
                public PendingPage history(LinkKey key) {
                  return busy
                      ? PendingPage.of(new Unlisted(Unlisted.Reason.BUSY, Duration.ofSeconds(1)))
                      : super.history(key);
                }

                @Override
                public PendingPage list(ListRequest listing) {
                  return busy
                      ? PendingPage.of(new Unlisted(Unlisted.Reason.BUSY, Duration.ofSeconds(1)))
                      : super.list(listing);
                }
              }),
          secrets);

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyRouteStatusAndFieldMatchesTheSpecification() throws IOException {
    ApiDescription file = new ApiDescription(server);
    assertThat(file.unseen())
        .contains("listLinks 503", "createLink codePrefix", "parameter search", "answer errors");
    ApiClient all = new ApiClient(server, secrets.of(Scope.ADMIN), file);
    ApiClient reader = new ApiClient(server, secrets.of(Scope.READ), file);
    ApiClient writer = new ApiClient(server, secrets.of(Scope.WRITE), file);
    ApiClient stranger = new ApiClient(server, "", file);
    String docs = LINKS + "/docs";
    all.post("{\"longUrl\":\"https://example.org/\"," + TERMS);
    all.post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"terms\"}");
    all.patch(LINKS + "/terms", "{" + TERMS.replace("cust_42", "cust_43"));
    all.patch(LINKS + "/terms", "{\"shortCode\":\"terms\",\"redirectOldCode\":true}");
    all.send(
        "POST",
        "/-/api/v1/domains",
        "{\"name\":\"moved.example\"}",
        "Content-Type: application/json");
    all.post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"moving\"}");
    all.patch(LINKS + "/moving", "{\"newDomain\":\"moved.example\"}");
    for (ApiClient client : List.of(all, reader, writer, stranger)) {
      for (String body : new String[] {BODY, "{\"longUrl\":\"x\"}", "{\"x\":1}", "{"}) {
        client.post(body);
        client.patch(docs, body);
      }
      client.get(LINKS);
      client.get(LINKS + "?limit=0");
      client.get(docs);
    }
    all.post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"docs\"}");
    all.post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"docs\"}");
    all.post("{\"longUrl\":\"https://example.org/\",\"codeLength\":4,\"codePrefix\":\"a\"}");
    all.get(LINKS + "?limit=1&order=oldest&search=docs&total=true");
    all.get(LINKS + "?author=1,2&codePrefix=d");
    Object next = all.get(LINKS + "?limit=1").field("next");
    all.get(LINKS + "?cursor=" + next);
    all.get(LINKS + "?createdAfter=2020-01-01T00:00:00Z&createdBefore=2020-01-01T00:00:00Z");
    for (ApiClient client : List.of(all, reader, writer, stranger)) {
      client.get(docs + "/history");
      client.get(docs + "/history?x=1");
      client.get(
          docs
              + "/explain?ua=a&lang=de&country=DE&query=a&at=2030-01-01T00:00:00Z&path=a&city=a&region=a");
      client.get(docs + "/explain?x=1");
      client.send("POST", docs + "/history/1/restore", "");
      client.send("POST", docs + "/history/1/restore?x=1", "");
      client.send("POST", docs + "/history/99/restore", "");
      client.send("POST", docs + "/history/1/restore", "", "If-Match: \"99\"");
      client.get(docs);
      client.get(docs, "If-None-Match: *");
      client.get(docs, "If-Match: \"9\"");
      client.get(docs, "If-Match: 9");
      client.patch(docs, BODY);
      client.patch(docs, "{\"longUrl\":\"javascript:\"}");
      client.patch(docs, BODY, "If-Match: \"9\"");
      client.patch(docs, "{\"longUrl\":\"https://e.org/" + client.secret() + "\"}");
      client.get(LINKS + "?state=active,binned");
      client.send("POST", docs + "/restore", "");
      client.send("POST", docs + "/restore?x=1", "");
      client.send("POST", docs + "/restore", "", "If-Match: \"99\"");
      client.send("POST", docs + "none/restore", "");
      client.delete(docs, "If-Match: \"9\"");
      client.delete(docs, "If-Match: 9");
      client.send("POST", LINKS, BODY, "Content-Type: text/plain");
      client.send("PATCH", docs, BODY, "Content-Type: text/plain");
    }
    draw(docs, all, reader, writer, stranger);
    for (String[] route : new String[][] {{"GET", LINKS}, {"POST", LINKS}}) {
      all.send(route[0], route[1], BODY, "Expect: x");
    }
    for (String method : new String[] {"GET", "PATCH", "DELETE"}) {
      all.send(method, docs, BODY, "Expect: x");
    }
    all.send("GET", docs + "/history", BODY, "Expect: x");
    all.send("GET", docs + "/explain", BODY, "Expect: x");
    all.get(LINKS + "/terms/explain");
    useSimulations(all, stranger);
    all.send("POST", docs + "/history/1/restore", BODY, "Expect: x");
    all.send("POST", docs + "/restore", BODY, "Expect: x");
    all.delete(docs);
    all.patch(docs, "{\"note\":\"in the bin\"}");
    all.send("POST", LINKS, " ".repeat(70_000));
    all.send("PATCH", docs, " ".repeat(70_000));
    all.postRows(BODY + "\n{\"x\":1}");
    useBulkLinks(all, reader, writer, stranger);
    useChanges(all, reader, stranger, new ApiClient(server, secrets.of(Scope.CREATE), file));
    useApply(all, reader, writer, stranger);
    useDomains(all, reader, stranger);
    useExternalIds(all, reader, writer, stranger);
    all.send("POST", LINKS + "?reuse=true", BODY, "Content-Type: application/json");
    String once = all.post(BODY, "Idempotency-Key: once").header("Location");
    all.delete(once + "?release=true");
    all.post(BODY, "Idempotency-Key: once");
    useSecrets(all, reader, stranger);
    useSessions(all, reader, stranger);
    useUsers(file);
    useAccount(file);
    usePasskeys(file);
    useTwoFactor(file);
    useIdentity(file);
    useTags(all, reader, writer, stranger);
    useOwners(all, reader, stranger);
    useJobs(all, reader, writer, stranger);
    useReplacements(all, reader, writer, stranger);
    useCluster(file);
    useLargeCluster(file);
    useClicks(all, reader, writer, stranger);
    useDocuments(all, reader, stranger);
    useOutbound(file);
    useWebhooks(file);
    BackupResource.BackupTarget place =
        new BackupResource.BackupTarget(Path.of("copy"), watch -> 0);
    try (TestServer copied = new TestServer(Setup.USUAL, secrets, Optional.of(place))) {
      new ApiClient(copied, secrets.of(Scope.ADMIN), file).send("POST", "/-/api/v1/backup", "");
    }
    ApiClient limited = new ApiClient(server, secrets.limited(1, Scope.CREATE), file);
    limited.post(BODY);
    limited.post(BODY);
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    all.post(BODY);
    all.send("POST", docs + "/restore", "");
    all.patch(LINKS + "/terms", "{\"longUrl\":\"https://example.org/other\"}");
    all.delete(LINKS + "/terms");
    all.send("POST", docs + "/history/1/restore", "");
    server.store().refuseWith(null);
    var _ = server.store().add(server.key("old"), "mailto:a@example.org");
    // The server does not allow mailto: targets, so reading this link makes it return the field
    // blockedTargets. This test has to see every documented field at least once.
    all.get(LINKS + "/old");
    LinkContent page = LinkContent.to("https://example.org/");
    var _ =
        server
            .store()
            .add(
                server.key("page"),
                page.withMetadata(page.metadata().withTitleFrom(page.target(), "Page", 2)));
    all.get(LINKS + "/page");
    var _ = server.store().replace(server.key("old"), 1, "https://example.org/");
    all.send("POST", LINKS + "/old/history/1/restore", "");
    String similar = "{\"shortCode\":\"TERMS\",\"longUrl\":\"https://example.org/\"}";
    all.send("POST", LINKS + "?dryRun=true", similar, "Content-Type: application/json");
    all.post(similar.replace("TERMS", "Pair"));
    all.postRows(similar.replace("TERMS", "pair"));
    all.delete(LINKS + "/pair");
    writer.send("POST", LINKS + "/pair/restore", "");
    writer.send("POST", LINKS + "/pair/history/1/restore", "");
    var _ = server.store().add(server.key("loop"), "http://goto.example/loop");
    all.delete(LINKS + "/loop");
    all.send("POST", LINKS + "/loop/restore", "");
    String longTarget = "https://example.org/" + "x".repeat(8_000);
    for (int version = 2; version < 1_200; version++) {
      var _ = server.store().replace(server.key("old"), version, longTarget + version);
    }
    all.get(LINKS + "/old/history");
    busy = true;
    all.get(LINKS);
    all.get(docs + "/history");
    reader.delete(docs);
    stranger.delete(docs);
    all.delete(docs + "?release=true");
    all.delete(docs + "?release=true");
    all.delete(LINKS + "/terms?purge=true");
    useDryRuns(all);
    assertThat(file.unseen()).isEmpty();
  }

  private static void useDryRuns(ApiClient all) throws IOException {
    try (TestAccounts accounts = new TestAccounts(all.file())) {
      Caller admin = accounts.admin();
      String user = TestAccounts.path(accounts.invite("ada@example.org", "editor"));
      admin.post("links", "{'longUrl': 'https://example.org/', 'tags': ['sale']}");
      admin.post("shares", "{'tag': 'sale'}");
      admin.post("domains", "{'name': 'a.example'}");
      for (String path : List.of("tags/sale", "domains/a.example", user)) {
        admin.delete(path + "?dryRun=true");
      }
      admin.patch(user + "?dryRun=true", "{'disabled': true}");
      admin.post("owners/handover?dryRun=true", "{'from': 'none', 'to': 'group:a'}");
      var secret = ApiKey.random(new SecureRandom());
      var _ = accounts.services().keys().replaceAdminSecret(secret).toCompletableFuture().join();
      admin.get("secrets");
    }
  }

  private void useExternalIds(ApiClient all, ApiClient reader, ApiClient writer, ApiClient stranger)
      throws IOException {
    String path = "/-/api/v1/external-ids/own";
    all.post("{\"longUrl\":\"https://example.org/\",\"externalId\":\"own\"}");
    all.get(LINKS + "?externalIdPrefix=own");
    for (ApiClient client : List.of(all, reader, writer, stranger)) {
      client.get(path);
      client.patch(path, BODY);
      for (String method : List.of("GET", "PATCH", "DELETE")) {
        client.send(method, path + "?x=1", "");
        client.send(method, path + "-unknown", "");
      }
    }
    all.get(path, "If-None-Match: *");
    all.get(path, "If-Match: \"9\"");
    all.patch(path, BODY, "If-Match: \"9\"");
    all.delete(path, "If-Match: \"9\"");
    all.patch(path, "{\"externalId\":\"cust_42\"}");
    all.patch(path, "{\"longUrl\":\"javascript:\"}");
    all.patch(path + "?dryRun=true", "{\"shortCode\":\"TERMS\"}");
    all.patch(path, "{\"x\":1}");
    all.send("PATCH", path, BODY, "Content-Type: text/plain");
    all.send("PATCH", path, " ".repeat(70_000));
    for (String method : List.of("GET", "PATCH", "DELETE")) {
      all.send(method, path, BODY, "Expect: x");
    }
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(1)));
    all.patch(path, "{\"title\":\"A\"}");
    all.delete(path);
    server.store().refuseWith(null);
    all.delete(path);
  }

  private void useDocuments(ApiClient all, ApiClient reader, ApiClient stranger)
      throws IOException {
    String shares = "/-/api/v1/shares";
    String shared = "/-/api/v1/shared-stats";
    String templates = "/-/api/v1/utm-templates";
    String json = "Content-Type: application/json";
    String ofLink = "{\"shortCode\":\"terms\"}";
    String utm = "{\"source\":\"a\"}";
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE), all.file());
    ApiClient.Reply share = all.send("POST", shares, ofLink, json);
    String[][] requests = {
      {"GET", shares, ""},
      {"POST", shares, ofLink},
      {"DELETE", shares + "/" + share.field("id"), ""},
      {"GET", templates, ""},
      {"PUT", templates + "/a", utm},
      {"DELETE", templates + "/b", ""}
    };

    String token = "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", "");
    for (String query : List.of("", "?x=1", "?interval=hour")) {
      stranger.get(shared + query, token);
    }
    stranger.get(shared);
    stranger.send("GET", shared, "", "Expect: x");
    all.send("PUT", templates + "/b", utm, json);
    all.send("PUT", templates + "/b", "{}", json);
    for (String[] request : requests) {
      server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
      all.send(request[0], request[1], request[2], json);
      server.store().refuseWith(null);
      for (ApiClient client : List.of(stranger, creator, reader, all)) {
        client.send(request[0], request[1] + "?x=1", request[2], json);
        client.send(request[0], request[1], request[2], json);
      }
      all.send(request[0], request[1], request[2], "Expect: x");
      if (!request[2].isEmpty()) {
        all.send(request[0], request[1], request[2], "Content-Type: text/plain");
        all.send(request[0], request[1], " ".repeat(70_000), json);
      }
    }

    for (int size = DocumentStore.MAX_DOCUMENT_CHARS - 16; size > 0; size /= 2) {
      for (int i = 0; i < DocumentStore.MAX_TOTAL_CHARS / DocumentStore.MAX_DOCUMENT_CHARS; i++) {
        var _ = server.store().documents().put(size + "/" + i, "x".repeat(size));
      }
    }
    all.send("POST", shares, ofLink, json);
    all.send("PUT", templates + "/c", utm, json);
  }

  private void useWebhooks(ApiDescription file) throws IOException {
    String webhooks = "/-/api/v1/webhooks";
    String json = "Content-Type: application/json";
    String settings =
        """
        {"url": "https://a.example/", "description": "A", "events": ["link.created"],
         "domains": ["DEFAULT"], "tags": ["x"], "enabled": true,
         "format": "slack", "headerName": "X-Key", "headerValue": "a"}
        """;
    String withSecret = settings.replace("}", ", \"secret\": \"whsec_" + "A".repeat(32) + "\"}");
    try (TestServer sending = new TestServer(Setup.USUAL, secrets)) {
      ApiClient all = new ApiClient(sending, secrets.of(Scope.ADMIN), file);
      String one = webhooks + "/" + all.send("POST", webhooks, withSecret, json).field("id");
      String delivery = one + "/deliveries/" + all.send("POST", one + "/test", "").field("id");
      String[][] requests = {
        {"GET", webhooks, ""},
        {"POST", webhooks, settings},
        {"GET", one, ""},
        {"PATCH", one, settings},
        {"POST", one + "/secret", ""},
        {"POST", one + "/test", ""},
        {"GET", one + "/deliveries", ""},
        {"GET", delivery, ""},
        {"POST", delivery + "/redeliver", ""},
        {"DELETE", one, ""}
      };
      for (String[] request : requests) {
        for (String secret : List.of("", secrets.of(Scope.READ))) {
          new ApiClient(sending, secret, file).send(request[0], request[1], request[2], json);
        }
        all.send(request[0], request[1] + "?x=1", request[2], json);
        all.send(request[0], request[1], request[2], "Expect: x");
        if (!request[2].isEmpty()) {
          all.send(request[0], request[1], request[2], "Content-Type: text/plain");
          all.send(request[0], request[1], " ".repeat(70_000), json);
          all.send(request[0], request[1], "{\"url\": \"x\"}", json);
        }
        sending.receivers.isStoreBroken = true;
        sending.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
        all.send(request[0], request[1], request[2], json);
        sending.receivers.isStoreBroken = false;
        sending.store().refuseWith(null);
        all.send(request[0], request[1], request[2], json);
      }
      for (int i = 0; i < WebhookAdministration.MAX_WEBHOOKS; i++) {
        all.send("POST", webhooks, settings, json);
      }
    }
  }

  private void useOutbound(ApiDescription file) throws IOException {
    try (TestServer fetching = new TestServer(Setup.USUAL, secrets)) {
      fetching.outbound().enable();
      ApiClient all = new ApiClient(fetching, secrets.of(Scope.ADMIN), file);
      String dismissal = all.post(BODY).header("Location") + "/broken/dismissal";
      all.get(LINKS + "?broken=true&archived=false");
      all.get(LINKS + "?anonymous=true");
      all.get(LINKS + "?targetHost=example.com");
      for (String method : List.of("POST", "DELETE")) {
        all.send(method, dismissal, "");
        all.send(method, dismissal + "?x=1", "");
        all.send(method, dismissal, "", "If-Match: \"99\"");
        all.send(method, dismissal, BODY, "Expect: x");
        all.send(method, LINKS + "/none/broken/dismissal", "");
        for (String key : List.of("", secrets.of(Scope.READ), secrets.of(Scope.WRITE))) {
          new ApiClient(fetching, key, file).send(method, dismissal, "");
        }
      }
      fetching.outbound().fillDisk();
      all.send("POST", dismissal, "");
      all.send("DELETE", dismissal, "");
      String icon = "/-/api/v1/icons/known.example";
      for (String suffix : List.of("", "?x=1", ".none")) {
        all.get(icon + suffix);
      }
      all.send("GET", icon, "", "Expect: x");
      new ApiClient(fetching, "", file).get(icon);
    }
  }

  private static void useBulkLinks(ApiClient... clients) throws IOException {
    String bulk = "/-/api/v1/bulk-links";
    String json = "Content-Type: application/json";
    for (ApiClient client : clients) {
      client.send("POST", bulk + "?dryRun=true", "[{\"longUrl\":\"https://example.org/\"}]", json);
      client.send("POST", bulk, "{}", json);
      client.send("POST", bulk, "[" + "{},".repeat(1_000) + "{}]", json);
      client.send("POST", bulk, "[]", "Content-Type: text/plain");
      client.send("POST", bulk, "[]", json, "Expect: x");
    }
  }

  private static void useApply(ApiClient... clients) throws IOException {
    String entry = "\"entry\":{\"shortCode\":\"filed\",\"longUrl\":\"https://example.org/\"}}";
    String rows = "{" + entry + "\n{\"link\":\"filed\"," + entry + "\n{\"x\":1}";
    for (ApiClient client : clients) {
      for (String route : List.of("apply-plan", "apply")) {
        String path = "/-/api/v1/" + route + "?tag=git&overwrite=false";
        client.send("POST", path, rows, "Content-Type: " + ApiClient.ROWS);
        client.send("POST", path + "&x=1", rows, "Content-Type: " + ApiClient.ROWS);
        client.send("POST", path, rows, "Content-Type: text/plain");
        client.send("POST", path, rows, "Content-Type: " + ApiClient.ROWS, "Expect: x");
      }
    }
  }

  private static void useChanges(ApiClient... clients) throws IOException {
    String changes = "/-/api/v1/changes";
    String rows = "{\"shortCode\":\"docs\",\"title\":\"A\"}\n{\"x\":1}";
    for (ApiClient client : clients) {
      client.send("POST", changes, rows, "Content-Type: " + ApiClient.ROWS);
      client.send("POST", changes + "?x=1", rows, "Content-Type: " + ApiClient.ROWS);
      client.send("POST", changes, rows, "Content-Type: text/plain");
      client.send("POST", changes, rows, "Content-Type: " + ApiClient.ROWS, "Expect: x");
    }
  }

  @SuppressWarnings("ReferenceEquality") // A loop uses == to recognize one ApiClient instance.
  private void useClicks(ApiClient all, ApiClient reader, ApiClient writer, ApiClient stranger)
      throws IOException {
    String stats = "/-/api/v1/stats";
    String live = stats + "/live";
    String destinations = stats + "/destinations";
    String clicks = "/-/api/v1/clicks";
    String csv = "Accept: text/csv";
    String filters =
        "&zone=UTC&bots=include&referrer=a&referrerPage=a&country=DE&language=de&browser=chrome"
            + "&rule=default&source=X&channel=social&channelGroup=paid-social&utmSource=a&utmMedium=a&utmCampaign=a&qr=false"
            + "&region=a&city=a&fullRegion=a&fullCity=a&path=a"
            + "&system=ios&device=mobile&target=0";
    long number =
        server
            .store()
            .find(server.key("terms"))
            .toCompletableFuture()
            .join()
            .orElseThrow()
            .number();
    for (int i = 0; i < 3; i++) {
      server.clicks().add(Click.withoutDetails(number, Instant.now()));
    }
    ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("x"), Scope.READ), all.file());
    for (ApiClient client : List.of(all, reader, shop, stranger)) {
      client.get(
          stats + "?code=terms&by=link,tag&top=3&interval=month&from=2026-01-01&to=2026-12-31");
      client.get(stats + "?tag=x" + filters);
      client.get(stats + "/imported?domain=DEFAULT");
      client.get(destinations + "?code=terms" + filters);
      client.get(destinations + "?code=terms&from=2026-01-02&to=2026-01-01");
      client.get(stats + "?from=2026-01-02&to=2026-01-01");
      for (String path :
          new String[] {
            stats, stats + "/imported", destinations, live, clicks, stats + "/job", clicks + "/job"
          }) {
        client.get(path + "?x=1");
        client.get(path + "?code=none&domain=DEFAULT");
        client.get(path + "?tag=none&orphans=true");
        if (client == shop) {
          client.get(path + "?orphans=true");
        }
        client.send("GET", path, "", "Expect: x");
      }
      client.get(clicks + "?to=2026-01-01&from=2026-01-02");
      client.get(clicks, csv);
      for (String job : List.of(stats + "/job?by=link", clicks + "/job?format=csv")) {
        client.get(job);
        client.get(job + "&to=2026-01-01&from=2026-01-02");
      }
      Object next = client.get(clicks + "?limit=1").field("next");
      client.get(clicks + "?cursor=" + next);
    }
    for (ApiClient client : List.of(writer, reader, all, stranger)) {
      client.delete(clicks);
      client.delete(clicks + "?code=terms&domain=DEFAULT");
      client.delete(clicks + "?code=none");
      client.delete(clicks + "?orphans=true");
      client.delete(clicks + "?visitor=1&day=2026-01-01");
    }
    all.delete(clicks, "Expect: x");
    new ApiClient(server, secrets.of(Scope.CREATE), all.file()).get(stats + "/imported");
    new ApiClient(server, secrets.of(Scope.CREATE), all.file()).get(destinations + "?code=terms");
    all.get(LINKS + "/terms?days=7&zone=UTC");
    server.clicks().fill(true);
    all.delete(clicks + "?code=terms");
    all.patch(LINKS + "/terms", "{\"tags\":[\"x\"]}");
    Object url =
        all.send("POST", "/-/api/v1/shares", "{\"tag\":\"x\"}", "Content-Type: application/json")
            .field("url");
    busy = true;
    stranger.get(
        "/-/api/v1/shared-stats", "Share-Token: " + String.valueOf(url).replaceAll(".*=", ""));
    for (String path : new String[] {stats, stats + "/imported", live, clicks}) {
      all.get(path + "?tag=x");
    }
    all.get(destinations + "?code=terms");
    busy = false;
    try (RawClient client = server.connect()) {
      client.send(TestServer.request("GET", live, "Authorization: Bearer " + all.secret()));
      RawClient.Response response = client.readHead();
      all.file().verify("GET", live, "", new Reply(response.status(), response, Map.of()));
    }
  }

  private static void clickManyLinksAndAPrivateOne(TestServer shared, ApiClient all)
      throws IOException {
    long first = shared.store().nextNumber();
    all.post("{\"longUrl\":\"https://example.org/\",\"private\":true}");
    var campaign = new Click.Campaign("", "", "x");
    var hidden = new Click.Campaign("secret", "", "x");
    shared.clicks().add(Click.at(first, Instant.now()).campaign(hidden).build());
    LongStream.range(first, first + 1_100)
        .forEach(
            link -> shared.clicks().add(Click.at(link, Instant.now()).campaign(campaign).build()));
  }

  /**
   * Sends requests to a server that behaves like a cluster, to cover the documented responses that
   * only a cluster gives.
   */
  private void useCluster(ApiDescription file) throws IOException {
    TestServer.storeIn(() ->
        new ClusterLikeStore() {
          @Override
          public synchronized long minCount(LinkFilter filter) {
            return 1_001;
          }

          @Override
          public synchronized PendingPage list(ListRequest listing) {
            if (listing.filter().has(LinkFilter.OtherCode.class)) {
              return PendingPage.of(new Page(List.of(), Optional.of(listing.from())));
            }
            return PendingPage.of(
                listing.filter().matchesMostLinks()
                    ? new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ZERO)
                    : new Page(List.of(), Optional.empty()).withExactSearch(false));
          }
        });
    try (TestServer shared = new TestServer(Setup.USUAL, secrets)) {
      ApiClient all = new ApiClient(shared, secrets.of(Scope.ADMIN), file);
      all.get("/-/api/v1/session");
      all.get(LINKS + "?order=created");
      all.get(LINKS + "?search=x&partialUrl=true&fields=shortUrl");
      assertThat(all.get("/-/api/v1/tags?groupCodes=true").json())
          .containsEntry("linksExact", false);
      String several = "?tag=x&domain=DEFAULT";
      all.get("/-/api/v1/stats" + several);
      all.get("/-/api/v1/stats/live" + several);
      String locked = "{\"utmCampaign\":\"x\",\"password\":\"right\"}";
      Object url =
          all.send("POST", "/-/api/v1/shares", locked, "Content-Type: application/json")
              .field("url");
      String token = "Share-Token: " + String.valueOf(url).replaceAll(".*=", "");
      clickManyLinksAndAPrivateOne(shared, all);
      all.get("/-/api/v1/stats?period=month");
      all.get("/-/api/v1/shared-stats?by=source&compare=true", token, "Share-Password: right");
      shared
          .clicks()
          .beforeQuery(_ -> {
            throw new UnsupportedQueryException("The campaign has too many links.");
          });
      for (int i = 0; i < 25; i++) {
        all.get("/-/api/v1/shared-stats", token, "Share-Password: " + (i == 0 ? "right" : "wrong"));
      }
      assertThat(all.get("/-/api/v1/stats").status()).isEqualTo(501);
      shared.clicks().beforeQuery(_ -> {});
      shared.clicks().markIncomplete();
      assertThat(all.get("/-/api/v1/stats?utmCampaign=x").json()).containsEntry("incomplete", true);
      all.get("/-/api/v1/clicks" + several);
      all.delete("/-/api/v1/clicks?visitor=1&day=2026-01-01");
      shared.jobs().cancelAll();
      all.get("/-/api/v1/stats/job");
      all.get("/-/api/v1/clicks/job");
    } finally {
      TestServer.storeIn(MemoryStore::new);
    }
  }

  /**
   * Lists 2,001 links by clicks, which is more than a cluster can sort exactly, to cover the
   * documented response for that situation.
   */
  private void useLargeCluster(ApiDescription file) throws IOException {
    TestServer.storeIn(ClusterLikeStore::new);
    try (TestServer shared = new TestServer(Setup.USUAL, secrets)) {
      for (int i = 0; i < 2_001; i++) {
        var _ = shared.store().add(shared.key("link" + i), "https://example.org/");
      }
      new ApiClient(shared, secrets.of(Scope.ADMIN), file).get(LINKS + "?order=clicks&limit=1");
    } finally {
      TestServer.storeIn(MemoryStore::new);
    }
  }

  private static void useJobs(ApiClient... clients) throws IOException {
    String jobs = "/-/api/v1/jobs";
    String imports = "/-/api/v1/import";
    String type = "Content-Type: application/x-ndjson";
    String source = "{\"shortCode\":\"moved\",\"longUrl\":\"https://example.org/\"}\n{\"x\":1}\n";
    String parameters =
        "?from=goto&onConflict=rename&domain=own&charset=utf-8&zone=UTC&dates=dmy&inactive=skip"
            + "&columns=code%3DAlias,url%3DTarget&visits=sum&dryRun=false&allRows=true"
            + "&site=https://example.org&expiry=end&hosts=match&defaultLinks=on";
    for (ApiClient client : clients) {
      client.send("POST", imports + parameters, source, type);
      client.get(LINKS + "?job=1");
      client.send("POST", imports, "neither this nor that", type);
      client.send("POST", imports + "?from=x", source, type);
      client.send("POST", imports, source, "Content-Type: text/html");
      client.send("POST", imports, source, type, "Expect: x");
      client.send("GET", "/-/api/v1/export?form=goto&sensitive=true", "");
      client.send("GET", "/-/api/v1/export", "");
      client.send("GET", "/-/api/v1/export?x=1", "");
      client.send("POST", "/-/api/v1/backup", "");
      client.send("POST", "/-/api/v1/backup?x=1", "");
      client.send("POST", "/-/api/v1/backup", "", "Expect: x");
      client.get("/-/api/v1/server");
      client.get("/-/api/v1/server?x=1");
      client.send("GET", "/-/api/v1/server", "", "Expect: x");
      client.send("GET", "/-/api/v1/export", "", "Expect: x");
      for (String path :
          new String[] {jobs, jobs + "/1", jobs + "/9", jobs + "/1/report", jobs + "/9/report"}) {
        client.get(path);
        client.get(path + "?x=1");
        client.send("GET", path, "", "Expect: x");
      }
      for (String path : new String[] {jobs + "/1/undo", jobs + "/9/undo", jobs + "/3/undo"}) {
        client.send("POST", path + "?dryRun=true&allRows=true", "");
        client.send("POST", path + "?x=1", "");
        client.send("POST", path, "", "Expect: x");
      }
      client.delete(jobs + "/1");
      client.delete(jobs + "/9");
      client.send("DELETE", jobs + "/1?x=1", "");
      client.send("DELETE", jobs + "/1", "", "Expect: x");
    }
    ApiClient reader = clients[1];
    reader.delete(reader.get("/-/api/v1/export").header("Location"));
    for (ApiClient client : clients) {
      Reply table =
          client.send(
              "POST",
              imports
                  + "?dryRun=true&allRows=true&fallbackDomain=default&missingCodes=generate&samples=words",
              "code,url,ios\na,https://example.org/,https://example.org/ios\n",
              type);
      if (table.status() == 200) {
        client.get(table.header("Location") + "/report");
      }
      String sheet = "Kod,Cel\na,https://example.org/\n";
      var guessed =
          client.send("POST", "/-/api/v1/import?dryRun=true&columns=1=code,2=url", sheet, type);
      if (guessed.status() == 200) {
        client.get(guessed.header("Location") + "/report");
      }
    }
    previewConflict(clients[0]);
  }

  private static void previewConflict(ApiClient client) throws IOException {
    client.post("{\"shortCode\": \"sheet\", \"longUrl\": \"https://exported.example/\"}");
    String sheet =
        client
            .send(
                "POST",
                "/-/api/v1/links.csv",
                "{\"links\": [{\"shortCode\": \"sheet\"}]}",
                "Content-Type: application/json")
            .response()
            .body();
    client.patch(LINKS + "/sheet", "{\"longUrl\": \"https://theirs.example/\"}");
    client.send(
        "POST",
        "/-/api/v1/import?dryRun=true&onConflict=replace",
        sheet.replace("exported.example", "mine.example"),
        "Content-Type: text/csv");
    client.delete(LINKS + "/sheet?purge=true");
  }

  private static void draw(String link, ApiClient... clients) throws IOException {
    String png = "Content-Type: image/png";
    for (String picture : new String[] {link + "/qr.svg", link + "/qr.png"}) {
      for (ApiClient client : clients) {
        client.get(
            picture + "?size=100&margin=2&color=123&background=fff&errorCorrection=L&track=true");
        client.get(picture + "?size=1");
        client.get(picture, "If-None-Match: *");
        client.send("POST", picture + "?dpi=300", TestLogos.red(8, 8), png);
        client.send("POST", picture + "?size=1", "", png);
        client.send("POST", picture, BODY, png);
        client.send("POST", picture, BODY);
      }
      clients[0].send("GET", picture, BODY, "Expect: x");
      clients[0].send("POST", picture, BODY, "Expect: x");
      clients[0].send("POST", picture, new byte[QrLogo.MAX_FILE_BYTES + 1], png);
    }
    String preview = "/-/api/v1/qr.svg";
    for (ApiClient client : clients) {
      client.get(preview);
      client.get(preview + "?code=new&domain=DEFAULT");
      client.get(preview + "?code=new", "If-None-Match: *");
      client.get(preview + "?code=a//b");
    }
    clients[0].send("GET", preview, BODY, "Expect: x");
    String json = "Content-Type: application/json";
    String links = "{\"links\": [{\"shortCode\": \"%s\"}]}";
    for (String file : List.of("/-/api/v1/qr.zip?format=svg&titles=true", "/-/api/v1/links.csv")) {
      for (ApiClient client : clients) {
        client.send("POST", file, links.formatted(link.substring(link.lastIndexOf('/') + 1)), json);
        client.send("POST", file, links.formatted("no-such-link"), json);
        client.send("POST", file, "{}", json);
        client.send("POST", file, "", png);
      }
      clients[0].send("POST", file, BODY, "Expect: x");
      clients[0].send("POST", file, ",".repeat(100_000), json);
    }
  }

  private void useDomains(ApiClient all, ApiClient reader, ApiClient stranger) throws IOException {
    String domains = "/-/api/v1/domains";
    String one = domains + "/d.example";
    String fallbacks =
        """
        "baseUrlRedirect": "https://example.org/", "unknownRedirect": "https://example.org/u",
         "expiredRedirect": "https://example.org/e", "expiredStatus": 410,
         "ignoreSeparators": true, "private": true, "useDefaultLinks": true, "noReferrer": true, "noIndex": true, "fetchWithExternalId": true,
         "brandName": "Club", "brandLogo": "data:image/png;base64,iVBORw0KGgo=", "brandColor": "#123456",
         "brandText": "Welcome", "previewOutside": ["example.org"], "defaultExtraPath": "append", "expiredDays": 7,
         "appleAppSiteAssociation": "{}", "assetLinks": "[]"}
        """;
    String body = "{\"name\": \"d.example\", \"caseSensitive\": false, " + fallbacks;
    String json = "Content-Type: application/json";
    all.send("POST", domains, body, json);
    for (String bad : new String[] {body, "{", "{\"name\": \"a b\"}", " ".repeat(70_000)}) {
      all.send("POST", domains, bad, json);
    }
    for (String bad : new String[] {"{", "{\"expiredStatus\": 1}", " ".repeat(70_000)}) {
      all.send("PATCH", one, bad, json);
    }
    all.post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"d\",\"domain\":\"d.example\"}");
    all.get(LINKS + "/d?domain=d.example");
    all.get(LINKS + "?domain=d.example");
    for (ApiClient client : List.of(all, reader, stranger)) {
      client.get(domains);
      client.get(domains + "?x=1");
      client.get(one);
      client.get(one + "?x=1");
      client.get(domains + "/none.example");
      client.send("POST", domains, body, "Content-Type: text/plain");
      client.send("PATCH", one, "{" + fallbacks, json);
      client.send("PATCH", one, body, "Content-Type: text/plain");
      client.send("PATCH", domains + "/none.example", "{}", json);
      client.delete(one);
      client.delete(one + "?x=1");
      client.delete(domains + "/none.example");
    }
    for (String method : new String[] {"GET", "POST"}) {
      all.send(method, domains, body, "Expect: x");
    }
    for (String method : new String[] {"GET", "PATCH", "DELETE"}) {
      all.send(method, one, body, "Expect: x");
    }
    all.delete(LINKS + "/d?domain=d.example&purge=true");
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    all.send("POST", domains, body, json);
    all.send("PATCH", one, "{" + fallbacks, json);
    all.delete(one);
    server.store().refuseWith(null);
    all.delete(one);
    ApiClient maker = new ApiClient(server, secrets.of(Scope.CREATE), all.file());
    maker.get(domains);
    maker.send("POST", domains, body, json);
    maker.send("PATCH", one, "{}", json);
    maker.delete(one);
  }

  private void useTags(ApiClient all, ApiClient reader, ApiClient writer, ApiClient stranger)
      throws IOException {
    String tags = "/-/api/v1/tags";
    String w = tags + "/w";
    String y = "{\"name\": \"y\"}";
    all.post("{\"longUrl\":\"https://example.org/\", \"tags\": [\"w\", \"x\", \"z\"]}");
    all.get(LINKS + "?tag=x&tag=z&tagsMode=all");
    for (ApiClient client : List.of(reader, stranger)) {
      client.get(tags + "?limit=1");
      client.get(tags + "?x=1");
      client.patch(w, y);
      client.delete(w);
      client.delete(tags + "/none");
    }
    writer.get(tags);
    writer.patch(tags + "/none", y);
    all.get(tags + "?cursor=eA");
    String hosts = "/-/api/v1/hosts/example.org/disable";
    for (ApiClient client : List.of(reader, stranger)) {
      client.send("POST", hosts, "");
    }
    all.send("POST", hosts + "?x=1", "");
    all.send("POST", "/-/api/v1/hosts/*.org/disable", "");
    all.send("POST", hosts, "", "Expect: x");
    for (String body : new String[] {"{", "{\"x\": 1}", "{\"name\": \"\"}", "{\"name\": \"z\"}"}) {
      all.patch(w, body);
    }
    all.send("PATCH", w, y, "Content-Type: text/plain");
    all.send("PATCH", w, " ".repeat(70_000), "Content-Type: application/json");
    for (String method : new String[] {"GET", "PATCH", "DELETE"}) {
      all.send(method, method.equals("GET") ? tags : w, y, "Expect: x");
    }
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    all.patch(w, y);
    all.delete(w);
    all.send("POST", hosts, "");
    server.store().refuseWith(null);
    all.send("POST", hosts, "");
    all.delete(w + "?x=1");
    writer.patch(w, y);
    all.patch(tags + "/y", "{\"name\": \"w\"}");
    all.delete(w);
  }

  private void useSimulations(ApiClient all, ApiClient stranger) throws IOException {
    String path = "/-/api/v1/simulations";
    String json = "Content-Type: application/json";
    String body = "{\"urls\": [\"http://h/terms\", \"http://h/add\"], \"targets\": [\"tel:1\"]}";
    ApiClient limited = new ApiClient(server, secrets.ofTags(Set.of("x"), Scope.READ), all.file());
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE), all.file());
    for (ApiClient client : List.of(all, limited, creator, stranger)) {
      client.send("POST", path, body, json);
    }
    for (String bad : List.of("{}", body.replace("http", "ftp"), " ".repeat(70_000))) {
      all.send("POST", path, bad, json);
    }
    for (ApiClient client : List.of(all, creator, stranger)) {
      for (String query :
          List.of("text=terms", "text=termz&domain=DEFAULT", "domain=none.example")) {
        client.get("/-/api/v1/lookup?" + query);
      }
    }
    all.send("GET", "/-/api/v1/lookup", "", "Expect: x");
    all.send("POST", path, body, "Content-Type: text/plain");
    all.send("POST", path, body, "Expect: x");
  }

  private void useReplacements(
      ApiClient all, ApiClient reader, ApiClient writer, ApiClient stranger) throws IOException {
    String json = "Content-Type: application/json";
    String body = "{\"mode\": \"host\", \"find\": \"a.test\", \"replace\": \"b.test\"}";
    all.post("{\"longUrl\": \"https://a.test/\"}");
    for (String path : List.of("/-/api/v1/replacements/preview", "/-/api/v1/replacements")) {
      for (ApiClient client : List.of(all, reader, writer, stranger)) {
        client.send("POST", path, body, json);
      }
      for (String bad : List.of("{}", body.replace("host", "prefix"), " ".repeat(70_000))) {
        all.send("POST", path, bad, json);
      }
      all.send("POST", path, body, "Content-Type: text/plain");
      all.send("POST", path, body, "Expect: x");
    }
    all.get("/-/api/v1/jobs");
    Setup unreachable =
        Setup.USUAL.around(store ->
            new ForwardingStore(store) {
              @Override
              public CompletionStage<Optional<Link>> find(LinkKey key) {
                return CompletableFuture.failedFuture(
                    new UnreachableException("down", Duration.ofSeconds(1)));
              }
            });
    try (TestServer down = new TestServer(unreachable, secrets)) {
      ApiClient client = new ApiClient(down, secrets.of(Scope.ADMIN), all.file());
      String selected = body.replace("}", ", \"shortUrls\": [\"goto.example/a\"]}");
      client.send("POST", "/-/api/v1/replacements", selected, json);
      client.send("POST", "/-/api/v1/replacements/preview", selected, json);
    }
  }

  private void useOwners(ApiClient all, ApiClient reader, ApiClient stranger) throws IOException {
    String owners = "/-/api/v1/owners";
    String handover = owners + "/handover";
    String json = "Content-Type: application/json";
    String body = "{\"from\": \"group:a\", \"to\": \"none\"}";
    all.post(
        "{\"longUrl\": \"https://example.org/\", \"shortCode\": \"owned\", \"owner\": \"group:b\"}");
    all.patch(LINKS + "/owned", "{\"owner\": \"group:a\"}");
    all.get(LINKS + "?owner=group:a");
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    all.send("POST", handover, body, json);
    server.store().refuseWith(null);
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE), all.file());
    for (ApiClient client : List.of(all, reader, creator, stranger)) {
      client.get(owners + "?search=a&limit=1");
      client.get(owners + "?x=1");
      client.send("POST", handover, body, json);
    }
    for (String bad : List.of("{}", body.replace("none", "x"), " ".repeat(70_000))) {
      all.send("POST", handover, bad, json);
    }
    all.send("POST", handover, body, "Content-Type: text/plain");
    all.send("POST", handover, body, "Expect: x");
    all.get(owners, "Expect: x");
    try (TestAccounts accounts = new TestAccounts(all.file())) {
      accounts.restart(
          TestAccounts.SETUP.around(store ->
              new ForwardingStore(store) {
                @Override
                public PendingPage list(ListRequest listing) {
                  return PendingPage.of(new Unlisted(Unlisted.Reason.BUSY, Duration.ofSeconds(1)));
                }
              }));
      accounts.server().showMembersOnlyOwnLinks();
      Caller member = accounts.join(ADA, "member");
      member.get("owners");
      member.get("tags");
    }
  }

  private void useSecrets(ApiClient all, ApiClient reader, ApiClient stranger) throws IOException {
    String secrets = "/-/api/v1/secrets";
    String body =
        """
        {"name": "shop", "scopes": ["create", "read"], "creationsPerHour": 10, "tags": ["x"],
         "expiresAt": "9999-01-01T00:00:00Z", "domains": ["DEFAULT"]}
        """;
    String json = "Content-Type: application/json";
    all.send("POST", secrets, body, json);
    for (String field :
        List.of(
            "\"value\": \"0123456789\", \"timeLimitedTokens\": true",
            "\"valueSha256\": \"" + "a".repeat(64) + "\", \"compatibilityOnly\": true")) {
      all.send("POST", secrets, body.replace("}", ", " + field + "}"), json);
    }
    all.send("POST", secrets, "{", json);
    all.send("POST", secrets, body, "Content-Type: text/plain");
    all.send("POST", secrets, "{\"name\": \"\", \"scopes\": []}", json);
    all.send("POST", secrets, " ".repeat(70_000), json);
    all.send("POST", secrets, body, json, "Expect: x");
    for (ApiClient client : List.of(all, reader, stranger)) {
      client.get(secrets);
      client.get(secrets + "?x=1");
      client.send("POST", secrets, body, json);
      client.delete(secrets + "/99");
      client.delete(secrets + "/99?x=1");
    }
    all.send("GET", secrets, body, "Expect: x");
    all.send("DELETE", secrets + "/1", body, "Expect: x");
    server.credentials().fill(true);
    all.send("POST", secrets, body, json);
    server.credentials().fill(false);
    server.credentials().refuseWith(new CredentialStore.Unsaved("a test", Duration.ofSeconds(9)));
    all.send("POST", secrets, body, json);
    all.delete(secrets + "/1");
    server.credentials().refuseWith(null);
    all.delete(secrets + "/1");
  }

  private void useSessions(ApiClient all, ApiClient reader, ApiClient stranger) throws IOException {
    String session = "/-/api/v1/session";
    String sessions = "/-/api/v1/sessions";
    String links = "/-/api/v1/sign-in-links";
    String json = "Content-Type: application/json";
    String ours = "Origin: http://h";
    String secret = "{\"secret\": \"" + all.secret() + "\"}";
    Object link = all.send("POST", links, "").field("url");
    String token = "{\"token\": \"" + String.valueOf(link).replaceFirst(".*=", "") + "\"}";
    String cookie = "";
    for (String body :
        new String[] {"{", "{\"secret\": \"x\"}", " ".repeat(70_000), token, secret}) {
      cookie = stranger.send("POST", session, body, json, ours).header("Set-Cookie");
    }
    stranger.send("POST", session, secret, json);
    stranger.send("POST", session, secret, "Content-Type: text/plain", ours);
    stranger.send("POST", session, secret, json, ours, "Expect: x");
    cookie = "Cookie: " + cookie.substring(0, cookie.indexOf(';'));
    stranger.send("POST", links, "", cookie, ours);
    String visits = "/-/api/v1/visit-tokens";
    String visit = "{\"domain\": \"DEFAULT\", \"challenge\": \"%s\", \"secure\": false}";
    for (String body :
        List.of(visit.formatted("0".repeat(64)), visit.formatted("x"), "{", " ".repeat(70_000))) {
      stranger.send("POST", visits, body, json, cookie, ours);
    }
    stranger.send("POST", visits, "x", "Content-Type: text/plain", cookie, ours);
    stranger.send("POST", visits, "", "Expect: x");
    stranger.send("POST", visits, "");
    all.send("POST", visits, "");
    for (ApiClient client : List.of(all, reader, stranger)) {
      for (String path : new String[] {session, sessions}) {
        client.get(path);
        client.get(path + "?x=1");
        client.get(path, "Expect: x");
      }
      for (String path : new String[] {session, sessions + "/none"}) {
        client.delete(path);
        client.delete(path + "?x=1");
        client.delete(path, "Expect: x");
      }
      client.send("POST", links, "");
      client.send("POST", links + "?x=1", "");
      client.send("POST", links, "", "Expect: x");
    }
    Object id = all.get(sessions + "?all=true").list("sessions").getFirst().get("id");
    all.delete(sessions + "/" + id);
    all.delete(session, ours);
  }

  private static void useUsers(ApiDescription file) throws IOException {
    try (TestAccounts accounts = new TestAccounts(file)) {
      Caller admin = accounts.admin();
      String user = TestAccounts.path(accounts.invite(ADA, "editor"));
      Object key = accounts.join("grace@example.org", "viewer").createKey("read").field("id");
      String profile =
          "{'name': 'Alan', 'email': 'alan@example.org', 'role': 'viewer', 'groups': ['staff']";
      Object next = admin.get("users?limit=1&search=example").field("next");
      Object grace = admin.get("users?cursor=" + next).list("users").getFirst().get("number");
      String[][] requests = {
        {"GET", "users", ""},
        {"GET", user, ""},
        {"POST", "users", profile.replace("alan@", "turing@") + "}"},
        {"POST", "proxy-users", "{'subject': 'pat', 'domains': ['DEFAULT']}"},
        {"GET", "groups", ""},
        {"POST", user + "/invitation?mode=revoke", ""},
        {"PATCH", user, profile + ", 'disabled': false, 'hasPassword': false}"},
        {"DELETE", "users/" + grace + "/keys/" + key, ""},
        {"DELETE", user, ""}
      };
      Caller reader = accounts.withKey(admin.post("secrets", "{'name': 'a', 'scopes': ['read']}"));
      admin.post("users", profile.replace("alan@", "@") + "}");
      admin.patch(user, "{'role': 'owner'}");
      admin.post("proxy-users", "{'subject': ''}");
      admin.get("users?group=staff");
      Reply limited =
          admin.post(
              "users",
              "{'name': 'Bea', 'email': 'bea@example.org', 'role': 'viewer', 'domains': ['DEFAULT']}");
      admin.patch(TestAccounts.path(limited), "{'domains': null}");
      admin.get("groups?search=s");
      admin.post(accounts.throughProxy("eve", "").user() + "/invitation", "");
      for (String[] request : requests) {
        reader.send(request[0], request[1], request[2]);
        failAndSucceed(accounts, admin, request);
      }
      useAuditLog(admin, reader, accounts.anonymous());
    }
  }

  private static void useIdentity(ApiDescription file) throws IOException {
    try (TestAccounts accounts = new TestAccounts(file);
        MockProvider provider = new MockProvider()) {
      String path = "account/identity";
      String body = "{'currentPassword': '%s'}".formatted(PASSWORD);
      accounts.join(ADA, "editor");
      Caller ada = accounts.withSession(accounts.staySignedIn(ADA));
      ada.post(path, body);
      accounts.restart(TestServer.BASE, provider, MockProvider.INVITED_ONLY);
      provider.failAt(MockProvider.DISCOVERY, 503);
      ada.post(path, body);
      provider.recover();
      accounts.advance(Duration.ofMinutes(1));
      accounts.admin().post(path, body);
      failAndSucceed(accounts, ada, "POST", path, body);
      TestAccounts.countUntilLimited(_ -> ada.post(path, "{'currentPassword': 'wrong'}"));
    }
  }

  private static void useAuditLog(Caller admin, Caller reader, Caller anonymous)
      throws IOException {
    Object next = admin.get("audit-log?limit=1").field("next");
    admin.get("audit-log?action=user&actor=key&target=user&cursor=" + next);
    admin.get("audit-log?since=2020-01-01T00:00:00Z&until=2040-01-01T00:00:00Z");
    admin.get("audit-log?limit=0");
    admin.with("Expect: x").get("audit-log");
    reader.get("audit-log");
    anonymous.get("audit-log");
  }

  private static void useAccount(ApiDescription file) throws IOException {
    try (TestAccounts accounts = new TestAccounts(file)) {
      Caller ada = accounts.join(ADA, "editor");
      String change = "{'currentPassword': '%s', 'newPassword': '%s'}";
      String remember =
          "{'email': '%s', 'password': '%s', 'remember': true}".formatted(ADA, PASSWORD);
      ada.post("account/keys", "{'name': '', 'scopes': [], 'currentPassword': ''}");
      ada.post("account/password", change.formatted(PASSWORD, "short"));
      ada.delete("account/keys/none");
      accounts.anonymous().post("session", "{'invitation': 'x', 'password': 'short'}");
      Reply invited = accounts.invite("invited@example.org", "viewer");
      accounts.refuseWith(TestAccounts.DISK_FULL);
      accounts.accept(invited, PASSWORD);
      accounts.refuseWith(null);
      accounts.admin().post("domains", "{'name': 'h'}");
      assertThat(ada.get("session").field("hostDomain")).isEqualTo("h");
      Caller other =
          accounts.withSession(
              failAndSucceed(accounts, accounts.anonymous(), "POST", "session", remember));
      Caller third = accounts.withSession(accounts.anonymous().post("session", remember));
      String[][] requests = {
        {"GET", "account", ""},
        {
          "POST",
          "account/keys",
          "{'name': 'a', 'scopes': ['read'], 'expiresAt': '9999-01-01T00:00:00Z', 'currentPassword': '%s'}"
              .formatted(PASSWORD)
        },
        {"DELETE", "account/keys/" + ada.createKey("read").field("id"), ""},
      };
      failAndSucceed(accounts, third, "DELETE", "session", "");
      failAndSucceed(accounts, ada, "DELETE", "sessions/" + other.sessionId(), "");
      for (String[] request : requests) {
        accounts.admin().send(request[0], request[1], request[2]);
        failAndSucceed(accounts, ada, request);
      }
      String same = change.formatted(PASSWORD, PASSWORD);
      accounts.admin().post("account/password", same);
      Caller guesser =
          accounts.withSession(failAndSucceed(accounts, ada, "POST", "account/password", same));
      TestAccounts.countUntilLimited(
          _ -> guesser.post("account/password", change.formatted("wrong", PASSWORD)));
      guesser.createKey("read");
      TestAccounts.countUntilLimited(_ -> accounts.signIn(ADA, "wrong"));
    }
  }

  private static void usePasskeys(ApiDescription file) throws IOException {
    try (TestAccounts accounts = new TestAccounts(file)) {
      Caller ada = accounts.join(ADA, "editor");
      Caller browser = accounts.anonymous();
      SoftwarePasskey passkey = TestPasskeys.newPasskey();
      String path = "account/passkeys/" + TestPasskeys.add(ada, passkey).field("id");
      failAndSucceed(accounts, browser, "GET", "session/methods", "");
      failAndSucceed(accounts, browser, "POST", "session/invitation-check", "{'invitation': 'x'}");
      String check = "{'name': 'Ada', 'email': 'ada@example.org', 'newPassword': '%s'}";
      failAndSucceed(
          accounts, accounts.admin(), "POST", "password-checks", check.formatted(PASSWORD));
      accounts.admin().post("password-checks", check.formatted("passwordpassword"));
      ada.post("password-checks", check.formatted(PASSWORD));
      Caller onlyAdmin = accounts.join("root@example.org", "admin");
      onlyAdmin.patch(onlyAdmin.user(), "{'role': 'viewer'}");
      onlyAdmin.delete(onlyAdmin.user());
      accounts.admin().post("session/passkey-options", "");
      Reply options = failAndSucceed(accounts, browser, "POST", "session/passkey-options", "");
      browser.post("session", "{'passkey': " + passkey.get(options.field("publicKey")) + "}");
      for (UserStore.Failure failure :
          List.<UserStore.Failure>of(TestAccounts.DISK_FULL, UserStore.Refused.FULL)) {
        accounts.refuseWith(failure);
        TestPasskeys.send(ada, TestPasskeys.newPasskey().create(TestPasskeys.creationOptions(ada)));
      }
      accounts.refuseWith(null);
      ada.patch(path, "{'name': ''}");
      String[][] requests = {
        {"POST", "account/passkey-options", "{'currentPassword': 'wrong'}"},
        {
          "POST",
          "account/passkeys",
          "{'name': 'a', 'credential': " + passkey.create(TestPasskeys.creationOptions(ada)) + "}"
        },
        {"PATCH", path, "{'name': 'laptop'}"},
        {"DELETE", path, ""},
        {"PATCH", path, "{'name': 'laptop'}"},
        {"DELETE", path, ""}
      };
      for (String[] request : requests) {
        accounts.admin().send(request[0], request[1], request[2]);
        failAndSucceed(accounts, ada, request);
      }
      String other = ada.user() + "/passkeys/" + TestPasskeys.add(ada, passkey).field("id");
      ada.delete(other);
      failAndSucceed(accounts, accounts.admin(), "DELETE", other, "");
      Caller grace = accounts.join("grace@example.org", "viewer");
      for (int i = 0; i < User.MAX_PASSKEYS; i++) {
        TestPasskeys.add(grace, TestPasskeys.newPasskey());
      }
      String confirmation = "{'currentPassword': '%s'}".formatted(PASSWORD);
      TestAccounts.countUntilLimited(_ -> grace.post("account/passkey-options", confirmation));
    }
  }

  private static void useTwoFactor(ApiDescription file) throws IOException {
    try (TestAccounts accounts = new TestAccounts(file);
        MockProvider provider = new MockProvider()) {
      accounts.restart(TestServer.BASE, provider, MockProvider.INVITED_ONLY);
      String user = accounts.join(ADA, "editor").user();
      Caller browser = accounts.anonymous();
      Caller program = accounts.admin();
      accounts.server().setPasswordPolicy(PasswordPolicy.TWO_FACTOR);
      String begin = "session/two-factor-setup";
      String credentials = "{'email': '%s', 'password': '%s'}";
      program.post(begin, credentials.formatted(ADA, PASSWORD));
      TestAccounts.countUntilLimited(_ -> browser.post(begin, credentials.formatted("a@b", "x")));
      Reply setup =
          failAndSucceed(accounts, browser, "POST", begin, credentials.formatted(ADA, PASSWORD));
      String finish = TestTwoFactor.finish(accounts, setup);
      program.post("session/two-factor", finish);
      failAndSucceed(accounts, browser, "POST", "session/two-factor", finish);
      browser.post("session/two-factor", finish);
      accounts.server().setPasswordPolicy(PasswordPolicy.ALLOWED);
      failAndSucceed(accounts, program, "DELETE", user + "/two-factor", "");
      program.delete(user + "/two-factor");
      failAndSucceed(accounts, program, "DELETE", user + "/sessions", "");
      program.delete("users/999/sessions");

      Caller ada = accounts.withSession(accounts.signIn(ADA, PASSWORD));
      ada.delete(user + "/two-factor");
      ada.delete(user + "/sessions");
      ada.post("account/recovery-codes", TestTwoFactor.CONFIRMATION);
      ada.post("account/two-factor-removal", TestTwoFactor.CONFIRMATION);
      TestTwoFactor app = TestTwoFactor.enable(accounts, ada);
      program.get(user);
      ada = accounts.withSession(app.signIn(app.nextCode()));
      String[][] confirmed = {
        {"account/identity", ""},
        {"account/keys", ", 'name': 'a', 'scopes': ['read']"},
        {"account/passkey-options", ""},
        {"account/two-factor-setup", ""},
        {"account/recovery-codes", ""},
        {"account/password", ", 'newPassword': '" + PASSWORD + "'"},
        {"account/two-factor-removal", ""}
      };
      for (String[] request : confirmed) {
        String body = TestTwoFactor.CONFIRMATION.replace("}", request[1] + "}");
        program.post(request[0], body);
        ada.post(request[0], body);
        Reply reply = failAndSucceed(accounts, ada, "POST", request[0], app.withCode(body));
        ada = request[0].endsWith("password") ? accounts.withSession(reply) : ada;
      }
      Caller guesser = ada;
      TestAccounts.countUntilLimited(
          _ -> guesser.post("account/two-factor-setup", "{'currentPassword': 'x'}"));
      guesser.post("account/recovery-codes", TestTwoFactor.CONFIRMATION);
      guesser.post("account/two-factor-removal", TestTwoFactor.CONFIRMATION);
      accounts.server().setPasswordPolicy(PasswordPolicy.SSO_ONLY);
      accounts.invite("grace@example.org", "viewer");
    }
  }

  /**
   * Sends several invalid variants of a request that every route must reject, and then sends the
   * request unchanged.
   *
   * @param request the method, the path and the body
   */
  private static Reply failAndSucceed(TestAccounts accounts, Caller caller, String... request)
      throws IOException {
    String method = request[0];
    String path = request[1];
    String body = request[2];
    accounts.anonymous().send(method, path, body.isEmpty() ? "" : "{}");
    caller.send(method, path + "?x=1", body.isEmpty() ? "" : "{}");
    caller.with("Expect: x").send(method, path, body);
    if (!body.isEmpty()) {
      caller.send(method, path, " ".repeat(70_000));
      caller.with("Content-Encoding: gzip").send(method, path, body);
    }
    for (UserStore.Failure failure :
        List.<UserStore.Failure>of(TestAccounts.DISK_FULL, UserStore.Refused.FULL)) {
      accounts.refuseWith(failure);
      caller.send(method, path, body);
    }
    accounts.refuseWith(null);
    return caller.send(method, path, body);
  }

  /**
   * A closed schema forbids additional properties. If response schemas were closed, each new field
   * would break clients that validate responses.
   */
  @Test
  void responseSchemasAreOpenAndRequestSchemasAreClosed() throws IOException {
    JsonSchema file = new JsonSchema(new ApiDescription(server).root());
    Set<String> closed = new TreeSet<>();
    file.at("components/schemas")
        .forEach((name, schema) -> {
          if (String.valueOf(schema).contains("additionalProperties=false")) {
            closed.add(name);
          }
        });
    assertThat(closed)
        .containsExactly(
            "ApplyEntry",
            "ApplyRow",
            "DomainChange",
            "Handover",
            "IdentityRequest",
            "InvitationCheck",
            "LinkChange",
            "LinkRow",
            "LinkSelection",
            "NewDomain",
            "NewLink",
            "NewPasskey",
            "NewPersonalKey",
            "NewProxyUser",
            "NewSecret",
            "NewShare",
            "NewUser",
            "NewVisitToken",
            "NewWebhook",
            "PasskeyChange",
            "PasswordChange",
            "PasswordCheck",
            "PasswordConfirmation",
            "QrCodes",
            "Replacement",
            "SignIn",
            "SimulationRequest",
            "TagChange",
            "TwoFactorConfirmation",
            "TwoFactorSetupRequest",
            "UserChange",
            "UtmParameters",
            "WebhookChange");
  }

  /** The Allow header lists the documented methods, plus OPTIONS, and HEAD if there is GET. */
  @Test
  void theDocumentedMethodsMatchTheAllowedMethods() throws IOException {
    ApiDescription file = new ApiDescription(server);
    ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));
    for (var path : JsonSchema.object(file.root().get("paths")).entrySet()) {
      List<String> methods = new ArrayList<>(List.of("OPTIONS"));
      for (String method : JsonSchema.object(path.getValue()).keySet()) {
        if (!method.equals("parameters")) {
          methods.add(method.toUpperCase(Locale.ROOT));
        }
      }
      if (methods.contains("GET")) {
        methods.add("HEAD");
      }
      String target =
          "/-/api/v1"
              + path.getKey()
                  .replace("{version}", "1")
                  .replace("{shortCode}", "docs")
                  .replace("{tag}", "x")
                  .replace("{host}", "x")
                  .replace("{id}", "1")
                  .replace("{number}", "1")
                  .replace("{name}", "d.example");
      assertThat(client.send("OPTIONS", target, "").header("Allow").split(", "))
          .as(target)
          .containsExactlyInAnyOrderElementsOf(methods);
    }
  }

  @Test
  void theSpecificationIsPublicIfTheApiIsEnabled() throws IOException {
    ApiDescription file = new ApiDescription(server);
    assertThat(file.root()).containsEntry("openapi", "3.1.0");
    assertThat(server.exchange(TestServer.request("HEAD", PATH)).status()).isEqualTo(200);
    assertThat(server.exchange(TestServer.request("POST", PATH)).status()).isEqualTo(405);
    try (TestServer off = new TestServer()) {
      assertThat(off.get(PATH).status()).isEqualTo(404);
    }
  }
}
