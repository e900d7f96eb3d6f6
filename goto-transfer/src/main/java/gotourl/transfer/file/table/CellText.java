package gotourl.transfer.file.table;

import gotourl.text.Whitespace;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Trims cell text and recognizes placeholders for missing values. */
final class CellText {

  /** The markers that databases write for a missing value. */
  private static final Set<String> NULLS = Set.of("NULL", "\\N");

  /** Placeholders that people and other programs use for "no value". */
  private static final Set<String> PLACEHOLDERS =
      Set.of(
          "-",
          "--",
          "–",
          "—",
          "n/a",
          "#n/a",
          "none",
          "null",
          "\\n",
          "nan",
          "never",
          "unlimited",
          "forever",
          "no expiration",
          "no expiry",
          "no limit");

  /** The length of the longest entry in {@link #PLACEHOLDERS}. */
  private static final int MAX_NOTHING_CHARS = 13;

  /**
   * These words are not placeholders in other columns: a link that starts "TBD" must not go live.
   */
  private static final Pattern NO_URL_YET =
      Pattern.compile("(?i)t\\.?b\\.?[acd]\\.?|n\\.a\\.?|todo|pending|\\p{P}+");

  /**
   * Matches the errors of spreadsheets in any language. Most have a final mark or a slash, as in
   * {@code #WERT!} and {@code #N/D}. The others are listed, because they look like hashtags.
   * LibreOffice also has numbered errors, such as {@code Err:502}.
   */
  private static final Pattern ERROR =
      Pattern.compile(
          "#[¡¿]?\\p{Lu}[\\p{Lu}\\d_./ ]*[!?]|#\\p{Lu}+/[\\p{Lu}\\d]+"
              + "|#(?:N[ABDV]|YOK|BRAK|SAKNAS|PUUTTUU|HIÁNYZIK|NEDOSTUPNÝ|NENÍ_K_DISPOZICI|GETTING_DATA|#+)"
              + "|(?:Err\\p{L}*|Fehler|Fout|Fej?l|Feil|Virhe|Błąd|Chyba|Hiba|Hata|Ошибка|エラー|错误) ?: ?5\\d\\d");

  private CellText() {}

  /** Returns whether a trimmed cell shows a spreadsheet's error instead of a value. */
  static boolean isError(String text) {
    return ERROR.matcher(text).matches();
  }

  /** Returns whether a trimmed cell in a column of URLs is empty or holds a placeholder. */
  static boolean isMissingUrl(String text) {
    return isEmptyOrPlaceholder(text) || NO_URL_YET.matcher(text).matches();
  }

  static boolean isNull(String cell) {
    return cell.length() <= 4 && NULLS.contains(cell);
  }

  /** Returns whether a number, time or boolean cell is empty or holds a placeholder. */
  static boolean isEmptyOrPlaceholder(String cell) {
    String text = Whitespace.trim(cell);
    return text.length() <= MAX_NOTHING_CHARS
        && (text.isEmpty()
            || (!Character.isDigit(text.charAt(0))
                && PLACEHOLDERS.contains(text.toLowerCase(Locale.ROOT))));
  }
}
