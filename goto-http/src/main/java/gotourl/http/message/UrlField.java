package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.link.Warning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the field of a query or form that has a new link's URL. Scripts often do not encode it. A
 * plus sign is then not a space, and what look like further fields may be the rest of the URL.
 *
 * @param required the other fields that a request needs, so a single one is not part of the URL
 * @param optional the remaining fields of the endpoint
 */
public record UrlField(String name, Set<String> required, Set<String> optional) {

  public static final UrlField ADD = new UrlField(Form.URL, Set.of(Form.SECRET), Set.of(Form.CODE));

  public static final UrlField SHLINK = new UrlField("longUrl", Set.of("apiKey"), Set.of("format"));

  public static final UrlField YOURLS =
      new UrlField(
          "url",
          Set.of("action", "signature"),
          Set.of(
              "keyword title format callback jsonp _ username password timestamp hash".split(" ")));

  /** The fields that may have an API key, which must never be published as part of a URL. */
  private static final Set<String> SECRETS = Set.of(Form.SECRET, "apiKey", "signature", "password");

  /**
   * Matches the start of an encoded URL. Some libraries leave the colon of the scheme as it is, and
   * others encode only the query.
   */
  private static final Pattern ENCODED =
      Pattern.compile("(?i)[^:/?]*?:?%(3A|2F|3F)|[^=?]*\\?(?=[^=]*+$).*%3D");

  /**
   * Matches the start of a URL with only the necessary escapes, as in {@code ?a=1%26b=2}. A client
   * that sends this leaves a question mark as it is, so an escaped one belongs to a nested URL.
   */
  private static final Pattern MINIMALLY_ENCODED =
      Pattern.compile("(?i)(?!.*%3F)[^?]*+\\?.*%26(?:(?!%26|%3D)[^=/?#])++=");

  /** Matches a plausible field name. */
  private static final Pattern FIELD_NAME = Pattern.compile("[^/?#]+");

  public static final Warning AMBIGUOUS =
      new Warning(
          "url-not-encoded",
          "The URL is not encoded, so it is unclear at which & it ends. Check the link's"
              + " destination, and URL-encode the parameter.");

  /**
   * The result of reading a query or form.
   *
   * @param fields all fields, with the URL encoded so that it can be decoded like the others
   * @param mayContinue whether an unknown field after the URL may be part of it
   * @param isAmbiguous whether the end of the URL is a guess
   */
  public record Reading(String fields, boolean mayContinue, boolean isAmbiguous) {}

  /** Reads text of the form {@code name=value&name=value}, in which each char is one byte. */
  public Reading read(String text) {
    List<String> fields = new ArrayList<>(List.of(text.split("&", -1)));
    int at = fields.stream().map(UrlField::nameOf).toList().indexOf(name);
    String url = at < 0 ? "" : valueOf(fields.get(at));
    if (url.isEmpty() || ENCODED.matcher(url).lookingAt()) {
      return new Reading(text, false, false);
    }
    // Of the fields with one name, the endpoint's is the one before the URL, or else the last one.
    Map<String, String> own = new HashMap<>();
    fields.forEach(field -> own.put(nameOf(field), field));
    fields.subList(0, at).forEach(field -> own.put(nameOf(field), field));
    boolean hasQuery = hasQuery(url);
    boolean mayContinue = false;
    for (String field : fields.subList(at + 1, fields.size())) {
      mayContinue |= !field.isEmpty() && !isKnown(nameOf(field)) && continues(field, hasQuery);
    }
    boolean isComplete =
        hasQuery && at + 1 < fields.size() && MINIMALLY_ENCODED.matcher(url).lookingAt();
    boolean isAmbiguous = false;
    int end = at + 1;
    for (int i = end; i < fields.size(); i++) {
      String field = fields.get(i);
      if (field.isEmpty()) {
        continue;
      }
      String other = nameOf(field);
      boolean isOwn = isKnown(other) && field.equals(own.get(other));
      if (isOwn || isComplete || SECRETS.contains(other) || !continues(field, hasQuery)) {
        isAmbiguous = !isOwn || (hasQuery && !required.contains(other));
        break;
      }
      hasQuery |= hasQuery(field);
      end = i + 1;
    }
    if (end > at + 1) {
      isAmbiguous = true;
      // A client that leaves an ampersand has encoded nothing, so the escapes are the URL's own.
      url = valueOf(String.join("&", fields.subList(at, end))).replace("%", "%25");
      fields.subList(at + 1, end).clear();
    }
    // A bare host name looks the same whether or not it is encoded, and cannot have a plus sign.
    String plus = url.contains(":") || url.contains("/") || url.contains("?") ? "%2B" : "+";
    fields.set(at, name + "=" + url.replace("&", "%26").replace("+", plus));
    return new Reading(String.join("&", fields), mayContinue, isAmbiguous);
  }

  /** Returns the warning for a request in which the end of the URL is a guess. */
  public List<Warning> warnings(Request request) {
    return read(request.query()).isAmbiguous
            || (request.contentType().equals(Form.URL_ENCODED)
                && read(new String(request.body(), ISO_8859_1)).isAmbiguous)
        ? List.of(AMBIGUOUS)
        : List.of();
  }

  private boolean isKnown(String other) {
    return required.contains(other) || optional.contains(other);
  }

  /** Without a query, only text that is unlike a field continues a URL, as in {@code /Q&A}. */
  private static boolean continues(String field, boolean hasQuery) {
    return hasQuery || !FIELD_NAME.matcher(nameOf(field)).matches();
  }

  private static boolean hasQuery(String url) {
    return url.indexOf('?') >= 0 || url.indexOf('#') >= 0;
  }

  /** Returns the decoded name of a field, or an empty string if it is malformed or has no value. */
  static String nameOf(String field) {
    String raw = field.substring(0, Math.max(0, field.indexOf('=')));
    return Objects.requireNonNullElse(PercentDecoder.decodeField(raw), "");
  }

  /** Returns the undecoded value of a field. */
  static String valueOf(String field) {
    return field.substring(field.indexOf('=') + 1);
  }
}
