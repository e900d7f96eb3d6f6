package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.http.handler.Assets.Asset;
import gotourl.http.message.Header;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The operator's logo, which is read once at startup and served from memory. */
record Logo(Asset asset) {

  static final String PATH = "-/logo";

  /** Every visitor page loads the logo, and shows it at most 40 pixels high. */
  static final int MAX_BYTES = 512 * 1024;

  /**
   * Keeps an SVG file that is opened on its own from running scripts or loading anything. It may
   * still use its own styles and embedded images.
   */
  private static final Header POLICY =
      new Header(
          "Content-Security-Policy",
          "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox");

  /** An XML prolog and an svg root element. Browsers show nothing if it has no namespace. */
  private static final Pattern SVG =
      Pattern.compile(
          """
          (?:\\xEF\\xBB\\xBF)?
          (?: \\s | <\\?.*?\\?> | <!--.*?--> | <!DOCTYPE [^\\[>]*+ (?:\\[.*?])? \\s*+> )*+
          <svg\\s [^>]*? xmlns\\s*=
          """,
          Pattern.DOTALL | Pattern.COMMENTS);

  /** Reads the file. If it is unusable, the exception's cause has a message for the operator. */
  static Logo read(Path file) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw unusable(file, "does not exist");
    } catch (AccessDeniedException e) {
      throw unusable(file, "cannot be read: permission denied");
    } catch (IOException e) {
      throw unusable(file, "cannot be read: " + e.getMessage());
    }
    if (bytes.length > MAX_BYTES) {
      throw unusable(file, "is larger than " + MAX_BYTES / 1024 + " KiB; use a smaller image");
    }
    String type =
        contentType(bytes)
            .orElseThrow(() -> unusable(file, "is not a PNG, JPEG, WebP or SVG image"));
    return new Logo(Asset.of(bytes, type, Asset.CACHING, POLICY));
  }

  private static UncheckedIOException unusable(Path file, String reason) {
    return new UncheckedIOException(new IOException("-logo: " + file + " " + reason));
  }

  private static Optional<String> contentType(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    if (text.startsWith("\u0089PNG\r\n\u001a\n")) {
      return Optional.of("image/png");
    }
    if (text.startsWith("\u00ff\u00d8\u00ff")) {
      return Optional.of("image/jpeg");
    }
    if (text.startsWith("RIFF") && text.startsWith("WEBP", 8)) {
      return Optional.of("image/webp");
    }
    return SVG.matcher(text).lookingAt() ? Optional.of(Assets.SVG) : Optional.empty();
  }

  /** Returns a URL that changes with the image, so that browsers show a new logo at once. */
  String url() {
    return "/" + PATH + "?v=" + asset.hash().replace("\"", "");
  }
}
