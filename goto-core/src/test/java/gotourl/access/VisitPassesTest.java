package gotourl.access;

import static gotourl.concurrent.Blocking.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.MemoryCredentials;
import gotourl.visitor.UserAgent;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VisitPassesTest {
  private final AccessServices services =
      new AccessServices(new MemoryCredentials(), InstantSource.system(), new SecureRandom());
  private final UserSessions sessions = services.sessions(services.keys());
  private final VisitPasses passes = services.visitPasses(services.keys(), sessions);

  @Test
  void aSessionNeverBelongsToAnotherCredential() {
    create(Scope.ADMIN);
    Credential reader = create(Scope.READ);

    assertThat(passes.startSession(reader, UserAgent.of("")).flatMap(sessions::find))
        .contains(reader);
    var _ = await(services.keys().revoke(reader.number()));
    assertThat(passes.startSession(reader, UserAgent.of(""))).isEmpty();
  }

  private Credential create(Scope scope) {
    var request = new NewCredential(scope.label(), Set.of(scope), CredentialLimits.NONE, null);
    return ((ApiKeyService.Created) await(services.keys().create(request))).stored().credential();
  }
}
