package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.MemoryCredentials;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LastAdminRuleTest {

  enum Removal {
    DEMOTE,
    DISABLE,
    LIMIT,
    REVOKE_PASSWORD,
    DELETE;

    void apply(UserService users, User user) throws UserException {
      if (this == DELETE) {
        users.delete(user.number());
        return;
      }
      users.edit(
          user.number(),
          old ->
              new UserProfile(
                  old.name(),
                  old.email(),
                  this == DEMOTE || this == LIMIT ? Role.EDITOR : Role.ADMIN,
                  List.of(),
                  this == DISABLE,
                  this == LIMIT ? Set.of("go.example") : Set.of()),
          this == REVOKE_PASSWORD);
    }
  }

  private final AccessServices services =
      QuickUserPasswords.accessServices(new MemoryCredentials(), InstantSource.system());
  private final UserService users = services.users();
  private final UserService byOtherKey =
      users.calledBy(new Credential(999, "script", Set.of(Scope.ADMIN), CredentialLimits.NONE));

  private UserService.Invited invite(String name) throws UserException {
    return users.invite(new UserProfile(name, name + "@example.org", Role.ADMIN, false));
  }

  private User join(String name) throws UserException {
    return users.accept(invite(name).token(), "correct horse battery");
  }

  private void assertRefused(Removal removal, User user) throws UserException {
    assertThatThrownBy(() -> removal.apply(byOtherKey, user))
        .isInstanceOfSatisfying(
            UserException.class,
            e -> assertThat(e.reason()).isEqualTo(UserException.Reason.LAST_ADMIN));
    assertThat(users.get(user.number())).isEqualTo(user);
  }

  @ParameterizedTest
  @EnumSource
  void ofTwoAdminsOnlyOneCanBeRemoved(Removal removal) throws UserException {
    User ada = join("ada");
    removal.apply(byOtherKey, join("bob"));

    assertRefused(removal, ada);
  }

  @ParameterizedTest
  @EnumSource
  void theAdminSecretCanRemoveTheLastAdmin(Removal removal) throws UserException {
    User ada = join("ada");
    ApiKey secret = ApiKey.random(new SecureRandom());
    services.keys().replaceAdminSecret(secret).toCompletableFuture().join();

    removal.apply(users.calledBy(services.keys().find(secret.hash()).orElseThrow()), ada);

    assertThat(users.all().find(ada.number()).stream()).doesNotContain(ada);
  }

  @Test
  void anAdminWhoIsOnlyInvitedDoesNotCount() throws UserException {
    User invited = invite("bob").user();

    assertRefused(Removal.DEMOTE, join("ada"));
    byOtherKey.delete(invited.number());
  }

  @Test
  void theLastAdminCanStillBeEditedAndGetAResetLink() throws UserException {
    int ada = join("ada").number();
    UnaryOperator<UserProfile> rename = _ -> new UserProfile("A", "a@b.example", Role.ADMIN, false);

    assertThat(byOtherKey.edit(ada, rename, false).profile().name()).isEqualTo("A");
    assertThat(byOtherKey.inviteAgain(ada, UserService.Reset.REVOKE).token()).isNotEmpty();
  }
}
