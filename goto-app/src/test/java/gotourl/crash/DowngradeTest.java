package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Server;
import gotourl.support.GotoProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens one data directory alternately with this build and with a release. */
@Tag("process")
@Tag("long")
class DowngradeTest {

  @TempDir private Path dir;

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"d487062", "5243dd06"})
  void aReleaseNeverServesANewerLinkWithAWrongTarget(String commit) throws Exception {
    String release = Builds.release(commit);

    serve(Builds.CURRENT, NewerLinks::create);
    serve(release, NewerLinks::assertServedCorrectlyOrNotAtAll);
    serve(Builds.CURRENT, NewerLinks::assertServed);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"d487062", "5243dd06"})
  void aReleaseServesNoLinkOfAPrivateDefaultDomain(String commit) throws Exception {
    String link = "{\"shortCode\": \"wiki\", \"longUrl\": \"https://a.example/\"}";
    serve(
        Builds.CURRENT,
        current -> {
          assertThat(current.send("POST", "/-/api/v1/links", link).status()).isEqualTo(201);
          assertThat(
                  current
                      .send("PATCH", "/-/api/v1/domains/DEFAULT", "{\"private\": true}")
                      .status())
              .isEqualTo(200);
        });
    serve(
        Builds.release(commit),
        release -> assertThat(release.send("HEAD", "/wiki", "").status()).isEqualTo(404));
    serve(
        Builds.CURRENT,
        current -> assertThat(current.send("HEAD", "/wiki", "").status()).isEqualTo(401));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5f2159fc", "16257d31"})
  void aRecentReleaseServesEveryLinkOfThisBuild(String commit) throws Exception {
    serve(Builds.CURRENT, NewerLinks::create);
    serve(Builds.release(commit), NewerLinks::assertServed);
    serve(Builds.CURRENT, NewerLinks::assertServed);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"bfec9e6b", "9946012c", "f712182a"})
  void anOldReleaseServesEveryLinkOfThisBuild(String commit) throws Exception {
    aRecentReleaseServesEveryLinkOfThisBuild(commit);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"9946012c", "f712182a"})
  void aReleaseKeepsTheOptionsAndFieldsThatItKnows(String commit) throws Exception {
    String domain = "/-/api/v1/domains/DEFAULT";
    String link =
        """
        {"shortCode": "sale", "longUrl": "https://a.example/", "maxVisits": 1, "confirmVisit": true,
         "expiredUrl": "https://b.example/"}
        """;
    serve(
        Builds.CURRENT,
        current -> {
          assertThat(current.send("POST", "/-/api/v1/links", link).status()).isEqualTo(201);
          String options = "{\"brandName\": \"Club\", \"noIndex\": true}";
          assertThat(current.send("PATCH", domain, options).status()).isEqualTo(200);
        });
    serve(
        Builds.release(commit),
        release -> {
          assertThat(release.send("GET", domain, "").body()).contains("Club");
          assertThat(release.send("GET", "/sale", "").location()).isEqualTo("https://a.example/");
        });
    serve(
        Builds.CURRENT,
        current -> {
          assertThat(current.send("GET", domain, "").body()).contains("\"noIndex\":true");
          assertThat(current.send("GET", "/sale", "").location()).isEqualTo("https://b.example/");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"5f2159fc", "16257d31"})
  void thisBuildServesEveryLinkOfARecentRelease(String commit) throws Exception {
    serve(Builds.release(commit), NewerLinks::create);
    serve(Builds.CURRENT, NewerLinks::assertServed);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"bfec9e6b", "9946012c", "f712182a"})
  void thisBuildServesEveryLinkOfAnOldRelease(String commit) throws Exception {
    thisBuildServesEveryLinkOfARecentRelease(commit);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = {"bfec9e6b", "9946012c"})
  void aReleaseWithoutDomainLimitsNeitherAdmitsNorChangesALimitedUser(String commit)
      throws Exception {
    LimitedUsers users = new LimitedUsers();

    serve(Builds.CURRENT, users::create, LimitedUsers.FLAGS);
    serve(Builds.release(commit), users::assertRefused, LimitedUsers.FLAGS);
    serve(Builds.CURRENT, users::assertLimited, LimitedUsers.FLAGS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5f2159fc", "16257d31"})
  void aReleaseWithDomainLimitsEnforcesThoseOfThisBuild(String commit) throws Exception {
    LimitedUsers users = new LimitedUsers();

    serve(Builds.CURRENT, users::create, LimitedUsers.FLAGS);
    serve(Builds.release(commit), users::assertLimited, LimitedUsers.FLAGS);
  }

  @Tag("old-releases")
  @ParameterizedTest
  @ValueSource(strings = "f712182a")
  void anOldReleaseWithDomainLimitsEnforcesThoseOfThisBuild(String commit) throws Exception {
    aReleaseWithDomainLimitsEnforcesThoseOfThisBuild(commit);
  }

  private void serve(String jar, ThrowingConsumer<FailoverClient> requests, String... flags)
      throws Exception {
    List<String> words = new ArrayList<>(List.of("-http", "127.0.0.1:0"));
    words.addAll(List.of(flags));
    try (GotoProcess process = Builds.start(jar, dir, words)) {
      process.out().await(line -> line.startsWith("Server listening at "));
      Server server = new Server();
      server.setAddress(process.address());
      String secret = Files.readString(dir.resolve("goto-data/admin-secret")).strip();
      try (FailoverClient client = new FailoverClient(List.of(server), 0, secret)) {
        requests.accept(client);
      }
      assertThat(process.terminate().exitCode()).isZero();
    }
  }
}
