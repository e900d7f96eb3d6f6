package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * A user's authenticator app and recovery codes. This is part of the {@link User}, so all servers
 * agree on which codes are used and on how many attempts have failed.
 *
 * @param secret the key that the app shares, in hexadecimal
 * @param lastStep the time step of the last accepted code. Only later ones are accepted.
 * @param failures the number of wrong codes since the last right one
 * @param lastFailure when the last of those was entered
 * @param recoveryCodes the hashes of the unused recovery codes
 */
public record SecondFactor(
    String secret,
    long lastStep,
    int failures,
    Instant lastFailure,
    List<SecretHash> recoveryCodes) {

  static final int RECOVERY_CODES = 10;

  /** The number of wrong codes that starts the first pause. Each further one doubles the pause. */
  private static final int MAX_FAILURES = 5;

  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  /** The pause grows six times, to 64 minutes. That allows about 23 guesses a day. */
  private static final int MAX_DOUBLINGS = 6;

  private static final int FIXED_BYTES = Totp.SECRET_BYTES + 2 * Long.BYTES + Integer.BYTES;

  public SecondFactor {
    recoveryCodes = List.copyOf(recoveryCodes);
  }

  /** Removes what people add or change when they type or paste a code. */
  static String normalize(String code) {
    return code.replaceAll("(?U)[\\s-]", "").toLowerCase(Locale.ROOT);
  }

  static SecretHash hashOf(String recoveryCode) {
    return SecretHash.ofText(normalize(recoveryCode));
  }

  /** Returns how long attempts are still refused, which is not positive if they are allowed. */
  Duration pauseAt(Instant now) {
    if (failures < MAX_FAILURES) {
      return Duration.ZERO;
    }
    Duration pause =
        FIRST_PAUSE.multipliedBy(1L << Math.min(failures - MAX_FAILURES, MAX_DOUBLINGS));
    // The distance counts in both directions, so that a wrong clock cannot lock a user out.
    return pause.minus(Duration.between(lastFailure, now).abs());
  }

  /** Returns the state after an attempt, which has no {@link #failures} if the code was right. */
  SecondFactor afterAttempt(String code, Instant now) {
    OptionalLong step = Totp.stepOf(HexFormat.of().parseHex(secret), normalize(code), now);
    if (step.isPresent() && step.getAsLong() > lastStep) {
      return new SecondFactor(secret, step.getAsLong(), 0, Instant.EPOCH, recoveryCodes);
    }
    List<SecretHash> unused = new ArrayList<>(recoveryCodes);
    return unused.remove(hashOf(code))
        ? new SecondFactor(secret, lastStep, 0, Instant.EPOCH, unused)
        : new SecondFactor(secret, lastStep, failures + 1, now, recoveryCodes);
  }

  SecondFactor withRecoveryCodes(List<String> codes) {
    return new SecondFactor(
        secret, lastStep, failures, lastFailure, codes.stream().map(SecondFactor::hashOf).toList());
  }

  /**
   * Returns the form for storage and sensitive exports. A failure does not make it longer, so a
   * full {@link UserTable} still counts failures.
   */
  public String encode() {
    ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + recoveryCodes.size() * SecretHash.BYTES);
    out.put(HexFormat.of().parseHex(secret)).putLong(lastStep);
    out.putInt(failures).putLong(lastFailure.toEpochMilli());
    recoveryCodes.forEach(hash -> out.put(hash.bytes()));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.array());
  }

  /**
   * Reads the result of {@link #encode}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static SecondFactor decode(String text) {
    ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
    int count = (in.remaining() - FIXED_BYTES) / SecretHash.BYTES;
    if (count < 0
        || count > RECOVERY_CODES
        || in.remaining() != FIXED_BYTES + count * SecretHash.BYTES) {
      throw new IllegalArgumentException("a second factor has the wrong length");
    }
    String secret = HexFormat.of().formatHex(take(in, Totp.SECRET_BYTES));
    long lastStep = in.getLong();
    int failures = in.getInt();
    if (failures < 0) {
      throw new IllegalArgumentException("a second factor has a negative number of failures");
    }
    Instant lastFailure = Instant.ofEpochMilli(in.getLong());
    List<SecretHash> recoveryCodes = new ArrayList<>();
    while (in.hasRemaining()) {
      recoveryCodes.add(SecretHash.of(take(in, SecretHash.BYTES)));
    }
    return new SecondFactor(secret, lastStep, failures, lastFailure, recoveryCodes);
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /** Leaves out the secret, because this text may end up in a log. */
  @Override
  public String toString() {
    return "SecondFactor[recoveryCodes=" + recoveryCodes.size() + "]";
  }
}
