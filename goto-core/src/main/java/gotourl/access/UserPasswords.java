package gotourl.access;

import gotourl.text.Utf16;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes the passwords of users with Argon2id, with the parameters that OWASP's Password Storage
 * Cheat Sheet recommends. Hashes have the PHC string format. Thread-safe; calls block.
 */
public final class UserPasswords {

  public static final int MIN_LENGTH = 12;
  public static final int MAX_LENGTH = 256;

  static final int MEMORY_KIB = 19 << 10;
  private static final int ITERATIONS = 2;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;
  private static final String PREFIX =
      "$argon2id$v=19$m=" + MEMORY_KIB + ",t=" + ITERATIONS + ",p=1$";
  private static final Pattern HASH =
      Pattern.compile(Pattern.quote(PREFIX) + "([A-Za-z0-9+/]{22})\\$([A-Za-z0-9+/]{43})");

  /** Each running hash takes 19 MiB, so the default heap of 128 MiB allows one at a time. */
  private static final long HEAP_PER_HASH = 128 << 20;

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** Each waiting caller occupies an API call, and anonymous ones must not take them all. */
  private static final int MAX_WAITING = 32;

  private final RandomGenerator random;
  private final int memoryKib;
  private final Semaphore permits;

  /**
   * Only tests use less memory than {@link #MEMORY_KIB}. No other instance accepts their hashes.
   */
  UserPasswords(RandomGenerator random, int memoryKib) {
    this.random = random;
    this.memoryKib = memoryKib;
    Runtime runtime = Runtime.getRuntime();
    long affordable =
        Math.min(runtime.maxMemory() / HEAP_PER_HASH, runtime.availableProcessors() / 2);
    this.permits = new Semaphore((int) Math.max(1, affordable), true);
  }

  /** Returns whether a user may choose this password. */
  public static boolean isAcceptable(String password) {
    int length = password.codePointCount(0, password.length());
    return length >= MIN_LENGTH && length <= MAX_LENGTH && Utf16.isWellFormed(password);
  }

  /** Returns whether a text is a hash that this version of Goto can verify. */
  public static boolean isHash(String text) {
    return HASH.matcher(text).matches();
  }

  String hash(String password) throws UserException {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
    byte[] hash = derive(password, salt);
    return PREFIX + base64.encodeToString(salt) + "$" + base64.encodeToString(hash);
  }

  /** Verifies a password. It takes just as long without a hash, which hides who has an account. */
  boolean matches(String password, String hash) throws UserException {
    Matcher parts = HASH.matcher(hash);
    boolean isHash = parts.matches();
    Base64.Decoder base64 = Base64.getDecoder();
    byte[] actual = derive(password, isHash ? base64.decode(parts.group(1)) : new byte[SALT_BYTES]);
    return isHash && MessageDigest.isEqual(actual, base64.decode(parts.group(2)));
  }

  private byte[] derive(String password, byte[] salt) throws UserException {
    // Keyboards differ in how they encode accented letters.
    byte[] text =
        Normalizer.normalize(password, Normalizer.Form.NFC).getBytes(StandardCharsets.UTF_8);
    acquire();
    try {
      Argon2BytesGenerator generator = new Argon2BytesGenerator();
      generator.init(
          new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
              .withVersion(Argon2Parameters.ARGON2_VERSION_13)
              .withMemoryAsKB(memoryKib)
              .withIterations(ITERATIONS)
              .withParallelism(1)
              .withSalt(salt)
              .build());
      byte[] hash = new byte[HASH_BYTES];
      generator.generateBytes(text, hash);
      return hash;
    } finally {
      permits.release();
    }
  }

  private void acquire() throws UserException {
    try {
      if (permits.getQueueLength() < MAX_WAITING
          && permits.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new UserException(UserException.Reason.BUSY);
  }
}
