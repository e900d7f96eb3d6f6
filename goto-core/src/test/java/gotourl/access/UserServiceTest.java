package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.MemoryCredentials;
import gotourl.support.TestUsers;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UserServiceTest {

  @Test
  void usingAResetLinkRemovesPasskeys() throws UserException {
    MemoryCredentials store = new MemoryCredentials();
    UserService users = new AccessServices(store, InstantSource.system(), new Random(1)).users();
    User.Builder ada = TestUsers.user(1, "ada@example.org").next();
    ada.passkeys.addAll(TestUsers.external(1, ExternalIdentity.ofProxyUser("ada")).passkeys());
    store.users().put(PackedUser.of(ada.buildUnsaved()));

    UserService.Invited reset = users.inviteAgain(1, UserService.Reset.KEEP);

    assertThat(reset.user().passkeys()).hasSize(1);
    assertThat(users.accept(reset.token(), "correct horse battery").passkeys()).isEmpty();
  }
}
