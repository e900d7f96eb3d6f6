package gotourl.api.click;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.crypto.Sha256;
import gotourl.json.JsonType;
import gotourl.link.PasswordHash;
import gotourl.link.document.Share;
import gotourl.link.ranking.ExpiringCache;
import gotourl.link.service.Passwords;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Hashes and checks the passwords of shares. Methods block, because hashing is slow. */
final class SharePasswords {

  static final Spec HEADER =
      new Spec(
          "Share-Password",
          "The password of the share, if it has one, in percent-encoded UTF-8.",
          JsonType.TEXT);

  /** Keeps the attempts for shares apart from those for users, whose numbers are smaller. */
  private static final long FIRST_ACCOUNT = 1L << 48;

  private final Passwords passwords;

  /** Fast hashes of recently verified passwords, because one page sends several requests. */
  private final ExpiringCache<String, Boolean> verified =
      new ExpiringCache<>(256, Duration.ofMinutes(5), System::nanoTime);

  SharePasswords(Passwords passwords) {
    this.passwords = passwords;
  }

  PasswordHash hash(String password) throws ApiException {
    return resultOf(passwords.hash(password));
  }

  /** Throws unless the request has the share's password, or the share has none. */
  void require(ApiRequest call, Share share) throws ApiException {
    if (share.password().isEmpty()) {
      return;
    }
    String sent = call.header(HEADER.name());
    if (sent.isEmpty()) {
      throw new ApiException(
          Problem.PASSWORD_REQUIRED,
          "These statistics are password protected. Send the password in the Share-Password header.");
    }
    long account = FIRST_ACCOUNT + HexFormat.fromHexDigitsToLong(share.id());
    PasswordAttempts attempts = call.passwordAttempts();
    attempts.spendOrRefuse(account);
    boolean isWrong = false;
    try {
      isWrong = !matches(share.password().get(), decode(sent));
    } finally {
      if (!isWrong) {
        attempts.refund(account);
      }
    }
    if (isWrong) {
      throw new ApiException(Problem.PASSWORD_REQUIRED, "The password is incorrect.");
    }
  }

  private boolean matches(PasswordHash stored, String password) throws ApiException {
    byte[] salted = (stored.text() + " " + password).getBytes(StandardCharsets.UTF_8);
    String key = HexFormat.of().formatHex(Sha256.of(salted));
    if (verified.get(key).isEmpty()) {
      if (!resultOf(passwords.check(stored, password))) {
        return false;
      }
      verified.put(key, true);
    }
    return true;
  }

  /** Decodes a header value. A malformed one becomes empty, which matches no password. */
  private static String decode(String value) {
    try {
      return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return "";
    }
  }

  private static <T> T resultOf(Optional<CompletionStage<T>> queued) throws ApiException {
    return await(queued.orElseThrow(() -> new ApiException(Problem.busy())));
  }
}
