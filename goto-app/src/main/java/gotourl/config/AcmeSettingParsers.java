package gotourl.config;

import gotourl.acme.AcmeOptions.AccountBinding;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/** Parses the ACME settings. This class is loaded only if {@code -acme} is set. */
final class AcmeSettingParsers {

  /**
   * Matches email addresses that need no URL encoding. Certificate authorities reject all other
   * addresses.
   */
  private static final Pattern EMAIL =
      Pattern.compile("[A-Za-z0-9.!$&'*+=_~-]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");

  private static final int MAX_BINDING_BYTES = 8 * 1024;

  /**
   * The minimum length of the HMAC key. It is the key length of HMAC-SHA256, the shortest that
   * certificate authorities use.
   */
  private static final int MIN_HMAC_KEY_BYTES = 32;

  private AcmeSettingParsers() {}

  /** Parses the contact email address. The empty default is accepted but never used. */
  static String email(String text) throws InvalidSettingException {
    if (!text.isEmpty() && !EMAIL.matcher(text).matches()) {
      throw new InvalidSettingException("is not a valid email address (expected NAME@DOMAIN)");
    }
    return text;
  }

  /** Parses a profile name. Only the certificate authority can tell whether the profile exists. */
  static Optional<String> profile(String text) throws InvalidSettingException {
    if (!text.matches("\\p{Graph}*")) {
      throw new InvalidSettingException(
          "is not a valid profile name (for example, tlsserver or shortlived)");
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  static URI directory(String text) throws InvalidSettingException {
    InvalidSettingException error =
        new InvalidSettingException(
            "is not a valid ACME directory URL; it must start with https:// and a host");
    try {
      URI directory = new URI(text);
      if (!"https".equals(directory.getScheme()) || directory.getHost() == null) {
        throw error;
      }
      return directory;
    } catch (URISyntaxException e) {
      throw error;
    }
  }

  /** Reads the external account binding from a file. Returns empty if no file is set. */
  static Optional<AccountBinding> accountBinding(String file) throws InvalidSettingException {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    String text = TextFile.read(SettingParsers.path(file), MAX_BINDING_BYTES);
    String[] words = text.strip().split("\\s+", -1);
    if (words.length != 2) {
      throw new InvalidSettingException("must contain only a key ID and an HMAC key");
    }
    return Optional.of(new AccountBinding(words[0], hmacKey(words[1])));
  }

  /** Parses the HMAC key. The key is secret, so error messages never quote it. */
  private static SecretKeySpec hmacKey(String base64) throws InvalidSettingException {
    InvalidSettingException error =
        new InvalidSettingException(
            "has an invalid HMAC key after the key ID (expected at least 32 bytes in base64)");
    try {
      byte[] key = Base64.getUrlDecoder().decode(base64.replace('+', '-').replace('/', '_'));
      if (key.length < MIN_HMAC_KEY_BYTES) {
        throw error;
      }
      return new SecretKeySpec(key, "HMAC");
    } catch (IllegalArgumentException e) {
      throw error;
    }
  }
}
