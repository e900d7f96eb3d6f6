package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.field.LinkField;
import gotourl.support.KnownSecrets;
import gotourl.support.SampleValues;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that the API handles each field of a link as the {@code LinkField} enum defines it. */
class ApiLinkFieldsTest {

  private static final String NEW_LINK =
      "{\"shortCode\": \"docs\", \"longUrl\": \"https://example.org/\"}";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));

  ApiLinkFieldsTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aResponseHasEveryReadableFieldInTableOrder() throws IOException {
    assertThat(client.post(NEW_LINK).status()).isEqualTo(201);
    String rules =
        """
        [{"longUrl": "https://example.org/ios", "conditions": [{"type": "device", "value": "ios"}]}]
        """;
    edit(LinkField.ARCHIVED, "true");
    edit(LinkField.CONFIRM_VISIT, "true");
    edit(LinkField.EXPIRED_URL, "\"https://example.org/over\"");
    edit(LinkField.EXTERNAL_ID, "\"cust_42\"");
    assertThat(edit(LinkField.RULES, rules).json().keySet())
        .containsExactlyElementsOf(
            Stream.concat(
                    LinkField.ALL.stream()
                        .filter(field -> !field.access().isWriteOnly())
                        .map(LinkField::label),
                    Stream.of("ownerName", "authorName"))
                .toList());
  }

  @Test
  void everyWritableSimpleFieldCanBeSetAndCleared() throws IOException {
    assertThat(client.post(NEW_LINK).status()).isEqualTo(201);
    for (LinkField field : LinkField.ALL) {
      if (field.isSimple() && field.access().isClearable()) {
        Object sample = SampleValues.of(field);
        Object expected = sample instanceof Instant ? sample.toString() : sample;
        assertThat(edit(field, json(expected)).json()).containsEntry(field.label(), expected);
        assertThat(edit(field, "null").json()).containsEntry(field.label(), field.defaultValue());
      }
    }
  }

  @Test
  void everyReadOnlyFieldIsRejected() throws IOException {
    assertThat(client.post(NEW_LINK).status()).isEqualTo(201);
    for (LinkField field : LinkField.ALL) {
      if (field.access().isReadOnly()) {
        assertThat(edit(field, "1").errors())
            .containsExactly(field.label() + ": is set by the server");
      }
    }
  }

  private ApiClient.Reply edit(LinkField field, String json) throws IOException {
    return client.patch(LINKS + "/docs", "{\"" + field.label() + "\": " + json + "}");
  }

  private static String json(Object value) {
    return switch (value) {
      case String text -> '"' + text + '"';
      case List<?> items -> items.stream().map(ApiLinkFieldsTest::json).toList().toString();
      default -> value.toString();
    };
  }

  @Test
  void anArchivedLinkIsFilteredWithItsAliasesAndPreviousCodes() throws IOException {
    assertThat(client.post(NEW_LINK).status()).isEqualTo(201);
    edit(LinkField.ALIASES, "[\"manual\"]");
    edit(LinkField.ARCHIVED, "true");
    edit(LinkField.CONFIRM_VISIT, "true");
    edit(LinkField.EXPIRED_URL, "\"https://example.org/over\"");
    edit(LinkField.SHORT_CODE, "\"guide\"");

    assertThat(total("archived=true&groupCodes=false")).isEqualTo("3");
    assertThat(total("archived=true")).isEqualTo("1");
    assertThat(total("archived=false&groupCodes=false")).isEqualTo("0");
    assertThat(total("groupCodes=true")).isEqualTo("1");
    assertThat(client.patch(LINKS + "/manual", "{\"archived\": false}").status()).isEqualTo(409);

    client.patch(LINKS + "/guide", "{\"archived\": false}");
    assertThat(total("archived=false&groupCodes=false")).isEqualTo("3");
  }

  private String total(String query) throws IOException {
    return String.valueOf(client.get(LINKS + "?total=true&" + query).field("total"));
  }
}
