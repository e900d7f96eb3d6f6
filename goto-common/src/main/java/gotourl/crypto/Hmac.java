package gotourl.crypto;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs messages with a shared key. */
public final class Hmac {

  private Hmac() {}

  /** Returns the HMAC-SHA256 of the concatenated parts. */
  public static byte[] sign(byte[] key, byte[]... parts) {
    return sign("HmacSHA256", key, parts);
  }

  /** Returns the HMAC-SHA1 of a message, for protocols that prescribe it. */
  public static byte[] signWithSha1(byte[] key, byte[] message) {
    return sign("HmacSHA1", key, message);
  }

  private static byte[] sign(String algorithm, byte[] key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      for (byte[] part : parts) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JVM supports " + algorithm, e);
    }
  }
}
