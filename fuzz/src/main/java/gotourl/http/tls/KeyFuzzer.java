package gotourl.http.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.acme.AcmeFileChecks;
import gotourl.crypto.Der;
import gotourl.crypto.PemBlock;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.http.tls.Certificate.InvalidCertificateException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * PEM files and the DER values in them. The first character selects DER, a PEM file, or a PEM file
 * without Base64 and lengths, in which the fuzzer can change each field of a key or certificate.
 */
final class KeyFuzzer implements FuzzTarget {
  private static final byte[] CURVE_P256 = HexFormat.of().parseHex("a00a06082a8648ce3d030107");

  @Override
  public List<byte[]> seeds() throws GeneralSecurityException {
    KeyPair rsa = newKey("RSA", 512); // Each input signs with it, so a real size would be slow.
    KeyPair ec = newKey("EC", 256);
    String rsaFile = AcmeFileChecks.certificateFile(rsa);
    String ecFile = AcmeFileChecks.certificateFile(ec);
    byte[] sec1 = Der.of(Der.SEQUENCE, Der.content(Der.SEQUENCE, unwrap(ec)), CURVE_P256);
    return Stream.of(
            "D" + new String(unwrap(rsa), ISO_8859_1),
            "P" + ecFile,
            "P" + PemBlock.encode("ENCRYPTED PRIVATE KEY", sec1) + rsaFile,
            "B" + withoutBase64(rsaFile),
            "B" + withoutBase64(ecFile),
            "B" + withoutBase64(PemBlock.encode("RSA PRIVATE KEY", unwrap(rsa)) + rsaFile),
            "B" + withoutBase64(PemBlock.encode("EC PRIVATE KEY", sec1) + ecFile),
            "B" + withoutBase64(AcmeFileChecks.accountFile(ec)))
        .map(seed -> seed.getBytes(ISO_8859_1))
        .toList();
  }

  @Override
  public void check(byte[] input) throws Exception {
    if (input.length == 0) {
      return;
    }
    byte[] rest = InputParts.rest(input);
    switch (input[0]) {
      case 'D' -> checkDer(rest);
      case 'P' -> checkFile(new String(rest, ISO_8859_1));
      default -> checkFile(withBase64(new String(rest, ISO_8859_1)));
    }
  }

  private static void checkDer(byte[] bytes) {
    assertThat(PemBlock.decode(PemBlock.encode("A", bytes), "A")).contains(bytes);
    byte[] pair = Der.of(Der.SEQUENCE, Der.of(Der.SET, bytes), Der.of(Der.INTEGER, bytes));
    assertThat(Der.content(Der.INTEGER, Der.content(Der.SEQUENCE, pair))).isEqualTo(bytes);
    try {
      assertThat(new String(Der.content(Der.SEQUENCE, bytes), ISO_8859_1))
          .isSubstringOf(new String(bytes, ISO_8859_1));
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("DER");
    }
  }

  private static void checkFile(String text) throws Exception {
    AcmeFileChecks.check(text);
    TlsIdentity identity;
    try {
      identity = TlsIdentity.parse(text, "FILE");
    } catch (InvalidCertificateException e) {
      // The message is logged, so it must not quote the key.
      assertThat(e).hasMessageContaining("FILE").hasMessageMatching("[\\w ,;]{1,100}");
      return;
    }
    StringBuilder written = new StringBuilder();
    for (X509Certificate certificate : identity.chain()) {
      written.append(PemBlock.encode(PemBlock.CERTIFICATE, certificate.getEncoded()));
    }
    written.append(PemBlock.encode(PemBlock.PRIVATE_KEY, identity.privateKey().getEncoded()));
    assertThat(TlsIdentity.parse(written.toString(), "FILE")).isEqualTo(identity);
  }

  private static String withoutBase64(String file) {
    return PemBlock.all(file).stream()
        .map(block ->
            "-----BEGIN %1$s-----%2$s-----END %1$s-----"
                .formatted(block.label(), withoutLengths(block.bytes())))
        .collect(joining());
  }

  private static String withBase64(String file) {
    return PemBlock.all(file).stream()
        .map(block -> PemBlock.encode(block.label(), withLengths(block.text())))
        .collect(joining());
  }

  /** Writes each DER value as {@code <[}, its tag, its content and {@code ]>}. */
  private static String withoutLengths(byte[] values) {
    if (values.length == 0) {
      return "";
    }
    int tag = Byte.toUnsignedInt(values[0]);
    byte[] content = Der.content(tag, values);
    boolean isConstructed = (tag & 0x20) != 0;
    String inner = isConstructed ? withoutLengths(content) : new String(content, ISO_8859_1);
    byte[] rest = Arrays.copyOfRange(values, Der.of(tag, content).length, values.length);
    return "<[" + (char) tag + inner + "]>" + withoutLengths(rest);
  }

  private static byte[] withLengths(String text) {
    StringBuilder der = new StringBuilder();
    Deque<Integer> starts = new ArrayDeque<>();
    for (String token : text.splitWithDelimiters("<\\[|]>", -1)) {
      if (token.equals("<[")) {
        starts.push(der.length());
      } else if (!token.equals("]>")) {
        der.append(token);
      } else if (!starts.isEmpty() && starts.element() < der.length()) {
        int start = starts.pop();
        byte[] value = Der.of(der.charAt(start), der.substring(start + 1).getBytes(ISO_8859_1));
        der.replace(start, der.length(), new String(value, ISO_8859_1));
      }
    }
    return der.toString().getBytes(ISO_8859_1);
  }

  private static KeyPair newKey(String algorithm, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  /** Returns the private key without its PKCS #8 wrapper. */
  private static byte[] unwrap(KeyPair key) {
    return Der.content(Der.OCTET_STRING, Der.content(Der.SEQUENCE, key.getPrivate().getEncoded()));
  }
}
