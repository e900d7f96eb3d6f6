package gotourl.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes SHA-256 hashes. */
public final class Sha256 {

  private Sha256() {}

  public static byte[] of(byte[] bytes) {
    return newDigest().digest(bytes);
  }

  /** Returns the first 64 bits of the hash of the text in UTF-8. */
  public static long prefixOf(String text) {
    return ByteBuffer.wrap(of(text.getBytes(UTF_8))).getLong();
  }

  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JVM supports SHA-256", e);
    }
  }
}
