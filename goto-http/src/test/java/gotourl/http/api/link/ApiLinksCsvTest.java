package gotourl.http.api.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code links.csv}, the export of selected links. */
public class ApiLinksCsvTest {

  private static final String MENU = "{'shortCode': 'menu', 'domain': 'shop.example'}";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  protected ApiLinksCsvTest() throws IOException {}

  @BeforeEach
  void createLinks() throws IOException {
    admin.post("domains", "{'name': 'shop.example'}");
    admin.post("links", "{'shortCode': 'old', 'longUrl': 'https://a.example/', 'tags': ['food']}");
    admin.post("links", "{'shortCode': 'docs', 'longUrl': 'https://b.example/', 'title': '=1'}");
    admin.post("links", "{'shortCode': 'other', 'longUrl': 'https://c.example/'}");
    admin.patch("links/old", "{'shortCode': 'menu', 'newDomain': 'shop.example'}");
    admin.patch("links/menu?domain=shop.example", "{'aliases': ['lunch'], 'maxVisits': 5}");
    admin.patch("links/menu?domain=shop.example", "{'longUrl': 'https://a.example/new'}");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private static String selection(String... links) {
    return "{'links': " + List.of(links) + "}";
  }

  private static List<String> lines(Reply reply) {
    assertThat(reply.status()).isEqualTo(200);
    return reply.response().body().lines().toList();
  }

  private static List<String> codes(List<String> lines) {
    return lines.stream().skip(1).map(line -> line.substring(0, line.indexOf(','))).toList();
  }

  /** Removes the cell {@code exportedAs}, which can contain any letters. */
  private static String withoutChecksums(String line) {
    return line.substring(0, line.lastIndexOf(','));
  }

  private Reply downloadWithKey(String limit, String link) throws IOException {
    Reply key = admin.post("secrets", "{'name': 'limited', 'scopes': ['read'], " + limit + "}");
    return accounts.withKey(key).post("links.csv", selection(link));
  }

  @Test
  void aSelectionHasItsLinesOfTheWholeExportInTheSameOrder() throws IOException {
    List<String> all = lines(admin.get("export?form=csv"));

    List<String> some = lines(admin.post("links.csv", selection(MENU, "{'shortCode': 'docs'}")));

    assertThat(codes(some)).containsExactly("docs", "menu");
    assertThat(some).isEqualTo(all.stream().filter(line -> !line.startsWith("other,")).toList());
  }

  @Test
  void onlyASelectionIncludesALinkInTheTrash() throws IOException {
    admin.delete("links/docs");

    assertThat(codes(lines(admin.get("export?form=csv")))).containsExactly("other", "menu");
    assertThat(codes(lines(admin.post("links.csv", selection("{'shortCode': 'docs'}")))))
        .containsExactly("docs");
  }

  @Test
  void anyCodeSelectsItsLinkOnce() throws IOException {
    String old = "{'shortCode': 'old'}";
    for (String body : List.of(selection(old), selection(MENU, old, MENU))) {
      assertThat(codes(lines(admin.post("links.csv", body)))).containsExactly("menu");
    }
  }

  @Test
  void aMissingLinkIsNamedBeforeTheFileBegins() throws IOException {
    assertThat(admin.post("links.csv", selection(MENU, "{'shortCode': 'gone'}")).errors())
        .containsExactly("links: has \"gone\", which is not a short link");
  }

  @Test
  void aKeyThatIsLimitedToATagGetsAllCodesOfItsLinks() throws IOException {
    assertThat(lines(downloadWithKey("'tags': ['food']", MENU)))
        .isEqualTo(lines(admin.post("links.csv", selection(MENU))));
  }

  @Test
  void aKeyThatIsLimitedToADomainLearnsNothingAboutTheOthers() throws IOException {
    List<String> lines = lines(downloadWithKey("'domains': ['shop.example']", MENU));

    assertThat(codes(lines)).containsExactly("menu");
    assertThat(lines.getLast()).contains(",lunch,");
    assertThat(lines).noneMatch(line -> withoutChecksums(line).contains("old"));
  }
}
