package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.PasswordHash;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PasswordsTest {

  @Test
  void aHashedPasswordCanBeVerified() {
    try (Passwords passwords = QuickLinkPasswords.create()) {
      PasswordHash hash = join(passwords.hash("a"));

      assertThat(join(passwords.check(hash, "a"))).isTrue();
      assertThat(join(passwords.check(hash, "b"))).isFalse();
    }
  }

  @Test
  void theDefaultIterationCountIsUsedAndAccepted() {
    try (Passwords passwords = new Passwords(new SecureRandom())) {
      PasswordHash hash = join(passwords.hash("a"));

      assertThat(hash.text()).startsWith("pbkdf2-sha256$210000$");
      assertThat(join(passwords.check(hash, "a"))).isTrue();
    }
  }

  @Test
  void theQueueIsLimited() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    SecureRandom held =
        new SecureRandom() {
          @Override
          public void nextBytes(byte[] bytes) {
            begun.countDown();
            try {
              go.await();
            } catch (InterruptedException e) {
              throw new AssertionError(e);
            }
          }
        };
    try (Passwords passwords = new Passwords(held, 1, 1)) {
      assertThat(passwords.hash("a")).isPresent();
      begun.await();
      PasswordHash kept = new PasswordHash("pbkdf2-sha256$1$x");
      for (int i = 0; i < Passwords.MAX_WAITING; i++) {
        assertThat(passwords.check(kept, "a")).isPresent();
      }
      assertThat(passwords.check(kept, "a")).isEmpty();
      assertThat(passwords.hash("a")).isEmpty();
      go.countDown();
    }
  }

  private static <T> T join(Optional<CompletionStage<T>> stage) {
    return stage.orElseThrow().toCompletableFuture().join();
  }
}
