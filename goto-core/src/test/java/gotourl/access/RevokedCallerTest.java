package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.MemoryCredentials;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that a request in progress cannot succeed after its caller's access is revoked. */
class RevokedCallerTest {

  private static final UserProfile ADMIN =
      new UserProfile("Eve", "e@example.org", Role.ADMIN, false);

  private final AccessServices services =
      new AccessServices(new MemoryCredentials(), InstantSource.system(), new SecureRandom());
  private final UserService users = services.users();

  @Test
  void anAdminCannotUndoTheirOwnDisablingWithARequestThatIsAlreadyRunning() throws Exception {
    User eve = users.invite(ADMIN).user();
    AtomicBoolean isFirstAttempt = new AtomicBoolean(true);
    UserService asEve = users.onlyWhile(() -> services.keys().find(eve.sessionKey()).isPresent());

    assertThatThrownBy(() ->
            asEve.edit(
                eve.number(),
                _ -> {
                  if (isFirstAttempt.getAndSet(false)) {
                    disable(eve);
                  }
                  return ADMIN;
                },
                false))
        .isInstanceOfSatisfying(
            UserException.class,
            e -> assertThat(e.reason()).isEqualTo(UserException.Reason.ACCESS_LOST));

    assertThat(users.get(eve.number()).profile().isDisabled()).isTrue();
  }

  private void disable(User user) {
    try {
      users.edit(
          user.number(), old -> new UserProfile(old.name(), old.email(), old.role(), true), false);
    } catch (UserException e) {
      throw new AssertionError(e);
    }
  }
}
