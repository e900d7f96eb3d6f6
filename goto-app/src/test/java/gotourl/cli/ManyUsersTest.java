package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.access.UserStore;
import gotourl.http.fixture.RawClient;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.support.TestUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real server with the default heap and a large number of users. */
@Tag("process")
@Tag("long")
class ManyUsersTest {

  private static final int USERS = 50_000;
  private static final int CONCURRENT_PUTS = 500;
  private static final String EMAIL = "anna@example.org";
  private static final String PASSWORD = "correct horse battery";

  @TempDir Path directory;

  @Test
  void aUserSignsInAfterAStartFromTheJournalAndFromACheckpoint() throws Exception {
    Path data = directory.resolve("data");
    fill(data);
    Path checkpoint = checkpointIn(data);
    Files.delete(checkpoint);

    SmallHeapServer fromJournal = new SmallHeapServer(directory);
    try (var process = fromJournal.process()) {
      assertThat(signIn(fromJournal)).isEqualTo(201);
      assertThat(fromJournal.send("DELETE", "links/alive?purge=true", "").join().statusCode())
          .isBetween(200, 204);
      assertThat(process.terminate().exitCode()).isZero();
    }
    assertThat(checkpoint).exists();

    try (SmallHeapServer fromCheckpoint = new SmallHeapServer(directory)) {
      assertThat(signIn(fromCheckpoint)).isEqualTo(201);
      assertThat(fromCheckpoint.read("users/" + USERS)).contains(email(USERS));
      assertThat(fromCheckpoint.read("groups"))
          .contains("{\"name\":\"all-staff\",\"users\":50000}");
      assertThat(fromCheckpoint.process().err().all())
          .noneMatch(line -> line.contains("ignoring the checkpoint"));
    }
  }

  private static void fill(Path data) throws Exception {
    var options = new EmbeddedStore.Options(data, SyncPolicy.ALWAYS, 2 * CONCURRENT_PUTS, false);
    try (EmbeddedStore store = EmbeddedStore.open(options)) {
      CredentialStore credentials = store.credentials();
      credentials.skipNumbers(USERS + 1).toCompletableFuture().join();
      for (int first = 1; first <= USERS; first += CONCURRENT_PUTS) {
        List<CompletableFuture<UserStore.Outcome>> puts =
            IntStream.range(first, first + CONCURRENT_PUTS)
                .mapToObj(number -> PackedUser.of(user(number)))
                .map(user -> credentials.users().put(user).toCompletableFuture())
                .toList();
        assertThat(puts).map(CompletableFuture::join).containsOnly(new UserStore.Done());
      }
      UserService users =
          new AccessServices(credentials, InstantSource.system(), new Random(1)).users();
      String token = users.invite(new UserProfile("Anna", EMAIL, Role.ADMIN, false)).token();
      users.accept(token, PASSWORD);
    }
  }

  /** Returns a user with a password, a remembered session, an API key and three groups. */
  private static User user(int number) {
    User.Builder user = TestUsers.user(number, email(number)).next();
    List<String> groups = List.of("all-staff", "department-" + number % 40, "team-" + number / 10);
    user.profile = new UserProfile(user.profile.name(), email(number), Role.MEMBER, groups, false);
    return user.buildUnsaved();
  }

  private static String email(int number) {
    return "firstname.lastname" + number + "@example.org";
  }

  private static Path checkpointIn(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      return files.filter(file -> file.endsWith("checkpoint")).findAny().orElseThrow();
    }
  }

  private static int signIn(SmallHeapServer server) throws IOException {
    String body = "{\"email\":\"%s\",\"password\":\"%s\"}".formatted(EMAIL, PASSWORD);
    try (RawClient browser = new RawClient(server.address())) {
      browser.send(
          """
          POST /-/api/v1/session HTTP/1.1\r
          Host: localhost\r
          Origin: http://localhost\r
          Sec-Fetch-Site: same-origin\r
          Content-Type: application/json\r
          Content-Length: %d\r
          \r
          %s\
          """
              .formatted(body.length(), body));
      return browser.read().status();
    }
  }
}
