package gotourl.transfer.export;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

public enum ExportFormat {
  /** Goto's own format, which contains everything that is needed to recreate the server. */
  GOTO("goto", "application/x-ndjson", "goto-export.ndjson"),
  /** A CSV file of links, for use in spreadsheets. */
  CSV("csv", "text/csv", "goto-links.csv"),
  CLICKS("clicks", "application/x-ndjson", "goto-clicks.ndjson"),
  /** The clicks of all links, for spreadsheets. */
  CLICKS_CSV("clicks-csv", "text/csv", "goto-clicks.csv"),
  /** A Parquet file of links, which SQL queries can join with the click files. */
  PARQUET("parquet", "application/vnd.apache.parquet", "links.parquet"),
  /** Links as an nginx configuration, which redirects without a Goto server. */
  NGINX_MAP("nginx-map", "text/plain", "goto-links.conf"),
  /** Links as a {@code _redirects} file for Netlify, Cloudflare Pages and GitLab Pages. */
  NETLIFY("netlify", "text/plain", "_redirects"),
  /** Links as HTML pages, for hosts that serve only files. */
  HTML_DIR("html-dir", "application/zip", "goto-pages.zip");

  private final String word;
  private final String type;
  private final String fileName;

  ExportFormat(String word, String type, String fileName) {
    this.word = word;
    this.type = type;
    this.fileName = fileName;
  }

  /** The format's name on the command line and in the API. */
  public String word() {
    return word;
  }

  public boolean containsClicks() {
    return this == CLICKS || this == CLICKS_CSV;
  }

  /** Returns whether the export redirects without a Goto server. */
  public boolean isStatic() {
    return this == NGINX_MAP || this == NETLIFY || this == HTML_DIR;
  }

  public String type() {
    return type;
  }

  public String fileName() {
    return fileName;
  }

  public static Optional<ExportFormat> named(String word) {
    return Arrays.stream(values()).filter(format -> format.word.equals(word)).findFirst();
  }

  /** Returns the formats whose files have the extension of this path, apart from {@code .gz}. */
  public static List<ExportFormat> ofFile(String path) {
    String extension = extension(path.toLowerCase(Locale.ROOT).replaceFirst("\\.gz$", ""));
    return Arrays.stream(values())
        .filter(format -> extension(format.fileName).equals(extension))
        .toList();
  }

  /** Returns the extension with its dot, or the whole file name if it has none. */
  private static String extension(String path) {
    return path.substring(Math.max(path.lastIndexOf('.'), path.lastIndexOf('/') + 1));
  }

  public static String names() {
    return Arrays.stream(values()).map(ExportFormat::word).collect(Collectors.joining(", "));
  }

  /**
   * The options of an export.
   *
   * @param isSensitive whether to include the hashes of API keys and passwords, and the code
   *     generator's secret. Only {@link ExportFormat#GOTO} supports this.
   */
  public record ExportOptions(ExportFormat format, boolean isSensitive) {}
}
