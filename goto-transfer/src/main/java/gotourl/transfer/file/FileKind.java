package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * File types that users may try to import but that are not supported. Each has a message that
 * explains how to get an importable file. The first match wins.
 */
enum FileKind {
  SQLITE("SQLite format 3\0", "it is an SQLite database; export its links table as CSV with %s"),
  POSTGRES("PGDMP", "it is a PostgreSQL archive; convert it with pg_restore -f dump.sql FILE"),
  OLD_WORKBOOK(
      "\u00D0\u00CF\u0011\u00E0",
      "it is a password-protected or old (.xls) Excel workbook; save it as .xlsx without "
          + "a password"),
  OPEN_DOCUMENT(
      "PK\3\4.{26}mimetypeapplication/vnd\\.oasis\\.opendocument",
      "it is an OpenDocument file; save the spreadsheet as .xlsx or CSV"),
  NUMBERS(
      "PK\3\4.*Index/Document\\.iwa",
      "it is a Numbers document; export it as an Excel workbook or as CSV"),
  ZIP("PK[\3\5]", "it is a zip archive; extract it and import the file that contains the links"),
  ARCHIVE(
      "\u00FD7zXZ\0|BZh[1-9]|[(]\u00B5/\u00FD|7z\u00BC\u00AF|Rar!",
      "it is compressed in a format other than gzip; decompress it first"),
  PDF("%PDF-", "it is a PDF; import the file it was created from"),
  BOOKMARKS(
      "<!DOCTYPE NETSCAPE-Bookmark", "it contains browser bookmarks, which have no short codes"),
  HTML(
      "\\s*<(?:!doctype html|html|head|script)",
      "it is a web page; the download may have required a login"),
  XML("\\s*<\\?xml", "it is XML; export the links as CSV or JSON"),
  MARKDOWN("\\s*```", "it has Markdown code fences (```) around the links; remove them"),
  BLANK("\\s*\\z", "it is empty");

  /** Matches the SQLite definition of a table that has a URL column. */
  private static final Pattern TABLE =
      Pattern.compile(
          "(?i)CREATE TABLE (?:IF NOT EXISTS )?[\"'`\\[]?(\\w+)[^(]{0,9}"
              + "\\((?:(?!url|CREATE TABLE)[^)])*+url");

  private final Pattern begin;
  private final String reason;

  FileKind(String begin, String reason) {
    this.begin = Pattern.compile(begin, Pattern.DOTALL | Pattern.CASE_INSENSITIVE);
    this.reason = reason;
  }

  /** Decodes the bytes as ISO 8859-1, so that each byte becomes one character. */
  static String latin(byte[] head) {
    return new String(head, ISO_8859_1);
  }

  static Optional<FileKind> of(String head) {
    return Arrays.stream(values()).filter(kind -> kind.begin.matcher(head).lookingAt()).findFirst();
  }

  /** Explains why the file cannot be imported and what to do instead. */
  String reason(String head) {
    Matcher table = TABLE.matcher(head);
    String name = table.find() ? table.group(1) : "TABLE";
    return reason.replace(
        "%s", "sqlite3 -header -csv DATABASE 'SELECT * FROM " + name + "' > links.csv");
  }
}
