package gotourl.outbound.geoip;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.io.AtomicFile;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.Fingerprint;
import gotourl.outbound.OutboundResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes the last download, so that an unchanged database is not downloaded again.
 *
 * @param source the fingerprint of the URL, which may contain a license key
 * @param etag the response's {@code ETag}, or an empty string
 * @param lastModified the response's {@code Last-Modified}, or an empty string
 * @param checkedAt when the database was last known to be current
 */
record DownloadRecord(String source, String etag, String lastModified, Instant checkedAt) {

  static final DownloadRecord NONE = new DownloadRecord("", "", "", Instant.EPOCH);

  static DownloadRecord of(RequestUrl url, OutboundResponse response, Instant now) {
    return new DownloadRecord(
        Fingerprint.hex(url.text()),
        validator(response, "ETag"),
        validator(response, "Last-Modified"),
        now);
  }

  private static String validator(OutboundResponse response, String name) {
    return response.header(name).filter(value -> value.matches("[ -~]{1,200}")).orElse("");
  }

  /** Reads a record. A missing or damaged file only causes another download. */
  static DownloadRecord read(Path file) {
    try {
      List<String> lines = Files.readAllLines(file, US_ASCII);
      return new DownloadRecord(
          lines.get(0), lines.get(1), lines.get(2), Instant.parse(lines.get(3)));
    } catch (IOException | IndexOutOfBoundsException | DateTimeParseException unusable) {
      return NONE;
    }
  }

  void write(Path file) throws IOException {
    String text = String.join("\n", source, etag, lastModified, checkedAt.toString()) + "\n";
    AtomicFile.replace(file, text.getBytes(US_ASCII));
  }

  boolean isOf(RequestUrl url) {
    return source.equals(Fingerprint.hex(url.text()));
  }

  DownloadRecord confirmedAt(Instant now) {
    return new DownloadRecord(source, etag, lastModified, now);
  }

  /** Returns the headers that ask for the database only if it has changed. */
  Map<String, String> conditions() {
    Map<String, String> headers =
        new HashMap<>(Map.of("If-None-Match", etag, "If-Modified-Since", lastModified));
    headers.values().removeIf(String::isEmpty);
    return headers;
  }
}
