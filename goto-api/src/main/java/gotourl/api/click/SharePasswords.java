package gotourl.api.click;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.json.JsonType;
import gotourl.link.PasswordHash;
import gotourl.link.Passwords;
import gotourl.link.document.Share;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Hashes and checks the passwords of shares. Methods block, because hashing is slow. */
record SharePasswords(Passwords passwords) {

  static final Spec HEADER =
      new Spec(
          "Share-Password",
          "The password of the share, if it has one, in percent-encoded UTF-8.",
          JsonType.TEXT);

  /** Keeps the attempts for shares apart from those for users, whose numbers are smaller. */
  private static final long FIRST_ACCOUNT = 1L << 48;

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
      isWrong = !resultOf(passwords.check(share.password().get(), decode(sent)));
    } finally {
      if (!isWrong) {
        attempts.refund(account);
      }
    }
    if (isWrong) {
      throw new ApiException(Problem.PASSWORD_REQUIRED, "The password is incorrect.");
    }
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
