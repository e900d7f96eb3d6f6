package gotourl.transfer.file.table;

import gotourl.text.Utf16;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Shortens cells to samples that reveal no secrets. No list has every language's word for a
 * password, so text in a column that is not imported shows only its start. A preview can ask for
 * plain words in full.
 */
final class SampleText {
  static final String HIDDEN = "•••";

  private static final int MAX_SHOWN = 80;

  /** Limits the work of the patterns. */
  private static final int MAX_SCANNED = 1000;

  private static final Set<TableColumn> SECRET_FIELDS =
      Set.of(
          TableColumn.PASSWORD, TableColumn.PIN, TableColumn.SECRET_KEY, TableColumn.RESTRICTION);

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "pass|pwd|^pw|pw$|^pin|pin$|secre|segre|token|credential|auth(?!or$)|apikey|cookie|session|salt$"
              + "|kennw|geheim|zugang|contrase|senha|^mdp|jeton|wachtwoord|has[łl]o|heslo|jelsz|lösenord"
              + "|adgangskode|salasana|[şs]ifre|parol|katasandi|mậtkhẩu|парол|секрет|токен|πρόσβασης"
              + "|סיסמ|مرور|パスワ|暗証|トークン|秘密|密[码碼钥鑰]|口令|令牌|비밀|암호");

  /**
   * Matches the names that mean a secret unless the column is imported, for example as the code.
   */
  private static final Pattern KEY_NAME =
      Pattern.compile("key(?!word)|hash|schlüssel|clave|chave|clé|ключ");

  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?i)true|false|yes|no|\\d\\d?|30[1-8]|\\d{1,4}([-./])\\d\\d?\\1\\d{1,4}(?:[T ][\\d:.+Z -]+)?");

  private static final Pattern URL =
      Pattern.compile("(?:(?i:https?://|www\\.)|/|[a-z\\d.-]+\\.[a-z]{2,}/)\\S*");
  private static final Pattern HASH = Pattern.compile("\\$\\w{1,12}\\$|pbkdf2|\\beyJ");
  private static final Pattern USER_INFO = Pattern.compile("(?<=//)[^\\s/]*@|[^\\s/:]+:[^\\s/]*@");

  /** Matches a query parameter or fragment other than a campaign's, and captures its name. */
  private static final Pattern PARAMETER =
      Pattern.compile("(?<=\\S)([?&#](?!utm_)(?:[\\w.-]{1,30}=)?|;\\w+=)[^&#\\s]+");

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\p{XDigit}{8}-[\\p{XDigit}-]{27}|(?=\\p{Alpha}*(?:\\d|[a-z][A-Z]))\\p{Alnum}{16}[\\w+/=-]*");

  /** Matches a path segment that is not made of words. */
  private static final Pattern RANDOM_SEGMENT =
      Pattern.compile("(?<=(?<!/)/)(?=[\\w-]+[\\dA-Z])[\\w-]{5,}");

  /** Matches words and short numbers, as in the name of a campaign. */
  private static final Pattern WORDS =
      Pattern.compile(
          "(?=.*\\p{L})(?:(?:\\p{L}\\d|\\p{Ll}++20\\d\\d|[\\p{L}\\p{M}]++|\\d{1,4})(?:[ _,.&|'’()–-]++|$))++");

  private SampleText() {}

  static boolean isSecret(String name, Optional<TableColumn> field) {
    String plain = ColumnName.normalize(name);
    return field.filter(SECRET_FIELDS::contains).isPresent()
        || TableColumn.named(name, false).filter(SECRET_FIELDS::contains).isPresent()
        || SECRET_NAME.matcher(plain).find()
        || (field.isEmpty() && KEY_NAME.matcher(plain).find());
  }

  static String of(String cell, boolean isImported) {
    String text = Utf16.truncate(cell, MAX_SCANNED);
    if (HASH.matcher(text).find()) {
      return HIDDEN;
    }
    text = USER_INFO.matcher(text).replaceAll("…@");
    text = PARAMETER.matcher(text).replaceAll("$1…");
    text = TOKEN.matcher(text).replaceAll("…");
    if (isImported || HARMLESS.matcher(text).matches()) {
      return shortened(text);
    }
    if (URL.matcher(text).matches()) {
      return shortened(RANDOM_SEGMENT.matcher(text).replaceAll("…"));
    }
    int letters = (int) text.codePoints().takeWhile(Character::isLetter).count();
    return start(text, Math.min(letters, Math.min(text.length() / 2, text.contains(" ") ? 10 : 2)));
  }

  /** Returns the sample of a column that is not imported, and whose name suggests no secret. */
  static String ofUnused(String cell) {
    return of(cell, WORDS.matcher(Utf16.truncate(cell, MAX_SHOWN)).matches());
  }

  static String shortened(String text) {
    return start(text, MAX_SHOWN);
  }

  private static String start(String text, int length) {
    String start = Utf16.fits(text, length) ? text : Utf16.truncate(text, length) + "…";
    return start.replaceAll("\\p{Cs}", "\uFFFD"); // Invalid bytes are held as lone surrogates.
  }
}
