package gotourl.http.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in the three formats that tools write. Java reads only PKCS #8. The two older
 * formats are what PKCS #8 contains, so they are wrapped in it:
 *
 * <pre>
 * PKCS #8   SEQUENCE { INTEGER 0, SEQUENCE { algorithm, parameters }, OCTET STRING { key } }
 * PKCS #1   key for algorithm rsaEncryption, parameters NULL
 * SEC 1     key for algorithm ecPublicKey, parameters = its own [0]: the name of the curve
 *           SEQUENCE { INTEGER 1, OCTET STRING, [0] { curve }, [1] { public key } }
 * </pre>
 */
final class PrivateKeys {

  private static final List<String> ALGORITHMS = List.of("RSA", "EC");

  private static final byte[] VERSION = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;
  private static final int CURVE = 0xa0;

  /** The maximum size of a DER length field. Three bytes are enough for any private key. */
  private static final int MAX_LENGTH_BYTES = 3;

  private PrivateKeys() {}

  static boolean isPrivateKey(Block block) {
    return block.label().endsWith("PRIVATE KEY");
  }

  static boolean isEncrypted(Block block) {
    return block.label().startsWith("ENCRYPTED") || block.text().contains("ENCRYPTED");
  }

  /** Parses an RSA or EC private key, and throws for any other data. */
  static PrivateKey parse(Block block) throws GeneralSecurityException {
    byte[] key;
    try {
      key = block.bytes();
      key =
          switch (block.label()) {
            case "RSA PRIVATE KEY" -> wrap(RSA, key);
            case "EC PRIVATE KEY" -> wrap(element(SEQUENCE, concat(EC, curve(key))), key);
            default -> key;
          };
    } catch (RuntimeException e) {
      throw new InvalidKeySpecException("malformed key data", e);
    }
    return parse(key);
  }

  private static PrivateKey parse(byte[] pkcs8) throws GeneralSecurityException {
    InvalidKeySpecException last = new InvalidKeySpecException("unsupported key algorithm");
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException e) {
        last = e;
      }
    }
    throw last;
  }

  private static byte[] wrap(byte[] algorithm, byte[] key) {
    return element(SEQUENCE, concat(VERSION, algorithm, element(OCTETS, key)));
  }

  private static byte[] curve(byte[] key) {
    ByteBuffer inside = content(ByteBuffer.wrap(key));
    while (inside.hasRemaining()) {
      int tag = inside.get(inside.position()) & 0xff;
      ByteBuffer field = content(inside);
      if (tag == CURVE) {
        byte[] curve = new byte[field.remaining()];
        field.get(curve);
        return curve;
      }
    }
    throw new IllegalArgumentException("the EC key does not name a curve");
  }

  /** Reads the DER element at the buffer's position and returns its content. */
  private static ByteBuffer content(ByteBuffer at) {
    at.get();
    int length = at.get() & 0xff;
    if (length >= 0x80) {
      int bytes = length - 0x80;
      if (bytes > MAX_LENGTH_BYTES) {
        throw new IllegalArgumentException("the DER length is too large");
      }
      for (length = 0; bytes > 0; bytes--) {
        length = length << 8 | (at.get() & 0xff);
      }
    }
    ByteBuffer content = at.slice(at.position(), length);
    at.position(at.position() + length);
    return content;
  }

  private static byte[] element(int tag, byte[] content) {
    int length = content.length;
    byte[] head =
        length < 0x80
            ? new byte[] {(byte) tag, (byte) length}
            : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
    return concat(head, content);
  }

  private static byte[] concat(byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteBuffer joined = ByteBuffer.allocate(length);
    for (byte[] part : parts) {
      joined.put(part);
    }
    return joined.array();
  }

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /**
   * A PEM block.
   *
   * @param label the content type from the BEGIN line
   * @param text the base64 content, possibly preceded by legacy header lines
   */
  record Block(String label, String text) {

    /** Throws {@link IllegalArgumentException} if the text is not valid base64. */
    byte[] bytes() {
      return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
    }
  }

  static List<Block> blocks(String file) {
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(file);
    while (matcher.find()) {
      blocks.add(new Block(matcher.group(1), matcher.group(2)));
    }
    return blocks;
  }
}
