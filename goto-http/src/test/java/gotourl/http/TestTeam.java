package gotourl.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserProfile;
import gotourl.click.Click;
import gotourl.http.ApiClient.Reply;
import gotourl.http.TestAccounts.Caller;
import gotourl.link.Link;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Ada, who is signed in and in the group "sales", and her colleague Bob in the group "legal". */
final class TestTeam {

  static final String BOB = "bob@example.org";

  /** The role of a member on a server with {@code -member-access own}. */
  static final String RESTRICTED = "restricted";

  final TestAccounts accounts;
  final String role;
  final Caller admin;
  final Caller ada;
  final String adaId;
  final String bobId;

  TestTeam(TestAccounts accounts, String role) throws IOException, UserException {
    this.accounts = accounts;
    this.role = role;
    if (role.equals(RESTRICTED)) {
      accounts.server().showMembersOnlyOwnLinks();
    }
    admin = accounts.admin();
    ada = accounts.join(TestAccounts.ADA, role.equals(RESTRICTED) ? "member" : role);
    setAdasGroups("sales");
    var bob = new UserProfile("Bob", BOB, Role.MEMBER, List.of("legal"), false);
    bobId = accounts.secrets().users().invite(bob).user().id().text();
    adaId = user(TestAccounts.ADA).id().text();
  }

  User user(String email) {
    return accounts.secrets().users().all().withEmail(email).orElseThrow();
  }

  void setAdasGroups(String... groups) throws UserException {
    accounts
        .secrets()
        .users()
        .edit(
            user(TestAccounts.ADA).number(),
            old -> new UserProfile(old.name(), old.email(), old.role(), List.of(groups), false),
            false);
  }

  /** Creates a link as the admin. Its target and its tag are named after its code. */
  void create(String code, String owner) throws IOException {
    String body =
        "{'shortCode': '%1$s', 'longUrl': 'https://%1$s.example/', 'tags': ['%1$s'], 'owner': '%2$s'}"
            .formatted(code, owner);
    Reply created = admin.post("links", body);
    assertThat(created.status()).as(created.response().body()).isEqualTo(201);
  }

  Optional<Link> find(String code) {
    TestServer server = accounts.server();
    return server.store().findLatest(server.key(code)).toCompletableFuture().join();
  }

  Link stored(String code) {
    return find(code).orElseThrow();
  }

  String ownerOf(String code) {
    return stored(code).owner().text();
  }

  void click(String code, int times) {
    click(stored(code).number(), times);
  }

  void click(long number, int times) {
    for (int i = 0; i < times; i++) {
      accounts.server().clicks().add(Click.withoutDetails(number, Instant.now().minusSeconds(5)));
    }
  }

  static List<String> column(Reply page, String list, String field) {
    assertThat(page.status()).as(page.response().body()).isEqualTo(200);
    return page.list(list).stream().map(row -> String.valueOf(row.get(field))).toList();
  }

  static List<String> codes(Reply page) {
    return column(page, "links", "shortCode");
  }

  /** Reads a live stream up to its next event. */
  static String nextEvent(RawClient stream) throws IOException {
    for (int i = 0; i < 4; i++) {
      String chunk = new String(stream.chunk(), UTF_8);
      if (chunk.contains("data: ")) {
        return chunk;
      }
    }
    throw new AssertionError("the stream sent no event");
  }
}
