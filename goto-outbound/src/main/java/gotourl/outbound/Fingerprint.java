package gotourl.outbound;

import gotourl.crypto.Sha256;
import java.util.HexFormat;

/** Identifies a URL or a host in stored data without storing the text itself. */
public final class Fingerprint {

  private Fingerprint() {}

  /** Returns the first 64 bits of the text's SHA-256 hash. */
  public static long of(String text) {
    return Sha256.prefixOf(text);
  }

  public static String hex(String text) {
    return HexFormat.of().toHexDigits(of(text));
  }
}
