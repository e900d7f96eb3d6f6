package gotourl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gotourl.client.api.ApiKeysApi;
import gotourl.client.api.ClicksApi;
import gotourl.client.api.DomainsApi;
import gotourl.client.api.JobsApi;
import gotourl.client.api.LinksApi;
import gotourl.client.api.TagsApi;
import gotourl.client.api.TransferApi;
import gotourl.client.api.UsersApi;
import gotourl.client.model.ClickPageClicksInner;
import gotourl.client.model.Domain;
import gotourl.client.model.DomainChange;
import gotourl.client.model.Job;
import gotourl.client.model.Link;
import gotourl.client.model.LinkChange;
import gotourl.client.model.LinkRow;
import gotourl.client.model.MadeSecret;
import gotourl.client.model.NewDomain;
import gotourl.client.model.NewLink;
import gotourl.client.model.NewSecret;
import gotourl.client.model.NewUser;
import gotourl.client.model.RowResult;
import gotourl.client.model.Secret;
import gotourl.client.model.Tag;
import gotourl.client.model.TagChange;
import gotourl.client.model.User;
import gotourl.client.model.UserChange;
import gotourl.client.model.WebhookEvent;
import gotourl.client.model.WebhookTestEvent;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the client that is generated from the OpenAPI document. The client calls a running server
 * at the URL that the document specifies.
 */
class GeneratedClientTest {

  private static final String TARGET = "https://example.org/";

  private static ApiClient admin;
  private static LinksApi links;

  @BeforeAll
  static void connect() throws IOException {
    admin = client(Files.readString(Path.of(System.getProperty("goto.adminSecretFile"))).strip());
    links = new LinksApi(admin);
  }

  private static ApiClient client(String apiKey) {
    return new ApiClient()
        .setRequestInterceptor(request -> request.header("Authorization", "Bearer " + apiKey));
  }

  private static Link create(String code, String target, String... tags) throws ApiException {
    return links.createLink(
        new NewLink().shortCode(code).longUrl(target).tags(List.of(tags)), null, null, null);
  }

  private static Link show(String code) throws ApiException {
    return links.getLink(code, null, null, null, null, null);
  }

  private static void assertFails(int status, ThrowingCallable call) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(call)
        .extracting(ApiException::getCode)
        .isEqualTo(status);
  }

  @Test
  void listsLinksWhoseTargetsAreNotValidUris() throws ApiException {
    List<String> targets =
        List.of(TARGET + "a|b", TARGET + "100%", TARGET + "?q={x}^", TARGET + "#a#b");
    for (int i = 0; i < targets.size(); i++) {
      create("odd/" + i, targets.get(i));
    }

    List<Link> listed =
        links
            .listLinks(
                null,
                null,
                "oldest",
                null,
                "odd/",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                "active,moved",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null)
            .getLinks();

    assertThat(listed).extracting(Link::getLongUrl).isEqualTo(targets);
  }

  @Test
  void updatesALinkOnlyIfItsEtagMatches() throws ApiException {
    ApiResponse<Link> created =
        links.createLinkWithHttpInfo(
            new NewLink().shortCode("etag").longUrl(TARGET), null, null, null);
    String etag = created.getHeaders().get("ETag").getFirst();
    assertThat(created.getHeaders().get("Location")).containsExactly("/-/api/v1/links/etag");

    assertThat(
            links
                .updateLink("etag", new LinkChange().title("First"), null, etag, null)
                .getVersion())
        .isEqualTo(2);

    assertFails(
        412, () -> links.updateLink("etag", new LinkChange().title("Second"), null, etag, null));
    assertThat(show("etag").getTitle()).isEqualTo("First");
  }

  @Test
  void createsManyLinksWithAnArray() throws ApiException {
    NewLink link = new NewLink().shortCode("many").longUrl(TARGET);

    assertThat(links.createLinks(List.of(link, link), null, null))
        .extracting(RowResult::getStatus)
        .containsExactly(201, 409);
  }

  @Test
  void aDryRunReturnsTheLink() throws ApiException {
    NewLink link = new NewLink().shortCode("draft").longUrl(TARGET);

    assertThat(links.createLink(link, null, null, true).getShortUrl()).hasPath("/draft");
    assertFails(404, () -> show("draft"));
  }

  @Test
  void noUpdateSendsAnOptionalFieldThatWasNotSet() throws Exception {
    ObjectMapper json = admin.getObjectMapper();
    JsonNode document = json.readTree(Path.of(System.getProperty("goto.document")).toFile());
    List<String> models = new ArrayList<>(List.of("LinkRow"));
    for (JsonNode update : document.get("paths").findValues("patch")) {
      String schema = update.get("requestBody").findValue("schema").get("$ref").asText();
      models.add(schema.replaceAll(".*/", ""));
    }

    assertThat(models)
        .contains("LinkChange", "UserChange")
        .allSatisfy(model -> {
          Object empty =
              Class.forName("gotourl.client.model." + model).getConstructor().newInstance();
          ObjectNode sent = (ObjectNode) json.readTree(json.writeValueAsString(empty));
          document
              .at("/components/schemas/" + model + "/required")
              .forEach(name -> sent.remove(name.asText()));
          assertThat(sent).as(model).isEmpty();
        });
  }

  @Test
  void renamingAUserKeepsTheirGroups() throws ApiException {
    UsersApi users = new UsersApi(admin);
    User user =
        users.createUser(
            new NewUser()
                .name("A")
                .email("a@example.org")
                .role(NewUser.RoleEnum.MEMBER)
                .groups(List.of("sales")));

    assertThat(users.updateUser(user.getNumber(), new UserChange().name("B"), null).getGroups())
        .containsExactly("sales");
  }

  @Test
  void parsesAnEventByItsType() throws IOException {
    String event =
        """
        {"id": "evt_1", "type": "webhook.test", "timestamp": "2026-01-31T12:00:00.000Z",
         "data": {"webhook": "7d"}}
        """;

    assertThat(admin.getObjectMapper().readValue(event, WebhookEvent.class).getActualInstance())
        .isInstanceOf(WebhookTestEvent.class);
  }

  @Test
  void changesManyLinksWithAnArray() throws ApiException {
    create("bulk1", TARGET);
    create("bulk2", TARGET);

    List<RowResult> results =
        links.updateLinks(
            List.of(
                new LinkRow().shortCode("bulk1").title("Changed"),
                new LinkRow().shortCode("missing").title("Changed"),
                new LinkRow().shortCode("bulk2").remove(LinkRow.RemoveEnum.BIN)),
            null);

    assertThat(results).extracting(RowResult::getStatus).containsExactly(200, 404, 204);
    assertThat(show("bulk1").getTitle()).isEqualTo("Changed");
    assertThat(show("bulk2").getState()).isEqualTo(Link.StateEnum.BINNED);
  }

  /**
   * Each visitor is identified by an unsigned 32-bit number, so half of these numbers do not fit
   * into a Java {@code int}. The generated client must still parse them. Among 40 visitors, at
   * least one is almost certain to have such a large number.
   */
  @Test
  void listsClicksWithLargeVisitorNumbers() throws Exception {
    int visitors = 40;
    HttpRequest.Builder visit = HttpRequest.newBuilder(create("visited", TARGET).getShortUrl());
    try (HttpClient browser = HttpClient.newHttpClient()) {
      for (int i = 0; i < visitors; i++) {
        visit.setHeader(
            "User-Agent", "Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101 Firefox/1" + i);
        assertThat(browser.send(visit.build(), BodyHandlers.discarding()).statusCode())
            .isEqualTo(302);
      }
    }

    List<ClickPageClicksInner> clicks = List.of();
    for (int attempt = 0; attempt < 300 && clicks.size() < visitors; attempt++) {
      Thread.sleep(100);
      clicks =
          new ClicksApi(admin)
              .listClicks(
                  "visited", null, null, null, null, null, null, "include", null, null, null, null,
                  null, null, null, null, null, null, null, null, null, null, null, null, null,
                  null, null, null, null, null, null)
              .getClicks();
    }

    assertThat(clicks).hasSize(visitors).anyMatch(click -> click.getVisitor() > Integer.MAX_VALUE);
  }

  @Test
  void managesTags() throws ApiException {
    TagsApi tags = new TagsApi(admin);
    create("tagged", TARGET, "spring sale");

    assertThat(tags.updateTag("spring sale", new TagChange().name("sale")).getLinks()).isEqualTo(1);
    assertThat(tags.listTags(null, null, "sale", null).getTags())
        .extracting(Tag::getName)
        .containsExactly("sale");

    tags.deleteTag("sale", null);
    assertThat(show("tagged").getTags()).isEmpty();
  }

  @Test
  void managesDomains() throws ApiException {
    DomainsApi domains = new DomainsApi(admin);
    domains.createDomain(new NewDomain().name("go.example"));

    domains.updateDomain("go.example", new DomainChange().unknownRedirect(TARGET + "a|b"));
    assertThat(domains.listDomains().getDomains())
        .extracting(Domain::getUnknownRedirect)
        .contains(TARGET + "a|b");

    domains.deleteDomain("go.example", null);
    assertFails(404, () -> domains.getDomain("go.example"));
  }

  @Test
  void managesApiKeys() throws ApiException {
    ApiKeysApi keys = new ApiKeysApi(admin);
    MadeSecret key =
        keys.createSecret(new NewSecret().name("reader").addScopesItem(NewSecret.ScopesEnum.READ));
    LinksApi reader = new LinksApi(client(key.getSecret()));
    NewLink link = new NewLink().longUrl(TARGET);

    assertThat(keys.listSecrets().getSecrets()).extracting(Secret::getName).contains("reader");
    assertFails(403, () -> reader.createLink(link, null, null, null));

    keys.deleteSecret(key.getNumber());
    assertFails(401, () -> reader.createLink(link, null, null, null));
  }

  @Test
  void showsAnExportAsAJob() throws Exception {
    create("exported", TARGET);

    Path file = new TransferApi(admin).exportLinks("csv", null).toPath();
    assertThat(file).content().contains("exported");
    Files.delete(file);

    JobsApi jobs = new JobsApi(admin);
    Job listed = jobs.listJobs().getJobs().getFirst();
    assertThat(jobs.getJob(listed.getId()).getKind()).isEqualTo(Job.KindEnum.EXPORT);
  }
}
