package gotourl.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts objects in the <a href="https://age-encryption.org/v1">age</a> format, so that the
 * {@code age} program can decrypt them too. Thread-safe.
 */
final class ReplicaKey {

  private static final String PREFIX = "AGE-SECRET-KEY-1";
  private static final int MAX_FILE_BYTES = 4 << 10;

  /** The room for the header, and for the tag of each 64 KiB. */
  private static final int OVERHEAD_BYTES = 2 << 10;

  private final String identity;
  private final String recipient;

  private ReplicaKey(String identity) throws GeneralSecurityException {
    this.identity = identity;
    this.recipient =
        new X25519KeyFactory()
            .translateKey(new SecretKeySpec(identity.getBytes(US_ASCII), "X25519"))
            .toString();
  }

  /** Reads the first key in a file that {@code age-keygen} has written. */
  static ReplicaKey read(Path file) throws IOException {
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(MAX_FILE_BYTES), US_ASCII);
    } catch (NoSuchFileException e) {
      throw new IOException("the key file " + file + " does not exist", e);
    } catch (IOException e) {
      throw new IOException("cannot read the key file " + Replica.reason(e), e);
    }
    String invalid =
        file
            + " has no valid line that starts with "
            + PREFIX
            + "; create the file with age-keygen";
    Matcher key = Pattern.compile(PREFIX + "\\w+").matcher(text);
    if (!key.find()) {
      throw new IOException(invalid);
    }
    try {
      return new ReplicaKey(key.group());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(invalid); // The cause may quote the key.
    }
  }

  byte[] encrypt(byte[] plain) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream(plain.length + OVERHEAD_BYTES);
    try {
      RecipientStanzaWriter writer =
          X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
      try (WritableByteChannel channel =
          new StandardEncryptingChannelFactory()
              .newEncryptingChannel(Channels.newChannel(out), List.of(writer))) {
        for (ByteBuffer rest = ByteBuffer.wrap(plain); rest.hasRemaining(); ) {
          channel.write(rest);
        }
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("encryption failed: " + e.getMessage(), e);
    }
    return out.toByteArray();
  }

  /** Returns empty if the object is damaged, or was encrypted for another key. */
  Optional<byte[]> decrypt(byte[] encrypted) {
    try {
      RecipientStanzaReader reader =
          X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(identity);
      try (InputStream in =
          Channels.newInputStream(
              new StandardDecryptingChannelFactory()
                  .newDecryptingChannel(
                      Channels.newChannel(new ByteArrayInputStream(encrypted)), List.of(reader)))) {
        return Optional.of(in.readAllBytes());
      }
    } catch (GeneralSecurityException | IOException | RuntimeException notAuthentic) {
      // The library's parser also throws unchecked exceptions for a truncated header.
      return Optional.empty();
    }
  }
}
