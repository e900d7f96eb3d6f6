package gotourl.http.api.link;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.support.Keys;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that only callers with the read scope learn the title that Goto has fetched. */
class FetchedTitleAccessTest {

  private static final String REUSE = "links?reuse=true";
  private static final String UNTITLED = "{'longUrl': 'https://a.example/'}";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller blind =
      accounts.withKey(
          accounts.admin().post("secrets", "{'name': 'tool', 'scopes': ['create', 'write']}"));

  FetchedTitleAccessTest() throws IOException {
    var _ = blind.post("links", "{'shortCode': 'a', 'longUrl': 'https://a.example/'}");
    Link link = accounts.server().store().find(Keys.key("a")).toCompletableFuture().join().get();
    LinkMetadata titled = link.metadata().withTitleFrom(link.target(), "Intranet", 2);
    accounts
        .server()
        .store()
        .replace(link.key(), 1, link.content().withMetadata(titled))
        .toCompletableFuture()
        .join();
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private static Reply reuse(Caller caller, String body) throws IOException {
    Reply reply = caller.post(REUSE, body);
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.field("shortCode")).isEqualTo("a");
    return reply;
  }

  @Test
  void aReusedLinkHasItsFetchedTitleOnlyForAReader() throws IOException {
    assertThat(reuse(blind, UNTITLED).field("title")).isNull();
    assertThat(reuse(accounts.admin(), UNTITLED).field("title")).isEqualTo("Intranet");
  }

  @Test
  void aRequestGetsItsOwnTitleBack() throws IOException {
    String titled = "{'longUrl': 'https://a.example/', 'title': 'Intranet'}";

    assertThat(reuse(blind, titled).field("title")).isEqualTo("Intranet");
  }
}
