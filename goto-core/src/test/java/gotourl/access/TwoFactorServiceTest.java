package gotourl.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.abort;

import gotourl.access.TwoFactorService.Enabled;
import gotourl.access.TwoFactorService.Setup;
import gotourl.access.UserException.Reason;
import gotourl.support.MemoryCredentials;
import gotourl.support.TestUsers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class TwoFactorServiceTest {

  private Instant now = Instant.parse("2026-01-31T08:00:00Z");
  private final MemoryCredentials store = new MemoryCredentials();
  private final TwoFactorService service =
      QuickUserPasswords.accessServices(store, () -> now).twoFactor();
  private final Setup setup;
  private final AuthenticatorApp app;

  TwoFactorServiceTest() throws UserException {
    User user = TestUsers.user(2, "ada@example.org");
    new UserWriter(store.users()).add(user);
    setup = service.beginSetup(user);
    app = new AuthenticatorApp(setup.secret());
  }

  private Enabled enable() throws UserException {
    return service.enable(setup.token(), app.codeAt(now));
  }

  private String nextCode() {
    now = now.plusSeconds(30);
    return app.codeAt(now);
  }

  private static UserException assertRefused(Reason reason, ThrowingCallable call) {
    UserException failure =
        assertThatExceptionOfType(UserException.class).isThrownBy(call).actual();
    assertThat(failure.reason()).isEqualTo(reason);
    return failure;
  }

  @Test
  void theCodesOfOathtoolAreAccepted() throws Exception {
    User user = service.enable(setup.token(), oathtool()).user();
    for (int i = 0; i < 5; i++) {
      now = now.plus(Duration.ofDays(4_000)).plusSeconds(7);
      assertThat(service.redeem(user, oathtool())).isFalse();
    }
  }

  private String oathtool() throws IOException {
    Process process;
    try {
      process =
          new ProcessBuilder(
                  "oathtool", "--totp", "-b", "-N", "@" + now.getEpochSecond(), setup.secret())
              .start();
    } catch (IOException e) {
      return abort("oathtool is not installed");
    }
    return new String(process.getInputStream().readAllBytes(), US_ASCII).strip();
  }

  @Test
  void aSetupNeedsTheRightCodeAndWorksOnce() throws UserException {
    assertRefused(Reason.WRONG_CODE, () -> service.enable(setup.token(), "wrong"));

    assertThat(enable().recoveryCodes())
        .hasSize(10)
        .doesNotHaveDuplicates()
        .allMatch(code -> code.matches("[a-z2-7]{5}-[a-z2-7]{5}"));
    assertRefused(Reason.INVALID_SETUP, this::enable);
  }

  @Test
  void aSetupTokenExpiresAndCannotBeChanged() {
    String[] parts = setup.token().split("-", -1);
    for (String forged :
        List.of(
            "",
            setup.token().replace(parts[1], "9999999999"),
            setup.token().replace(parts[2], "0".repeat(40)))) {
      assertRefused(Reason.INVALID_SETUP, () -> service.enable(forged, app.codeAt(now)));
    }
    now = now.plus(Duration.ofMinutes(30));
    assertRefused(Reason.INVALID_SETUP, this::enable);
  }

  @Test
  void aCodeWorksOnceAndOutdatesEarlierOnes() throws UserException {
    User user = enable().user();
    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, app.codeAt(now)));

    String skipped = nextCode();
    String code = nextCode();
    assertThat(service.redeem(user, code.substring(0, 3) + " " + code.substring(3))).isFalse();

    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, code));
    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, skipped));
  }

  @Test
  void aRecoveryCodeWorksOnceAndUntilItIsReplaced() throws UserException {
    Enabled enabled = enable();
    User user = enabled.user();
    String code = enabled.recoveryCodes().getFirst();

    assertThat(service.redeem(user, code.replace("-", "").toUpperCase(Locale.ROOT))).isTrue();
    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, code));

    List<String> replaced = service.replaceRecoveryCodes(user);
    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, enabled.recoveryCodes().getLast()));
    assertThat(service.redeem(user, replaced.getLast())).isTrue();
  }

  @Test
  void wrongCodesCauseGrowingPausesUntilARightOne() throws UserException {
    User user = enable().user();
    for (int i = 0; i < 4; i++) {
      assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, "wrong"));
    }
    List<Long> minutes = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, "wrong"));
      String right = app.codeAt(now.plusSeconds(30));
      Duration pause =
          assertRefused(Reason.TOO_MANY_CODES, () -> service.redeem(user, right)).pause();
      minutes.add(pause.toMinutes());
      now = now.plus(pause);
    }
    assertThat(minutes).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 64L);

    service.redeem(user, nextCode());
    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, "wrong"));
    assertThat(service.redeem(user, nextCode())).isFalse();
  }

  @Test
  void anAttemptThatCannotBeSavedRevealsNothing() throws UserException {
    User user = enable().user();
    store.users().refuseWith(new CredentialStore.Unsaved("the disk is full", Duration.ZERO));

    assertRefused(Reason.UNSAVED, () -> service.redeem(user, "wrong"));
    assertRefused(Reason.UNSAVED, () -> service.redeem(user, nextCode()));
  }

  @Test
  void countingAFailureNeedsNoRoom() throws UserException {
    User user = enable().user();

    assertRefused(Reason.WRONG_CODE, () -> service.redeem(user, "wrong"));

    assertThat(store.users().table().packed(2).orElseThrow().size())
        .isEqualTo(PackedUser.of(user).size());
  }
}
