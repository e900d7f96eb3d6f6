package gotourl.store.cassandra.access;

import gotourl.access.ApiKey.SecretHash;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts hashes of API keys and tokens to and from blob columns. */
final class ApiKeyHashes {

  private ApiKeyHashes() {}

  static ByteBuffer bytes(SecretHash hash) {
    return ByteBuffer.wrap(hash.bytes());
  }

  static @Nullable SecretHash of(@Nullable ByteBuffer stored) {
    if (stored == null) {
      return null;
    }
    byte[] bytes = new byte[stored.remaining()];
    stored.get(bytes);
    return SecretHash.of(bytes);
  }
}
