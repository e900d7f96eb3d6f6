package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeakPasswordsTest {

  private static final UserProfile ADA =
      new UserProfile("Ada Lovelace", "countess@example.org", Role.VIEWER, false);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "123456789012", "aaaaaaaaaaaa", "Password1234", "passwordpassword", "qwertyuiop12",
        "1qaz2wsx3edc", "q1w2e3r4t5y6", "0987654321abc", "P@ssw0rd2026!", "iloveyouforever",
        "xkcdxkcdxkcd", "Ada Lovelace", "lovelace.ada1", "COUNTESS@example.org"
      })
  void predictablePasswordsAreWeak(String password) {
    assertThat(WeakPasswords.isWeak(password, ADA)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "correct horse battery",
        "kT7#vq2LmZ9p",
        "my password is a heron",
        "738204915562",
        "雨の日には本を読んで過ごします"
      })
  void otherPasswordsNeedNoParticularCharacters(String password) {
    assertThat(WeakPasswords.isWeak(password, ADA)).isFalse();
  }
}
