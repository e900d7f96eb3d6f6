package gotourl.transfer.file.table;

import gotourl.link.url.UrlParts;
import gotourl.text.Whitespace;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.workbook.SheetCell;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the part of a workbook cell that a column reads: the hyperlink for the target, the
 * displayed text for text columns, and the raw value for dates, counts and booleans.
 */
final class SheetCellReader {

  /**
   * Matches a URL that starts with a scheme or an obvious host name. Other hyperlinks, such as
   * {@code Prices.pdf}, are relative to the workbook.
   */
  private static final Pattern FULL_URL =
      Pattern.compile(
          "(?i)[a-z][a-z0-9+.-]+:|www\\.|[\\p{L}\\p{N}][\\p{L}\\p{N}.-]*\\.\\p{L}{2,}/");

  /** Matches the start of a web URL and captures its scheme and host. */
  private static final Pattern WEB_URL = Pattern.compile("(?i)(https?://[^/?#]*)/?");

  private static final Pattern SCHEME =
      Pattern.compile("(?i)^(?:[a-z][a-z0-9+.-]*://|(?:mailto|tel|sms):)");

  /** A URL without its scheme. */
  private static final Pattern HOST_AND_PATH =
      Pattern.compile(
          "(?i)(?<host>(?:[\\p{L}\\p{N}.@_-]+\\.\\p{L}{2,}|\\d+\\.\\d+\\.\\d+\\.\\d+|localhost)"
              + "(?::\\d+)?)(?<path>/[^?#]*)?(?<rest>[?#].*)?");

  /** A file name, which would otherwise look like a host. */
  private static final Pattern FILE_NAME =
      Pattern.compile(
          "(?i)[^/]*\\.(?:pdf|docx?|xlsx?|pptx?|od[tsp]|txt|csv|md|html?|aspx?|php|png|jpe?g|gif|svg"
              + "|webp|mp[34]|mov|zip)");

  private SheetCellReader() {}

  /**
   * Returns the text for the column to parse, and adds any warnings to the link.
   *
   * @param target the hyperlink or text of the row's target cell
   */
  static String read(TableColumn column, SheetCell cell, String target, TableLink link)
      throws InvalidRowException {
    String hyperlink = cell.hyperlink();
    if (column == TableColumn.TARGET && hyperlink != null) {
      return target(Whitespace.trim(cell.text()), Whitespace.trim(hyperlink), link);
    }
    boolean isNoValue = TableColumn.UTM.contains(column) && CellText.isError(cell.text());
    if (!cell.fault().isEmpty() && !isNoValue) {
      String fault = column.label() + " " + cell.fault();
      // As in a CSV file, #N/A in a date, count or boolean column means no value.
      if (column.isOptional()
          || (!column.holdsText() && CellText.isEmptyOrPlaceholder(cell.value()))) {
        link.warn(fault + "; the value was ignored");
        return "";
      }
      throw new InvalidRowException(fault);
    }
    if (!column.holdsText()) {
      return cell.value();
    }
    if (cell.isApproximate()) {
      link.warn(
          column.label()
              + " was imported as "
              + QuotedText.of(cell.text())
              + ", but the workbook may display it differently; to keep what you see, enter it as"
              + " text");
    }
    boolean isShortUrl = column == TableColumn.SHORT_URL || column == TableColumn.CUSTOM_URL;
    if (isShortUrl && hyperlink != null && isLabel(cell.text(), hyperlink, target)) {
      link.warn(
          column.label()
              + " was imported as its text "
              + QuotedText.of(cell.text())
              + ", not as its hyperlink "
              + QuotedText.of(hyperlink));
    }
    return cell.text();
  }

  private static String target(String shown, String url, TableLink link)
      throws InvalidRowException {
    String label = TableColumn.TARGET.label();
    if (url.equals(SheetCell.UNKNOWN_HYPERLINK)) {
      throw new InvalidRowException(
          label + ": the URL of its hyperlink cannot be determined; enter the URL as plain text");
    }
    if (!FULL_URL.matcher(url).lookingAt()) {
      throw new InvalidRowException(
          label
              + ": its hyperlink "
              + QuotedText.of(url)
              + " is not a full URL; use one that begins with https://");
    }
    // Editing the text of a cell does not always change its hyperlink.
    if (showsOtherUrl(shown, url)) {
      link.warn(
          label
              + " shows "
              + QuotedText.of(shown)
              + ", but its hyperlink "
              + QuotedText.of(url)
              + " was imported");
    }
    return url;
  }

  /**
   * Returns whether the cell's text is a URL that differs from the cell's hyperlink. Text without a
   * scheme may be an abbreviated URL, so only the parts that it includes are compared.
   */
  private static boolean showsOtherUrl(String shown, String url) {
    if (SCHEME.matcher(shown).lookingAt()) {
      return !isSameUrl(shown, url);
    }
    Matcher text = HOST_AND_PATH.matcher(shown);
    if (!text.matches() || FILE_NAME.matcher(shown).matches()) {
      return false;
    }
    Matcher hyperlink = HOST_AND_PATH.matcher(SCHEME.matcher(url).replaceFirst(""));
    return !hyperlink.matches()
        || !text.group("host").equalsIgnoreCase(hyperlink.group("host"))
        || !(part(text, "path").isEmpty() || part(text, "path").equals(part(hyperlink, "path")))
        || !(part(hyperlink, "rest") + "&").startsWith(queryPrefix(part(text, "rest")));
  }

  /** Returns the prefix shared by all query strings that start with these parameters. */
  private static String queryPrefix(String query) {
    return query.isEmpty() ? "" : query + "&";
  }

  /** Returns a decoded part of a URL without a final slash; empty if the URL lacks that part. */
  private static String part(Matcher url, String group) {
    String part = url.group(group);
    return part == null ? "" : UrlParts.decode(part).replaceFirst("/$", "");
  }

  /** Returns whether the text may be just a label, such as "Open", for a hyperlinked short URL. */
  private static boolean isLabel(String text, String hyperlink, String target) {
    return !text.contains("/")
        && WEB_URL.matcher(hyperlink).lookingAt()
        && !isSameUrl(hyperlink, target)
        && !ShortUrlText.of(hyperlink).code().equals(Whitespace.trim(text));
  }

  /** Compares URLs, ignoring the differences that spreadsheets introduce. */
  private static boolean isSameUrl(String one, String other) {
    return one.equals(other) || comparable(one).equals(comparable(other));
  }

  private static String comparable(String url) {
    Matcher site = WEB_URL.matcher(url);
    return site.lookingAt()
        ? site.group(1).toLowerCase(Locale.ROOT) + "/" + UrlParts.decode(url.substring(site.end()))
        : url;
  }
}
