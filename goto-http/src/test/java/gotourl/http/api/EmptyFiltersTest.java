package gotourl.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an empty filter, as from an unset shell variable, never selects everything. */
class EmptyFiltersTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "links?owner=",
        "users?search=",
        "users?search=+",
        "groups?search=",
        "owners?search=",
        "audit-log?action=",
        "audit-log?actor=",
        "audit-log?target=+",
        "clicks?orphans="
      })
  void anEmptyFilterIsRefused(String path) throws IOException {
    KnownSecrets secrets = new KnownSecrets();
    try (TestServer server = new TestServer(Setup.USUAL, secrets)) {
      assertThat(new ApiClient(server, secrets.of(Scope.ADMIN)).get("/-/api/v1/" + path).status())
          .isEqualTo(400);
    }
  }
}
