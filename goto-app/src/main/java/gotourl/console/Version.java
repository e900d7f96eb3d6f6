package gotourl.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

public final class Version {

  private Version() {}

  /** Returns the version and commit from {@code packaging/version}, if running from a JAR. */
  public static Optional<String> packaged() {
    try (InputStream in =
        Version.class.getModule().getResourceAsStream("gotourl/console/version")) {
      return in == null
          ? Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
