package gotourl.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.access.UserException.Reason;
import gotourl.crypto.Hmac;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.encoders.Base32;

/**
 * Sets up and verifies the {@link SecondFactor} of users. Thread-safe; calls block on the store.
 */
public final class TwoFactorService {

  /** A setup must leave time to install an app. */
  private static final Duration SETUP_LIFE = Duration.ofMinutes(30);

  /** The user's number, the expiry, the secret and a signature. */
  private static final Pattern SETUP_TOKEN =
      Pattern.compile("(\\d{1,9})-(\\d{1,12})-([0-9a-f]{40})-[0-9a-f]{64}");

  private final UserService users;
  private final UserWriter writer;
  private final RandomGenerator random;

  TwoFactorService(UserService users, UserStore store, RandomGenerator random) {
    this.users = users;
    this.writer = new UserWriter(store);
    this.random = random;
  }

  /**
   * A setup that has begun.
   *
   * @param secret the key for the app, in Base32
   * @param token the value that {@link #enable} needs
   */
  public record Setup(String secret, String token) {}

  /** A user with a new second factor. This is the only time the recovery codes are available. */
  public record Enabled(User user, List<String> recoveryCodes) {}

  /**
   * Begins a setup for a user who has just proved who they are. Nothing is stored: the token is
   * signed with the user's session key, which finishing the setup replaces.
   */
  public Setup beginSetup(User verified) {
    String secret = SessionStore.randomHex(random, Totp.SECRET_BYTES);
    long expires = users.now().plus(SETUP_LIFE).getEpochSecond();
    return new Setup(
        Base32.toBase32String(HexFormat.of().parseHex(secret)), token(verified, expires, secret));
  }

  private static String token(User user, long expires, String secret) {
    String claim = user.number() + "-" + expires + "-" + secret;
    byte[] signature =
        Hmac.sign(user.sessionKey().bytes(), ("two-factor " + claim).getBytes(US_ASCII));
    return claim + "-" + HexFormat.of().formatHex(signature);
  }

  /** Finishes a setup with the app's first code. This ends all of the user's sessions. */
  public Enabled enable(String token, String code) throws UserException {
    users.policy().requirePasswords();
    Matcher parts = SETUP_TOKEN.matcher(token);
    if (!parts.matches()) {
      throw new UserException(Reason.INVALID_SETUP);
    }
    long expires = Long.parseLong(parts.group(2));
    String secret = parts.group(3);
    Instant now = users.now();
    User user =
        users
            .all()
            .find(Integer.parseInt(parts.group(1)))
            .filter(found ->
                now.getEpochSecond() < expires
                    && MessageDigest.isEqual(
                        token(found, expires, secret).getBytes(US_ASCII), token.getBytes(US_ASCII)))
            .orElseThrow(() -> new UserException(Reason.INVALID_SETUP));
    // These attempts need no limit, because the caller has the secret.
    SecondFactor factor =
        new SecondFactor(secret, 0, 0, Instant.EPOCH, List.of()).afterAttempt(code, now);
    if (factor.failures() > 0) {
      throw new UserException(Reason.WRONG_CODE);
    }
    List<String> codes = newRecoveryCodes();
    User saved =
        writer.update(
            user.number(),
            next -> {
              if (!next.sessionKey.equals(user.sessionKey())) {
                throw new UserException(Reason.INVALID_SETUP);
              }
              next.secondFactor = Optional.of(factor.withRecoveryCodes(codes));
              users.signOut(next);
            });
    return new Enabled(saved, codes);
  }

  /** Returns codes of 50 random bits each, in the form {@code abcde-23456}. */
  private List<String> newRecoveryCodes() {
    return Stream.generate(
            () -> {
              byte[] bytes = new byte[10];
              random.nextBytes(bytes);
              String text = Base32.toBase32String(bytes).toLowerCase(Locale.ROOT);
              return text.substring(0, 5) + "-" + text.substring(5, 10);
            })
        .limit(SecondFactor.RECOVERY_CODES)
        .toList();
  }

  /**
   * Uses up a code of a user who has a second factor, and whose password or link has just been
   * verified. The outcome is known only once the attempt is saved, so neither concurrent requests
   * nor a full disk allow a replay or an uncounted guess.
   *
   * @return whether it was a recovery code
   */
  public boolean redeem(User verified, String code) throws UserException {
    String normalized = SecondFactor.normalize(code);
    if (normalized.isEmpty()) {
      throw new UserException(Reason.CODE_REQUIRED);
    }
    User saved =
        update(
            verified,
            next -> {
              Instant now = users.now();
              SecondFactor factor = next.secondFactor.orElseThrow();
              Duration pause = factor.pauseAt(now);
              if (pause.isPositive()) {
                throw UserException.tooManyCodes(pause);
              }
              next.secondFactor = Optional.of(factor.afterAttempt(code, now));
            });
    if (saved.secondFactor().orElseThrow().failures() > 0) {
      throw new UserException(Reason.WRONG_CODE);
    }
    return !normalized.matches("[0-9]{6}");
  }

  /** Replaces the recovery codes of a user who has just proved who they are. */
  public List<String> replaceRecoveryCodes(User verified) throws UserException {
    List<String> codes = newRecoveryCodes();
    update(
        verified,
        next -> next.secondFactor = next.secondFactor.map(old -> old.withRecoveryCodes(codes)));
    return codes;
  }

  /** Removes the second factor of a user who has just proved who they are. */
  public void disable(User verified) throws UserException {
    update(
        verified,
        next -> {
          next.secondFactor = Optional.empty();
          users.policy().requireFactorLeft(next);
        });
  }

  /** Changes a user who has a second factor, unless they have been signed out in the meantime. */
  private User update(User verified, UserWriter.Edit edit) throws UserException {
    return writer.update(
        verified.number(),
        next -> {
          if (!next.sessionKey.equals(verified.sessionKey())) {
            throw new UserException(Reason.ACCESS_LOST);
          }
          if (next.secondFactor.isEmpty()) {
            throw new UserException(Reason.NO_SECOND_FACTOR);
          }
          edit.apply(next);
        });
  }
}
