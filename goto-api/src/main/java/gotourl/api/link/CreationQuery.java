package gotourl.api.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.crypto.Sha256;
import gotourl.json.JsonType;
import gotourl.link.AddOptions;
import gotourl.link.IdempotencyKey;
import gotourl.link.LinkStore;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;

/** Reads the options for creating links from the query and the headers. */
final class CreationQuery {

  static final Spec REUSE =
      new Spec(
          "reuse",
          """
          If true and an identical link exists, that link is returned with status 200. A single \
          server needs the setting -reuse-index. All fields except archived are compared, including \
          the owner, but shortCode only if the request has one. A fetched title also matches a request \
          without a title. If an editor or admin names no owner, a link without an owner matches too. \
          A key without the read scope reuses only links that it has saved. \
          Of several identical requests at once, only one creates a link.\
          """,
          JsonType.FLAG.withDefault(false));

  static final Spec DRY_RUN =
      new Spec(
          "dryRun",
          """
          If true, nothing is saved, and the warnings name the published URLs that the request would \
          take over. A valid creation gets status 200 and the link as it would be, whose shortCode and \
          shortUrl have no code if that would be generated. A valid update gets status 204. \
          A row of a bulk request meets the effects of the earlier rows, up to the first 20,000.\
          """,
          JsonType.FLAG.withDefault(false));

  /** The maximum length of an idempotency key, which is longer than any common random ID. */
  static final int MAX_RETRY_KEY_CHARS = 255;

  static final Spec RETRY_KEY =
      new Spec(
          "Idempotency-Key",
          """
          For one day, a retry with the same key and body does not create a second link. Use a \
          random value of visible ASCII characters. Each API key has its own values. Bulk requests \
          do not support this header.\
          """,
          JsonType.text(0, MAX_RETRY_KEY_CHARS));

  private static final int LOADING_SECONDS = 5;

  private CreationQuery() {}

  static AddOptions read(RoutedCall call) throws ApiException {
    if (call.reuse().isPresent()) {
      return AddOptions.DEFAULT.reusing(call.reuse().get());
    }
    boolean reuses = reuses(call);
    return new AddOptions(isDryRun(call) ? Optional.empty() : retryKey(call, reuses), reuses);
  }

  static boolean isDryRun(RoutedCall call) throws ApiException {
    return call.flag(DRY_RUN);
  }

  /** Reads the options for bulk creation, which has no idempotency key. */
  static AddOptions readForRows(RoutedCall call) throws ApiException {
    if (!call.header(RETRY_KEY.name()).isEmpty()) {
      throw new ApiException(
          Problem.MALFORMED,
          "Idempotency-Key is not supported for bulk requests. To make rows safe to "
              + "resend, give each one an externalId.");
    }
    return reuses(call) ? new AddOptions(Optional.empty(), true) : AddOptions.DEFAULT;
  }

  private static boolean reuses(RoutedCall call) throws ApiException {
    boolean reuses = call.flag(REUSE);
    if (reuses) {
      requireReuse(call.access().reuse());
    }
    return reuses;
  }

  private static void requireReuse(LinkStore.Reuse reuse) throws ApiException {
    switch (reuse) {
      case OFF ->
          throw new ApiException(
              FieldError.value(REUSE.name(), "requires the server to be started with -reuse-index")
                  .response());
      case FILLING ->
          throw new ApiException(
              Problem.later(
                  Problem.BUSY,
                  "The server is still building its index of destinations. Try again in a few "
                      + "seconds.",
                  LOADING_SECONDS));
      case READY -> {}
    }
  }

  /**
   * Returns the idempotency key. It includes the credential's number, so that the keys of different
   * clients never collide.
   */
  private static Optional<IdempotencyKey> retryKey(RoutedCall call, boolean reuses)
      throws ApiException {
    String name = call.header(RETRY_KEY.name());
    if (name.isEmpty()) {
      return Optional.empty();
    }
    if (name.length() > MAX_RETRY_KEY_CHARS || !name.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
      throw new ApiException(
          Problem.MALFORMED,
          "Idempotency-Key must consist of at most "
              + MAX_RETRY_KEY_CHARS
              + " visible ASCII characters.");
    }
    ByteBuffer named =
        ByteBuffer.wrap(sha256((call.access().author() + " " + name).getBytes(UTF_8), new byte[0]));
    ByteBuffer input = ByteBuffer.wrap(sha256((reuses + " ").getBytes(UTF_8), call.body()));
    return Optional.of(new IdempotencyKey(named.getLong(), named.getLong(), input.getLong()));
  }

  private static byte[] sha256(byte[] first, byte[] then) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(first);
    return digest.digest(then);
  }
}
